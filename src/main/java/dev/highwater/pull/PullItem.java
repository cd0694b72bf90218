package dev.highwater.pull;

import dev.highwater.sink.EventReader;
import dev.highwater.sink.pull.PullMessage;

/**
 * One leased hook in a response.
 *
 * @param receivedAt Unix milliseconds
 */
record PullItem(Lease lease, long receivedAt, EventReader.Event event, PullMessage message) {}
