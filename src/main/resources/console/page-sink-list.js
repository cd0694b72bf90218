// The sinks, broken ones first: their destinations, problems and backlogs, and pausing, resuming and probing.

import { get, isLimited } from './api.js';
import { foldedSinks, listDestinations } from './destinations.js';
import { h, swap } from './dom.js';
import { bytes, count, number, span, time } from './format.js';
import { filteredPage, sinkName, sinkPage, subjectOf } from './names.js';
import { every, nodeNow } from './node.js';
import { empty, facts, head, pages } from './parts.js';
import { refreshProblems } from './problem-actions.js';
import { problemList } from './problem-list.js';
import { badges, isComplete, problemsOf, toneOf } from './problems.js';
import { pauseButton, resumeButton, tryButton } from './sink-actions.js';
import { visible } from './visible.js';

/**
 * @typedef {{ tenant: string, source: string, name: string, type?: string, destination?: string, destinationName?: string, sinks?: number, paused: boolean, failing: boolean, pending: number,
 *   pendingBytes: number, oldestDue?: string, inFlight: number, delivered: number, failed: number, deadLetters: number,
 *   breaker?: { state: string, nextProbe?: string }, lastFailure?: { at: string, why: string } }} Sink
 */

/** @param {Sink} sink */
function rankOf(sink) {
  const [worst] = problemsOf(subjectOf(sink));
  return worst ? ['bad', 'warn', 'muted'].indexOf(toneOf(worst)) : 3;
}

/**
 * @param {HTMLElement} view
 * @param {{ query: URLSearchParams, signal: AbortSignal }} route
 */
export async function sinks(view, { query, signal }) {
  const wanted = query.get('name');
  const destination = query.get('destination') ?? undefined;
  const troubled = query.has('troubled');
  const [name, source, tenant = 'default'] = (wanted ?? '').split('/').toReversed();
  /** @type {import('./problems.js').Subject} */
  let subject = wanted ? { tenant, source, sink: name } : { destination };
  /** @param {Sink} sink */
  const isShown = (sink) => (wanted ? sink.name === name : !troubled || problemsOf(subjectOf(sink)).length > 0);
  const noProblems = () => (isComplete() ? 'No sinks have problems.' : 'It is not known whether sinks have problems.');
  const list = pages({
    signal,
    show: (/** @type {Sink[]} */ all) => sorted(all).map((sink) => part(sink, refresh)),
    none: () => empty(wanted ? 'Sink not found.' : destination ? 'Destination not found.' : troubled ? noProblems() : 'No source has a sink yet.'),
    fetch: async (/** @type {string | undefined} */ cursor) => {
      const filter = wanted ? { tenant, source } : { destination, limit: troubled ? 200 : undefined };
      const page = await foldedSinks({ ...filter, cursor }, signal);
      const own = destination && !cursor && !isLimited() ? (await listDestinations(signal)).filter((one) => one.name === destination) : [];
      // A broken sink on a later page must come first too.
      const first = !cursor && page.next && !wanted ? (await get('sinks', { troubled: true, folded: !isLimited(), destination, limit: 200 }, signal)).items : [];
      const items = [...own, ...first, ...page.items].filter(isShown);
      subject = wanted && items.length > 0 ? subjectOf(items[0]) : subject;
      return { ...page, items };
    },
  });
  /** @type {Map<string, number>} kept while the pointer is on the list, so that no other sink's button moves under it */
  const ranks = new Map();
  /** @param {Sink[]} all */
  function sorted(all) {
    const distinct = [...new Map(all.map((sink) => [sinkName(sink), sink])).values()];
    distinct.filter((sink) => !ranks.has(sinkName(sink)) || !list.node.matches(':hover')).forEach((sink) => ranks.set(sinkName(sink), destination && !sink.source ? -1 : rankOf(sink)));
    return distinct.sort((one, other) => Number(ranks.get(sinkName(one))) - Number(ranks.get(sinkName(other))));
  }
  async function refresh() {
    await refreshProblems();
    await list.reload();
  }
  swap(
    view,
    head(
      'Sinks',
      'Where hooks go. While a sink is down, its deliveries wait.',
      (wanted || destination || troubled) && h('a', { class: 'button', href: '#/sinks' }, 'Show all'),
    ),
    h('section', { class: 'card sinks', 'aria-label': 'Sinks' }, list.node),
    (wanted || destination) && problemList(() => problemsOf(subject), signal),
    h('p', { class: 'soft small' }, 'Delivered and retried count since the node started. The ', h('a', { href: filteredPage('', { tenant, source }) }, 'overview'), ' has the history.'),
  );
  await list.reload();
  every(2000, signal, list.refresh);
}

/** @param {Sink} sink @param {() => Promise<void>} refresh */
function part(sink, refresh) {
  const { type, destination, destinationName, sinks: shared, breaker = { state: 'closed' }, lastFailure, paused, pending, deadLetters } = sink;
  const letters = h('a', { href: filteredPage('dead-letters', subjectOf(sink)), 'data-key': `dead-${sinkName(sink)}` }, number(deadLetters));
  return h(
    'article',
    { class: 'part' },
    h(
      'div',
      { class: 'row' },
      h(
        'div',
        { class: 'row' },
        h('h2', {}, sinkName(sink)),
        badges(subjectOf(sink)),
        breaker.state === 'open' && h('span', { class: 'soft small' }, breaker.nextProbe ? ['next probe ', time(breaker.nextProbe)] : 'waits for a retry or a new hook'),
      ),
      h(
        'div',
        { class: 'row' },
        !paused && type !== 'pull' && (breaker.state !== 'closed' || (sink.failing && pending > 0)) && tryButton(sink, refresh),
        paused ? resumeButton(sink, refresh) : pauseButton(sink, refresh),
      ),
    ),
    h(
      'p',
      { class: 'destination soft small' },
      destinationName
        ? ['Destination ', h('a', { href: sinkPage({ name: destinationName }), 'data-key': `to-${sinkName(sink)}` }, destinationName)]
        : [type !== 'http' && [type, ' '], destination && h('span', { class: 'mono' }, visible(destination))],
    ),
    facts([
      ['Used by', shared === undefined ? undefined : h('a', { href: sinkPage(sink), 'data-key': `of-${sink.name}` }, count(shared, 'sink'))],
      ['Pending', pending ? `${number(pending)} (${bytes(sink.pendingBytes)})` : '0'],
      ['Delivered', number(sink.delivered)],
      ['Oldest due', sink.oldestDue && relative(sink.oldestDue)],
      ['In flight', sink.inFlight ? number(sink.inFlight) : undefined],
      ['Retried', sink.failed ? number(sink.failed) : undefined],
      ['Dead letters', deadLetters ? letters : undefined],
    ]),
    lastFailure && h('p', { class: 'soft small last' }, 'Last error, ', time(lastFailure.at), `: ${lastFailure.why}`),
  );
}

/** @param {string} due */
function relative(due) {
  const late = nodeNow() - Date.parse(due);
  return late > 0 ? `${span(late)} ago` : `in ${span(-late)}`;
}
