package dev.highwater.boot;

import dev.highwater.store.encryption.Keyring;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Provides the keyring, to the node and to the commands that verify stored data. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({HighwaterProperties.class, EncryptionProperties.class})
public class EncryptionConfiguration {
  @Bean
  public static Keyring keyring(EncryptionProperties properties, HighwaterProperties highwater) {
    Keyring keyring = properties.toKeyring();
    if (highwater.wal() == HighwaterProperties.WalMode.DUAL && !keyring.isEnabled()) {
      throw new IllegalArgumentException(
          "highwater.wal: dual needs "
              + Keyring.SETTING
              + ", with the same key on every node; "
              + EncryptionProperties.HOW_TO_CREATE);
    }
    return keyring;
  }
}
