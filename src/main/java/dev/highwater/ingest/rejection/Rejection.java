package dev.highwater.ingest.rejection;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.SourceRef;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * One refusal and its repeats at one node. Times are Unix milliseconds.
 *
 * @param id random and not negative
 * @param node null with {@code wal: local}
 */
public record Rejection(
    long id, Details details, long firstAt, long lastAt, long count, @Nullable String node) {

  public static final Comparator<Rejection> NEWEST_FIRST =
      Comparator.comparingLong(Rejection::lastAt).thenComparingLong(Rejection::id).reversed();

  public static final String TOO_LARGE_FOR_QUARANTINE = "too_large_for_quarantine";

  /**
   * What repeats have in common. Holds no body, query or secret.
   *
   * @param source the source that the URL names, which may not exist
   * @param code the response's error code
   * @param reason why verification failed, {@code sub_path_refused} or {@code
   *     too_large_for_quarantine}; otherwise the code
   */
  public record Details(
      @Nullable SourceRef source,
      String client,
      String method,
      int status,
      String code,
      String reason,
      @Nullable String hint) {

    /** The quota it counts against. Unknown sources share one, so a scan displaces nothing else. */
    public String quota() {
      return source == null || reason.equals(IngestErrorCode.UNKNOWN_SOURCE.code())
          ? code
          : source.toString();
    }
  }
}
