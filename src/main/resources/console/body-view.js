// Shows a body, highlighted and foldable. Its sender chose every byte, so it is only ever text, and
// what is read and drawn is bounded.

import { request } from './api.js';
import { formOutline, jsonOutline, xmlOutline } from './body-outline.js';
import { h, swap } from './dom.js';
import { bytes, count, number } from './format.js';
import { button, card, copy } from './parts.js';
import { visible } from './visible.js';

/** @typedef {import('./body-outline.js').Line} Line */
/** @typedef {import('./body-outline.js').Token} Token */
/** @typedef {{ name: string, value: string }} Header */

const MAX_READ_BYTES = 256 * 1024;
const MAX_HEX_BYTES = 1024;
/** Drawn at first, and with each unfolding. */
const LINES_AT_ONCE = 300;
const MAX_TOKEN_LENGTH = 2000;
const MAX_TOKENS_IN_LINE = 200;

/** @param {Token[]} tokens */
const tokenNodes = (tokens) =>
  tokens.length > MAX_TOKENS_IN_LINE ? tokenNode(['', tokens.map(([, text]) => text).join('')]) : tokens.map(tokenNode);

/** @param {Token} token */
function tokenNode([kind, text]) {
  const node = h('span', { class: kind && `code-${kind}` }, visible(text.slice(0, MAX_TOKEN_LENGTH)));
  if (text.length > MAX_TOKEN_LENGTH) {
    node.append(more(`${number(text.length - MAX_TOKEN_LENGTH)} more characters`, () => swap(node, visible(text))));
  }
  return node;
}

/**
 * @param {string} text
 * @param {() => void} onclick
 */
const more = (text, onclick) => h('button', { class: 'code-more', type: 'button', onclick }, `Show ${text}`);

/**
 * @param {Line[]} lines
 * @param {{ left: number }} budget the lines that may still be drawn unfolded
 * @param {number} from
 * @returns {HTMLElement[]}
 */
function lineNodes(lines, budget = { left: LINES_AT_ONCE }, from = 0) {
  // Siblings come before descendants, so that one large member does not hide those after it.
  const shown = lines.slice(from, from + LINES_AT_ONCE / 2);
  budget.left -= shown.length;
  const nodes = shown.map((line) => lineNode(line, budget));
  const next = from + shown.length;
  if (next < lines.length) {
    const rest = h('div', {});
    rest.append(
      more(`more of the remaining ${number(lines.length - next)}`, () => {
        const added = lineNodes(lines, undefined, next);
        rest.replaceWith(...added);
        added[0].tabIndex = -1;
        added[0].focus({ preventScroll: true });
      }),
    );
    nodes.push(rest);
  }
  return nodes;
}

/**
 * @param {Line} line
 * @param {{ left: number }} budget
 * @returns {HTMLElement}
 */
function lineNode({ tokens, children = [], end = [] }, budget) {
  if (children.length === 0) {
    return h('div', {}, tokenNodes(tokens), tokenNodes(end));
  }
  const open = budget.left > 0;
  const inner = h('div', { class: 'code-inner' }, open && lineNodes(children, budget));
  const folded = h('span', { class: 'code-folded' }, h('span', { class: 'code-comment' }, ` ${count(children.length, 'item')} `), tokenNodes(end));
  const ontoggle = () => inner.firstChild ?? inner.append(...lineNodes(children));
  return h('details', { open, ontoggle }, h('summary', {}, tokenNodes(tokens), folded), inner, h('div', {}, tokenNodes(end)));
}

/**
 * @param {string} text
 * @param {string} type the media type, which senders often get wrong
 * @param {boolean} isCut
 */
function outlineOf(text, type, isCut) {
  const plain = text.replace(/^\ufeff/, '');
  return jsonOutline(plain, isCut) ?? xmlOutline(plain, isCut) ?? (/x-www-form-urlencoded/i.test(type) ? formOutline(text) : null);
}

/**
 * @param {string} label
 * @param {unknown} content
 * @returns {HTMLElement}
 */
const block = (label, content) => h('div', { class: 'code', tabindex: '0', role: 'group', 'aria-label': label }, content);

/**
 * @param {string} text
 * @param {{ label: string, type?: string, isCut?: boolean }} options
 */
export function codeView(text, { label, type = '', isCut = false }) {
  const lines = outlineOf(text, type, isCut);
  return block(label, lines ? lineNodes(lines) : visible(text.replaceAll('\r\n', '\n')));
}

/**
 * @param {Header[]} headers
 * @param {string} label
 */
export const headersView = (headers, label) =>
  block(label, headers.map(({ name, value }) => h('div', {}, h('span', { class: 'code-key' }, visible(name)), `: ${visible(value)}`)));

/** @param {Uint8Array} content */
function hexView(content) {
  const lines = [];
  for (let at = 0; at < Math.min(content.length, MAX_HEX_BYTES); at += 16) {
    const row = [...content.subarray(at, at + 16)];
    const hex = row.map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
    const text = row.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.')).join('');
    lines.push(h('div', { class: 'code-hex' }, h('span', { class: 'code-comment' }, at.toString(16).padStart(4, '0')), `  ${hex.padEnd(47)}  ${text}`));
  }
  return block('Body', lines);
}

/**
 * Stops reading at the limit, also of a body that the browser decompresses.
 *
 * @param {Response} response
 */
async function readStart(response) {
  const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader();
  const content = new Uint8Array(MAX_READ_BYTES);
  let length = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    content.set(chunk.value.subarray(0, MAX_READ_BYTES - length), length);
    length += chunk.value.length;
    if (length > MAX_READ_BYTES) {
      await reader.cancel();
      return { content, isCut: true };
    }
  }
  return { content: content.subarray(0, length), isCut: false };
}

/**
 * @param {Uint8Array} content
 * @param {string} type
 * @param {boolean} isCut
 * @returns {string | null} null for binary data
 */
function decode(content, type, isCut) {
  for (const charset of [type.match(/charset="?([\w-]+)/i)?.[1], 'utf-8']) {
    try {
      const text = new TextDecoder(charset, { fatal: true, ignoreBOM: true }).decode(content, { stream: isCut });
      return text.includes('\0') ? null : text;
    } catch {
      // An unknown charset, or not the one that was used.
    }
  }
  return null;
}

/**
 * @param {string} path of the body in the API
 * @param {{ id: string, size: number, signal?: AbortSignal }} hook
 * @returns {HTMLElement}
 */
export function bodyCard(path, { id, size, signal }) {
  const place = h('div', { class: 'pad code-place' }, h('p', { class: 'soft' }, size === 0 ? 'The body is empty.' : 'Loading…'));
  const actions = h('div', { class: 'row' });
  const fetchBody = () => request('GET', path, /** @type {object} */ ({ signal }));
  // A browser would decompress the body, and the signature covers the compressed bytes.
  const fetchAsSent = () => request('GET', `${path}?opaque=true`, /** @type {object} */ ({ signal }));
  /** @type {(text: string, act: () => unknown, key: string) => HTMLElement} */
  const action = (text, act, key) => button(text, act, /** @type {object} */ ({ tone: 'slim', key }));
  const download = action(
    'Download',
    async () => {
      const file = new Blob([await (await fetchAsSent()).arrayBuffer()], { type: 'application/octet-stream' });
      const address = URL.createObjectURL(file);
      h('a', { href: address, download: id }).click();
      setTimeout(() => URL.revokeObjectURL(address), 60_000);
    },
    'download',
  );

  async function load() {
    const response = await fetchBody();
    const type = response.headers.get('Content-Type') ?? '';
    const encoding = response.headers.get('Content-Encoding');
    const decoded = await readStart(response).catch((/** @type {Error} */ problem) => (encoding ? null : Promise.reject(problem)));
    const { content, isCut } = decoded ?? (await readStart(await fetchAsSent()));
    const text = decode(content, type, isCut);
    const notes = [
      text === null && `Binary data${content.length > MAX_HEX_BYTES ? `; the first ${bytes(MAX_HEX_BYTES)} is shown` : ''}.`,
      text !== null && isCut && `Showing the first ${bytes(MAX_READ_BYTES)}. Download the body to see the rest.`,
      !decoded && `It could not be read as ${encoding}, and is shown as it came.`,
      response.headers.has('Highwater-Body-Masked') && 'A secret in the body is masked.',
    ].filter(Boolean);
    const note = notes.length > 0 && h('p', { class: 'soft small' }, notes.join(' '));
    if (text === null) {
      swap(place, note, hexView(content));
      swap(actions, download);
      return;
    }
    const lines = outlineOf(text, type, isCut);
    const formatted = lines && block('Body', lineNodes(lines));
    const copyAll = copy(isCut ? async () => (await (decoded ? fetchBody() : fetchAsSent())).text() : text, 'The body');
    /** @param {boolean} isRaw */
    const show = (isRaw) => {
      swap(place, note, isRaw ? block('Body', visible(formatted ? text : text.replaceAll('\r\n', '\n'))) : formatted);
      swap(actions, formatted && action(isRaw ? 'Formatted' : 'Raw', () => show(!isRaw), 'raw'), copyAll, download);
    };
    show(!formatted);
  }

  function loadOrExplain() {
    return load().catch((/** @type {Error} */ problem) => {
      swap(place, h('p', { class: 'soft' }, `Cannot show the body. ${problem.message}`));
      swap(actions, action('Try again', loadOrExplain, 'raw'), download);
    });
  }

  if (size > 0) {
    loadOrExplain();
  }
  return card('Body', place, actions);
}

/**
 * @param {Header[]} headers
 * @returns {HTMLElement}
 */
export function headerCard(headers) {
  const lines = headers.map(({ name, value }) => `${name}: ${value}`).join('\n');
  return card('Headers', h('div', { class: 'pad' }, headersView(headers, 'Headers')), copy(lines, 'The list of headers'));
}
