package dev.highwater.sink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.egress.EgressPolicySelector;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unused transport does not load its client library at startup. */
@Tag("fast")
class UnusedTransportTest {

  @ParameterizedTest
  @CsvSource({
    "dev.highwater.sink.kafka, KafkaSinkConfiguration, kafkaSinkFactory, org.apache.kafka",
    "dev.highwater.sink.sqs, SqsSinkConfiguration, sqsSinkFactory, software.amazon.awssdk",
    "dev.highwater.sink.redis, RedisSinkConfiguration, redisSinkFactory, io.lettuce",
    "dev.highwater.sink.postgres, PostgresSinkConfiguration, postgresSinkFactory, org.postgresql",
  })
  void loadsNoClassOfItsClient(String sinkPackage, String configuration, String bean, String client)
      throws Exception {
    var loader = new RecordingClassLoader(sinkPackage, client);
    Class<?> type = loader.loadClass(sinkPackage + "." + configuration);
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    Method method =
        Stream.of(type.getDeclaredMethods())
            .filter(one -> one.getName().equals(bean))
            .findFirst()
            .orElseThrow();
    method.setAccessible(true);
    EgressPolicySelector rules = source -> EgressPolicy.ANY;
    Object second =
        method.getParameterTypes()[1] == TlsBundles.class ? TestTls.BUNDLES : OutboundProxy.NONE;
    Object[] arguments = {rules, second, InstantSource.system()};
    Object factory =
        method.invoke(
            constructor.newInstance(), Arrays.copyOf(arguments, method.getParameterCount()));
    assertThat(factory).isInstanceOf(SinkFactory.class);
    // Spring scans all of these for annotations.
    assertThat(factory.getClass().getDeclaredMethods()).isNotEmpty();
    assertThat(factory.getClass().getDeclaredFields()).isNotEmpty();
    assertThat(factory.getClass().getDeclaredConstructors()).isNotEmpty();
    assertThat(loader.loadedClientClasses()).isEmpty();
  }
}
