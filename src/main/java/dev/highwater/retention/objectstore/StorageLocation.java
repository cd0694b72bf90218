package dev.highwater.retention.objectstore;

import dev.highwater.net.OutboundProxy;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** A configured location for objects: a directory, or a bucket and prefix. */
public sealed interface StorageLocation {
  /** An existing directory. */
  record Directory(Path path) implements StorageLocation {}

  /**
   * Part of a bucket.
   *
   * @param prefix empty, or ending in a slash
   */
  record Bucket(String name, String prefix) implements StorageLocation {}

  /** The bucket names and prefixes that S3 servers handle alike. Google's allow an underscore. */
  Pattern S3 =
      Pattern.compile("s3://([a-z0-9][a-z0-9._-]{1,61}[a-z0-9])(?:/([A-Za-z0-9!_.*'()=/-]*))?");

  /**
   * Parses a location.
   *
   * @throws IllegalArgumentException if it is invalid; the message follows the name of the setting
   */
  static StorageLocation of(String text) {
    if (text.startsWith("s3:")) {
      var parts = S3.matcher(text);
      if (!parts.matches()) {
        throw new IllegalArgumentException(
            "is not of the form s3://bucket/prefix; a bucket has 3 to 63 lower-case letters, digits or ._-, and a prefix has letters, digits or /!_.*'()=-");
      }
      String prefix = parts.group(2) == null ? "" : parts.group(2).replaceAll("^/+|/+$", "");
      return new Bucket(parts.group(1), prefix.isEmpty() ? "" : prefix + "/");
    }
    try {
      Path path = Path.of(text);
      if (path.isAbsolute()) {
        return new Directory(path);
      }
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException("is not a valid path", e);
    }
    throw new IllegalArgumentException(
        "is neither an absolute path nor of the form s3://bucket/prefix");
  }

  /** Opens the store, which connects on first use. */
  default ObjectStore open(S3Properties s3, OutboundProxy proxy) {
    return switch (this) {
      case Directory folder -> new DirectoryObjectStore(folder.path());
      case Bucket bucket -> S3ObjectStore.open(bucket, s3, proxy);
    };
  }
}
