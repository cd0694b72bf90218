package dev.highwater.operator.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.config.SecretFileDecoder;
import dev.highwater.hook.Tenants;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the configured tokens by their hashes. One round of SHA-256 suffices only for random
 * tokens; docs/guides/access.md shows how to generate one.
 */
final class StaticTokenVerifier {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");
  private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");

  /** The bearer token syntax, with a minimum length. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]{20,512}=*");

  /** Holds the longest token in any encoding. */
  private static final int MAX_FILE_BYTES = 4096;

  private record HashedToken(AuthenticatedCaller caller, byte[] hash) {}

  private final List<HashedToken> all = new ArrayList<>();

  /**
   * Loads the tokens, reading any token files.
   *
   * @throws IllegalArgumentException naming the invalid key, and never the token
   */
  StaticTokenVerifier(Map<String, AccessProperties.Token> settings) {
    new TreeMap<>(settings).forEach(this::add);
  }

  StaticTokenVerifier(AdminToken generated) {
    var admin = new AuthenticatedCaller(AdminToken.NAME, Role.ADMIN);
    all.add(new HashedToken(admin, hash(generated.token())));
  }

  private void add(String name, AccessProperties.Token token) {
    String key = AccessProperties.PREFIX + "tokens." + name;
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          key + " must have a name of up to 64 letters, digits and . _ @ -");
    }
    if (token.role() == null) {
      throw new IllegalArgumentException(
          key + ".role must be one of metrics, viewer, operator, admin");
    }
    byte[] hash = hashOf(key, token);
    if (find(hash) != null) {
      throw new IllegalArgumentException(key + " must not have the same token as another name");
    }
    all.add(
        new HashedToken(
            new AuthenticatedCaller(name, token.role(), null, tenantsOf(key + ".tenants", token)),
            hash));
  }

  private static Tenants tenantsOf(String key, AccessProperties.Token token) {
    if (token.tenants() == null) {
      return Tenants.ALL;
    }
    if (token.role() != Role.VIEWER && token.role() != Role.OPERATOR) {
      throw new IllegalArgumentException(key + " is only for the roles viewer and operator");
    }
    if (token.tenants().isEmpty()) {
      throw new IllegalArgumentException(key + " must not be empty; leave it out for all tenants");
    }
    token.tenants().forEach(tenant -> AccessProperties.checkTenant(key, tenant));
    return Tenants.of(token.tenants());
  }

  private static byte[] hashOf(String key, AccessProperties.Token token) {
    if ((token.hash() == null) == (token.file() == null)) {
      throw new IllegalArgumentException(key + " must have either a hash or a file");
    }
    if (token.file() != null) {
      return hash(read(key + ".file", Path.of(token.file())));
    }
    if (!HASH.matcher(token.hash()).matches()) {
      // The value is not quoted: it may be the token itself.
      throw new IllegalArgumentException(
          key + ".hash must be the SHA-256 of the token, which is 64 hexadecimal digits");
    }
    return HexFormat.of().parseHex(token.hash());
  }

  static String read(String key, Path file) {
    String token;
    try (var in = Files.newInputStream(file)) {
      token = SecretFileDecoder.decode(in.readNBytes(MAX_FILE_BYTES)).strip();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(key + ": " + file + " " + SecretFileDecoder.NOT_TEXT, e);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          key + ": " + file + " cannot be read: " + e.getClass().getSimpleName(), e);
    }
    if (!TOKEN.matcher(token).matches()) {
      throw new IllegalArgumentException(
          key + ": " + file + " must hold a token of at least 20 letters, digits and . _ ~ + / -");
    }
    return token;
  }

  static byte[] hash(String token) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(token.getBytes(UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JVM does not provide SHA-256", e);
    }
  }

  /** The caller with this token hash, or null. Takes constant time. */
  @Nullable AuthenticatedCaller find(byte[] hash) {
    AuthenticatedCaller found = null;
    for (HashedToken known : all) {
      if (MessageDigest.isEqual(known.hash, hash)) {
        found = known.caller;
      }
    }
    return found;
  }
}
