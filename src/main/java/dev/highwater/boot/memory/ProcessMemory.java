package dev.highwater.boot.memory;

/** The memory of a process, and the ways to return some of it. */
public interface ProcessMemory {
  /** Heap bytes allocated since the start. */
  long allocatedBytes();

  long committedHeapBytes();

  /** Without mapped files, which the system can take back. 0 if it is not known. */
  long residentBytes();

  /** Whether the heap should grow well beyond its live data, which makes collections rarer. */
  void preferThroughput(boolean preferred);

  /** Pauses the application for a full collection. */
  void shrinkHeap();

  void trimNativeHeap();
}
