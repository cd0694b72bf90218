package dev.highwater.source.signature.jwt;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.nimbusds.jose.util.Base64URL;
import dev.highwater.hook.Headers;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.source.signature.key.SharedSenderKey;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Builds a test hook that a {@link JwtVerifier} with a shared secret accepts. */
final class TestTokenSigner {
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final int LIFETIME_SECONDS = 60;

  private TestTokenSigner() {}

  /** Signs a hook with a unique {@code id}, dated {@code now} in Unix milliseconds. */
  static @Nullable UnverifiedRequest sign(
      TokenFormat format,
      RequiredClaims required,
      SharedSenderKey key,
      String target,
      String id,
      long now) {
    Map<String, Object> event = new LinkedHashMap<>();
    event.put("type", "highwater.test");
    event.put("id", id);
    Headers headers = Headers.of("Content-Type", "application/json");
    var plain = new UnverifiedRequest("POST", target, headers, JSON.writeValueAsBytes(event), now);
    if (!(format.location() instanceof TokenLocation.Body(var field))) {
      return signAsIs(format, required.example(), key, plain, id);
    }
    event.putAll(claimsOf(required.example(), id, now));
    String token = token(event, key);
    return field == null
        ? new UnverifiedRequest(
            "POST",
            target,
            Headers.of("Content-Type", "application/jwt"),
            token.getBytes(US_ASCII),
            now)
        : plain.withBody(JSON.writeValueAsBytes(Map.of(field, token)));
  }

  /** Adds a token in a header. Returns null if the token belongs in the body. */
  static @Nullable UnverifiedRequest signAsIs(
      TokenFormat format,
      Map<String, Object> required,
      SharedSenderKey key,
      UnverifiedRequest request,
      String id) {
    if (!(format.location() instanceof TokenLocation.Header(var name))) {
      return null;
    }
    Map<String, Object> claims = claimsOf(required, id, request.receivedAt());
    if (format.bodyHashClaim() != null) {
      claims.put(format.bodyHashClaim(), HexFormat.of().formatHex(request.view().sha256()));
    }
    String scheme = name.equalsIgnoreCase("Authorization") ? "Bearer " : "";
    return request.withHeaders(request.headers().with(name, scheme + token(claims, key)));
  }

  private static Map<String, Object> claimsOf(Map<String, Object> required, String id, long now) {
    Map<String, Object> claims = new LinkedHashMap<>(Map.of("jti", id));
    claims.putAll(required);
    claims.put("iat", now / 1000);
    claims.put("exp", now / 1000 + LIFETIME_SECONDS);
    return claims;
  }

  private static String token(Map<String, Object> claims, SharedSenderKey key) {
    String signed =
        Base64URL.encode("{\"alg\":\"" + key.algorithm() + "\",\"typ\":\"JWT\"}")
            + "."
            + Base64URL.encode(JSON.writeValueAsBytes(claims));
    return signed + "." + Base64URL.encode(key.sign(signed.getBytes(US_ASCII)));
  }
}
