package dev.highwater.ingest;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.CatchUrlDirectory;
import dev.highwater.source.Source;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a {@link NormalizedRequestPath} to a source, by its {@link HookPathParser} or by a catch
 * URL {@code /in/{token}}.
 */
final class HookRouteResolver {
  private static final String CATCH_PREFIX = "/in/";

  private final CatchUrlDirectory catchUrls;

  HookRouteResolver(CatchUrlDirectory catchUrls) {
    this.catchUrls = catchUrls;
  }

  /** Whether {@code path} has the prefix of a hook route. */
  static boolean matches(String path) {
    return HookPathParser.matches(path) || path.startsWith(CATCH_PREFIX);
  }

  /** Where the source's address ends and a sub-path, if any, starts. */
  static int endOfAddress(String path) {
    int end = 0;
    for (int segments = path.startsWith(CATCH_PREFIX) ? 2 : 3;
        segments > 0 && end >= 0;
        segments--) {
      end = path.indexOf('/', end + 1);
    }
    return end < 0 ? path.length() : end;
  }

  /** Whether {@code path} is the usual URL of {@code source}, and catch URLs have replaced it. */
  boolean isClosed(String path, Source source) {
    return !path.startsWith(CATCH_PREFIX) && catchUrls.closesUsualUrl(source);
  }

  /** The source that {@code path} addresses, which may not exist; null if it addresses none. */
  @Nullable SourceRef sourceOf(String path) {
    return path.startsWith(CATCH_PREFIX)
        ? catchUrls.sourceOf(path.substring(CATCH_PREFIX.length()))
        : HookPathParser.parse(path);
  }
}
