package dev.highwater.ingest.tomcat;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;

/**
 * Set when shutdown begins. From then on each response closes its connection, so that a client gets
 * a refused connection instead of losing a request on a keep-alive one. Thread-safe.
 */
public final class KeepAliveShutdownFlag
    implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {
  private volatile boolean set;

  boolean isSet() {
    return set;
  }

  @Override
  public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
    set = event.getState() == ReadinessState.REFUSING_TRAFFIC;
  }
}
