package dev.highwater.cli;

import dev.highwater.config.SecretFileDecoder;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads a token. It is never an argument, because other users of the machine can read those. */
final class BearerToken {
  private BearerToken() {}

  /** Returns the file's token, or without a file that of the environment variable, if it is set. */
  static @Nullable String read(@Nullable Path file, String variable) {
    String token;
    try {
      token =
          file == null
              ? System.getenv(variable)
              : SecretFileDecoder.decode(Files.readAllBytes(file)).strip();
    } catch (CharacterCodingException e) {
      throw new ApiClientException(
          "The token file " + file + " " + SecretFileDecoder.NOT_TEXT + ".", e);
    } catch (IOException e) {
      boolean mayBeToken =
          !Files.exists(file) && file.toString().matches("[\\w+-][\\w+/=-]{15,}|eyJ.*");
      throw new ApiClientException(
          mayBeToken
              ? "The token file does not exist. Give its path, not the token."
              : "The token file " + file + " cannot be read.",
          e);
    }
    // The HTTP client would reject the header, and the error would be blamed on the URL.
    if (token != null && !token.chars().allMatch(c -> c > ' ' && c < 127)) {
      throw new ApiClientException(
          (file == null ? variable : "The file " + file)
              + " must hold one token and nothing else"
              + causeIn(token)
              + ".");
    }
    return token;
  }

  /** Names what the user cannot see. */
  private static String causeIn(String token) {
    if (token.contains("\0")) {
      return "; it looks like UTF-16 without a byte-order mark, so save it as UTF-8";
    }
    return token.contains("\uFEFF") ? ", not even a byte-order mark" : "";
  }
}
