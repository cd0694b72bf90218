// What became of a replay's deliveries. The node calls a replay done once it has queued them all.

import { get } from './api.js';
import { h } from './dom.js';
import { failureGroups } from './failure-groups.js';

/** @import { Sink } from './page-sink-list.js' */
/**
 * @typedef {{ id: string, tenant: string, source: string, sinks: string[], state: string, createdAt: string,
 *   due: number, delivered: number, dead: number }} Replay
 */

/** @param {AbortSignal} signal */
export function replayOutcomes(signal) {
  /** @type {Map<string, { node: HTMLElement, stop: AbortController }>} kept across refreshes, since each read of them is audited */
  const answers = new Map();

  /** @type {(replay: Replay, failing: Sink[]) => HTMLElement[]} */
  function answersOf({ id, tenant, source }, failing) {
    const keys = failing.map(({ name }) => `${id}/${name}`);
    for (const [key, { stop }] of answers) {
      if (key.startsWith(id) && !keys.includes(key)) {
        stop.abort();
        answers.delete(key);
      }
    }
    return failing.map(({ name: sink }, i) => {
      const stop = new AbortController();
      const groups = () => failureGroups({ tenant, source, sink, state: 'failing' }, AbortSignal.any([signal, stop.signal]));
      const shown = answers.get(keys[i]) ?? { stop, node: h('div', { class: 'replay-answers' }, h('h3', {}, `Failing deliveries to ${sink}`), groups()) };
      answers.set(keys[i], shown);
      return shown.node;
    });
  }

  /**
   * Adds "outcome", a tone and a word in place of "Done", and the "answers" of consumers that refuse.
   * @param {Replay} replay
   */
  return async function withOutcome(replay) {
    const { tenant, source, sinks, state, createdAt, due, delivered, dead } = replay;
    /** @type {{ items: Sink[] }} */
    const { items } = state === 'done' && due > delivered + dead ? await get('sinks', { tenant, source, limit: 200 }, signal) : { items: [] };
    const busy = items.filter(({ name, pending }) => pending > 0 && (sinks.length === 0 || sinks.includes(name)));
    const failing = busy.filter(({ lastFailure }) => lastFailure && Date.parse(lastFailure.at) >= Date.parse(createdAt));
    const outcome = [
      failing.length > 0 && ['warn', 'Retrying'],
      busy.length > 0 && ['calm', 'Delivering'],
      state === 'done' && dead > 0 && ['warn', 'Ended with dead letters'],
    ].find(Boolean);
    return { ...replay, outcome, isRetrying: failing.length > 0, answers: answersOf(replay, failing) };
  };
}
