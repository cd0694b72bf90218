// Tries a filter or transform expression on a stored hook. Nothing is sent or changed.

import { get, path, post } from './api.js';
import { h, swap } from './dom.js';
import { button, state } from './parts.js';
import { visible } from './visible.js';

/** @typedef {'when' | 'body' | 'header'} Kind */
/** @typedef {{ id: string, eventType?: string, receivedAt: string }} RecentHook */
/**
 * @typedef {object} Preview
 * @property {boolean} [matches]
 * @property {string} [body]
 * @property {string} [bodyBase64]
 * @property {Record<string, string>} headers
 * @property {string} [error]
 */

const RECENT_HOOKS = 20;
const MAX_SHOWN_CHARACTERS = 64 * 1024;

/** @type {Record<Kind, { label: string, example: string, request: (text: string) => object }>} */
const KINDS = {
  when: { label: 'Filter condition', example: 'body.action == "opened"', request: (when) => ({ when }) },
  body: { label: 'New body', example: '{"text": "by " + body.user}', request: (body) => ({ transform: { body } }) },
  header: { label: 'Header value', example: 'event.type', request: (value) => ({ transform: { headers: { value } } }) },
};

/** @param {string} message may start with the name of a setting, which here is only a stand-in */
const failure = (message) => h('p', { class: 'wrong' }, message.replace(/^(when|transform\.\S+) /, 'The expression '));

/** @param {string} text shown as it is: parsing JSON here would round 64-bit ids */
function output(text) {
  const cut = text.length > MAX_SHOWN_CHARACTERS;
  return h('pre', { class: 'text', tabindex: '0' }, visible(text.slice(0, MAX_SHOWN_CHARACTERS)), cut && '\n… (shortened)');
}

/**
 * @param {Kind} kind
 * @param {Preview} preview
 */
function describe(kind, { error, matches, body, bodyBase64, headers }) {
  if (error) {
    return [state('bad', 'This hook would become a dead letter.'), failure(error)];
  }
  if (kind === 'when') {
    return matches ? state('good', 'True: the hook passes this rule.') : state('calm', 'False: the hook is filtered out.');
  }
  if (kind === 'header') {
    return headers.value === undefined ? state('calm', 'The header is left out.') : output(headers.value);
  }
  const encoding = bodyBase64 ? ', shown in base64' : '';
  return [state('good', `Would be sent as ${headers['content-type']}${encoding}.`), output(body ?? bodyBase64 ?? '')];
}

/**
 * @param {string} hookId
 * @param {Kind} kind
 * @param {string} text
 */
async function evaluate(hookId, kind, text) {
  if (!text.trim()) {
    return failure('Enter an expression first.');
  }
  return describe(kind, await post(path('hooks', hookId, 'preview'), KINDS[kind].request(text), undefined));
}

/**
 * A live region that shows the newest run only.
 * @param {() => Promise<unknown>} compute
 */
function resultArea(compute) {
  const node = h('div', { class: 'preview-result', role: 'status' });
  let newest = 0;
  async function run() {
    const mine = ++newest;
    const content = await compute().catch((/** @type {Error} */ problem) => failure(problem.message));
    if (mine === newest) {
      swap(node, content);
    }
  }
  return { node, run };
}

/** @param {string | (() => string)} value */
const current = (value) => (typeof value === 'function' ? value() : value);

/** @param {RecentHook} hook */
const hookOption = ({ id, eventType, receivedAt }) =>
  h('option', { value: id }, `${new Date(receivedAt).toLocaleString()} · ${visible(eventType ?? id)}`);

/**
 * The preview under an expression field of a form, on one of the source's recent hooks.
 * @param {{ tenant: string | (() => string), source: string | (() => string), kind: Kind, text: () => string }} field
 * @returns {HTMLElement}
 */
export function expressionPreview({ tenant, source, kind, text }) {
  const choice = h('select', { 'aria-label': 'Hook to preview on', hidden: true });
  const result = resultArea(async () => {
    const query = { tenant: current(tenant), source: current(source), limit: RECENT_HOOKS };
    /** @type {RecentHook[]} */
    const hooks = query.source ? (await get('hooks', query, undefined)).items : [];
    const chosen = choice.selectedOptions[0];
    // The chosen hook stays while newer ones arrive.
    const isListed = hooks.some(({ id }) => id === chosen?.value);
    swap(choice, hooks.map(hookOption), hooks.length > 0 && !isListed && chosen);
    choice.hidden = hooks.length === 0;
    if (choice.hidden) {
      return h('p', { class: 'soft' }, 'This source has no recent hook to try it on. Save it and send one first.');
    }
    choice.value = chosen?.value ?? hooks[0].id;
    return evaluate(choice.value, kind, text());
  });
  choice.addEventListener('change', result.run);
  const controls = h('div', { class: 'row' }, button('Preview', result.run, { tone: 'slim' }), choice);
  return h('div', { class: 'preview' }, controls, result.node);
}

/**
 * The fold on a hook's page.
 * @param {string} hookId
 * @returns {HTMLElement}
 */
export function expressionTester(hookId) {
  const options = Object.entries(KINDS).map(([value, { label }]) => h('option', { value }, label));
  const kind = h('select', { id: 'expression-kind' }, options);
  const text = h('textarea', {
    id: 'expression',
    rows: 3,
    spellcheck: 'false',
    autocapitalize: 'off',
    placeholder: KINDS.when.example,
    'aria-describedby': 'expression-hint',
  });
  const result = resultArea(() => evaluate(hookId, kind.value, text.value));
  kind.addEventListener('change', () => {
    text.placeholder = KINDS[/** @type {Kind} */ (kind.value)].example;
    swap(result.node);
  });
  const hint = h('span', { class: 'hint', id: 'expression-hint' }, 'CEL over body, headers, query and event. Nothing is sent.');
  return h(
    'details',
    { class: 'fold' },
    h('summary', {}, 'Try an expression'),
    h(
      'div',
      { class: 'preview' },
      h('div', { class: 'field' }, h('label', { for: 'expression-kind' }, 'Use as'), kind),
      h('div', { class: 'field' }, h('label', { for: 'expression' }, 'Expression'), text, hint),
      h('div', { class: 'row' }, button('Preview', result.run)),
      result.node,
    ),
  );
}
