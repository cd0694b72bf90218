// The hooks that GitHub or Stripe failed to deliver to a source, and what became of them.

import { get, path, post, remove } from './api.js';
import { ask, say } from './dialog.js';
import { h, swap } from './dom.js';
import { hourOf, number, time, timeText } from './format.js';
import { every, isCluster } from './node.js';
import { button, card, empty, facts, isUsed, state, table } from './parts.js';

/**
 * @typedef {{ eventId: string, eventType: string, sentAt: string, state: keyof typeof TONES,
 *   failure: string, attempts: number, hookId?: string }} Delivery
 * @typedef {{ state: 'running' | 'done' | 'failed' | 'cancelled', since: string, until: string, dryRun: boolean, compared: number,
 *   missing: number, requested: number, recovered: number, abandoned: number, error?: string, missingIds: string[] }} Job
 * @typedef {{ enabled: boolean, node?: string, checkedAt?: string, rateLimitedUntil?: string, error?: string,
 *   pending: number, recovered: number, abandoned: number, deliveries: Delivery[], provider?: string,
 *   comparedSince?: string, comparedUpTo?: string, missing: number, nothingMissing: boolean, findings: string[],
 *   unlistedEventId?: string, lostSince?: string, job?: Job }} Status
 */

const TONES = { pending: 'warn', recovered: 'good', abandoned: 'bad', dismissed: 'muted' };
const JOB_TONES = { running: 'warn', done: 'good', failed: 'bad', cancelled: 'muted' };
const DUPLICATES =
  'Events that were delivered before they were lost come again with a new webhook-id. Consumers should deduplicate by the provider’s event id.';
const SETUP = {
  github: {
    why: 'GitHub does not retry. With recovery, Highwater asks it to send failed deliveries again.',
    needs: 'the webhook’s id and a token that may write the repository’s webhooks',
    example: 'recovery:\n  repository: OWNER/NAME\n  hook-id: ID\n  token: ${GITHUB_TOKEN}',
  },
  stripe: {
    why: 'Stripe gives up after three days. With recovery, Highwater compares its events with the stored hooks, and asks for the missing ones.',
    needs: 'the endpoint’s id and an API key',
    example: 'recovery:\n  endpoint-id: we_ID\n  api-key: ${STRIPE_API_KEY}',
  },
};
const DAY_MILLIS = 86_400_000;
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
  if (type !== 'github' && type !== 'stripe') {
    return false;
  }
  const url = path('tenants', tenant, 'sources', name, 'recovery');
  const help = SETUP[type];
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
  async function recover({ provider, lostSince }) {
    const start = new Date(lostSince ?? Date.now() - DAY_MILLIS);
    const local = new Date(start.getTime() - start.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
    await ask({
      title: `Recover from ${provider}`,
      text: [
        `Compares everything that ${provider} lists in this time, and requests what this source lacks.`,
        DUPLICATES,
        'An event can return if it was erased before 1.2.0, or after a backup that you then restored.',
      ],
      // The dialog has no types, so its default makes this list one of nothing.
      fields: /** @type {never[]} */ ([
        { name: 'since', label: 'From', type: 'datetime-local', value: local, required: true },
        { name: 'until', label: 'To', type: 'datetime-local', hint: 'Empty means up to now.' },
        { name: 'dryRun', label: 'Only count what is missing', type: 'checkbox' },
        { name: 'force', label: 'Force a time beyond the dedupe window, whose hooks may be delivered again', type: 'checkbox' },
      ]),
      action: 'Start',
      danger: false,
      tells: false,
      mustAnswer: false,
      act: (/** @type {Record<string, string>} */ { since, until, dryRun, force }) =>
        post(`${url}/job`, {
          since: new Date(since).toISOString(),
          until: until ? new Date(until).toISOString() : undefined,
          dryRun: Boolean(dryRun),
          force: Boolean(force),
        }),
    });
    await refresh();
  }

  async function dismiss() {
    await ask({
      title: 'Dismiss what is missing',
      text: ['Events that are no longer requested stop counting as missing, and their problems end. Recover can still request them.'],
      action: 'Dismiss',
      danger: true,
      tells: false,
      mustAnswer: false,
      act: () => post(`${url}/dismiss`),
    });
    await refresh();
  }

  /** @param {Status} status */
  function buttons(status) {
    const { deliveries, job } = status;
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
      job?.state !== 'running' && (status.missing > status.pending || Boolean(status.unlistedEventId)) &&
        button('Dismiss', dismiss, slim('dismiss', 'operator')),
      job?.state === 'running'
        ? button('Cancel recovery', () => remove(`${url}/job`).then(refresh), slim('job', 'operator'))
        : button('Recover', () => recover(status), slim('job', 'operator')),
      button('Check now', () => check(false), slim('check', 'operator')),
    ];
  }

  async function refresh() {
    /** @type {Status} */
    const status = await get(url, { limit }, signal);
    const latest = JSON.stringify([status, limit]);
    if (latest !== shown) {
      shown = latest;
      swap(content, status.enabled ? details(status) : setup(help, canEdit));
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

/** @param {typeof SETUP.github} help @param {boolean} canEdit */
const setup = ({ why, needs, example }, canEdit) =>
  h(
    'div',
    { class: 'pad' },
    h('p', {}, why),
    canEdit
      ? h('p', {}, h('button', { class: 'button slim', type: 'button', onclick: openSettings }, 'Set up recovery'))
      : [
          h('p', {}, `Add this to the source’s settings, with ${needs}:`),
          h('pre', { class: 'text' }, example),
        ],
  );

/** @param {string} instant */
const clock = (instant) => (Date.now() - Date.parse(instant) < DAY_MILLIS / 2 ? hourOf(Date.parse(instant)) : timeText(instant));

/** @param {Status} status */
function comparison({ provider, comparedSince, comparedUpTo, nothingMissing, findings }) {
  const result = nothingMissing ? `nothing missing${comparedSince ? ` since ${clock(comparedSince)}` : ''}` : findings.join('; ');
  const range = comparedUpTo ? `Compared with ${provider} up to ${clock(comparedUpTo)}` : `Not yet compared with ${provider}`;
  return result ? state(nothingMissing ? 'good' : 'warn', `${range}: ${result}`) : range;
}

/** @param {Job} job */
function toneOf({ state: phase, abandoned, dryRun, missing, error }) {
  const isIncomplete = phase === 'done' && ((dryRun && missing > 0) || Boolean(error));
  const tone = isIncomplete ? 'warn' : JOB_TONES[phase];
  return abandoned > 0 ? 'bad' : tone;
}

/** @param {Job} job */
function progress(job) {
  const requested = job.state === 'running' ? `, ${number(job.requested)} requested` : '';
  const ended = `${number(job.recovered)} recovered, ${number(job.abandoned)} not recovered`;
  const outcome = job.dryRun ? '. Nothing was requested.' : `${requested}, ${ended}.`;
  return h(
    'div',
    { class: 'pad' },
    h('p', {}, state(toneOf(job), job.state), ' Recovery from ', time(job.since), ' to ', time(job.until),
      `: ${number(job.compared)} compared, ${number(job.missing)} missing${outcome}`),
    job.error && h('p', {}, job.error),
    job.state !== 'running' && job.missingIds.length > 0 && h('p', { class: 'mono' }, job.missingIds.join(' ')),
  );
}

/** @param {Status} status */
function details(status) {
  return [
    h('p', { class: 'pad' }, comparison(status)),
    status.lostSince &&
      h('p', { class: 'pad' }, 'The store was restored or opened despite a loss, or the checks did not compare all events for long. Press Recover to request what it lacks since ', time(status.lostSince), `. ${DUPLICATES}`),
    status.job && progress(status.job),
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
