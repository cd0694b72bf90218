// A sink's failing deliveries or dead letters, grouped by cause, with what can be done about a group.

import { get, path, post } from './api.js';
import { ask, say } from './dialog.js';
import { h, swap } from './dom.js';
import { count, number, time } from './format.js';
import { every } from './node.js';
import { button, empty } from './parts.js';
import { visible } from './visible.js';

/**
 * @typedef {{ tenant: string, source: string, sink: string, state: 'failing' | 'dead' }} Scope
 * @typedef {{ id: string, status?: number, error: string, eventType?: string, mixed?: boolean, message?: string,
 *   count: number, since: string, lastAt: string, example: string }} Group
 * @typedef {{ deliveries: number, unchanged: number, notes: string[], next?: string }} Progress
 * @typedef {{ route: string, label: string, done: string, warning?: string, danger?: boolean }} Action
 */

const MIXED = 'batches that may have several event types';

/** @type {Record<Scope['state'], { one: string, many: string, actions: Action[] }>} */
const STATES = {
  failing: {
    one: 'failing delivery',
    many: 'failing deliveries',
    actions: [
      { route: 'retry', label: 'Replay', done: 'queued' },
      {
        route: 'give-up',
        label: 'Give up',
        done: 'given up',
        warning: 'They become dead letters, which are listed as a problem until you replay or discard them. Hooks that wait behind them go ahead.',
        danger: true,
      },
    ],
  },
  dead: {
    one: 'dead letter',
    many: 'dead letters',
    actions: [
      {
        route: 'retry',
        label: 'Replay',
        done: 'queued',
        warning: 'They are sent as fast as the sink allows. To choose a rate, use Replay all under Dead letters.',
      },
      {
        route: 'give-up',
        label: 'Discard',
        done: 'discarded',
        warning: 'They will not be delivered to this sink. This cannot be undone.',
        danger: true,
      },
    ],
  },
};

const POLL_MILLIS = 2000;

/** Each grouping is a scan and an audit entry, and a busy sink's counters always change. */
const MIN_AGE_MILLIS = 10_000;

/** A busy sink takes only so many retries at a time, and answers 503 until it has room. */
const MAX_REFUSALS = 30;

/**
 * Returns an element that loads the groups and keeps them current until the signal aborts.
 *
 * @param {Scope} scope
 * @param {AbortSignal} signal
 * @param {() => unknown} [onChange] called after a group was retried or given up
 * @returns {HTMLElement}
 */
export function failureGroups(scope, signal, onChange) {
  const { tenant, source, sink, state } = scope;
  const words = STATES[state];
  const route = path('sinks', tenant, source, sink, 'failures');
  const list = h('div', {}, empty('Grouping…'));
  const progress = h('p', { class: 'failure-note', role: 'status' });
  /** @type {string | null} */
  let shownFor = null;
  let loadedAt = 0;
  let actedAt = 0;
  let isActing = false;

  async function counters() {
    /** @type {{ items: { name: string, pending: number, deadLetters: number, lastFailure?: object }[] }} */
    const { items } = await get('sinks', { tenant, source, limit: 200 }, signal);
    const found = items.find(({ name }) => name === sink);
    return JSON.stringify(state === 'dead' ? [found?.deadLetters] : [found?.pending, found?.lastFailure]);
  }

  async function refresh(force = false) {
    try {
      const latest = await counters();
      const isOld = Date.now() - loadedAt > MIN_AGE_MILLIS || Date.now() - actedAt < MIN_AGE_MILLIS;
      if (force || (latest !== shownFor && isOld && !isActing)) {
        const { items, complete } = await get(route, { state }, signal);
        shownFor = latest;
        loadedAt = Date.now();
        draw(items, complete);
      }
    } catch (problem) {
      shownFor = null;
      if (!signal.aborted) {
        swap(list, empty(/** @type {Error} */ (problem).message));
      }
    }
  }

  /**
   * @param {Group[]} groups
   * @param {boolean} complete
   */
  function draw(groups, complete) {
    // The list of problems learns of an action later than the groups do.
    const none = actedAt ? `No ${words.many} are left. The counts on this page can take a few seconds to follow.` : `No ${words.many}.`;
    swap(
      list,
      groups.length === 0 && empty(complete ? none : `No ${words.many} were found.`),
      groups.length > 0 &&
        h(
          'ul',
          { 'aria-label': `${words.many} by cause` },
          groups.map((group) =>
            groupRow(
              scope,
              group,
              complete,
              words.actions.map((action) => actionButton(group, complete, action)),
            ),
          ),
        ),
      !complete &&
        h(
          'p',
          { class: 'failure-note' },
          'There are too many deliveries to count them all. A button still applies to its whole group.',
        ),
    );
  }

  /**
   * @param {Group} group
   * @param {boolean} complete
   * @param {Action} action
   */
  function actionButton(group, complete, action) {
    const size = `${complete ? '' : 'at least '}${count(group.count, words.one, words.many)}`;
    const cause = visible([group.error, group.mixed ? MIXED : group.eventType].filter(Boolean).join(', '));
    const question = {
      title: `${action.label} ${size}?`,
      text: [`${cause}${group.message ? `: ${visible(group.message)}` : ''}`, action.warning],
      action: action.label,
      danger: action.danger,
      act: undefined,
      tells: false,
      mustAnswer: false,
    };
    const options = {
      role: 'operator',
      tone: action.danger ? 'slim danger' : 'slim',
      key: `${action.route}-${tenant}/${source}/${sink}-${group.id}`,
      label: `${action.label}: ${cause}`,
    };
    return button(
      action.label,
      async () => {
        if (isActing) {
          say('Wait until the other group is done.', 'bad');
        } else if (!action.warning || (await ask(question))) {
          await run(group, action);
        }
      },
      options,
    );
  }

  /**
   * Goes on to the group's end even if the user opens another page meanwhile.
   *
   * @param {Group} group
   * @param {Action} action
   */
  async function run(group, action) {
    let changed = 0;
    const told = () => `${count(changed, 'delivery', 'deliveries')} ${action.done}`;
    /** @type {Set<string>} */
    const notes = new Set();
    isActing = true;
    try {
      /** @type {string | undefined} */
      let cursor;
      do {
        const step = await postPatiently(`${route}/${path(group.id, action.route)}`, cursor);
        changed += step.deliveries;
        step.notes.forEach((note) => notes.add(note));
        cursor = step.next;
        progress.textContent = `${told()} so far. Keep this tab open.`;
      } while (cursor);
      say([`${told()}.`, ...notes].join(' '));
    } catch (problem) {
      say(`${changed > 0 ? `${told()}, but not the rest. ` : ''}${/** @type {Error} */ (problem).message}`, 'bad');
    }
    isActing = false;
    actedAt = Date.now();
    progress.textContent = '';
    if (!signal.aborted) {
      await refresh(true);
      await onChange?.();
    }
  }

  void refresh(true);
  every(POLL_MILLIS, signal, refresh);
  return h('div', { class: 'failure-groups' }, list, progress);
}

/**
 * @param {string} route
 * @param {string | undefined} cursor
 * @returns {Promise<Progress>}
 */
async function postPatiently(route, cursor) {
  for (let refusals = 0; ; refusals++) {
    try {
      return await post(route, undefined, { cursor });
    } catch (problem) {
      // A first call that fails is reported at once.
      if (!cursor || /** @type {{ status?: number }} */ (problem).status !== 503 || refusals === MAX_REFUSALS) {
        throw problem;
      }
      await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    }
  }
}

/**
 * @param {Scope} scope
 * @param {Group} group
 * @param {boolean} complete
 * @param {(HTMLElement | null)[]} buttons
 */
function groupRow({ tenant, source, sink, state }, group, complete, buttons) {
  const key = `${tenant}/${source}/${sink}-${group.id}`;
  const sameError = new URLSearchParams({ source: `${tenant}/${source}`, sink, cause: group.error });
  return h(
    'li',
    {},
    h('div', { class: 'failure-count' }, `${number(group.count)}${complete ? '' : '+'}`),
    h(
      'div',
      { class: 'failure-cause' },
      h(
        'p',
        {},
        h('strong', {}, visible(group.error)),
        group.eventType && [' ', h('span', { class: 'failure-type mono' }, visible(group.eventType))],
        group.mixed && [' ', h('span', { class: 'failure-type' }, MIXED)],
      ),
      group.message && h('p', { class: 'failure-message mono' }, visible(group.message)),
      h(
        'p',
        { class: 'failure-facts soft small' },
        h('span', {}, 'Since ', time(group.since)),
        h('span', {}, 'Latest ', time(group.lastAt)),
        h('a', { href: `#/hooks/${group.example}`, 'data-key': `example-${key}` }, 'View attempts'),
        state === 'dead' &&
          h('a', { href: `#/dead-letters?${sameError}`, 'data-key': `cause-${key}` }, 'All with this error'),
      ),
    ),
    h('div', { class: 'row' }, buttons),
  );
}
