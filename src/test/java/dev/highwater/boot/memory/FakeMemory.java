package dev.highwater.boot.memory;

import java.util.ArrayList;
import java.util.List;

final class FakeMemory implements ProcessMemory {
  private static final long MB = 1 << 20;

  final List<String> actions = new ArrayList<>();
  long allocated = 900 * MB;
  long committed = 160 * MB;
  long resident;
  boolean prefersThroughput;

  @Override
  public long residentBytes() {
    return resident;
  }

  @Override
  public void preferThroughput(boolean preferred) {
    prefersThroughput = preferred;
  }

  @Override
  public long allocatedBytes() {
    return allocated;
  }

  @Override
  public long committedHeapBytes() {
    return committed;
  }

  @Override
  public void shrinkHeap() {
    actions.add("shrink");
    committed = 50 * MB;
  }

  @Override
  public void trimNativeHeap() {
    actions.add("trim");
  }
}
