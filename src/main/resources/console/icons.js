// Line icons on a grid of 16 by 16. They are decoration: a word always stands beside them.

import { s } from './dom.js';

/** @type {Record<string, string>} */
const PATHS = {
  overview: 'M2.5 2.5h4v5h-4zM9.5 2.5h4v3h-4zM2.5 10.5h4v3h-4zM9.5 8.5h4v5h-4z',
  warn: 'M8 2.2 14.3 13.3H1.7zM8 6.5v3M8 11.4v.1',
  hooks: 'M2 9.5 3.8 3h8.4L14 9.5V13H2zM2 9.5h3.5l1 1.5h3l1-1.5H14',
  replays: 'M2.7 6.2A5.6 5.6 0 1 1 2.6 9.5M2.5 2.7v3.6h3.6',
  rejections: 'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2zM3.8 3.8l8.4 8.4',
  quarantine: 'M8 1.8 13.3 3.7v4.1c0 3-2.1 5.2-5.3 6.4C4.8 13 2.7 10.8 2.7 7.8V3.7z',
  sources: 'M9.5 2.5h4v11h-4M2 8h8M7 5l3 3-3 3',
  sinks: 'M6.5 2.5h-4v11h4M6 8h8M11 5l3 3-3 3',
  limits: 'M3.2 12.5a6 6 0 1 1 9.6 0zM8 9.5l2.5-3',
  settings: 'M2 4.5h7M12 4.5h2M2 11.5h2M7 11.5h7M9 3h3v3H9zM4 10h3v3H4z',
  engine: 'M1.5 8h3l2-5 3 10 2-5h3',
  cluster: 'M2.5 2.5h11V7h-11zM2.5 9h11v4.5h-11zM5 4.75h.1M5 11.25h.1',
  audit: 'M3.5 2h9v12h-9zM6 5.5h4M6 8h4M6 10.5h2',
  bad: 'M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8zM8 4.8v3.7M8 11v.1',
  good: 'M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8zM5.3 8.2l1.9 1.9 3.5-3.9',
  water: 'M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8zM5.5 8h5M8 5.5v5',
  muted: 'M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8zM5.5 8h5',
};

/** @param {string} name a page or a tone */
export const icon = (name) =>
  s('svg', { class: 'icon', viewBox: '0 0 16 16', 'aria-hidden': 'true' }, s('path', { d: PATHS[name] }));
