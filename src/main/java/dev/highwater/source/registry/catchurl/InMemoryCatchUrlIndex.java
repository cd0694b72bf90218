package dev.highwater.source.registry.catchurl;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.CatchUrlDirectory;
import dev.highwater.source.Source;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory index of durable catch URLs. Any thread may read; changes must be serialized.
 *
 * <p>Tokens need no constant-time comparison: the lookup first hashes the whole token, so timing
 * does not reveal a matching prefix.
 */
public final class InMemoryCatchUrlIndex implements CatchUrlDirectory {
  private final Map<String, CatchUrl> byToken = new ConcurrentHashMap<>();
  private final Map<SourceRef, List<CatchUrl>> bySource = new ConcurrentHashMap<>();

  /** Accessed only within serialized changes. */
  private int size;

  @Override
  public @Nullable SourceRef sourceOf(String token) {
    // Avoid hashing input that cannot be a token.
    CatchUrl url = token.length() == CatchUrlTokenGenerator.LENGTH ? byToken.get(token) : null;
    return url == null ? null : url.source();
  }

  @Override
  public Set<SourceRef> sources() {
    return Set.copyOf(bySource.keySet());
  }

  @Override
  public boolean closesUsualUrl(Source source) {
    return ownOf(source.ref()) != null && CatchUrlDirectory.isUnverified(source);
  }

  @Override
  public @Nullable String testTokenOf(Source source) {
    CatchUrl own = closesUsualUrl(source) ? ownOf(source.ref()) : null;
    return own == null ? null : own.token();
  }

  @Nullable CatchUrl ownOf(SourceRef source) {
    for (CatchUrl url : of(source)) {
      if (url.isOwn()) {
        return url;
      }
    }
    return null;
  }

  /** A source's catch URLs with the node's own, oldest first. */
  public List<CatchUrl> of(SourceRef source) {
    return bySource.getOrDefault(source, List.of());
  }

  @Nullable CatchUrl find(SourceRef source, long id) {
    return of(source).stream().filter(url -> url.id() == id).findAny().orElse(null);
  }

  public int size() {
    return size;
  }

  public void add(CatchUrl url) {
    bySource.merge(
        url.source(),
        List.of(url),
        (some, more) ->
            Stream.concat(some.stream(), more.stream())
                .sorted(Comparator.comparingLong(CatchUrl::id))
                .toList());
    String token = url.token();
    if (token != null) {
      byToken.put(token, url);
    }
    size += url.isOwn() ? 0 : 1;
  }

  public void remove(SourceRef source, long id) {
    of(source).stream().filter(url -> url.id() == id).forEach(this::drop);
    bySource.computeIfPresent(
        source,
        (ref, urls) -> {
          List<CatchUrl> rest = urls.stream().filter(url -> url.id() != id).toList();
          return rest.isEmpty() ? null : rest;
        });
  }

  /** Removes the catch URLs of a deleted source. */
  public void forget(SourceRef source) {
    List<CatchUrl> urls = bySource.remove(source);
    if (urls != null) {
      urls.forEach(this::drop);
    }
  }

  private void drop(CatchUrl url) {
    String token = url.token();
    if (token != null) {
      byToken.remove(token);
    }
    size -= url.isOwn() ? 0 : 1;
  }
}
