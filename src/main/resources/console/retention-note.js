// Says that a search reaches back further than hooks are kept.

import { timeText } from './format.js';

/** @typedef {{ keptSince: string, archive?: string | null }} Retention */

/** @param {Retention | null | undefined} retention */
export const retentionNote = (retention) =>
  retention
    ? `Hooks from before ${timeText(retention.keptSince)} may have been deleted by retention. ${
        retention.archive ? `Look for them in the archive at ${retention.archive}.` : 'There is no archive.'
      }`
    : '';
