// A source's sinks: where each sends, by which rules, what it last delivered, and its problems.

import { get, path } from './api.js';
import { h } from './dom.js';
import { count, span, time } from './format.js';
import { filteredPage, sinkPage } from './names.js';
import { every, nodeNow } from './node.js';
import { card, empty } from './parts.js';
import { liveBadges, redraw } from './problems.js';
import { visible } from './visible.js';

/**
 * @typedef {{ name: string, type: string, destination?: string, destinationName?: string, filter: string[], ordering: string,
 *   retry: string, transform?: string, rateLimit?: string }} Rules
 * @typedef {{ tenant: string, source: string }} SourceRef
 */

/** Each refresh reads the history of every sink. */
const REFRESH_MILLIS = 10_000;

/**
 * @param {string} name
 * @param {unknown} value
 */
const fact = (name, value) => (value ? [h('dt', {}, name), h('dd', {}, value)] : null);

/** @param {string} at */
const ago = (at) => [time(at), h('span', { class: 'soft' }, ` (${span(nodeNow() - Date.parse(at))} ago)`)];

/** @param {string[]} conditions */
const filterText = (conditions) =>
  conditions.length === 0 ? 'Takes every hook' : conditions.map((text, i) => h('div', {}, i === 0 ? 'Only if ' : 'and ', visible(text)));

/**
 * @param {SourceRef} ref
 * @param {Rules} rules
 * @param {AbortSignal} signal
 */
function sinkPart(ref, rules, signal) {
  const { name, type, destination, destinationName } = rules;
  const last = h('span', {}, 'Loading…');
  const title = h('h3', {}, h('a', { href: sinkPage({ ...ref, name }) }, name));
  const node = h(
    'div',
    { class: 'source-sink' },
    h('div', { class: 'row' }, title, liveBadges({ ...ref, sink: name, destination: destinationName }, signal)),
    h(
      'dl',
      {},
      fact(
        'Destination',
        destinationName
          ? h('a', { href: sinkPage({ name: destinationName }) }, destinationName)
          : [type !== 'http' && `${type} `, destination && h('span', { class: 'mono' }, visible(destination))],
      ),
      fact('Filter', filterText(rules.filter)),
      fact('Order', visible(rules.ordering)),
      fact('Retries', rules.retry),
      fact('Transform', rules.transform && visible(rules.transform)),
      fact('Rate limit', rules.rateLimit),
      fact('Last delivery', last),
    ),
  );

  async function refresh() {
    const { lastDeliveredAt, totals, partial } = await get('stats', { ...ref, sink: name, range: '24h' }, signal);
    const day = ` · ${count(totals.delivered, 'delivery', 'deliveries')} in 24 hours`;
    redraw(last, lastDeliveredAt ? [ago(lastDeliveredAt), !partial && h('span', { class: 'soft' }, day)] : partial ? 'Unknown' : 'None in 30 days');
  }

  return { node, refresh: () => refresh().catch(() => redraw(last, 'Unknown')) };
}

/**
 * @param {SourceRef} ref
 * @param {AbortSignal} signal
 * @returns {Promise<HTMLElement>}
 */
export async function sinksCard(ref, signal) {
  /** @type {Rules[]} */
  let sinks;
  try {
    sinks = (await get(path('tenants', ref.tenant, 'sources', ref.source, 'sinks'), undefined, signal)).items;
  } catch (problem) {
    return card('Sinks', empty(`Cannot load the sinks. ${/** @type {Error} */ (problem).message}`));
  }
  const parts = sinks.map((rules) => sinkPart(ref, rules, signal));
  const newest = h('span', { class: 'soft small source-newest' });

  async function refresh() {
    const page = await get('hooks', { ...ref, limit: 1 }, signal).catch(() => null);
    const hook = page?.items[0];
    redraw(newest, hook && ['Last event: ', h('a', { href: `#/hooks/${hook.id}` }, visible(hook.eventType ?? 'hook')), ', ', ago(hook.receivedAt)]);
    for (const part of parts) {
      await part.refresh();
    }
  }

  refresh();
  every(REFRESH_MILLIS, signal, refresh);
  return card(
    'Sinks',
    parts.length > 0 ? parts.map(({ node }) => node) : empty('This source has no sinks. Its hooks are only stored.'),
    newest,
    h('a', { class: 'button slim', href: filteredPage('hooks', ref) }, 'See hooks'),
  );
}
