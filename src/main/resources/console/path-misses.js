// How often each configured body path of a source found nothing.

import { h } from './dom.js';
import { number } from './format.js';
import { card, table } from './parts.js';

/** @typedef {{ rule: string, sink?: string, path: string, hooks: number }} PathMiss */

/** @type {{ label: string, kind?: string, cell: (miss: PathMiss) => Node | string }[]} */
const COLUMNS = [
  { label: 'Path', cell: ({ path }) => h('code', {}, path) },
  { label: 'Used by', cell: ({ rule, sink }) => (sink ? `${rule} of ${sink}` : rule) },
  { label: 'Hooks without a value', kind: 'num', cell: ({ hooks }) => number(hooks) },
];

/**
 * @param {PathMiss[]} misses
 * @returns {Node | false} a card, or false while every path has found its value
 */
export function pathMisses(misses) {
  return misses.some(({ hooks }) => hooks > 0) && card('Body paths', table('Body paths', COLUMNS, misses));
}
