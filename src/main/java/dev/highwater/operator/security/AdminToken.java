package dev.highwater.operator.security;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.modulith.NamedInterface;

/**
 * The token that a node generates into its data directory, and accepts while neither tokens nor an
 * issuer are configured. Immutable.
 */
@NamedInterface("access-settings")
public final class AdminToken {
  /** The file's name, and the caller's in the audit trail. */
  public static final String NAME = "admin.token";

  private static final Logger log = LoggerFactory.getLogger(AdminToken.class);
  private static final int RANDOM_BYTES = 24;

  private final String token;
  private final String location;

  private AdminToken(String token, String location) {
    this.token = token;
    this.location = location;
  }

  /** Whether a node with these settings accepts the token. */
  public static boolean isUsed(Binder settings) {
    return !settings.bindOrCreate("highwater.access", AccessProperties.class).isConfigured();
  }

  /**
   * Reads the token, or generates it. The caller holds the directory's lock.
   *
   * @throws IllegalArgumentException if the file exists but holds no token
   */
  static AdminToken loadOrCreate(Path dataDirectory) {
    Path file = dataDirectory.toAbsolutePath().normalize().resolve(NAME);
    boolean exists = Files.exists(file);
    String token = exists ? read(file) : generate();
    try {
      if (!exists) {
        write(file, token);
      }
      restrictToOwner(file);
      String owner = Files.getOwner(file).getName();
      return new AdminToken(token, file + ", which only the user " + owner + " can read");
    } catch (IOException e) {
      // A full disk must not keep the node from delivering what it has.
      log.warn("Cannot write {}; restart the node when that is fixed: {}", file, e.toString());
      return new AdminToken(token, file + ", unless the node's log says that it cannot write it");
    }
  }

  private static String read(Path file) {
    return StaticTokenVerifier.read("Delete " + NAME + " to get a new token", file);
  }

  private static String generate() {
    byte[] random = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  /** A temporary file is private from the start, and a crash leaves the whole token or none. */
  private static void write(Path file, String token) throws IOException {
    Path temporary = Files.createTempFile(file.resolveSibling(""), NAME, ".new");
    try {
      Files.writeString(temporary, token + "\n", US_ASCII, WRITE, SYNC);
      Files.move(temporary, file, ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** A copy of the directory may have widened the mode, as Kubernetes does at each mount. */
  private static void restrictToOwner(Path file) throws IOException {
    var view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view != null) {
      view.setPermissions(PosixFilePermissions.fromString("rw-------"));
    }
  }

  public String token() {
    return token;
  }

  /**
   * Says where the token is. The console and the commands find this sentence by its first words.
   *
   * @param local whether the caller is on this machine, and so may learn paths and user names
   */
  String hint(boolean local) {
    return "The token is in " + (local ? location : NAME + " in the node's data directory") + ".";
  }
}
