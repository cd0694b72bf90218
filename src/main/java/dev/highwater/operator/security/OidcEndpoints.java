package dev.highwater.operator.security;

import static dev.highwater.operator.security.SignInErrors.failed;
import static dev.highwater.operator.security.SignInErrors.printable;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import dev.highwater.net.OutboundProxy;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds an issuer's endpoints in its metadata, and calls them. Thread-safe. */
final class OidcEndpoints {
  private final String issuer;
  private final OidcTokenVerifier tokens;
  private final OutboundProxy proxy;

  OidcEndpoints(String issuer, OidcTokenVerifier tokens, OutboundProxy proxy) {
    this.issuer = issuer;
    this.tokens = tokens;
    this.proxy = proxy;
  }

  Map<String, Object> metadata() {
    try {
      return tokens.keys().metadata();
    } catch (KeySourceException e) {
      throw unavailable(e.getMessage());
    }
  }

  URI require(String name) {
    URI endpoint = find(name);
    if (endpoint == null) {
      throw failed("The issuer's metadata has no " + name + " with an https URL.");
    }
    return endpoint;
  }

  /** Secrets go there, and so may the browser, so only a local issuer may name plain HTTP. */
  @Nullable URI find(String name) {
    String schemes = issuer.startsWith("https:") ? "https" : "https?";
    try {
      return metadata().get(name) instanceof String url && url.matches(schemes + "://[^/]+.*")
          ? URI.create(url)
          : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  HTTPResponse send(HTTPRequest request) {
    try {
      HTTPResponse response = request.send(call -> OidcHttp.send(call, proxy));
      int status = response.getStatusCode();
      if (status >= 500 || status == 429) {
        throw unavailable(request.getURI() + " returned HTTP " + status);
      }
      return response;
    } catch (IOException e) {
      throw unavailable(request.getURI() + ": " + e.getMessage());
    }
  }

  /**
   * For an endpoint that answers in JSON. A proxy's page or redirect says nothing about the user.
   */
  HTTPResponse sendForJson(HTTPRequest request) {
    HTTPResponse response = send(request);
    int status = response.getStatusCode();
    boolean isPage = String.valueOf(response.getBody()).stripLeading().startsWith("<");
    // An issuer's own server may add a page to these refusals.
    boolean isRefusal = status == 400 || status == 401 || response.getWWWAuthenticate() != null;
    if (status / 100 == 3 || (isPage && !isRefusal)) {
      throw unavailable(
          request.getURI() + " returned HTTP " + status + (isPage ? " with a web page" : ""));
    }
    return response;
  }

  OperatorAuthenticationException unavailable(@Nullable String cause) {
    return new OperatorAuthenticationException(
        AccessProblemResponse.issuerUnavailable(
            "The node cannot use the issuer "
                + issuer
                + ": "
                + printable(String.valueOf(cause), 500)
                + "."));
  }
}
