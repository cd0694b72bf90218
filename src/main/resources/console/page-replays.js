// Many deliveries made again: how far they are, faster, slower, or not at all.

import { get, patch, path, post, remove } from './api.js';
import { ask, say } from './dialog.js';
import { h, swap } from './dom.js';
import { count, number, span, time } from './format.js';
import { sourceName } from './names.js';
import { every } from './node.js';
import { refOf, sinceOf } from './hook-filters.js';
import { button, card, empty, head, pages, state, track } from './parts.js';
import { replayOutcomes } from './replay-outcome.js';

const sentence = (text) => `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? '' : '.'}`;

const kinds = {
  'dead-letters': 'Dead letters',
  stored: 'Stored hooks',
  pen: 'Quarantine',
  'pen-unverified': 'Quarantine (verification not required)',
  archived: 'Archive',
};

const states = {
  running: ['calm', 'Running'],
  paused: ['warn', 'Paused'],
  done: ['good', 'Done'],
  cancelled: ['', 'Cancelled'],
};

export async function replays(view, { signal }) {
  const withOutcome = replayOutcomes(signal);
  const list = pages({
    signal,
    show: (all) => all.map((replay) => part(replay, list)),
    none: () =>
      empty(
        'No replays yet. After an outage, replay the dead letters at a controlled rate.',
      ),
    fetch: async (cursor) => {
      const page = await get('replays', { cursor }, signal);
      return { ...page, items: await Promise.all(page.items.map(withOutcome)) };
    },
  });
  swap(
    view,
    head(
      'Replays',
      'Replays of many hooks. They survive restarts and pause automatically while their sink is down.',
      button('New replay', () => askForReplay({}), { role: 'operator', tone: 'first' }),
    ),
    h('section', { class: 'card', 'aria-label': 'All replays' }, list.node),
  );
  await list.reload();
  every(1000, signal, () => list.node.querySelector('.replay-answers :is(button, a):is(:hover, :focus-visible)') || list.refresh());
}

/** Asks what to replay, with what is known already filled in. */
export async function askForReplay({ kind = 'dead-letters', tenant, source, sink }) {
  const ref = tenant && tenant !== 'default' ? `${tenant}/${source}` : source;
  let made;
  const wish = await ask({
    title: 'New replay',
    text: 'Hooks keep their ids, so consumers can deduplicate them.',
    fields: [
      {
        name: 'kind',
        label: 'Kind',
        value: kind,
        options: [
          ['dead-letters', 'Dead letters'],
          ['stored', 'Stored hooks, including delivered ones'],
          ['quarantine', 'Quarantined requests that now pass verification'],
          ['archived', 'Archived hooks'],
        ],
      },
      { name: 'source', label: 'Source', value: ref, required: true },
      { name: 'sink', label: 'Sink', value: sink, placeholder: 'All sinks' },
      {
        name: 'period',
        label: 'Time range',
        options: [
          ['', 'All time'],
          ['1h', 'Last hour'],
          ['24h', 'Last 24 hours'],
          ['7d', 'Last 7 days'],
          ['30d', 'Last 30 days'],
        ],
      },
      {
        name: 'rate',
        label: 'Deliveries per second',
        type: 'number',
        value: 100,
        min: 1,
        max: 10_000,
        hint: 'The maximum rate. You can change it while the replay runs.',
      },
    ],
    action: 'Start replay',
    act: async (values) => {
      made = await post('replays', {
        ...refOf(values.source),
        kind: values.kind,
        sinks: values.sink.trim() ? [values.sink.trim()] : undefined,
        since: sinceOf(values.period),
        rate: Number(values.rate),
      });
    },
  });
  if (wish) {
    say(`Replay of ${made.source} started.`);
    location.hash = '#/replays';
  }
}

function part(replay, list) {
  const name = kinds[replay.kind] ?? replay.kind;
  const isOver = replay.state === 'done' || replay.state === 'cancelled';
  const sinks = replay.sinks.length ? ` to ${replay.sinks.join(', ')}` : '';
  return h(
    'article',
    { class: 'part' },
    h(
      'div',
      { class: 'row' },
      h(
        'div',
        { class: 'row' },
        h('h2', {}, `${name} of ${sourceName(replay)}${sinks}`),
        state(...(replay.outcome || states[replay.state] || ['', replay.state])),
      ),
      h('div', { class: 'row' }, isOver ? forget(replay, list) : steer(replay, list)),
    ),
    !isOver && track(replay.share, `Progress of ${name} of ${replay.source}`),
    h('p', {}, progress(replay, isOver)),
    replay.answers,
    replay.note && h('p', { class: 'soft' }, sentence(replay.note)),
    replay.filterNote && h('p', { class: 'soft' }, replay.filterNote),
    h('p', { class: 'soft small' }, 'Started ', time(replay.createdAt)),
  );
}

function progress({ kind, state: now, due, delivered, superseded, dead, skipped, left, rate, isRetrying }, isOver) {
  const waiting = Math.max(0, due - delivered - dead);
  const sent = number(delivered - superseded);
  // These count the hooks to look at, of which some may be of other sources or times.
  const bound = ['stored', 'archived'].includes(kind) ? 'at most ' : '';
  return [
    isOver ? `${sent} of ${number(due)} delivered` : `${sent} delivered`,
    superseded && `${number(superseded)} skipped because the sink has newer state`,
    dead && `${number(dead)} dead-lettered`,
    waiting && `${number(waiting)} ${isRetrying ? 'being retried' : 'pending'}`,
    skipped && `${number(skipped)} skipped because their state changed`,
    !isOver && left && `${bound}${number(left)} remaining`,
    now === 'running' && left && `about ${span(Math.max(1000, (left / rate) * 1000))} at ${rate}/s`,
  ]
    .filter(Boolean)
    .join(' · ');
}

function steer({ id, state: now, rate, refusing }, list) {
  const change = async (wish, said) => {
    await patch(path('replays', id), wish);
    say(said);
    await list.refresh();
  };
  const options = (key) => ({ role: 'operator', tone: 'slim', key: `${key}-${id}` });
  return [
    refusing &&
      button(
        `Resume ${refusing.join(', ')}`,
        () => change({ state: 'running' }, 'Replay resumed.'),
        options('resume'),
      ),
    now === 'running'
      ? button('Pause', () => change({ state: 'paused' }, 'Replay paused.'), options('hold'))
      : button('Resume', () => change({ state: 'running' }, 'Replay resumed.'), options('hold')),
    button(
      'Change rate',
      async () => {
        await ask({
          title: 'Replay rate',
          fields: [
            {
              name: 'rate',
              label: 'Maximum deliveries per second',
              type: 'number',
              value: rate,
              min: 1,
              max: 10_000,
            },
          ],
          action: 'Set rate',
          act: (values) => change({ rate: Number(values.rate) }, `Rate set to ${values.rate} per second.`),
        });
      },
      options('pace'),
    ),
    button(
      'Cancel',
      async () => {
        await ask({
          title: 'Stop this replay?',
          text: 'Deliveries already queued still go out. The rest are left unchanged.',
          action: 'Stop replay',
          danger: true,
          act: () => change({ state: 'cancelled' }, 'Replay cancelled.'),
        });
      },
      { ...options('cancel'), tone: 'slim danger' },
    ),
  ];
}

const forget = ({ id }, list) =>
  button(
    'Remove from list',
    async () => {
      await remove(path('replays', id));
      say('Removed from the list. Nothing else has changed.');
      await list.refresh();
    },
    { role: 'operator', tone: 'slim', key: `forget-${id}` },
  );
