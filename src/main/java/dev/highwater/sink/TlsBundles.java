package dev.highwater.sink;

import dev.highwater.hook.SourceRef;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * Gives sinks access to the configured SSL bundles. A bundle holds a private key, so access depends
 * on who defined the source. Thread-safe.
 */
public final class TlsBundles {
  private static final Logger log = LoggerFactory.getLogger(TlsBundles.class);

  private final SslBundles bundles;
  private final BiPredicate<SourceRef, String> mayUse;
  private final Map<String, Boolean> watched = new ConcurrentHashMap<>();

  /** Restricts the bundles by {@code mayUse}, which takes a source and a bundle name. */
  public TlsBundles(SslBundles bundles, BiPredicate<SourceRef, String> mayUse) {
    this.bundles = bundles;
    this.mayUse = mayUse;
  }

  /**
   * Returns a supplier of the bundle's current version. Call it before each connection to pick up
   * reloads; it does no I/O.
   *
   * @param source null for a destination, which may use any bundle
   * @throws UnusableBundleException if the bundle is unknown or not allowed for the source; the
   *     message starts with {@code ssl-bundle}
   */
  public Bundle of(@Nullable SourceRef source, String name) {
    if (source != null && !mayUse.test(source, name)) {
      throw new UnusableBundleException(
          "ssl-bundle is not allowed for stored sources; add it to "
              + "highwater.egress.stored-sources.ssl-bundles");
    }
    try {
      bundles.getBundle(name);
    } catch (NoSuchSslBundleException e) {
      throw new UnusableBundleException(
          "ssl-bundle does not exist; define it under spring.ssl.bundle.pem or spring.ssl.bundle.jks");
    }
    // Handlers cannot be removed, so add one per name. Without a handler, Spring warns that the
    // reload has no effect.
    if (watched.putIfAbsent(name, true) == null) {
      bundles.addBundleUpdateHandler(
          name,
          changed -> log.info("SSL bundle {} was reloaded; new connections will use it", name));
    }
    return new Bundle(bundles, name);
  }

  /** A bundle that a source may use. Equal for equal names, so it can be in a connection's key. */
  public record Bundle(SslBundles registry, String name) implements Supplier<SslBundle> {
    @Override
    public SslBundle get() {
      return registry.getBundle(name);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /** Like {@link #of}, for an optional setting; returns null if it is not set. */
  public @Nullable Bundle optional(@Nullable SourceRef source, @Nullable String name) {
    return name == null ? null : of(source, name);
  }
}
