package dev.highwater.ingest.tomcat;

import org.apache.coyote.Request;
import org.apache.coyote.http2.Http2Protocol;

/**
 * HTTP/2 that declines {@code Upgrade: h2c} from a request with a body, which is then served over
 * HTTP/1.1. Tomcat would buffer that body before any handler runs, and answer 413 beyond 4 KiB.
 */
final class BodilessUpgradeHttp2Protocol extends Http2Protocol {
  @Override
  public boolean accept(Request request) {
    String length = request.getHeader("content-length");
    return (length == null || length.equals("0"))
        && request.getHeader("transfer-encoding") == null
        && super.accept(request);
  }
}
