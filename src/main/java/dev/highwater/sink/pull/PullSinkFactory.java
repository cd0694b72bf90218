package dev.highwater.sink.pull;

import static dev.highwater.sink.SinkSettingsBinder.require;

import dev.highwater.sink.CommonSinkSettings;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.SinkFactoryInput;
import java.time.InstantSource;

/** Creates sinks of type {@code pull}. */
public record PullSinkFactory(InstantSource clock) implements SinkFactory {
  @Override
  public String type() {
    return PullSinkSettings.TYPE;
  }

  @Override
  public Sink create(SinkFactoryInput spec) {
    PullSinkSettings settings = PullSinkSettings.bind(spec.settings());
    require(
        spec.common().breaker().equals(CommonSinkSettings.DEFAULT.breaker()),
        "breaker has no effect on a pull sink, which uses no attempts while its consumer is down;"
            + " remove it");
    return new PullSink(clock, settings, spec.providerSignature());
  }
}
