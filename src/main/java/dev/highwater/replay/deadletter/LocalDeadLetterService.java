package dev.highwater.replay.deadletter;

import dev.highwater.dispatch.Dispatcher;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob.PriorOutcome;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.NewlyDueCount;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.WriterService;
import dev.highwater.queue.command.RedeliveryRetentionGuard;
import dev.highwater.queue.command.StaleReadDetector;
import dev.highwater.queue.command.WriteCommandResult;
import dev.highwater.queue.rows.SinkIds;
import dev.highwater.replay.RedeliveryBatch;
import dev.highwater.source.SinkDefinition;
import dev.highwater.source.Source;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists, discards and redelivers from this node's store. Thread-safe. Changes block until they are
 * durable.
 */
public final class LocalDeadLetterService implements DeadLetterService {

  private final DeadLetterReader search;
  private final WriteQueueStatusReader queue;
  private final WriterService writer;
  private final SourceDirectory sources;
  private final SinkIds sinkIds;
  private final Dispatcher dispatcher;
  private final RedeliveryRetentionGuard obligations;

  public LocalDeadLetterService(
      Store store,
      WriteQueueStatusReader queue,
      WriterService writer,
      SourceDirectory sources,
      SinkIds sinkIds,
      Dispatcher dispatcher,
      RedeliveryRetentionGuard obligations) {
    this.search = new DeadLetterReader(store);
    this.queue = queue;
    this.writer = writer;
    this.sources = sources;
    this.sinkIds = sinkIds;
    this.dispatcher = dispatcher;
    this.obligations = obligations;
  }

  @Override
  public DeadLetterPage list(
      DeadLetterQuery query, DeadLetterPage.@Nullable PageCursor from, int limit)
      throws StoreException {
    if (limit < 1 || limit > MAX_PAGE_SIZE) {
      throw new IllegalArgumentException(
          "page size must be 1 to " + MAX_PAGE_SIZE + ", not " + limit);
    }
    var epoch = new StaleReadDetector(queue);
    DeadLetterPage page = search.page(query, from, limit, epoch.durableSeq());
    epoch.requireValid();
    return page;
  }

  /** Returns a hook's dead letters, at most one per sink. */
  public List<DeadLetter> find(HookId id) throws StoreException {
    return lettersOf(id).stream().map(DeadLetterReader.Found::letter).toList();
  }

  private List<DeadLetterReader.Found> lettersOf(HookId id) throws StoreException {
    Hook hook = hook(id);
    return hook == null ? List.of() : search.of(hook);
  }

  private @Nullable Hook hook(HookId id) throws StoreException {
    var epoch = new StaleReadDetector(queue);
    Hook hook = search.hook(id, epoch.durableSeq());
    if (hook == null) {
      epoch.requireValid();
    }
    return hook;
  }

  @Override
  public DeadLetterActionResult discard(HookId id, @Nullable String sink) throws StoreException {
    List<RedeliverOrDiscardWriteCommand.Target> targets = new ArrayList<>();
    for (DeadLetterReader.Found found : lettersOf(id)) {
      DeadLetter letter = found.letter();
      if (sink == null || sink.equals(letter.sink())) {
        targets.add(
            new RedeliverOrDiscardWriteCommand.Target(
                new RedeliveryBatch.Candidate(letter.seq(), found.sinkId(), letter.bytes(), null),
                id,
                letter.source()));
      }
    }
    return discard(targets, false);
  }

  @Override
  public DeadLetterActionResult discard(SourceRef source, String sink, long diedBy)
      throws StoreException {
    Integer sinkId = search.sinkId(source, sink);
    if (sinkId == null) {
      return new DeadLetterActionResult.NoSuchSink(source, sink);
    }
    List<RedeliverOrDiscardWriteCommand.Target> targets =
        search.oldest(sinkId, diedBy, MAX_DISCARD_BATCH + 1);
    boolean more = targets.size() > MAX_DISCARD_BATCH;
    return discard(more ? targets.subList(0, MAX_DISCARD_BATCH) : targets, more);
  }

  @Override
  public boolean discardExpired(long diedBy) throws StoreException {
    boolean more = false;
    for (int sinkId : search.sinksWithLetters(diedBy)) {
      List<RedeliverOrDiscardWriteCommand.Target> old =
          search.oldest(sinkId, diedBy, MAX_DISCARD_BATCH);
      DeadLetterActionResult outcome = discard(old, old.size() == MAX_DISCARD_BATCH);
      more |=
          outcome instanceof DeadLetterActionResult.Done(int deliveries, boolean sinkHasMore)
              && sinkHasMore;
    }
    return more;
  }

  private DeadLetterActionResult discard(
      List<RedeliverOrDiscardWriteCommand.Target> targets, boolean more) {
    return execute(
        RedeliverOrDiscardWriteCommand.discarding(targets, obligations),
        more,
        new DeadLetterActionResult.NoSuchDeadLetter());
  }

  @Override
  public DeadLetterActionResult redeliver(HookId id) throws StoreException {
    return redeliver(
        id, null, Set.of(PriorOutcome.DELIVERED, PriorOutcome.DEAD, PriorOutcome.WAITING));
  }

  @Override
  public DeadLetterActionResult redeliver(HookId id, String sink) throws StoreException {
    return redeliver(id, sink, EnumSet.allOf(PriorOutcome.class));
  }

  private DeadLetterActionResult redeliver(
      HookId id, @Nullable String only, Set<PriorOutcome> eligible) throws StoreException {
    Hook hook = hook(id);
    if (hook == null) {
      return new DeadLetterActionResult.NoSuchHook(id);
    }
    SourceRef ref = hook.content().source();
    Source source = sources.find(ref);
    if (source == null) {
      return new DeadLetterActionResult.NoSuchSource(ref);
    }
    long bytes = hook.content().body().length;
    List<RedeliverOrDiscardWriteCommand.Target> targets = new ArrayList<>();
    for (SinkDefinition sink : source.sinks()) {
      if (only == null || only.equals(sink.name())) {
        int sinkId = sinkIds.idOf(ref, sink.name());
        targets.add(
            new RedeliverOrDiscardWriteCommand.Target(
                new RedeliveryBatch.Candidate(hook.seq(), sinkId, bytes, id), id, ref));
      }
    }
    if (only != null && targets.isEmpty()) {
      return new DeadLetterActionResult.NoSuchSink(ref, only);
    }
    return execute(
        RedeliverOrDiscardWriteCommand.redelivering(targets, eligible, obligations),
        false,
        new DeadLetterActionResult.NothingToRedeliver());
  }

  private DeadLetterActionResult execute(
      RedeliverOrDiscardWriteCommand command,
      boolean more,
      DeadLetterActionResult.Declined otherwise) {
    if (command.isEmpty()) {
      return otherwise;
    }
    return switch (writer.submit(command).join()) {
      case WriteCommandResult.Done done -> {
        for (NewlyDueCount left : command.removedDeadLetters()) {
          dispatcher.deadLettersRemoved(left.sinkId(), left.rows(), left.bytes());
        }
        yield new DeadLetterActionResult.Done(command.affected(), more);
      }
      case WriteCommandResult.HookAccepted brought ->
          throw new IllegalStateException("a dead-letter command cannot store a hook");
      case WriteCommandResult.Rejected rejected -> otherwise;
      case WriteCommandResult.Refused(var refusal) -> new DeadLetterActionResult.Refused(refusal);
    };
  }
}
