package dev.highwater.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.Headers;
import dev.highwater.hook.HookId;
import dev.highwater.hook.HookPart;
import dev.highwater.redaction.MaskedEnvelope;
import dev.highwater.redaction.RequestSecrets;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a path that finds nothing in a part: it is read in the request, as if the part were the
 * list's only element. So a provider's paths, those written before {@code split} was set, and those
 * of enclosing fields all work. Confined to the thread of its body.
 */
final class PartContext {
  private static final String LAST = "-1";

  private final HookPart part;
  private final PathSteps list;
  private @Nullable LazyDecodedBody envelope;

  PartContext(HookPart part) {
    this.part = part;
    this.list = PathSteps.of(part.list());
  }

  PartContext withoutEnvelope() {
    return new PartContext(part.withEnvelope("{}"));
  }

  @Nullable HookId storedEnvelope() {
    return part.storedEnvelope();
  }

  boolean isMasked() {
    return part.envelope().isEmpty() || MaskedEnvelope.hasMask(part.envelope());
  }

  LazyDecodedBody envelope() {
    if (envelope == null) {
      envelope = new LazyDecodedBody(Headers.none(), part.envelope().getBytes(UTF_8));
    }
    return envelope;
  }

  /** A field that is null in the element is its own, and no enclosing one stands in for it. */
  BodyPathResult find(
      PathSteps path,
      BodyPathResult own,
      Function<PathSteps, BodyPathResult> inElement,
      BiFunction<LazyDecodedBody, PathSteps, BodyPathResult> inEnvelope) {
    PathSteps rest = withinElement(path);
    if (rest != null) {
      return inElement.apply(rest);
    }
    if (own.isNull()) {
      return own;
    }
    return storedEnvelope() != null && meetsMarker(envelope(), path, HookPart.OMITTED)
        ? BodyPathResult.UNREADABLE
        : unlessMasked(inEnvelope.apply(envelope(), path), path);
  }

  /** All secrets have the same mask, so no rule may take it for a value. */
  private BodyPathResult unlessMasked(BodyPathResult value, PathSteps path) {
    if (value.scalar() instanceof String text && MaskedEnvelope.hasMask(text)) {
      return BodyPathResult.masked(text);
    }
    return part.envelope().isEmpty()
            || (value.isAbsent()
                && isMasked()
                && meetsMarker(envelope(), path, RequestSecrets.HIDDEN))
        ? BodyPathResult.masked(null)
        : value;
  }

  /**
   * Whether a path leads to or through a value that is the marker, or finds nothing in an object
   * where the marker stands for a name and does not rule that one out.
   */
  static boolean meetsMarker(LazyDecodedBody envelope, PathSteps path, String marker) {
    for (int steps = 0; steps < path.size(); steps++) {
      BodyPathResult found = envelope.select(path.upTo(steps + 1));
      if (found.state() == BodyPathResult.State.ABSENT) {
        PathSteps marked = path.upTo(steps).then(marker);
        return envelope.select(marked).isPresent()
            && !Boolean.FALSE.equals(envelope.select(marked.then(path.get(steps))).scalar());
      }
      if (marker.equals(found.scalar())) {
        return true;
      }
    }
    return false;
  }

  /** Spells a path that was written for the element as one from the request's root. */
  PathSteps fromRequest(PathSteps path, Function<PathSteps, BodyPathResult> inElement) {
    boolean isOwn =
        !path.isEmpty() && withinElement(path) == null && inElement.apply(path.upTo(1)).isPresent();
    return isOwn ? list.firstItem().then(path) : path;
  }

  /** The lists around the part have it as their only item. Others hold none of its events. */
  BodyPathResult findItem(
      PathSteps path,
      Predicate<@Nullable BatchItem> wanted,
      Function<PathSteps, BodyPathResult> inElement) {
    if (list.firstItem().startsWith(path.firstItem())) {
      var _ = wanted.test(null);
      return BodyPathResult.OTHER;
    }
    PathSteps rest = withinElement(path);
    return rest == null ? BodyPathResult.ABSENT : inElement.apply(rest);
  }

  /**
   * The rest of a path that leads through the list's first or last element, or that continues with
   * a name as if the list were its element. Otherwise null.
   */
  @Nullable PathSteps withinElement(PathSteps path) {
    int steps = list.size();
    if (path.size() <= steps || !path.startsWith(list)) {
      return null;
    }
    String next = path.get(steps);
    if (next.equals(PathSteps.FIRST) || next.equals(LAST)) {
      return path.after(steps + 1);
    }
    return steps == 0 || JsonPathNavigator.isIndex(next) ? null : path.after(steps);
  }
}
