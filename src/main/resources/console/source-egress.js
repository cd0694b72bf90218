// Says which sinks the egress policy refuses, with the line that allows them, until it does.

import { get, may, path } from './api.js';
import { h, swap } from './dom.js';
import { every } from './node.js';
import { copy } from './parts.js';

/** @typedef {{ sink: string, host: string, addresses: string[], advice: string }} Refusal */
/** @typedef {{ refused: Refusal[], lines?: string, instruction?: string }} Egress */

const POLL_MS = 2000;

/**
 * @param {{ tenant: string, name: string, signal: AbortSignal }} source
 * @returns {Promise<HTMLElement | null>}
 */
export async function egressNotice({ tenant, name, signal }) {
  /** @type {() => Promise<Egress>} */
  const check = () => get(path('tenants', tenant, 'sources', name, 'egress'), undefined, signal);
  // The rest of the page is useful without it.
  let shown = may('admin') ? await check().catch(() => null) : null;
  signal.throwIfAborted();
  if (!shown?.refused.length) {
    return null;
  }
  const element = h('div', { class: 'findings egress', role: 'alert' }, refusal(shown));
  every(POLL_MS, signal, async () => {
    const now = element.isConnected && shown?.refused.length ? await check() : shown;
    if (now && JSON.stringify(now) !== JSON.stringify(shown)) {
      shown = now;
      swap(element, now.refused.length > 0 ? refusal(now) : allowed());
    }
  });
  // After an edit, the page is still scrolled to the form's button.
  requestAnimationFrame(() => element.scrollIntoView({ block: 'nearest' }));
  return element;
}

/** @type {(egress: Egress) => HTMLElement} */
function refusal({ refused, lines, instruction }) {
  const hosts = [...new Set(refused.map(({ host }) => host))].join(', ');
  return h(
    'div',
    { class: 'finding bad' },
    h(
      'div',
      {},
      h('h2', {}, `The node may not deliver to ${hosts} yet`),
      refused.map(({ sink, advice }) => h('p', {}, `The egress policy refuses the sink ${sink}: ${advice}.`)),
      lines && h('pre', { class: 'text', tabindex: '0', role: 'region', 'aria-label': 'Setting' }, lines),
      lines && h('p', {}, instruction),
    ),
    lines && copy(`${lines}\n`, 'The line', { text: 'Copy line' }),
  );
}

const allowed = () =>
  h('div', { class: 'finding calm' }, h('div', {}, h('h2', {}, 'The address is allowed now'), h('p', {}, 'Waiting deliveries are being sent.')));
