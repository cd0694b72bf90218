// Signs in at the OpenID Connect issuer, and keeps the session going. The session is a cookie that
// all tabs share and no script can read.

import { field, insist, say } from './dialog.js';
import { h } from './dom.js';

/** The redirect URI. */
const CONSOLE = new URL('.', document.baseURI).href;
const LINK = 'highwater.link';
const LOCK = 'highwater.renewal';
const RETRY_MILLIS = 5000;
const LEASE_MILLIS = 20_000;

const tabs = new BroadcastChannel(`highwater.session ${CONSOLE}`);

/** @typedef {{url?: string, failure?: {status: number, detail: string}}} Outcome */

/** The issuer's host, if the node offers to sign in there. @type {string | null} */
let issuer = null;

/** Whether this tab has used a session. */
let signedIn = false;

/** Why the last sign-in or renewal failed. @type {Outcome['failure']} */
let failure;

/** @type {Promise<boolean> | null} */
let renewing = null;

/** Closes the dialog, while it is open. @type {(() => void) | null} */
let resume = null;

/** While the browser leaves for the issuer's sign-out page, nothing may interrupt it. */
let leaving = false;

export const isOffered = () => issuer !== null;
export const hasSession = () => signedIn;

/**
 * Learns from a response of the API whether users can sign in, and whether this one has.
 * @param {Response} answer
 * @param {boolean} withToken
 */
export function observe(answer, withToken) {
  issuer = answer.headers.get('Highwater-Sign-In') ?? issuer;
  if (answer.ok) {
    signedIn = issuer !== null && !withToken;
  }
}

/**
 * @param {'start' | 'finish' | 'renew' | 'end'} step
 * @param {object} body
 * @returns {Promise<Outcome>}
 */
async function call(step, body = {}) {
  try {
    const answer = await fetch(new URL(`../api/v1/session/${step}`, CONSOLE), {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
      // The new cookie must arrive even if the tab is closed, since the old one is spent.
      keepalive: true,
    });
    const content = await answer.json().catch(() => ({}));
    const detail = content.detail ?? `The request failed with status ${answer.status}.`;
    return answer.ok ? content : { failure: { status: answer.status, detail } };
  } catch {
    return { failure: { status: 503, detail: 'Cannot reach the node.' } };
  }
}

/** If the issuer has sent the browser back, restores the user's link and completes the sign-in. */
async function returnFromIssuer() {
  const query = new URLSearchParams(location.search);
  if (!query.has('state') || !(query.has('code') || query.has('error'))) {
    return;
  }
  history.replaceState(null, '', CONSOLE + (sessionStorage.getItem(LINK) ?? ''));
  const outcome = await call('finish', Object.fromEntries(query));
  if (outcome.url) {
    // The issuer refused a scope, and is asked once more. Nothing is drawn while the page leaves.
    location.replace(outcome.url);
    await new Promise(() => {});
  }
  sessionStorage.removeItem(LINK);
  ({ failure } = outcome);
  if (!failure) {
    tabs.postMessage('signed-in');
  }
}

const returned = returnFromIssuer();

/** Calls of the API wait for this. */
export const finishSignIn = () => returned;

/**
 * Runs the work in one tab at a time. Browsers have locks only for HTTPS and localhost; elsewhere a
 * lease has to do.
 * @param {() => Promise<Outcome>} work
 * @returns {Promise<Outcome>}
 */
async function exclusively(work) {
  if (navigator.locks) {
    return navigator.locks.request(LOCK, work);
  }
  const mine = `${Date.now()} ${Math.random()}`;
  while (localStorage.getItem(LOCK) !== mine) {
    if (!(Math.abs(Date.now() - parseInt(localStorage.getItem(LOCK) ?? '')) < LEASE_MILLIS)) {
      localStorage.setItem(LOCK, mine);
    }
    // Of tabs that wrote at the same time, only the last still reads its own value.
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  return work().finally(() => localStorage.removeItem(LOCK));
}

/**
 * Renews the session and says whether it goes on. Issuers end a session whose refresh token is used
 * twice, so tabs take turns; the node finds nothing to do for all but the first.
 */
export function renew() {
  renewing ??= exclusively(() => call('renew')).then((outcome) => {
    renewing = null;
    failure = outcome.failure;
    return !failure;
  });
  return renewing;
}

/** Signs out here, in the other tabs and at the issuer. */
export async function endSession() {
  leaving = true;
  const outcome = issuer === null ? {} : await exclusively(() => call('end'));
  if (outcome.failure) {
    leaving = false;
    say(`You are still signed in. ${outcome.failure.detail}`, 'bad');
    return;
  }
  tabs.postMessage('signed-out');
  if (outcome.url) {
    location.assign(outcome.url);
  } else {
    location.reload();
  }
}

// The Back button must not bring the data back.
addEventListener('pageshow', ({ persisted }) => persisted && leaving && location.reload());

tabs.addEventListener('message', ({ data }) => {
  if (data === 'signed-in') {
    resume?.();
  } else if (signedIn) {
    // Takes the data off the screen.
    location.reload();
  }
});

/**
 * Asks the user to sign in or to paste a token. Signing in leaves the page, so this resolves only
 * with a token, or without one once the session is back, as after a sign-in in another tab.
 * @param {boolean} hadToken
 * @param {(token: string) => Promise<void>} checkToken throws what is wrong with it
 * @returns {Promise<{token?: string}>}
 */
export function askToSignIn(hadToken, checkToken) {
  return new Promise((resolve) => {
    if (leaving) {
      return;
    }
    const inOutage = (failure?.status ?? 0) >= 500;
    const wrong = h('p', { class: 'wrong', role: 'alert' }, failure?.status !== 401 && failure?.detail);
    const wrongToken = h('p', { class: 'wrong', role: 'alert' });
    const lead = hadToken
      ? 'Your token is no longer valid.'
      : signedIn && (inOutage ? 'Your session cannot be renewed. Trying again…' : 'Your session has ended.');
    const token = field(
      /** @type {any} */ ({
        name: 'token',
        label: 'Token',
        type: 'password',
        required: true,
        hint: 'Kept until this tab is closed, and sent to this node only.',
      }),
    );
    const dialog = h(
      'dialog',
      { 'aria-labelledby': 'question' },
      h(
        'form',
        { onsubmit: useToken },
        h('h2', { id: 'question' }, 'Sign in'),
        lead && h('p', {}, lead),
        wrong,
        h('button', { class: 'button first', type: 'button', onclick: () => start(false) }, `Sign in with ${issuer}`),
        failure?.status === 403 &&
          h('button', { class: 'button', type: 'button', onclick: () => start(true) }, 'Use another account'),
        h('p', { class: 'soft' }, 'Or use a token from this node’s administrator.'),
        token,
        wrongToken,
        h('div', { class: 'row' }, h('button', { class: 'button', type: 'submit' }, 'Sign in')),
      ),
    );
    // The issuer may be back, or another tab may have signed in just before this dialog opened.
    const retry = setInterval(async () => (await renew()) && close({}), RETRY_MILLIS);

    /** @param {{token?: string}} result */
    function close(result) {
      clearInterval(retry);
      resume = null;
      failure = undefined;
      dialog.close();
      dialog.remove();
      resolve(result);
    }

    /** @param {boolean} anotherAccount */
    async function start(anotherAccount) {
      const outcome = await call('start', { console: CONSOLE, anotherAccount });
      wrong.textContent = outcome.failure?.detail ?? '';
      if (outcome.url) {
        sessionStorage.setItem(LINK, location.hash);
        location.assign(outcome.url);
      }
    }

    /** @param {Event} event */
    async function useToken(event) {
      event.preventDefault();
      const value = token.querySelector('input').value.trim();
      try {
        await checkToken(value);
        close({ token: value });
      } catch (problem) {
        wrongToken.textContent = problem instanceof Error ? problem.message : String(problem);
      }
    }

    resume = () => close({});
    insist(dialog);
    document.body.append(dialog);
    dialog.showModal();
  });
}
