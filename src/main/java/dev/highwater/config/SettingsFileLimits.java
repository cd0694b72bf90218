package dev.highwater.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;

/**
 * Refuses a settings file before reading it fills the heap, which would end a running node. The
 * limits grow with the heap, so that a node with many sources only needs more of it. For one file
 * and one thread.
 */
final class SettingsFileLimits {

  static final int MAX_DEPTH = 100;

  /** Spring's parser recurses into placeholders, so their number bounds its stack. */
  static final int MAX_PLACEHOLDERS = 500;

  /** The most that placeholders may insert into one value. */
  static final int MAX_INSERTED_CHARS = 1 << 20;

  private static final int MAX_DOCUMENTS = 1_000;

  // Estimates of the heap that each takes while settings are parsed and bound.
  private static final int HEAP_PER_BYTE = 10;
  private static final int HEAP_PER_LINE = 160;
  private static final int HEAP_PER_NODE = 256;
  private static final int HEAP_PER_VALUE = 400;
  private static final int HEAP_PER_CHAR = 2;

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^${}:]*)");

  /** What each pipe gave. It cannot be read again, but a reload reads all settings. */
  private static final Map<Path, byte[]> PIPED = new ConcurrentHashMap<>();

  private final Resource file;
  private final long allowance;
  private long nodes;
  private long valueBytes;
  private int documents;

  SettingsFileLimits(Resource file) {
    this(file, HeapShares.PROCESS.heapBytes());
  }

  SettingsFileLimits(Resource file, long heap) {
    this.file = file;
    this.allowance = heap / 3;
  }

  private int maxBytes() {
    return (int) Math.min(allowance / HEAP_PER_BYTE, 1 << 30);
  }

  /** Checks the size of a file that something else will read. */
  void checkLength() throws IOException {
    if (file.contentLength() > maxBytes()) {
      throw tooLarge();
    }
  }

  /** Reads the file as a stream: it may be a pipe. */
  byte[] read() throws IOException {
    Path pipe = pipe();
    byte[] bytes = pipe == null ? null : PIPED.get(pipe);
    if (bytes == null) {
      try (InputStream in = file.getInputStream()) {
        bytes = in.readNBytes(maxBytes() + 1);
      }
      if (pipe != null) {
        PIPED.put(pipe, bytes);
      }
    }
    if (bytes.length > maxBytes()) {
      throw tooLarge();
    }
    long lines = Math.max(count(bytes, '\n'), count(bytes, '\r'));
    if (lines * HEAP_PER_LINE > allowance) {
      throw tooMany("lines");
    }
    return bytes;
  }

  /** The file's path if it is a pipe, and otherwise null. */
  @Nullable Path pipe() throws IOException {
    Path path = file.isFile() ? file.getFile().toPath().toAbsolutePath() : null;
    return path != null && WatchedFiles.isPipe(path) ? path : null;
  }

  static long count(byte[] bytes, char wanted) {
    long found = 0;
    for (byte one : bytes) {
      found += one == wanted ? 1 : 0;
    }
    return found;
  }

  /** Counts parts of the text that a parser will hold. */
  void addNodes(long count) {
    nodes += count;
    if (nodes * HEAP_PER_NODE > allowance) {
      throw tooMany("values");
    }
  }

  long nodes() {
    return nodes;
  }

  void addDocument() {
    if (++documents > MAX_DOCUMENTS) {
      throw refusal("has more than " + MAX_DOCUMENTS + " documents");
    }
  }

  /** Counts a setting. */
  void addValue(String name, Object value) {
    long depth = name.chars().filter(c -> c == '.' || c == '[').count();
    if (depth > MAX_DEPTH) {
      throw refusal("has a setting that is nested more than " + MAX_DEPTH + " levels deep");
    }
    // Spring Boot indexes every ancestor of a name.
    long chars = (long) name.length() + value.toString().length();
    addBytes(HEAP_PER_VALUE + 8 * depth * depth + HEAP_PER_CHAR * chars);
  }

  private void addBytes(long bytes) {
    valueBytes += bytes;
    if (valueBytes > allowance) {
      throw tooMany("values");
    }
  }

  /**
   * Counts what the placeholders between these settings expand to, without expanding them. Spring
   * Boot expands those in its own settings without any limit.
   */
  void addPlaceholders(Map<String, Object> settings) {
    Map<String, Expansion> known = new HashMap<>();
    for (String name : settings.keySet()) {
      addBytes(HEAP_PER_CHAR * expansionOf(name, settings, known, 0).chars());
    }
  }

  private record Expansion(long placeholders, long chars) {
    static final Expansion NONE = new Expansion(0, 0);
  }

  private Expansion expansionOf(
      String name, Map<String, Object> settings, Map<String, Expansion> known, int depth) {
    String text = String.valueOf(settings.get(name));
    if (!text.contains("${")) {
      return Expansion.NONE;
    }
    // A cycle counts as nothing. It is reported when the setting is read.
    Expansion earlier = known.putIfAbsent(name, Expansion.NONE);
    if (earlier != null) {
      return earlier;
    }
    long placeholders = 0;
    long chars = 0;
    for (Matcher reference = REFERENCE.matcher(text); reference.find(); ) {
      placeholders++;
      Object value = settings.get(reference.group(1));
      if (value != null && depth < MAX_PLACEHOLDERS) {
        Expansion inner = expansionOf(reference.group(1), settings, known, depth + 1);
        placeholders += inner.placeholders();
        chars += value.toString().length() + inner.chars();
      }
      if (placeholders > MAX_PLACEHOLDERS || chars > MAX_INSERTED_CHARS) {
        throw refusal("cannot be used: " + name + " " + tooMuchExpansion());
      }
    }
    var expansion = new Expansion(placeholders, chars);
    known.put(name, expansion);
    return expansion;
  }

  static String tooMuchExpansion() {
    return "expands more than %d ${…} or to more than %d characters"
        .formatted(MAX_PLACEHOLDERS, MAX_INSERTED_CHARS);
  }

  private SettingsFileException tooLarge() {
    return refusal("is larger than " + (maxBytes() >> 20) + " MB, the most for this heap (-Xmx)");
  }

  private SettingsFileException tooMany(String parts) {
    return refusal("has too many " + parts + " for this heap (-Xmx)");
  }

  SettingsFileException refusal(String problem) {
    return new SettingsFileException(file, problem, null);
  }
}
