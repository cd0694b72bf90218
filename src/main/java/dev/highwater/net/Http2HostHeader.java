package dev.highwater.net;

import org.apache.coyote.Request;

/**
 * Gives an HTTP/2 request the {@code Host} that it would have had in HTTP/1.1. Clients send {@code
 * :authority} instead, which Tomcat does not list among the headers.
 */
public final class Http2HostHeader {
  private Http2HostHeader() {}

  public static void addTo(Request request) {
    if (!request.protocol().equals("HTTP/2.0")
        || request.serverName().isNull()
        || request.getMimeHeaders().getValue("host") != null) {
      return;
    }
    // Tomcat has put the scheme's port in place of a missing one.
    int port = request.getServerPort();
    boolean isDefault = port == (request.scheme().equals("https") ? 443 : 80);
    request
        .getMimeHeaders()
        .addValue("host")
        .setString(request.serverName() + (isDefault ? "" : ":" + port));
  }
}
