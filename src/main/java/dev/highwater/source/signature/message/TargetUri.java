package dev.highwater.source.signature.message;

import dev.highwater.hook.HookPath;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.signature.UnverifiedRequest;
import java.net.URI;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The URL that the sender called. It comes from {@code external-url}, because proxies rewrite the
 * request's host and path, and whoever resends a hook meant for another receiver can choose them.
 *
 * @param authority in lower case, without a default port
 * @param query the request's own, raw; null if it has none
 */
record TargetUri(String scheme, String authority, String path, @Nullable String query) {

  static TargetUri of(URI url) {
    String scheme = url.getScheme().toLowerCase(Locale.ROOT);
    String authority =
        url.getRawAuthority()
            .toLowerCase(Locale.ROOT)
            .replaceFirst(".*@", "")
            .replaceFirst(scheme.equals("https") ? ":443$" : ":80$", "");
    return new TargetUri(
        scheme, authority, url.getRawPath().isEmpty() ? "/" : url.getRawPath(), null);
  }

  /** Adds the request's sub-path and query, which sinks may be given. */
  TargetUri resolve(SourceRef source, UnverifiedRequest request) {
    String subPath = HookPath.of(source, request.target()).subPath();
    String whole = subPath.isEmpty() ? path : path.replaceFirst("/$", "") + subPath;
    return new TargetUri(scheme, authority, whole, null).withQueryOf(request.target());
  }

  TargetUri withQueryOf(String target) {
    int mark = target.indexOf('?');
    return new TargetUri(scheme, authority, path, mark < 0 ? null : target.substring(mark + 1));
  }

  String pathAndQuery() {
    return query == null ? path : path + "?" + query;
  }
}
