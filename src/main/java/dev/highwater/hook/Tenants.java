package dev.highwater.hook;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All tenants, or some of them.
 *
 * @param names sorted; null for all, and empty for none
 */
public record Tenants(@Nullable List<String> names) {

  public static final Tenants ALL = new Tenants(null);

  public Tenants {
    names = names == null ? null : names.stream().distinct().sorted().toList();
  }

  public static Tenants of(Collection<String> names) {
    return new Tenants(List.copyOf(names));
  }

  public boolean isAll() {
    return names == null;
  }

  /** What belongs to no single tenant, given as null, is included only in {@link #ALL}. */
  public boolean includes(@Nullable String tenant) {
    return names == null || (tenant != null && names.contains(tenant));
  }

  /** Applies a filter by tenant. Null is no filter. */
  public Tenants narrowedTo(@Nullable String tenant) {
    return tenant == null ? this : of(includes(tenant) ? List.of(tenant) : List.of());
  }

  /** The tenant, if there is exactly one. */
  public @Nullable String only() {
    return names != null && names.size() == 1 ? names.getFirst() : null;
  }

  /** The names as a parameter of a query; null for all. */
  public String @Nullable [] toArray() {
    return names == null ? null : names.toArray(String[]::new);
  }
}
