// The inspector's list. Its rows change in place, so that they stay under the pointer and keep the focus.

import { get, path } from './api.js';
import { h, swap } from './dom.js';
import { eraseButton } from './erase.js';
import { bytes, shortId, time } from './format.js';
import { pill, progressNote, progressPill } from './hook-progress.js';
import { sourceName } from './names.js';
import { button, empty } from './parts.js';
import { visible } from './visible.js';

/**
 * @typedef {import('./hook-progress.js').HookRow} HookRow
 * @typedef {{ seq: number, id?: string, why: string }} CorruptRow
 * @typedef {HookRow & { deliveries: { sink: string, progress: string }[] }} Detail
 * @typedef {HookRow | CorruptRow} Row
 * @typedef {{ items: HookRow[], damaged: CorruptRow[], next?: string }} Page
 */

/** Short pages in a row after which the user decides whether to go on. */
const MAX_SHORT_PAGES = 10;
const PAGE_SIZE = 50;
/** Of the rows on the screen that the first page does not cover, this many are read in each refresh. */
const MAX_SINGLE_READS = 5;
const REREAD_MILLIS = 4000;
/** A finished hook changes only if somebody replays or erases it. */
const REREAD_FINISHED_MILLIS = 60_000;
const FINISHED = ['delivered', 'superseded', 'filtered'];

/** @param {Page} page */
export const rowsOf = ({ items, damaged }) => [...items, ...damaged].sort((one, other) => other.seq - one.seq);

/** @param {HookRow} hook */
const cells = (hook) => [
  h('span', { class: 'hook-status' }, progressPill(hook.progress)),
  h('span', { class: 'hook-type', title: hook.eventType }, hook.eventType ? visible(hook.eventType) : `Hook ${shortId(hook.id)}`),
  h('span', { class: 'hook-source' }, sourceName(hook)),
  h('span', { class: 'hook-event mono', title: hook.eventId }, hook.eventId ? visible(hook.eventId) : hook.eventType && shortId(hook.id)),
  h('span', { class: 'hook-note', title: hook.lastFailure?.error }, progressNote(hook)),
  h('span', { class: 'hook-size' }, bytes(hook.bytes)),
  h('span', { class: 'hook-time' }, time(hook.receivedAt)),
];

/**
 * @param {Row} row
 * @param {(id: string) => string} addressOf
 * @param {(id: string) => void} [onSelect] replaces following the link
 * @returns {HTMLElement}
 */
function rowNode(row, addressOf, onSelect) {
  if ('why' in row) {
    const name = row.id ? h('a', { class: 'mono', href: addressOf(row.id) }, shortId(row.id)) : `Hook number ${row.seq}`;
    const about = h('div', { class: 'row' }, pill('bad', 'Unreadable'), name, eraseButton({ seq: row.seq }));
    return h('li', { class: 'hook-corrupt' }, about, h('p', { class: 'soft small' }, row.why));
  }
  /** @param {MouseEvent} event */
  const onclick = (event) => {
    if (onSelect && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
      event.preventDefault();
      onSelect(row.id);
    }
  };
  return h('li', {}, h('a', { class: 'hook-row', href: addressOf(row.id), 'data-key': row.id, onclick }, cells(row)));
}

/**
 * Rows that lead to the inspector, for other pages.
 *
 * @param {Row[]} rows
 */
export const hookLinks = (rows) =>
  h('ul', { class: 'hook-rows hook-links', 'aria-label': 'Hooks' }, rows.map((row) => rowNode(row, (id) => `#/hooks/${id}`)));

/**
 * @param {object} options
 * @param {(cursor: string | undefined, limit: number) => Promise<Page>} options.fetch
 * @param {boolean} options.isFiltered a search may have to read many hooks for each row
 * @param {boolean} options.isByProgress whether a hook can cease to match
 * @param {(id: string) => string} options.addressOf
 * @param {(id: string, isBrowsing: boolean) => void} options.onSelect `isBrowsing` for an arrow key
 * @param {() => HTMLElement} options.none shown in place of an empty list
 * @param {string} [options.sink] the one by whose delivery the rows are judged
 * @param {AbortSignal} options.signal
 */
export function hookList({ fetch, isFiltered, isByProgress, addressOf, onSelect, none, sink, signal }) {
  const list = h('ul', { class: 'hook-rows', 'aria-label': 'Hooks', onkeydown });
  const fresh = h('div', { class: 'hook-fresh' });
  const foot = h('div', {});
  /** @type {Map<number, { node: HTMLElement, drawn: string, readAt: number }>} by seq */
  const entries = new Map();
  /** @type {Row[]} */
  let rows = [];
  /** @type {string | undefined} */
  let next;
  /** @type {string | undefined} */
  let selected;
  /** New hooks push out old ones beyond this. */
  let capacity = PAGE_SIZE;

  /** @returns {HTMLElement[]} */
  const links = () => [...list.querySelectorAll('a.hook-row')];

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const all = links();
    const target = step && all[all.indexOf(/** @type {HTMLElement} */ (event.target)) + step];
    if (target && !event.altKey && !event.metaKey) {
      event.preventDefault();
      target.focus();
      onSelect(String(target.dataset.key), true);
      markSelected();
    }
  }

  /** Tab enters the list at one row; the arrow keys reach the others. */
  function markSelected() {
    const all = links();
    const entry = all.find((link) => link === document.activeElement) ?? all.find((link) => link.dataset.key === selected) ?? all[0];
    for (const link of all) {
      link.tabIndex = link === entry ? 0 : -1;
      link.ariaCurrent = link.dataset.key === selected ? 'true' : null;
    }
  }

  function draw() {
    const seqs = new Set(rows.map(({ seq }) => seq));
    for (const [seq, { node }] of entries) {
      if (!seqs.has(seq)) {
        node.remove();
        entries.delete(seq);
      }
    }
    rows.forEach((row, i) => {
      const entry = entries.get(row.seq) ?? { node: rowNode(row, addressOf, (id) => onSelect(id, false)), drawn: '', readAt: Date.now() };
      entries.set(row.seq, entry);
      const link = entry.node.querySelector('a.hook-row');
      if (link && !('why' in row) && entry.drawn !== row.progress + progressNote(row)) {
        entry.drawn = row.progress + progressNote(row);
        swap(link, cells(row));
      }
      if (list.children[i] !== entry.node) {
        list.insertBefore(entry.node, list.children[i] ?? null);
      }
    });
    markSelected();
    list.hidden = rows.length === 0;
    const options = { tone: 'slim', key: 'more', label: undefined };
    const state = `${rows.length > 0} ${Boolean(next)}`;
    if (foot.dataset.state !== state) {
      foot.dataset.state = state;
      swap(
        foot,
        rows.length === 0 && (next ? empty('Nothing found so far.') : none()),
        next && h('div', { class: 'more' }, button(rows.length > 0 ? 'Show more' : 'Search further back', load, options)),
      );
    }
  }

  /** Adds a page of rows, which a busy node sends in pieces. A search stops at the first piece that has a match. */
  async function load() {
    const enough = isFiltered ? 1 : PAGE_SIZE;
    for (let i = 0, found = 0; i < MAX_SHORT_PAGES && found < enough && (i === 0 || next); i++) {
      const cursor = next;
      const page = await fetch(cursor, PAGE_SIZE - found);
      // Unless a refresh has moved the end of the list meanwhile.
      if (cursor === next) {
        found += page.items.length + page.damaged.length;
        rows = [...rows, ...rowsOf(page)];
        next = page.next;
        capacity = Math.max(capacity, rows.length);
        if (found > 0) {
          draw();
        }
      }
    }
    draw();
  }

  /**
   * @param {Detail} hook
   * @param {HookRow} row
   */
  function progressOf({ progress, lastFailure, deliveries }, row) {
    if (!sink) {
      return { progress, lastFailure };
    }
    // The hook's own progress and failure may be another sink's.
    const own = deliveries.find((delivery) => delivery.sink === sink)?.progress ?? 'discarded';
    return { progress: own, lastFailure: own === row.progress ? row.lastFailure : undefined };
  }

  /** @param {Row[]} changed */
  function update(changed) {
    rows = rows.map((row) => changed.find(({ seq }) => seq === row.seq) ?? row);
    // An open hook can be read before the first page, when an empty list would be untrue.
    if (rows.length > 0) {
      draw();
    }
  }

  /** @param {Page} page the first */
  function prepend(page) {
    const newest = rowsOf(page);
    const reachesList = !page.next || Number(page.next) <= (rows[0]?.seq ?? Infinity) + 1;
    if (reachesList) {
      const added = newest.filter(({ seq }) => !entries.has(seq) && seq >= Number(next ?? 0));
      rows = [...added, ...rows].sort((one, other) => other.seq - one.seq);
    } else {
      rows = newest;
      next = page.next;
    }
    if (rows.length > capacity) {
      rows = rows.slice(0, capacity);
      next = String(rows[capacity - 1].seq);
    }
    swap(fresh);
    draw();
  }

  /** @param {Row} row */
  function isOnScreen({ seq }) {
    const box = entries.get(seq)?.node.getBoundingClientRect();
    return box !== undefined && box.bottom > 0 && box.top < innerHeight;
  }

  /** @param {(row: Row) => boolean} isGone */
  function remove(isGone) {
    if (rows.some(isGone)) {
      rows = rows.filter((row) => !isGone(row));
      draw();
    }
  }

  /** @param {HookRow} row */
  async function reread(row) {
    const entry = entries.get(row.seq);
    if (entry) {
      entry.readAt = Date.now();
    }
    try {
      update([{ ...row, ...progressOf(await get(path('hooks', row.id), undefined, signal), row) }]);
    } catch (problem) {
      if (/** @type {{ status?: number }} */ (problem).status === 404) {
        remove(({ seq }) => seq === row.seq);
      }
    }
  }

  return {
    node: h('div', { class: 'hook-scroll' }, fresh, list, foot),
    load,
    remove,

    /** @param {Detail} hook of a batch, a row keeps the event that matched */
    update: (hook) => update(rows.flatMap((row) => (row.id === hook.id && !('why' in row) ? [{ ...row, ...progressOf(hook, row) }] : []))),

    /**
     * @param {string | undefined} id
     * @returns {HTMLElement | undefined} its row
     */
    select(id) {
      selected = id;
      markSelected();
      return links().find((link) => link.dataset.key === id);
    },

    /** @param {boolean} findsNew whether to search again, or only to read the rows on the screen */
    async refresh(findsNew) {
      /** @type {Page} */
      const page = findsNew ? await fetch(undefined, PAGE_SIZE) : { items: [], damaged: [] };
      const newest = rowsOf(page);
      update(newest);
      // A row that has only left its tab stays, and shows its new progress.
      if (findsNew && !isByProgress) {
        remove((row) => row.seq >= Number(page.next ?? 0) && !newest.some(({ seq }) => seq === row.seq));
      }
      if (newest.some(({ seq }) => !entries.has(seq) && seq >= Number(next ?? 0))) {
        const isInUse = list.matches(':hover') || list.querySelector(':focus-visible') || (rows.length > 0 && !isOnScreen(rows[0]));
        if (isInUse) {
          const options = { tone: 'slim first', key: 'fresh', label: undefined };
          const show = () => {
            prepend(page);
            links()[0]?.focus();
          };
          swap(fresh, button('Show new hooks', show, options));
        } else {
          prepend(page);
        }
      }
      const readAt = (/** @type {Row} */ { seq }) => entries.get(seq)?.readAt ?? 0;
      const stale = rows
        .flatMap((row) => ('why' in row ? [] : [row]))
        .filter((row) => !newest.some(({ seq }) => seq === row.seq) && isOnScreen(row))
        .filter((row) => Date.now() - readAt(row) > (FINISHED.includes(row.progress) ? REREAD_FINISHED_MILLIS : REREAD_MILLIS))
        .sort((one, other) => readAt(one) - readAt(other));
      for (const row of stale.slice(0, MAX_SINGLE_READS)) {
        await reread(row);
      }
    },
  };
}
