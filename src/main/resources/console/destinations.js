// Destinations, each of which stands for its sinks in the lists of sinks.

import { get, isLimited } from './api.js';

/** @import { Sink } from './page-sink-list.js' */

/**
 * @param {AbortSignal} [signal]
 * @returns {Promise<Sink[]>} without a tenant, source or breaker
 */
export const listDestinations = async (signal) => (await get('destinations', undefined, signal)).items;

/**
 * A page of sinks in which each destination is one row. Its sinks have rows of their own only while they have
 * problems of their own, and for a caller who shares it with other tenants.
 * @param {Record<string, unknown>} query
 * @param {AbortSignal} signal
 * @returns {Promise<{ items: Sink[], next?: string }>}
 */
export async function foldedSinks(query, signal) {
  if (isLimited() || query.source || query.destination) {
    return get('sinks', query, signal);
  }
  const [destinations, page] = await Promise.all([query.cursor ? [] : listDestinations(signal), get('sinks', { ...query, folded: true }, signal)]);
  return { ...page, items: [...destinations, ...page.items] };
}
