package dev.highwater.source.registry;

import dev.highwater.queue.WriterService;
import dev.highwater.queue.command.WriteCommandResult;
import java.util.List;

/** Commits operators' registry changes, to this node's store or to a whole cluster. */
public interface RegistryReplicator {
  /** Decides the command and, on success, has put it into effect on this node. */
  <T> WriteCommandResult<T> commit(RegistryWriteCommand<T> command);

  /** Waits briefly for the members to apply this node's changes, and names those that have not. */
  default List<String> awaitMembers() {
    return List.of();
  }

  /** For {@code wal: local}. */
  static RegistryReplicator local(WriterService writer) {
    return new RegistryReplicator() {
      @Override
      public <T> WriteCommandResult<T> commit(RegistryWriteCommand<T> command) {
        return switch (writer.execute(command)) {
          case WriteCommandResult.Done(var result) -> {
            result.activation().run();
            yield new WriteCommandResult.Done<>(result.outcome());
          }
          case WriteCommandResult.Refused(var refusal) -> new WriteCommandResult.Refused<>(refusal);
        };
      }
    };
  }
}
