package dev.highwater.retention.objectstore;

/**
 * A marker bean for runs that only check the settings or the store. Storage locations are then read
 * but never changed.
 */
public final class CheckOnlyModeMarker {}
