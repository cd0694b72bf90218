// Addresses of a source that nobody can guess, for senders that cannot sign.

import { get, may, path, post, remove } from './api.js';
import { ask, say } from './dialog.js';
import { h, swap } from './dom.js';
import { time } from './format.js';
import { publicAddress } from './node.js';
import { button, card, copy, empty, table } from './parts.js';

export async function catchUrls({ tenant, name, signal }) {
  const all = path('tenants', tenant, 'sources', name, 'catch-urls');
  const place = h('div', {});

  async function refresh() {
    const rows = await get(all, undefined, signal);
    swap(
      place,
      rows.length
        ? table('Catch URLs', columns({ all, refresh }), rows)
        : empty('No catch URLs. Use one for a sender that cannot sign its requests: the URL is the secret.'),
    );
  }

  async function mint() {
    let made;
    const wish = await ask({
      title: 'Create a catch URL',
      text: 'An unguessable URL for this source. Each one can be revoked separately. If the source has the type none, requests to its usual URL then go to the quarantine.',
      fields: [{ name: 'label', label: 'Label', placeholder: 'Customer 4711', maxlength: 100 }],
      action: 'Create',
      act: async ({ label }) => {
        made = await post(all, { label });
      },
    });
    if (wish) {
      await refresh();
      await reveal(made);
    }
  }

  await refresh();
  return card('Catch URLs', place, button('New catch URL', mint, { role: 'admin', tone: 'slim' }));
}

async function reveal({ path: secret }) {
  const address = publicAddress() + secret;
  await ask({
    title: 'Catch URL',
    text: [
      'Anyone with this URL can send hooks. Give it to one sender only.',
      h('span', { class: 'mono' }, address),
      copy(address, 'The address'),
    ],
    action: 'Close',
    tells: true,
  });
}

const columns = ({ all, refresh }) => [
  { label: 'Label', cell: ({ label }) => label || '–' },
  { label: 'Prefix', cell: ({ start }) => h('span', { class: 'mono' }, `/in/${start}…`) },
  { label: 'Created', kind: 'fixed', cell: ({ createdAt }) => time(createdAt) },
  may('admin') && {
    label: 'Actions',
    kind: 'acts',
    cell: ({ id, label, start }) =>
      h(
        'div',
        { class: 'row' },
        button('Show', async () => reveal(await post(`${all}/${id}/reveal`)), {
          tone: 'slim',
          key: `show-${id}`,
          label: `Show the catch URL ${label || start}`,
        }),
        button(
          'Revoke',
          async () => {
            const sure = await ask({
              title: `Revoke the catch URL ${label || start}?`,
              text: 'Requests to it get 404 immediately. This cannot be undone.',
              action: 'Revoke',
              danger: true,
              act: () => remove(`${all}/${id}`),
            });
            if (sure) {
              say('Catch URL revoked.');
              await refresh();
            }
          },
          { tone: 'slim danger', key: `end-${id}`, label: `Revoke the catch URL ${label || start}` },
        ),
      ),
  },
];
