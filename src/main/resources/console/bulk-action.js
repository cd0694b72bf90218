// The one way to act on many hooks: a preview, a confirmation, and then a job on the node.

import { post } from './api.js';
import { say } from './dialog.js';
import { h } from './dom.js';
import { count, shortId, time } from './format.js';
import { sourceName } from './names.js';
import { ask } from './question.js';
import { retentionNote } from './retention-note.js';
import { visible } from './visible.js';

/**
 * @typedef {'replay' | 'give-up' | 'discard' | 'erase' | 'release' | 'delete'} Action
 * @typedef {Record<string, string | undefined>} Selection the parameters of a search
 * @typedef {{ action: Action, selection?: Selection } & Record<string, unknown>} Wish the body of a job
 * @typedef {{ id: string, tenant: string, source: string, receivedAt: string, eventType?: string, eventId?: string }} Example
 * @typedef {{ preview: string, hooks: number, deliveries: number, complete: boolean, examples?: Example[], requests?: Example[],
 *   unsearched?: number, batches?: number, retention?: import('./retention-note.js').Retention }} Preview
 */

/** @type {Record<Action, { verb: string, unit: [string, string], rate: number, effect: string, danger?: boolean }>} */
const ACTIONS = {
  replay: { verb: 'Replay', unit: ['delivery', 'deliveries'], rate: 100, effect: 'Hooks keep their ids, so consumers can deduplicate them.' },
  'give-up': {
    verb: 'Give up',
    unit: ['delivery', 'deliveries'],
    rate: 1000,
    effect: 'They become dead letters, which are listed as a problem until you replay or discard them. Hooks that wait behind them go ahead.',
    danger: true,
  },
  discard: {
    verb: 'Discard',
    unit: ['dead letter', 'dead letters'],
    rate: 1000,
    effect: 'They and their attempts are removed. While their hooks are stored, you can still replay them from the tab Discarded under Hooks.',
    danger: true,
  },
  erase: {
    verb: 'Erase',
    unit: ['hook', 'hooks'],
    rate: 1000,
    effect: 'Their pending deliveries are cancelled. This cannot be undone. Copies held by consumers, backups, the archive and the quarantine are not affected.',
    danger: true,
  },
  release: {
    verb: 'Release',
    unit: ['request', 'requests'],
    rate: 100,
    effect: 'Each is checked against the current secrets. Those that pass are delivered, and the others stay in the quarantine.',
  },
  delete: {
    verb: 'Delete',
    unit: ['request', 'requests'],
    rate: 1000,
    effect: 'The senders received a success response and will not retry. This cannot be undone.',
    danger: true,
  },
};

/** @param {number} value */
export const rateField = (value) => ({ name: 'rate', label: 'At most per second', type: 'number', value, min: 1, max: 10_000, required: true });

/**
 * @param {Example} example
 * @param {string} page where it opens; in another tab, so that the question stays
 */
const exampleRow = (example, page) =>
  h(
    'li',
    {},
    h('a', { href: `#/${page}/${example.id}`, target: '_blank' }, visible([example.eventType, example.eventId ?? shortId(example.id)].filter(Boolean).join(' '))),
    h('span', { class: 'soft' }, sourceName(example), ' · ', time(example.receivedAt)),
  );

/**
 * @param {Action} action
 * @param {Preview} preview
 */
function caveats(action, { complete, batches = 0, unsearched = 0, retention }) {
  const batch = count(batches, 'hook that matches holds', 'hooks that match hold');
  return [
    !complete && 'There are too many to count them all. The job takes every match.',
    batches > 0 && `${batch} other events too, which ${action === 'erase' ? 'is why they are left as they are' : 'go along'}.`,
    unsearched > 0 && `${count(unsearched, 'hook')} could not be searched, and will be left out.`,
    retentionNote(retention),
  ]
    .filter(Boolean)
    .map((text) => h('p', { class: 'caveat' }, text));
}

/**
 * @param {Action} action
 * @param {Preview} preview
 */
function question(action, preview) {
  const { verb, unit, effect } = ACTIONS[action];
  const { hooks, deliveries, complete, examples = [], requests = [] } = preview;
  const amount = deliveries || hooks;
  if (amount === 0 && complete) {
    return { title: `Nothing to ${verb.toLowerCase()}`, content: [h('p', {}, `No ${unit[1]} match.`), caveats(action, preview)], tells: true };
  }
  const rows = [...examples.map((one) => exampleRow(one, 'hooks')), ...requests.map((one) => exampleRow(one, 'quarantine'))];
  return {
    title: `${verb} ${complete ? '' : 'at least '}${count(amount, ...unit)}${deliveries > hooks && hooks > 0 ? ` of ${count(hooks, 'hook')}` : ''}?`,
    content: [
      rows.length > 0 && h('ul', { class: 'examples', 'aria-label': 'Examples' }, rows, hooks > rows.length && h('li', { class: 'soft' }, `and ${count(hooks - rows.length, 'other')}`)),
      caveats(action, preview),
      h('p', {}, effect),
      h('p', { class: 'soft small' }, 'What arrives or fails from now on is not touched. The job goes on if you close this tab.'),
    ],
  };
}

/**
 * Shows what a wish would touch and, once that is confirmed, starts its job.
 *
 * @param {Wish} wish
 * @param {string} subject what was selected, in words
 * @param {{ stays?: boolean }} [options] `stays` on the page instead of opening the list of jobs
 * @returns {Promise<boolean>} whether a job was started
 */
export async function previewAndStart(wish, subject, { stays } = {}) {
  const { verb, rate, danger } = ACTIONS[wish.action];
  // The node refuses an empty criterion.
  const body = { ...wish, selection: wish.selection && Object.fromEntries(Object.entries(wish.selection).filter(([, value]) => value)) };
  let token = '';
  const confirmed = await ask({
    title: 'Counting…',
    text: subject,
    fields: [rateField(rate)],
    action: verb,
    danger,
    prepare: async (closed) => {
      /** @type {Preview} */
      const preview = await post('replays/preview', body, undefined, closed);
      token = preview.preview;
      return question(wish.action, preview);
    },
    act: (values) => post('replays', { ...body, preview: token, rate: Number(values.rate) }),
  });
  if (confirmed && stays) {
    say(['The job has started. ', h('a', { href: '#/replays' }, 'See its progress')]);
  } else if (confirmed) {
    location.hash = '#/replays';
  }
  return Boolean(confirmed);
}
