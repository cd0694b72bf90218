// How sources and sinks are named, and where their pages are.

/** @typedef {{ tenant: string, source: string, name: string }} SinkRef */

/** @param {{ tenant?: string, source: string }} ref */
export const sourceName = ({ tenant = 'default', source }) => (tenant === 'default' ? source : `${tenant}/${source}`);

/** @param {string} text of the node, which names every source with its tenant */
export const withoutDefaultTenant = (text) => text.replace(/(?<=^|\s)default\/(?=[a-z0-9])/g, '');

/** @param {SinkRef} sink */
export const sinkName = ({ tenant, source, name }) =>
  tenant === 'default' ? `${source}/${name}` : `${tenant}/${source}/${name}`;

/** @param {SinkRef} sink */
export const sinkPage = (sink) => `#/sinks?name=${encodeURIComponent(sinkName(sink))}`;

/** @param {string} tenant @param {string} source */
export const sourcePage = (tenant, source) => `#/sources/${encodeURIComponent(tenant)}/${encodeURIComponent(source)}`;

/**
 * A page that takes the filters "source" and "sink".
 * @param {string} page
 * @param {{ tenant?: string, source?: string, sink?: string }} filter
 * @param {Record<string, string>} [more] other parameters
 */
export function filteredPage(page, { tenant = 'default', source, sink }, more) {
  const query = new URLSearchParams(more);
  if (source) {
    query.set('source', tenant === 'default' ? source : `${tenant}/${source}`);
  }
  if (sink) {
    query.set('sink', sink);
  }
  return query.size > 0 ? `#/${page}?${query}` : `#/${page}`;
}
