// The hooks that GitHub failed to deliver to a source, and what became of them.

import { get, path, post } from './api.js';
import { say } from './dialog.js';
import { h, swap } from './dom.js';
import { number, time } from './format.js';
import { every, isCluster } from './node.js';
import { button, card, empty, facts, isUsed, state, table } from './parts.js';

/**
 * @typedef {{ eventId: string, eventType: string, sentAt: string, state: keyof typeof TONES,
 *   failure: string, attempts: number, hookId?: string }} Delivery
 * @typedef {{ enabled: boolean, node?: string, checkedAt?: string, rateLimitedUntil?: string, error?: string,
 *   pending: number, recovered: number, abandoned: number, deliveries: Delivery[] }} Status
 */

const TONES = { pending: 'warn', recovered: 'good', abandoned: 'bad' };
const FEW_ROWS = 10;
const MANY_ROWS = 1000;

/** @type {{ label: string, kind?: string, cell: (delivery: Delivery) => Node | string }[]} */
const COLUMNS = [
  {
    label: 'Event id',
    cell: ({ eventId, hookId }) =>
      hookId ? h('a', { class: 'mono', href: `#/hooks/${hookId}` }, eventId) : h('span', { class: 'mono' }, eventId),
  },
  { label: 'Type', cell: ({ eventType }) => eventType },
  { label: 'State', kind: 'fixed', cell: (delivery) => state(TONES[delivery.state], delivery.state) },
  { label: 'First sent', kind: 'fixed', cell: ({ sentAt }) => time(sentAt) },
  { label: 'Last failure', cell: ({ failure }) => failure },
  { label: 'Requests', kind: 'num', cell: ({ attempts }) => number(attempts) },
];

/**
 * @param {{ tenant: string, name: string, type?: string, canEdit: boolean, signal: AbortSignal }} source
 * @returns {Promise<Node | false>} a card, or false for a provider without recovery
 */
export async function recovery({ tenant, name, type, canEdit, signal }) {
  if (type !== 'github') {
    return false;
  }
  const url = path('tenants', tenant, 'sources', name, 'recovery');
  const content = h('div', {});
  const actions = h('div', { class: 'row' });
  let limit = FEW_ROWS;
  let shown = '';

  /** @param {boolean} retry */
  async function check(retry) {
    await post(`${url}/check`, undefined, retry ? { retry } : undefined);
    say('Check requested.');
  }

  /** @param {Status} status */
  function buttons({ deliveries }) {
    /** @param {string} key @param {string} role */
    const slim = (key, role) => ({ tone: 'slim', key: `recovery-${key}`, role });
    const toggle = () => {
      limit = limit === FEW_ROWS ? MANY_ROWS : FEW_ROWS;
      return refresh();
    };
    return [
      deliveries.length >= FEW_ROWS &&
        button(limit === FEW_ROWS ? 'Show more' : 'Show fewer', toggle, slim('rows', 'viewer')),
      deliveries.some((delivery) => delivery.state !== 'recovered') &&
        button('Retry all', () => check(true), slim('retry', 'operator')),
      button('Check now', () => check(false), slim('check', 'operator')),
    ];
  }

  async function refresh() {
    /** @type {Status} */
    const status = await get(url, { limit }, signal);
    const latest = JSON.stringify([status, limit]);
    if (latest !== shown) {
      shown = latest;
      swap(content, details(status, canEdit));
      swap(actions, status.enabled && buttons(status));
    }
  }

  // The rest of the page works while a cluster's database is down.
  await refresh().catch((problem) => swap(content, empty(problem.message)));
  every(3000, signal, () => isUsed(content) || refresh());
  return card('Missed hooks', content, actions);
}

/** Unfolds the recovery settings in the source's form, or else goes to its JSON. */
function openSettings() {
  const summary = [...document.querySelectorAll('.source-form summary')].findLast((one) => /recover/i.test(one.textContent ?? ''));
  for (let fold = summary?.closest('details'); fold; fold = fold.parentElement?.closest('details')) {
    fold.open = true;
  }
  const field = summary?.parentElement?.querySelector('input') ?? document.querySelector('.source-form textarea');
  /** @type {HTMLElement | null} */ (field)?.focus();
}

/** @param {boolean} canEdit */
const setup = (canEdit) =>
  h(
    'div',
    { class: 'pad' },
    h('p', {}, 'GitHub does not retry. With recovery, Highwater asks it to send failed deliveries again.'),
    canEdit
      ? h('p', {}, h('button', { class: 'button slim', type: 'button', onclick: openSettings }, 'Set up recovery'))
      : [
          h('p', {}, 'Add this to the source’s settings, with the webhook’s id and a token that may write the repository’s webhooks:'),
          h('pre', { class: 'text' }, 'recovery:\n  repository: OWNER/NAME\n  hook-id: ID\n  token: ${GITHUB_TOKEN}'),
        ],
  );

/** @param {Status} status @param {boolean} canEdit */
function details(status, canEdit) {
  if (!status.enabled) {
    return setup(canEdit);
  }
  return [
    h('div', { class: 'pad' }, facts([
      ['Last check', status.checkedAt ? time(status.checkedAt) : 'Not yet'],
      ['Recovered', number(status.recovered)],
      ['Pending', number(status.pending)],
      ['Times abandoned', number(status.abandoned)],
      ['Runs on', isCluster() ? status.node : undefined],
      ['Rate limited until', status.rateLimitedUntil && time(status.rateLimitedUntil)],
    ])),
    status.error && h('p', { class: 'pad' }, state('bad', 'failing'), ' ', status.error),
    status.deliveries.length > 0 && table('Missed hooks', COLUMNS, status.deliveries),
  ];
}
