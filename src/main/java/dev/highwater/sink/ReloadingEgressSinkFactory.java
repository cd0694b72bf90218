package dev.highwater.sink;

import dev.highwater.config.SettingFlaws;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.egress.EgressPolicySelector;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Makes sinks follow a reloaded egress policy. A transport checks an address only when it connects,
 * so the first attempt under a new policy creates the transport again. No attempt that starts after
 * a reload uses a connection that the former policy allowed.
 */
public record ReloadingEgressSinkFactory(SinkFactory factory, EgressPolicySelector egress)
    implements SinkFactory {

  @Override
  public String type() {
    return factory.type();
  }

  @Override
  public Sink create(SinkFactoryInput spec) {
    return new ReloadingSink(factory, egress, spec);
  }

  /** A sink under one policy. Its owner and each running attempt count as a user. */
  private record Transport(EgressPolicy policy, Sink sink, AtomicInteger users) {
    void release() {
      if (users.decrementAndGet() == 0) {
        sink.close();
      }
    }
  }

  /** Attempts run on any thread. The lock guards the choice of transport, which does no I/O. */
  private static final class ReloadingSink implements Sink {
    private final SinkFactory factory;
    private final EgressPolicySelector egress;
    private final SinkFactoryInput spec;
    private final boolean operatorDefined;
    private final SinkAttemptBounds bounds;
    private final ReentrantLock lock = new ReentrantLock();
    private Transport current;
    private boolean closed;

    ReloadingSink(SinkFactory factory, EgressPolicySelector egress, SinkFactoryInput spec) {
      this.factory = factory;
      this.egress = egress;
      this.spec = spec;
      this.operatorDefined = egress.isOperatorDefined(spec.owner());
      this.current = open();
      this.bounds = current.sink.bounds();
    }

    /** Reads the policy first, so that a reload in between is noticed at the next attempt. */
    private Transport open() {
      return new Transport(
          egress.policyFor(spec.owner()), factory.create(spec), new AtomicInteger(1));
    }

    @Override
    public DeliveryOutcome deliver(DeliveryAttempt attempt) throws InterruptedException {
      Transport transport = acquire();
      try {
        return transport.sink.deliver(attempt);
      } finally {
        transport.release();
      }
    }

    private Transport acquire() {
      lock.lock();
      try {
        if (!closed && !egress.policyFor(spec.owner()).equals(current.policy) && hasSameOrigin()) {
          Transport unused = SettingFlaws.tolerating(this::open);
          if (hasSameOrigin()) {
            Transport next = unused;
            unused = current;
            current = next;
          }
          unused.release();
        }
        current.users.incrementAndGet();
        return current;
      } finally {
        lock.unlock();
      }
    }

    /** During a reload, the name can belong to a configured source, whose rights are not ours. */
    private boolean hasSameOrigin() {
      return egress.isOperatorDefined(spec.owner()) == operatorDefined;
    }

    @Override
    public SinkAttemptBounds bounds() {
      return bounds;
    }

    @Override
    public void close() {
      lock.lock();
      try {
        if (!closed) {
          closed = true;
          current.sink.close();
        }
      } finally {
        lock.unlock();
      }
    }
  }
}
