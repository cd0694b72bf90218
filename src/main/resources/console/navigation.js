// The links to the pages, with the counts of problems, and the title of the browser's tab.

import { get, isLimited, path } from './api.js';
import { h } from './dom.js';
import { compact, count } from './format.js';
import { icon } from './icons.js';
import { isCluster, watch } from './node.js';
import { isComplete, isCurrent, openProblems, toneOf } from './problems.js';

/** @import { Problem } from './problems.js' */

const PAGES = ['', 'hooks', 'replays', 'rejections', 'quarantine', 'sources', 'sinks', 'limits', 'settings', 'cluster', 'engine', 'audit'];

/** The pages that concern the whole node. */
export const NODE_PAGES = ['settings', 'cluster', 'engine', 'audit'];

/** @param {string} list */
const hasItems = async (list) => (await get(list, { limit: 1 }, undefined)).items.length > 0;

async function hasLimits() {
  /** @type {{ name: string, configuredRateLimit?: object }[]} */
  const [first, ...others] = await get('tenants', undefined, undefined);
  return first !== undefined && (others.length > 0 || Boolean(first.configuredRateLimit ?? (await get(path('tenants', first.name, 'rate-limit'), undefined, undefined))));
}

/**
 * The pages that wait behind "More" until the installation uses them.
 * @type {Record<string, (page: string) => Promise<boolean>>}
 */
const IS_USED = {
  replays: hasItems,
  rejections: hasItems,
  quarantine: hasItems,
  limits: hasLimits,
  engine: async () => false,
  audit: async () => false,
};

const USE_CHECK_MILLIS = 30_000;

/**
 * Which problems each link counts.
 * @type {Record<string, (problem: Problem) => unknown>}
 */
const COUNTED = {
  '': () => true,
  sources: ({ source, sink }) => source && !sink,
  sinks: ({ sink, destination }) => sink ?? destination,
};

let pageLabel = '';

/** @param {string} label the page's name; empty for the overview */
export function setTitle(label) {
  pageLabel = label;
  const mark = totalText();
  document.title = `${mark && `(${mark}) `}${label && `${label} – `}Highwater`;
}

/** The number of problems, or a question mark in place of a zero that may be wrong. */
function totalText() {
  const open = openProblems().length;
  if (isCurrent() && open > 0) {
    return compact(open);
  }
  return isComplete() ? '' : '?';
}

/**
 * A count that follows the list of problems.
 * @param {string} page
 */
export function counter(page) {
  const place = h('span', { class: 'count', hidden: true });
  watch(new AbortController().signal, () => {
    const found = isCurrent() ? openProblems().filter(COUNTED[page]) : [];
    place.textContent = page === '' ? totalText() : compact(found.length);
    place.hidden = ['', '0'].includes(place.textContent);
    place.className = `count ${found.length > 0 ? toneOf(found[0]) : 'muted'}`;
    place.title = found.length > 0 ? count(found.length, 'problem') : 'Status unknown';
  });
  return place;
}

/** @param {(page: string) => string} labelOf */
export function navigation(labelOf) {
  const links = PAGES.map((page) =>
    h(
      'a',
      { href: `#/${page}`, 'data-page': page, class: page in IS_USED && 'unused', hidden: NODE_PAGES.includes(page) },
      icon(page || 'overview'),
      labelOf(page),
      page in COUNTED && counter(page),
    ),
  );
  const toggle = () => (more.textContent = nav.classList.toggle('whole') ? 'Fewer pages' : 'More pages');
  const more = h('button', { type: 'button', onclick: toggle }, 'More pages');
  const nav = h('nav', { class: 'nav', 'aria-label': 'Pages' }, links, more);
  let checkedAt = 0;

  /** A link that has appeared stays, so that the others do not move back and forth. */
  async function revealUsed() {
    checkedAt = Date.now();
    for (const link of nav.querySelectorAll('.unused')) {
      const { page } = link.dataset;
      link.classList.toggle('unused', !(await IS_USED[page](page).catch(() => false)) && link.classList.contains('unused'));
    }
  }

  watch(new AbortController().signal, () => {
    for (const page of NODE_PAGES) {
      nav.querySelector(`[data-page=${page}]`).hidden = isLimited() || (page === 'cluster' && !isCluster());
    }
    setTitle(pageLabel);
    if (isCurrent() && !document.hidden && Date.now() - checkedAt > USE_CHECK_MILLIS) {
      void revealUsed();
    }
  });
  return nav;
}
