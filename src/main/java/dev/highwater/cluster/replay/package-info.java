/**
 * Dead letters, redelivery and replay jobs for the whole cluster. Deliveries change only in the
 * database, where a requeued one has no owner until some node claims it.
 */
@NullMarked
package dev.highwater.cluster.replay;

import org.jspecify.annotations.NullMarked;
