// The buttons that export all results of a search, or act on them.

import { request } from './api.js';
import { previewAndStart } from './bulk-action.js';
import { say } from './dialog.js';
import { h } from './dom.js';
import { count, number } from './format.js';
import { button } from './parts.js';
import { ask } from './question.js';
import { retentionNote } from './retention-note.js';
import { selectionText } from './selection-text.js';

/** @typedef {import('./hook-search.js').Criteria} Criteria */

/** The browser holds the whole file before it saves it. */
const MAX_EXPORTED = 10_000;

/**
 * @param {() => Criteria} criteria
 * @param {AbortSignal} signal
 */
export function exportButton(criteria, signal) {
  const options = { tone: 'slim', key: 'export', label: undefined };
  return button('Export NDJSON', () => download(criteria(), signal), options);
}

/**
 * @param {Criteria} criteria
 * @param {AbortSignal} signal
 */
async function download(criteria, signal) {
  const options = { query: { ...criteria, limit: MAX_EXPORTED }, signal };
  const response = await request('GET', 'hooks/export', options);
  const file = await response.blob();
  const address = URL.createObjectURL(file);
  h('a', { href: address, download: 'hooks.ndjson' }).click();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
  if (/"cursor":"\d+"}\n$/.test(await file.slice(-64).text())) {
    throw new Error('The export is incomplete because the node could not read all hooks. Try again.');
  }
  const lines = await countLines(file);
  const keptSince = response.headers.get('Highwater-Kept-Since');
  say(
    lines < MAX_EXPORTED
      ? `Exported ${count(lines, 'hook')}. ${retentionNote(keptSince ? { keptSince, archive: response.headers.get('Highwater-Archive') } : null)}`
      : `Exported the newest ${number(MAX_EXPORTED)} hooks. The export command has no limit.`,
  );
}

/** @param {Blob} file */
async function countLines(file) {
  const reader = file.stream().getReader();
  let lines = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    lines += chunk.value.filter((byte) => byte === 0x0a).length;
  }
  return lines;
}

/**
 * The buttons for what the selection can hold. Each is null for a role that may not use it.
 *
 * @param {() => Criteria} criteria
 * @param {boolean} isFiltered nobody means to replay or discard everything
 */
export function actionButtons(criteria, isFiltered) {
  const { state, progress, group } = criteria();
  const only = progress ?? state ?? group?.split('-')[0];
  /** @type {(text: string, action: import('./bulk-action.js').Action, tone: string) => HTMLElement | null} */
  const offer = (text, action, tone) => {
    const options = { role: 'operator', tone, key: action };
    return button(text, () => previewAndStart({ action, selection: criteria() }, `Hooks of ${selectionText(criteria())}.`), options);
  };
  const eraseOptions = { role: 'admin', tone: 'slim danger', key: 'erase-hooks' };
  return [
    isFiltered && [
      offer('Replay results', 'replay', 'slim'),
      (!only || ['pending', 'queued', 'retrying', 'failing'].includes(only)) && offer('Give up pending', 'give-up', 'slim danger'),
      (!only || only === 'dead') && offer('Discard dead letters', 'discard', 'slim danger'),
    ],
    button('Erase hooks', () => erase(criteria()), eraseOptions),
  ];
}

/**
 * A search finds its text anywhere, which is too loose for an erasure. So that is asked for again.
 *
 * @param {Criteria} criteria
 */
async function erase({ q, ...rest }) {
  const isNarrow = Object.entries(rest).some(([name, value]) => value && !['tenant', 'source', 'destination'].includes(name));
  const required = Boolean(q) || !isNarrow;
  const need = required ? `Required${q ? '' : ', unless you first narrow the search, such as by time or event type'}.` : 'Leave it empty to erase all of these hooks.';
  const wish = await ask({
    title: 'Erase hooks',
    text: `Looks among the hooks of ${selectionText(rest)}. You will see what was found before anything is erased.`,
    fields: [
      {
        name: 'matching',
        label: 'Address, number or word',
        value: q,
        required,
        hint: `${need} It must be in the body as a whole: ann@example.com does not find joann@example.com.`,
      },
      ...(rest.tenant ? [] : [{ name: 'tenant', label: 'Tenant', value: 'default', required: true }]),
      { name: 'wholeBatch', type: 'checkbox', label: 'Also erase hooks that hold other events too' },
    ],
    action: 'Preview',
  });
  if (wish) {
    const selection = { ...rest, tenant: rest.tenant ?? wish.tenant.trim() };
    // Only a field that was left empty means all; the node refuses one of spaces.
    const matching = wish.matching ? wish.matching.trim() : undefined;
    const subject = `Hooks of ${selectionText(selection)}${matching ? ` that hold ${matching}` : ''}.`;
    await previewAndStart({ action: 'erase', selection, matching, wholeBatch: wish.wholeBatch ? true : undefined }, subject);
  }
}
