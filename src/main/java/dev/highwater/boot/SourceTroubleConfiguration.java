package dev.highwater.boot;

import dev.highwater.notification.FlawedSourceDetector;
import dev.highwater.source.registry.CombinedSourceDirectory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Detects the sources whose settings need an admin. */
@Configuration(proxyBeanMethods = false)
class SourceTroubleConfiguration {
  @Bean
  FlawedSourceDetector flawedSourceDetector(CombinedSourceDirectory sources) {
    return new FlawedSourceDetector(sources::flaws);
  }
}
