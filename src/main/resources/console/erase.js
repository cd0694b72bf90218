// The button that erases one hook.

import { path, remove } from './api.js';
import { batchOf, batchWarning } from './batch.js';
import { ask, say } from './dialog.js';
import { button } from './parts.js';

/**
 * @param {{ id?: string, seq?: number }} hook its id on its own page; its seq in a list, where a damaged hook may have no id
 * @returns {HTMLElement | null} null unless the user is an admin
 */
export function eraseButton({ id, seq }) {
  const options = {
    role: 'admin',
    tone: 'slim danger',
    key: id ? 'erase' : `erase-${seq}`,
    label: id ? undefined : `Erase corrupt hook ${seq}`,
  };
  return button(
    'Erase',
    async () => {
      /** @type {string[]} */
      let unconfirmed = [];
      const batch = id ? await batchOf(id) : null;
      const confirmed = await ask({
        title: 'Permanently erase this hook?',
        text: `${batch ? batchWarning(batch) : ''}Pending deliveries are cancelled. The next clean-up removes its body and headers from the files of this node; its id and size remain for a while. Copies held by consumers, backups, the archive and the quarantine are not affected.`,
        action: batch ? 'Erase the whole batch' : 'Erase permanently',
        danger: true,
        tells: false,
        mustAnswer: false,
        act: async () => {
          const result = await (id ? remove(path('hooks', id)) : remove('hooks', { seq }));
          unconfirmed = result?.unconfirmedMembers ?? [];
          return result;
        },
      });
      if (!confirmed) {
        return;
      }
      if (id) {
        location.hash = '#/hooks';
      } else {
        // Reloads the list with its filter.
        dispatchEvent(new Event('hashchange'));
      }
      if (unconfirmed.length > 0) {
        say(`Hook erased, but not yet confirmed by ${unconfirmed.join(', ')}, which may still deliver it.`, 'bad');
      } else {
        say('Hook erased.');
      }
    },
    options,
  );
}
