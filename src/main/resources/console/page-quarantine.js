// Requests whose signature did not hold and that were kept: let in, or thrown away.

import { get, path, post, remove, request } from './api.js';
import { ask, say, valuesOf } from './dialog.js';
import { h, swap } from './dom.js';
import { bytes, count, shortId, time } from './format.js';
import { sourceName } from './names.js';
import { refOf, sourceField, sourceNames } from './hook-filters.js';
import { back, button, card, copy, empty, facts, head, pages, table } from './parts.js';
import { bodyCard, headerCard } from './body-view.js';
import { visible } from './visible.js';

export async function quarantine(view, { query, signal }) {
  const names = await sourceNames(signal).catch(() => []);
  const source = query.get('source') ?? '';
  const list = pages({
    signal,
    show: (rows) => rowTable(rows),
    none: () => empty(source ? `No quarantined requests for ${source}.` : 'No quarantined requests.'),
    fetch: (cursor) => get('quarantine', { ...refOf(source), cursor }, signal),
  });
  const form = h(
    'form',
    {
      class: 'pad fields',
      role: 'search',
      onsubmit: (event) => {
        event.preventDefault();
        location.hash = `#/quarantine?${new URLSearchParams(valuesOf(form))}`;
      },
    },
    sourceField(source, names),
    h('button', { class: 'button first', type: 'submit' }, 'Search'),
    source &&
      button('Delete all for this source', () => purge(source, list), {
        role: 'operator',
        tone: 'danger',
      }),
  );
  swap(
    view,
    head(
      'Quarantine',
      'A source with on-failure: quarantine keeps the requests that fail verification here, undelivered. If its secret was wrong, fix it and release them. Other sources do not keep what they reject, so the provider has to send that again. Offered secrets and requests to a closed usual URL wait here too.',
    ),
    h('section', { class: 'card', 'aria-label': 'Requests' }, form, list.node),
  );
  await list.reload();
}

const rowTable = (rows) =>
  table(
    'Requests in quarantine',
    [
      { label: 'Received', kind: 'fixed', cell: ({ receivedAt }) => time(receivedAt) },
      { label: 'Source', cell: sourceName },
      { label: 'Reason', kind: 'all', cell: ({ reason }) => reasonOf(reason) },
      { label: 'Size', kind: 'num extra', cell: (row) => bytes(row.bytes) },
      {
        label: 'Request',
        kind: 'fixed',
        cell: ({ id }) =>
          h('a', { class: 'mono', href: `#/quarantine/${id}`, title: id }, shortId(id)),
      },
    ],
    rows,
  );

const reasons = {
  missing_signature: 'Missing signature',
  malformed_signature: 'Malformed signature',
  no_match: 'Signature matches no secret',
  timestamp_out_of_tolerance: 'Timestamp is too old or in the future',
  offered_secret: 'Offers a signing secret',
  usual_url: 'Sent to the usual URL, not to a catch URL',
};

const reasonOf = (code) => reasons[code] ?? code;

async function purge(source, list) {
  const { tenant, source: name } = refOf(source);
  let gone = 0;
  let cursor;
  const sure = await ask({
    title: `Delete all quarantined requests for ${source}?`,
    text: 'The senders received a success response and will not retry. This cannot be undone.',
    action: 'Delete all',
    danger: true,
    act: async (_, closed) => {
      do {
        const step = await remove('quarantine', { tenant, source: name, cursor });
        gone += step.requests;
        cursor = step.next;
      } while (cursor && !closed.aborted);
    },
  });
  if (sure) {
    say(`${cursor ? 'Stopped. ' : ''}${count(gone, 'request')} of ${source} deleted.`);
    await list.reload();
  }
}

/** One of them. */
export async function held(view, { id, signal }) {
  const found = await get(path('quarantine', id), undefined, signal);
  swap(
    view,
    back('#/quarantine', 'Quarantine'),
    head(
      `Quarantined request to ${sourceName(found)}`,
      `${reasonOf(found.reason)}.`,
      copy(id, 'The id', { text: 'Copy id', tone: '' }),
      button('Delete', () => throwAway(id), { role: 'operator', tone: 'danger' }),
      found.reason === 'offered_secret'
        ? copy(() => offeredSecret(id), 'The secret', { text: 'Copy secret', role: 'admin', tone: 'first' })
        : button('Release', () => release(id, found), { role: 'operator', tone: 'first' }),
    ),
    card(
      'Request',
      h(
        'div',
        { class: 'pad' },
        facts([
          ['Received', time(found.receivedAt)],
          ['From', found.client],
          ['Size', bytes(found.bytes)],
        ]),
        h('p', { class: 'mono last' }, visible(`${found.method} ${found.target}`)),
      ),
    ),
    bodyCard(path('quarantine', id, 'body'), { id, size: found.bytes }),
    headerCard(found.headers),
  );
}

/** @type {(id: string) => Promise<string>} */
const offeredSecret = async (id) => (await (await request('GET', `${path('quarantine', id, 'body')}?exact=true`)).json()).secret;

async function release(id, found) {
  let released;
  const sure = await ask({
    title: 'Release this request?',
    text: `The signature is checked against the current secrets of ${sourceName(found)}. If it is valid, the request is accepted as a hook and delivered.`,
    fields: [
      {
        name: 'unverified',
        type: 'checkbox',
        value: false,
        label: 'Release even if verification fails. I trust the sender.',
      },
    ],
    action: 'Release',
    act: async ({ unverified }) => {
      released = await post(path('quarantine', id, 'release'), undefined, {
        unverified: unverified ? true : undefined,
      });
    },
  });
  if (sure && released.status === 'handshake') {
    say('The request was a handshake, so it was dropped. Have the provider check the URL again.');
    location.hash = '#/quarantine';
  } else if (sure) {
    say(
      released.status === 'duplicate'
        ? 'The request was a duplicate of an existing hook.'
        : 'Request released.',
    );
    location.hash = `#/hooks/${released.id}`;
  }
}

async function throwAway(id) {
  const sure = await ask({
    title: 'Delete this request?',
    text: 'The sender received a success response and will not retry. This cannot be undone.',
    action: 'Delete',
    danger: true,
    act: () => remove(path('quarantine', id)),
  });
  if (sure) {
    say('Request deleted.');
    location.hash = '#/quarantine';
  }
}
