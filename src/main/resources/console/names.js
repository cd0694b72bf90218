// How sources and sinks are named, and where their pages are.

/** @typedef {{ tenant?: string, source?: string, name: string, destinationName?: string }} SinkRef without a source, a destination */

/** @param {{ tenant?: string, source: string }} ref */
export const sourceName = ({ tenant = 'default', source }) => (tenant === 'default' ? source : `${tenant}/${source}`);

/** @param {string} text of the node, which names every source with its tenant */
export const withoutDefaultTenant = (text) => text.replace(/(?<=^|\s)default\/(?=[a-z0-9])/g, '');

/** @param {SinkRef} sink */
export const sinkName = ({ tenant, source, name }) => (source ? `${sourceName({ tenant, source })}/${name}` : `Destination ${name}`);

/**
 * What its problems and hooks are selected by.
 * @param {SinkRef} sink
 */
export const subjectOf = ({ tenant, source, name, destinationName }) => (source ? { tenant, source, sink: name, destination: destinationName } : { destination: name });

/** @param {SinkRef} sink */
export const sinkPage = (sink) => (sink.source ? `#/sinks?name=${encodeURIComponent(sinkName(sink))}` : `#/sinks?destination=${encodeURIComponent(sink.name)}`);

/** @param {string} tenant @param {string} source */
export const sourcePage = (tenant, source) => `#/sources/${encodeURIComponent(tenant)}/${encodeURIComponent(source)}`;

/**
 * A page that takes the filters "source" and "sink", or "destination".
 * @param {string} page
 * @param {{ tenant?: string, source?: string, sink?: string, destination?: string }} filter
 * @param {Record<string, string>} [more] other parameters
 */
export function filteredPage(page, { tenant = 'default', source, sink, destination }, more) {
  const query = new URLSearchParams(more);
  if (source) {
    query.set('source', tenant === 'default' ? source : `${tenant}/${source}`);
  } else if (destination) {
    query.set('destination', destination);
  }
  if (sink) {
    query.set('sink', sink);
  }
  return query.size > 0 ? `#/${page}?${query}` : `#/${page}`;
}
