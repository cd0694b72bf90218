package dev.highwater.dispatch.attempt;

import dev.highwater.dispatch.DispatchWritePathAccess;
import dev.highwater.dispatch.reading.DeliveryGateEnforcer;
import dev.highwater.dispatch.reading.DispatchFenceCount;
import dev.highwater.dispatch.reading.DueHookLoader;
import dev.highwater.dispatch.reading.LaneScanner;
import dev.highwater.dispatch.reading.ParsingPauses;
import dev.highwater.store.Store;

/**
 * What the steps of a dispatch round share to read deliveries and to record what becomes of them.
 * Owned by the dispatch thread.
 */
public record DispatchParts(
    Store store,
    DispatchWritePathAccess queue,
    DispatchFenceCount fenceCount,
    LaneScanner scans,
    DueHookLoader loader,
    ParsingPauses pauses,
    DeliveryGateEnforcer gate,
    OutcomeClassifier classifier,
    OutcomeWriter outcomes,
    BreakerUpdater breakers,
    OfferTracker offers) {}
