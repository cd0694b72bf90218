package dev.highwater.source.signature.key;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.JWSAlgorithm;
import java.io.InputStream;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * The signing keys of a JWK Set. Unusable entries are skipped, as RFC 7517 advises.
 *
 * <p>A set may have thousands of keys, each with a certificate chain. It is therefore read as a
 * stream, only the members that verification needs are kept, and a key is decoded when a signature
 * first names it. Thread-safe.
 */
public final class KeySet {
  /** Bounds the work for a signature that names no key. */
  private static final int MAX_CANDIDATES = 32;

  private static final int MAX_VALUE_LENGTH = 16 * 1024;
  private static final int MAX_LIST_ITEMS = 64;

  /** In base64, of the 32 bytes of the shortest key. */
  private static final int MIN_KEY_LENGTH = 43;

  /** With {@code d}, so that a key whose private part is published is not trusted. */
  private static final Set<String> MEMBERS =
      Set.of("kty", "kid", "use", "key_ops", "alg", "crv", "n", "e", "x", "y", "d", "endorsements");

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder().maxStringLength(MAX_VALUE_LENGTH).build())
          .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .build();

  /** Thousands of sources may fetch one issuer's set. An entry lasts while any of them has it. */
  private static final Cache<List<String>, KeySet> BY_CONTENT =
      Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

  private final List<Entry> entries;

  private KeySet(List<Entry> entries) {
    this.entries = entries;
  }

  /**
   * Reads a set, and leaves the stream open.
   *
   * @throws ParseException if it is not a JSON object with an array named {@code keys}
   */
  public static KeySet read(InputStream in) throws ParseException {
    try {
      JsonParser json = JSON.createParser(ObjectReadContext.empty(), in);
      if (json.nextToken() == JsonToken.START_OBJECT) {
        for (String name = json.nextName(); name != null; name = json.nextName()) {
          if (json.nextToken() == JsonToken.START_ARRAY && name.equals("keys")) {
            List<Entry> entries = entries(json);
            return BY_CONTENT.get(
                entries.stream().map(entry -> entry.jwk).toList(), _ -> new KeySet(entries));
          }
          json.skipChildren();
        }
      }
    } catch (JacksonException notJson) {
      throw new ParseException("not JSON", 0);
    }
    throw new ParseException("no member named keys", 0);
  }

  private static List<Entry> entries(JsonParser json) {
    List<Entry> entries = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      if (!json.isExpectedStartObjectToken()) {
        json.skipChildren();
        continue;
      }
      Map<String, Object> jwk = members(json);
      if (jwk.get("kty") instanceof String type
          && jwk.get(type.equals("RSA") ? "n" : "x") instanceof String key
          && key.length() >= MIN_KEY_LENGTH) {
        entries.add(new Entry(type, jwk));
      }
    }
    return List.copyOf(entries);
  }

  private static Map<String, Object> members(JsonParser json) {
    Map<String, Object> jwk = new HashMap<>();
    for (String name = json.nextName(); name != null; name = json.nextName()) {
      JsonToken value = json.nextToken();
      if (MEMBERS.contains(name)
          && (value == JsonToken.VALUE_STRING
              || (value == JsonToken.VALUE_NUMBER_INT && name.equals("kid")))) {
        jwk.put(name, json.getString());
      } else if (MEMBERS.contains(name) && value == JsonToken.START_ARRAY) {
        jwk.put(name, strings(json));
      } else {
        json.skipChildren();
      }
    }
    return jwk;
  }

  private static List<String> strings(JsonParser json) {
    List<String> items = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      if (json.currentToken() == JsonToken.VALUE_STRING && items.size() < MAX_LIST_ITEMS) {
        items.add(json.getString());
      }
      json.skipChildren();
    }
    return items;
  }

  /** Tries the keys with the signature's key id, and then those without an id. */
  public boolean verifies(SignedBytes signed) {
    String id = signed.keyId();
    String type = keyTypeOf(signed.algorithm());
    Stream<Entry> candidates =
        id == null ? entries.stream() : Stream.concat(withId(id), withId(null));
    return candidates
        .filter(entry -> entry.type.equals(type))
        .limit(MAX_CANDIDATES)
        .flatMap(entry -> entry.key().stream())
        .anyMatch(key -> key.verifies(signed));
  }

  /** Whether it has a signing key with this id. */
  public boolean has(String id) {
    return withId(id).limit(MAX_CANDIDATES).anyMatch(entry -> entry.key().isPresent());
  }

  private Stream<Entry> withId(@Nullable String id) {
    return entries.stream().filter(entry -> Objects.equals(entry.id, id));
  }

  private static String keyTypeOf(JWSAlgorithm algorithm) {
    if (JWSAlgorithm.Family.RSA.contains(algorithm)) {
      return "RSA";
    }
    return JWSAlgorithm.Family.EC.contains(algorithm) ? "EC" : "OKP";
  }

  /** Threads that race to decode the key get equal results. */
  private static final class Entry {
    private final String type;
    private final @Nullable String id;
    private final String jwk;
    private volatile @Nullable PublicSenderKey decoded;

    Entry(String type, Map<String, Object> members) {
      this.type = type;
      this.id = members.get("kid") instanceof String text ? text : null;
      this.jwk = JsonMapper.shared().writeValueAsString(members);
    }

    Optional<PublicSenderKey> key() {
      PublicSenderKey key = decoded;
      if (key == null) {
        key = PublicKeyParser.key(jwk);
        decoded = key;
      }
      return Optional.ofNullable(key);
    }
  }
}
