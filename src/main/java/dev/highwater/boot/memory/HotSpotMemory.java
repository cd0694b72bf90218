package dev.highwater.boot.memory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.VMOption;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** This JVM's memory. Whatever the user has tuned with JVM options is left alone. */
public final class HotSpotMemory implements ProcessMemory {
  private static final String MIN_FREE = "MinHeapFreeRatio";
  private static final String MAX_FREE = "MaxHeapFreeRatio";
  private static final Pattern RESIDENT = Pattern.compile("RssAnon:\\s+(\\d+) kB");

  private final HotSpotDiagnosticMXBean options;
  private final ThreadMXBean threads;
  private final boolean mayResize;
  private final boolean mayTrim;
  private final FreeRatios defaults;

  /** The percentages of the heap between which G1 keeps its free space. */
  private record FreeRatios(int min, int max) {
    static final FreeRatios TIGHT = new FreeRatios(0, 25);

    /** With less, the live data of a shrunken heap keep G1 marking without a pause. */
    static final FreeRatios ROOMY = new FreeRatios(80, 90);
  }

  private HotSpotMemory(HotSpotDiagnosticMXBean options, ThreadMXBean threads) {
    this.options = options;
    this.threads = threads;
    // The other collectors return memory by themselves, or keep their initial heap in any case.
    mayResize =
        Boolean.parseBoolean(value("UseG1GC"))
            && !Boolean.parseBoolean(value("DisableExplicitGC"))
            && Stream.of(
                    MIN_FREE,
                    MAX_FREE,
                    "MinHeapSize",
                    "InitialHeapSize",
                    "InitialRAMPercentage",
                    "AlwaysPreTouch",
                    "G1PeriodicGCInterval")
                .noneMatch(this::isSetByUser);
    defaults = ratios();
    mayTrim = !isSetByUser("TrimNativeHeapInterval");
  }

  /** Empty on a JVM that lacks HotSpot's options or does not count allocations. */
  public static Optional<ProcessMemory> ofThisProcess() {
    try {
      var options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return options != null
              && ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads
              && threads.isThreadAllocatedMemorySupported()
          ? Optional.of(new HotSpotMemory(options, threads))
          : Optional.empty();
    } catch (IllegalArgumentException | NoClassDefFoundError unsupported) {
      return Optional.empty();
    }
  }

  @Override
  public long allocatedBytes() {
    return threads.getTotalThreadAllocatedBytes();
  }

  @Override
  public long committedHeapBytes() {
    return Runtime.getRuntime().totalMemory();
  }

  @Override
  public long residentBytes() {
    try {
      Matcher size = RESIDENT.matcher(Files.readString(Path.of("/proc/self/status"), ISO_8859_1));
      return size.find() ? Long.parseLong(size.group(1)) << 10 : 0;
    } catch (IOException notLinux) {
      return 0;
    }
  }

  @Override
  public void preferThroughput(boolean preferred) {
    if (mayResize) {
      set(preferred ? FreeRatios.ROOMY : defaults);
    }
  }

  @Override
  public void shrinkHeap() {
    if (!mayResize) {
      return;
    }
    FreeRatios before = ratios();
    try {
      set(FreeRatios.TIGHT);
      System.gc();
    } finally {
      set(before);
    }
  }

  private FreeRatios ratios() {
    return new FreeRatios(Integer.parseInt(value(MIN_FREE)), Integer.parseInt(value(MAX_FREE)));
  }

  private void set(FreeRatios ratios) {
    // The minimum may never exceed the maximum.
    options.setVMOption(MIN_FREE, "0");
    options.setVMOption(MAX_FREE, Integer.toString(ratios.max()));
    options.setVMOption(MIN_FREE, Integer.toString(ratios.min()));
  }

  @Override
  public void trimNativeHeap() {
    if (mayTrim) {
      NativeHeap.trim();
    }
  }

  private String value(String option) {
    return options.getVMOption(option).getValue();
  }

  private boolean isSetByUser(String option) {
    VMOption.Origin origin = options.getVMOption(option).getOrigin();
    return origin != VMOption.Origin.DEFAULT && origin != VMOption.Origin.ERGONOMIC;
  }
}
