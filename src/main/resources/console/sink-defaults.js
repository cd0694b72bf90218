// Adapts a sink's settings in the source form to the provider and to the releases in the cluster.

/** @import { Setting } from './setting-controls.js' */
/** @import { Draft } from './source-draft.js' */
/** @import { Description } from './source-sections.js' */

const RENEW = 'renew-signature';

/**
 * Returns the settings to show.
 * @param {Description} description
 * @param {Draft} source
 * @param {Draft} sink
 * @param {Setting[]} settings those of the sink's type
 * @returns {Setting[]}
 */
export function offeredSettings({ types }, source, sink, settings) {
  const provider = types.find(({ name }) => name === source.field('type').keyword);
  return settings.filter(({ name }) => name !== RENEW || provider?.renewable || sink.field(RENEW).isSet);
}
