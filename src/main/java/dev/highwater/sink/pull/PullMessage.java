package dev.highwater.sink.pull;

import java.util.Map;

/**
 * What a consumer gets for a hook: what an HTTP sink that forwards everything would send.
 *
 * @param path the sub-path as it was sent, or empty
 * @param query as it was sent but without secrets, or empty
 * @param headers by lower-case name
 * @param body shared with the hook; must not be modified
 */
public record PullMessage(
    String method, String path, String query, Map<String, String> headers, byte[] body) {
  /** The size before JSON encoding. */
  public long bytes() {
    long bytes = (long) body.length + path.length() + query.length();
    for (Map.Entry<String, String> header : headers.entrySet()) {
      bytes += header.getKey().length() + header.getValue().length();
    }
    return bytes;
  }

  /** Omits the request, which can hold secrets. */
  @Override
  public String toString() {
    return "message of " + body.length + " bytes";
  }
}
