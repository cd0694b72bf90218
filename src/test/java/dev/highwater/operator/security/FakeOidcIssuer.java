package dev.highwater.operator.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.highwater.testing.TestRsaKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A loopback OpenID Connect issuer with generated keys. */
final class FakeOidcIssuer implements AutoCloseable {
  private final HttpServer server;
  final RSAKey key = newKey();

  final AtomicInteger requestCount = new AtomicInteger();

  /** Response bodies by path; other paths get 404. */
  final Map<String, String> documents = new ConcurrentHashMap<>();

  /** Statuses other than 200, by path. */
  final Map<String, Integer> statuses = new ConcurrentHashMap<>();

  /** Added to every response. */
  final Map<String, String> headers = new ConcurrentHashMap<>();

  /** The body of the last request, by path. */
  final Map<String, String> received = new ConcurrentHashMap<>();

  /** Responses wait for this. */
  volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

  FakeOidcIssuer() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    documents.put(
        "/.well-known/openid-configuration",
        """
        {"issuer": "%1$s", "jwks_uri": "%1$s/keys", "subject_types_supported": ["public"]}
        """
            .formatted(uri()));
    documents.put("/keys", new JWKSet(key.toPublicJWK()).toString());
    server.createContext("/", this::serve);
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      requestCount.incrementAndGet();
      gate.join();
      String path = exchange.getRequestURI().getPath();
      received.put(path, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      String json = documents.get(path);
      byte[] body = (json == null ? "{}" : json).getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      headers.forEach(exchange.getResponseHeaders()::set);
      exchange.sendResponseHeaders(
          json == null ? 404 : statuses.getOrDefault(path, 200), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  static RSAKey newKey() {
    try {
      KeyPair keys = TestRsaKeys.next(2048);
      return new RSAKey.Builder((RSAPublicKey) keys.getPublic())
          .privateKey(keys.getPrivate())
          .keyID("one")
          .build();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  String uri() {
    return "http://localhost:" + server.getAddress().getPort();
  }

  /** A token that is valid for a minute. */
  String token(Map<String, Object> claims) {
    return token(key, Duration.ofMinutes(1), claims);
  }

  /** A token with the given key and lifetime. */
  String token(RSAKey signedWith, Duration lifetime, Map<String, Object> claims) {
    Instant now = Instant.now();
    var all =
        new JWTClaimsSet.Builder()
            .issuer(uri())
            .subject("4711")
            .audience("highwater")
            .issueTime(Date.from(now.minus(Duration.ofHours(1))))
            .expirationTime(Date.from(now.plus(lifetime)));
    claims.forEach(all::claim);
    var token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(signedWith.getKeyID()).build(),
            all.build());
    try {
      token.sign(new RSASSASigner(signedWith));
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
    return token.serialize();
  }

  @Override
  public void close() {
    gate.complete(true);
    server.stop(0);
  }
}
