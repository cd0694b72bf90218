// Asks before edits that were not saved are lost.

import { ask } from './question.js';

let isEdited = () => false;

/** @param {() => boolean} check whether the form that is on the page has unsaved edits */
export function guardEdits(check) {
  isEdited = check;
}

export const hasEdits = () => isEdited();

export const askToDiscardEdits = async () =>
  Boolean(await ask({ title: 'Leave without saving?', text: 'Your changes to this form will be lost.', action: 'Discard changes', danger: true }));

addEventListener('beforeunload', (event) => isEdited() && event.preventDefault());
