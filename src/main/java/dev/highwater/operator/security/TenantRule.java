package dev.highwater.operator.security;

/**
 * The rules of {@link ForTenants}. Under each, a {@code tenant} in the path or the query that is
 * not the caller's gets 404 before the handler runs, whether or not it exists.
 */
public enum TenantRule {
  /** Concerns the whole node, and gets 403. */
  REFUSED,

  /** Shows nothing of any tenant. */
  OPEN,

  /** Concerns only the tenant that the path or a required parameter names. */
  NAMED,

  /** The path's {@code id} is a hook's. Another tenant's gets the same 404 as an unknown one. */
  HOOK,

  /** The same for a quarantined request. */
  QUARANTINED,

  /** The handler limits what it shows and does to {@link AuthenticatedCaller#currentTenants}. */
  FILTERED
}
