package dev.highwater.retention.archive;

/**
 * A position between two archived hooks.
 *
 * @param generation the generation that received them; 0 for the beginning
 * @param seq a lower bound on the next hook's seq
 */
public record ArchivePosition(long generation, long seq) {
  public static final ArchivePosition BEGINNING = new ArchivePosition(0, 0);

  boolean isAfter(long otherGeneration, long otherSeq) {
    return generation > otherGeneration || (generation == otherGeneration && seq > otherSeq);
  }
}
