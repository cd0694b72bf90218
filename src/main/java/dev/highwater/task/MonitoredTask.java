package dev.highwater.task;

/**
 * Work that the {@link TaskMonitor} reports: every {@link BackgroundTask}, the dispatch thread, and
 * beans whose work shares another thread, such as the writer's expiry of dedupe keys. Any thread
 * may ask.
 */
public interface MonitoredTask {
  TaskStatus taskStatus();
}
