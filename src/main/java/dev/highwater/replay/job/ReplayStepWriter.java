package dev.highwater.replay.job;

import dev.highwater.hook.ReplayJob;
import dev.highwater.store.StoreException;

/**
 * Requeues what a scan found and advances the job's cursor with it, atomically. Does nothing if the
 * job has changed since the scan.
 *
 * @param <T> the scan result
 */
@FunctionalInterface
public interface ReplayStepWriter<T> {

  /** Returns how many items count against the job's rate. */
  int write(ReplayJob job, T found) throws StoreException;
}
