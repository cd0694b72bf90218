// What every page knows of the node: its version and its problems. Asked for every few
// seconds while somebody looks, and once a minute for the title of a tab in the background.

import { get, isLimited, request } from './api.js';

const EVERY = 3000;
const EVERY_UNSEEN = 60_000;

/** A node that hangs must not leave the last answer standing. */
const TIMEOUT = 15_000;

/**
 * "problems" and "about" are null until the node has answered.
 * @type {{ problems: unknown, about: any, silentSince: number | null, error?: Error }}
 */
export const node = { problems: null, about: null, silentSince: null };

export const isCluster = () => Boolean(node.about?.member);

const watchers = new Set();

/** Calls back now, where something is known, and after each look at the node. */
export function watch(signal, callback) {
  if (signal.aborted) {
    return;
  }
  watchers.add(callback);
  signal.addEventListener('abort', () => watchers.delete(callback));
  if (node.problems) {
    callback(node);
  }
}

/** What it tells is a convenience; a node that is silent says so with the next call. */
function aboutNothing(problem) {
  if (problem.status === undefined) {
    throw problem;
  }
  return {};
}

let clock = { measuredAt: 0, lead: 0 };

/** The time by the clock that dates hooks, from which the browser's can be far off. */
export const nodeNow = () => Date.now() + clock.lead;

/** A caller who may not ask the queue gets the time to the second. */
const readClock = async (signal) => (isLimited() ? (await request('GET', 'me', { signal })).headers.get('Date') : (await get('queue', {}, signal)).time);

async function measureClock(signal) {
  if (Math.abs(Date.now() - clock.measuredAt) >= EVERY_UNSEEN) {
    const time = await readClock(signal).catch(() => null);
    if (time) {
      clock = { measuredAt: Date.now(), lead: Date.parse(time) - Date.now() };
    }
  }
}

let asked = 0;
let answered = 0;

/** Looks at once. An answer that a later one has overtaken is dropped. */
export async function look() {
  const mine = ++asked;
  const signal = AbortSignal.timeout(TIMEOUT);
  // A call that waits for a sign-in outlasts its signal.
  const overdue = setTimeout(() => {
    if (mine > answered && node.problems) {
      Object.assign(node, { error: new Error('The status could not be read in time.'), silentSince: node.silentSince ?? Date.now() });
      watchers.forEach((callback) => callback(node));
    }
  }, TIMEOUT);
  try {
    node.about ??= await get('node', {}, signal).catch(aboutNothing);
    const [problems] = await Promise.all([get('problems', {}, signal), measureClock(signal)]);
    if (mine > answered) {
      Object.assign(node, { problems, silentSince: null });
    }
  } catch (error) {
    if (mine > answered) {
      Object.assign(node, { error, silentSince: node.silentSince ?? Date.now() });
    }
  }
  clearTimeout(overdue);
  answered = Math.max(answered, mine);
  watchers.forEach((callback) => callback(node));
}

/** Repeats something while the page is there and seen. */
export function every(milliseconds, signal, act) {
  let running = false;
  async function turn() {
    if (running || document.hidden) {
      return;
    }
    running = true;
    try {
      await act();
    } catch {
      // The next turn may do better; that the node is silent is said at the top.
    } finally {
      running = false;
    }
  }
  const timer = setInterval(turn, milliseconds);
  document.addEventListener('visibilitychange', turn, { signal });
  signal.addEventListener('abort', () => clearInterval(timer));
}

export async function begin() {
  await look();
  every(EVERY, new AbortController().signal, look);
  setInterval(() => document.hidden && look(), EVERY_UNSEEN);
}

/** Where senders reach this node, as far as can be told from here; a person may know better. */
const ADDRESS = 'highwater.address';

export function publicAddress() {
  const port = node.about?.publicPort ?? 8080;
  const scheme = node.about?.publicTls ? 'https' : 'http';
  return localStorage.getItem(ADDRESS) ?? `${scheme}://${location.hostname}:${port}`;
}

export function setPublicAddress(address) {
  if (address) {
    localStorage.setItem(ADDRESS, address.replace(/\/+$/, ''));
  } else {
    localStorage.removeItem(ADDRESS);
  }
}

const hasSubPaths = (settings) => /^(true|yes|on)$/i.test(settings['sub-paths'] ?? settings.subPaths);

/** Sub-paths work only below the path that names the tenant. */
export const hookPath = (tenant, source, settings = {}) =>
  (node.about?.basePath ?? '') +
  (tenant === 'default' && !hasSubPaths(settings) ? `/webhooks/${source}` : `/webhooks/${tenant}/${source}`);
