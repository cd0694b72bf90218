package dev.highwater.sink;

import dev.highwater.body.ContentEncoding;
import dev.highwater.body.LazyDecodedBody;
import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.task.CostlyWorkPool;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.util.unit.DataSize;

/**
 * Wraps sinks that set {@code inflate-max} so that they deliver bodies decompressed.
 *
 * <p>The sender controls the inflated size, so it is measured first, without buffering. The attempt
 * then waits for that much memory from a {@link BodyMemoryBudget}.
 */
public final class InflatingSinkFactory implements SinkFactory {
  private static final String KEY = "inflate-max";
  private static final int UNIT_BYTES = 1024;

  /** Headers that are true only of the compressed bytes. */
  public static final Set<String> ENCODING_HEADERS =
      Set.of("content-encoding", "content-md5", "digest", "content-digest", "repr-digest");

  private final SinkFactory factory;
  private final BodyMemoryBudget shared;

  /** Wraps a factory. Sinks of all types share one budget. */
  public InflatingSinkFactory(SinkFactory factory, BodyMemoryBudget shared) {
    this.factory = factory;
    this.shared = shared;
  }

  @Override
  public String type() {
    return factory.type();
  }

  @Override
  public Sink create(SinkFactoryInput spec) {
    DataSize inflateMax = spec.common().inflateMax();
    if (inflateMax == null) {
      return factory.create(spec);
    }
    long maxBytes = inflateMax.toBytes();
    long sinkBudgetBytes = shared.capacity();
    if (maxBytes < UNIT_BYTES) {
      throw new IllegalArgumentException(rangeOf(sinkBudgetBytes));
    }
    if (maxBytes > sinkBudgetBytes) {
      spec.unmetNeeds().accept(rangeOf(sinkBudgetBytes));
    }
    Sink sink = factory.create(spec);
    return new InflatingSink(sink, maxBytes, sinkBudgetBytes, shared.join(spec.source().tenant()));
  }

  private static String rangeOf(long budgetBytes) {
    return KEY
        + " must be 1KB to "
        + budgetBytes / UNIT_BYTES
        + "KB, which is 3.2% of the heap (-Xmx)";
  }

  private record InflatingSink(
      Sink sink, long maxBytes, long budgetBytes, BodyMemoryBudget.Share memory) implements Sink {
    @Override
    public DeliveryOutcome deliver(DeliveryAttempt attempt) throws InterruptedException {
      Hook.Content content = attempt.hook().content();
      ContentEncoding encoding = ContentEncoding.of(content.headers(), content.body());
      if (encoding == null || encoding == ContentEncoding.NONE || attempt.claim() != null) {
        return sink.deliver(attempt);
      }
      var body = new LazyDecodedBody(content.headers(), content.body());
      boolean isLarge = body.isLarge();
      Supplier<Long> measure = () -> encoding.inflatedLength(content.body(), maxBytes);
      long length =
          isLarge ? CostlyWorkPool.ATTEMPTS.run(content.source(), 0, measure) : measure.get();
      if (length < 0) {
        return new DeliveryOutcome.NotSent(
            "the body does not inflate as its Content-Encoding says", true);
      }
      if (length > maxBytes) {
        return new DeliveryOutcome.NotSent("the body inflates to more than " + KEY, true);
      }
      if (length > budgetBytes) {
        return DeliveryOutcome.Transient.refusal(
            "the body inflates to more than this heap allows: " + rangeOf(budgetBytes));
      }
      Supplier<DeliveryAttempt> inflate = () -> inflated(attempt, encoding, (int) length);
      return memory.holding(
          length,
          () ->
              sink.deliver(
                  isLarge
                      ? CostlyWorkPool.ATTEMPTS.run(content.source(), 0, inflate)
                      : inflate.get()));
    }

    private static DeliveryAttempt inflated(
        DeliveryAttempt attempt, ContentEncoding encoding, int length) {
      Hook.Content content = attempt.hook().content();
      Headers headers = content.headers().without(ENCODING_HEADERS);
      return attempt.with(encoding.inflate(content.body(), length), headers);
    }

    @Override
    public SinkAttemptBounds bounds() {
      return sink.bounds();
    }

    @Override
    public void close() {
      memory.leave();
      sink.close();
    }
  }
}
