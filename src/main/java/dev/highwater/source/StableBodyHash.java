package dev.highwater.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.body.BytesWithCharset;
import dev.highwater.body.LazyDecodedBody;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;

/** Hashes a JSON body without the member that its sender changes with each attempt. */
final class StableBodyHash {
  private static final JsonFactory JSON =
      JsonFactory.builder().disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES).build();

  private StableBodyHash() {}

  /**
   * Returns the SHA-256 of all but the member's values in the outermost objects. A body that is not
   * JSON in UTF-8 is hashed whole. Holds no value in memory, since one may be a large document.
   */
  static byte[] of(LazyDecodedBody body, String member) {
    BytesWithCharset text = body.jsonBytes();
    if (text == null || !text.charset().equals(UTF_8)) {
      return body.sha256();
    }
    byte[] bytes = text.bytes();
    int first = text.start();
    // In Latin-1 the parser's offsets count bytes, and all of JSON's syntax is ASCII.
    var reader =
        new InputStreamReader(
            new ByteArrayInputStream(bytes, first, bytes.length - first), ISO_8859_1);
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), reader)) {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      int from = 0;
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        if (token != JsonToken.PROPERTY_NAME) {
          continue;
        }
        boolean isLeftOut = json.currentName().equals(member);
        json.nextToken();
        int start = first + (int) json.currentTokenLocation().getCharOffset();
        json.skipChildren();
        if (isLeftOut) {
          json.finishToken();
          digest.update(bytes, from, start - from);
          from = first + (int) json.currentLocation().getCharOffset();
        }
      }
      digest.update(bytes, from, bytes.length - from);
      return digest.digest();
    } catch (JacksonException notJson) {
      return body.sha256();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is unavailable", e);
    }
  }
}
