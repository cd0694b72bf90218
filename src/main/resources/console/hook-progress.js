// How far a hook has got, in words.

import { h } from './dom.js';
import { count, span, timeText } from './format.js';
import { nodeNow } from './node.js';
import { visible } from './visible.js';

/**
 * @typedef {{ attempts: number, status?: number, error: string, nextAttemptAt?: string }} Failure
 * @typedef {object} HookRow a hook in a list
 * @property {string} id
 * @property {number} seq
 * @property {string} tenant
 * @property {string} source
 * @property {string} receivedAt
 * @property {number} bytes
 * @property {string} progress
 * @property {Failure} [lastFailure]
 * @property {string} [eventId]
 * @property {string} [eventType]
 */

/** @type {Record<string, { label: string, tone: string }>} */
export const PROGRESS = {
  queued: { label: 'Queued', tone: 'calm' },
  retrying: { label: 'Retrying', tone: 'warn' },
  delivered: { label: 'Delivered', tone: 'good' },
  superseded: { label: 'Superseded', tone: '' },
  filtered: { label: 'Filtered', tone: '' },
  dead: { label: 'Dead', tone: 'bad' },
  discarded: { label: 'Discarded', tone: 'bad hollow' },
};

/**
 * @param {string} tone
 * @param {string} text
 * @returns {HTMLElement}
 */
export const pill = (tone, text) => h('span', { class: `badge hook-pill ${tone}` }, text);

/** @param {string} progress */
export const progressPill = (progress) => pill(PROGRESS[progress]?.tone ?? '', PROGRESS[progress]?.label ?? progress);

/** @param {string} progress of one delivery */
export const deliveryPill = (progress) => (progress === 'dead' ? pill('bad', 'Dead-lettered') : progressPill(progress));

/** @param {string} due */
function nextTry(due) {
  const wait = Date.parse(due) - nodeNow();
  if (wait < 1000) {
    return 'next try is due';
  }
  return wait < 90 * 60_000 ? `next try in ${span(wait)}` : `next try ${timeText(due)}`;
}

/** @param {string} error without the words that a list's other columns already say */
export const shortError = (error) => visible(error.replace(/^gave up after attempt \d+: /, ''));

/**
 * @param {HookRow} hook
 * @returns {string} why it is not delivered; empty if there is nothing to explain
 */
export function progressNote({ progress, lastFailure }) {
  if (!lastFailure) {
    return { superseded: 'Skipped for a newer hook', filtered: 'No sink took it', discarded: 'Dead letter discarded or expired' }[progress] ?? '';
  }
  const { attempts, status, error, nextAttemptAt } = lastFailure;
  const isGivenUp = error.startsWith('given up');
  const cause = status && !isGivenUp ? `HTTP ${status}` : shortError(error);
  const rest = [attempts > 0 && count(attempts, 'attempt'), nextAttemptAt && nextTry(nextAttemptAt)];
  // A long error comes last, where it is the part that is cut off.
  return (cause.length > 20 ? [...rest, cause] : [cause, ...rest]).filter(Boolean).join(' · ');
}
