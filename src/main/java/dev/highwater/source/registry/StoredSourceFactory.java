package dev.highwater.source.registry;

import dev.highwater.config.SettingFlaws;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.DestinationDefinition;
import dev.highwater.source.RateLimit;
import dev.highwater.source.Source;
import dev.highwater.source.SourceConfigurationException;
import dev.highwater.source.config.ConfiguredSources;
import dev.highwater.source.config.SourceDocumentParser;
import dev.highwater.source.registry.SinkInstaller.Prepared;
import dev.highwater.source.registry.document.SourceDocument;
import dev.highwater.source.registry.document.SourceDocument.InvalidDocumentException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds a source and its sinks from a document, without side effects. Thread-safe. */
final class StoredSourceFactory {
  private final SourceDocumentParser documents;
  private final ConfiguredSources configured;
  private final SinkInstaller sinks;

  StoredSourceFactory(
      SourceDocumentParser documents, ConfiguredSources configured, SinkInstaller sinks) {
    this.documents = documents;
    this.configured = configured;
    this.sinks = sinks;
  }

  /** A source that owns its prepared sinks until they are taken. */
  static final class PreparedSource implements AutoCloseable {
    private final Source source;
    private final List<String> flaws;
    private @Nullable Prepared prepared;

    PreparedSource(Source source, Prepared prepared) {
      this(source, prepared, List.of());
    }

    PreparedSource(Source source, Prepared prepared, Collection<String> flaws) {
      this.source = source;
      this.flaws = List.copyOf(flaws);
      this.prepared = prepared;
    }

    Source source() {
      return source;
    }

    /** What {@link SettingFlaws} tolerated, each with its key. */
    List<String> flaws() {
      return flaws;
    }

    /** Transfers ownership of the sinks. Call once. */
    Prepared takeSinks() {
      Prepared taken = Objects.requireNonNull(prepared, "the sinks were already taken");
      prepared = null;
      return taken;
    }

    @Override
    public void close() {
      if (prepared != null) {
        prepared.close();
      }
    }
  }

  /**
   * Builds a source that is already stored, whatever its {@linkplain SettingFlaws flaws}.
   *
   * @throws InvalidDocumentException if the document is invalid; the message has no secrets
   */
  PreparedSource create(SourceRef ref, byte[] json) throws InvalidDocumentException {
    return create(ref, json, configured);
  }

  /**
   * The same under these settings. An edit of a destination can contradict a source that names it.
   * Its hooks must still be accepted, so its sinks then wait as for a missing destination.
   */
  PreparedSource create(SourceRef ref, byte[] json, ConfiguredSources settings)
      throws InvalidDocumentException {
    RateLimit limit = settings.limitOf(ref.tenant());
    try {
      return create(ref, json, limit, settings.destinations(), List.of());
    } catch (InvalidDocumentException e) {
      return create(ref, json, limit, Map.of(), List.of(String.valueOf(e.getMessage())));
    }
  }

  private PreparedSource create(
      SourceRef ref,
      byte[] json,
      @Nullable RateLimit tenantLimit,
      Map<String, DestinationDefinition> destinations,
      List<String> knownFlaws)
      throws InvalidDocumentException {
    SourceDocument document = SourceDocument.parse(json);
    Set<String> flaws = new LinkedHashSet<>(knownFlaws);
    return SettingFlaws.collect(
        (key, problem) -> flaws.add(SourceDocumentParser.withoutRoot(key) + ": " + problem),
        () -> {
          Source source = parse(ref, document, tenantLimit, destinations);
          return new PreparedSource(source, prepare(source, sinks::prepareStored), flaws);
        });
  }

  /** Also refuses the mistakes with which a source that is already stored must still load. */
  PreparedSource createToSave(SourceRef ref, byte[] json) throws InvalidDocumentException {
    SourceDocument document = SourceDocument.parse(json);
    Source source =
        parse(ref, document, configured.limitOf(ref.tenant()), configured.destinations());
    return new PreparedSource(source, prepare(source, sinks::prepare));
  }

  private Source parse(
      SourceRef ref,
      SourceDocument document,
      @Nullable RateLimit tenantLimit,
      Map<String, DestinationDefinition> destinations)
      throws InvalidDocumentException {
    try {
      return documents.create(ref, document.flat(), tenantLimit, destinations);
    } catch (SourceConfigurationException e) {
      throw new InvalidDocumentException(e.key(), e.problem());
    }
  }

  private static Prepared prepare(Source source, Function<Source, Prepared> sinksOf)
      throws InvalidDocumentException {
    try {
      return sinksOf.apply(source);
    } catch (IllegalArgumentException e) {
      throw new InvalidDocumentException("sinks", String.valueOf(e.getMessage()));
    }
  }
}
