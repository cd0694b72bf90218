// The engine page: the write path, the last hour in steps of seconds, and draining.

import { Refused, get, post, remove } from './api.js';
import { say } from './dialog.js';
import { h, swap } from './dom.js';
import { count, measure, number, span, time } from './format.js';
import { every, look } from './node.js';
import { card, facts, head, state } from './parts.js';
import { redraw } from './problems.js';
import { ask } from './question.js';
import { operatorButton } from './sink-actions.js';
import { timeChart } from './time-chart.js';

/**
 * @typedef {{ at: string, accepted: number, refused: number, delivered: number, failed: number,
 *   ackHalf?: number, ackMost?: number, backlog: number, deadLetters: number }} Sample
 * @typedef {{ accepting: boolean, durableSeq: number, durableAt: string, gap: number, waitingRecords: number,
 *   groups: number, syncs: number, fences: number, drainingSince?: string, time: string, member?: string }} Queue
 * @typedef {{ empty: boolean, receiving: number, due: number, behind: number, paused: number, kept: number,
 *   deadLetters: number, quarantined: number, unarchived: boolean }} Drain
 */

/** An hour of samples. */
const MAX_SAMPLES = 720;

/** How often a call is repeated until a load balancer sends it to the member that is meant. */
const MAX_TRIES = 20;

/**
 * @template T
 * @param {() => Promise<T>} call one that names its member
 * @returns {Promise<T>}
 */
async function atMember(call) {
  for (let tries = 1; ; tries++) {
    try {
      return await call();
    } catch (problem) {
      if (!(problem instanceof Refused) || problem.status !== 409 || tries === MAX_TRIES) {
        throw problem;
      }
    }
  }
}

/**
 * Behind a load balancer the page stays with one member, for as long as that answers.
 * @param {string | undefined} member
 * @param {AbortSignal} signal
 * @returns {Promise<Queue>}
 */
async function queueOf(member, signal) {
  for (let tries = 1; ; tries++) {
    const queue = await get('queue', {}, signal);
    if (!member || queue.member === member || tries === MAX_TRIES) {
      return queue;
    }
  }
}

/**
 * @param {HTMLElement} view
 * @param {{ signal: AbortSignal }} route
 */
export async function engine(view, { signal }) {
  const writePath = h('div', { class: 'pad write-path' });
  const draining = h('div', {});
  /** @type {Sample[]} */
  let samples = [];
  let seconds = 5;
  /** @type {string | undefined} */
  let member;
  const charts = chartsOf(() => seconds, signal);

  async function refresh() {
    const [queue, history] = await Promise.all([queueOf(member, signal), get('history', { since: samples.at(-1)?.at }, signal)]);
    member = queue.member;
    const drain = queue.drainingSince ? await atMember(() => get('drain', { member: queue.member }, signal)).catch(() => undefined) : undefined;
    const known = Date.parse(samples.at(-1)?.at ?? '1970');
    seconds = history.seconds;
    samples = [...samples, ...history.samples.filter((/** @type {Sample} */ { at }) => Date.parse(at) > known)].slice(-MAX_SAMPLES);
    charts.forEach(({ update }) => update(samples, seconds, samples.at(-1)));
    redraw(writePath, queueFacts(queue));
    redraw(draining, drainCard(queue, drain, () => Promise.all([refresh(), look()])));
  }

  await refresh();
  swap(
    view,
    head('Engine', 'How this node writes hooks to disk and acknowledges them.'),
    card('Write path', writePath),
    draining,
    h('div', { class: 'section-head' }, h('h2', {}, 'Last hour'), h('span', { class: 'soft small' }, `In steps of ${seconds} s, since the node started`)),
    h('div', { class: 'grid' }, charts.map((chart) => chart.node)),
  );
  every(5000, signal, refresh);
}

/** @param {() => number} seconds @param {AbortSignal} signal */
function chartsOf(seconds, signal) {
  /**
   * @param {string} title
   * @param {string} unit
   * @param {[name: string, tone: string, field: Exclude<keyof Sample, 'at'>][]} lines
   */
  const chart = (title, unit, lines) =>
    timeChart({
      title,
      shape: 'lines',
      signal,
      none: 'None in this period',
      format: (value) => `${measure(value)}${unit}`,
      series: lines.map(([name, tone, field]) => ({
        name,
        tone,
        of: (/** @type {Sample} */ sample) => (unit === '/s' ? (sample[field] ?? 0) / seconds() : (sample[field] ?? undefined)),
      })),
    });
  return [
    chart('Incoming hooks', '/s', [['Accepted', 'water', 'accepted'], ['Rejected', 'bad', 'refused']]),
    chart('Deliveries', '/s', [['Delivered', 'good', 'delivered'], ['Retried', 'warn', 'failed']]),
    chart('Acknowledgement latency', ' ms', [['p50', 'water', 'ackHalf'], ['p99', 'warn', 'ackMost']]),
    chart('Backlog', '', [['Pending', 'water', 'backlog'], ['Dead letters', 'bad', 'deadLetters']]),
  ];
}

/** @param {Queue} queue */
const queueFacts = (queue) =>
  facts([
    ['Hooks', queue.accepting ? state('good', 'Accepting') : state('bad', 'Rejecting')],
    ['Durable seq', number(queue.durableSeq)],
    ['Awaiting fsync', number(queue.gap)],
    ['Last durable group', queue.durableSeq ? time(queue.durableAt) : '–'],
    ['Being received or written', number(queue.waitingRecords)],
    ['Groups per fsync', queue.syncs ? measure(queue.groups / queue.syncs) : '–'],
    ['Disk failures since startup', number(queue.fences)],
  ]);

/**
 * @param {Queue} queue
 * @param {Drain | undefined} drain
 * @param {() => Promise<unknown>} refresh
 */
function drainCard(queue, drain, refresh) {
  const { member } = queue;
  const which = member ? `node ${member}` : 'this node';
  const subject = member ? `Node ${member}` : 'This node';
  const effect = `It stops accepting hooks, even after a restart, and ${member ? 'hands over' : 'delivers'} its backlog.`;
  async function begin() {
    const text = `${effect} You can cancel at any time.`;
    if (await ask({ title: `Drain ${which}?`, text, action: 'Drain', act: () => atMember(() => post('drain', undefined, { member })) })) {
      say(`${subject} is being drained.`);
      await refresh();
    }
  }
  if (!queue.drainingSince) {
    return card('Draining', h('p', { class: 'pad soft' }, `Drain a node before you remove it. ${effect}`), operatorButton(`Drain ${which}`, `Drain ${which}`, begin, 'drain'));
  }
  const since = span(Date.parse(queue.time) - Date.parse(queue.drainingSince));
  return card(
    drain?.empty ? `${subject} is drained and can be removed` : `${subject} is being drained`,
    h('p', { class: 'pad' }, `Out of service for ${since}: hooks that still reach it get 503, and not every provider retries. `, drain && remains(drain)),
    cancelDrainButton(member, refresh),
  );
}

/** @param {string | undefined} member @param {() => Promise<unknown>} refresh */
export function cancelDrainButton(member, refresh) {
  async function cancel() {
    await atMember(() => remove('drain', { member }));
    say('Drain cancelled.');
    await refresh();
  }
  return operatorButton('Cancel drain', 'Cancel drain', cancel, 'drain');
}

/** What would be lost with the node. @param {Drain} drain */
function remains(drain) {
  const moving = drain.receiving + drain.due + drain.behind;
  const parts = [
    moving && `${count(moving, 'delivery is', 'deliveries are')} pending`,
    drain.paused && `${count(drain.paused, 'delivery waits', 'deliveries wait')} for paused sinks`,
    drain.kept && `${count(drain.kept, 'delivery waits', 'deliveries wait')} for sinks that are no longer configured`,
    drain.deadLetters && `${count(drain.deadLetters, 'delivery was', 'deliveries were')} dead-lettered`,
    drain.quarantined && `${count(drain.quarantined, 'request is', 'requests are')} in quarantine`,
    drain.unarchived && 'hooks are not archived yet',
  ].filter(Boolean);
  if (parts.length > 0) {
    return `Remaining: ${parts.join(', ')}.`;
  }
  return drain.empty ? 'Nothing remains.' : '';
}
