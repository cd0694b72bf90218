package dev.highwater.cluster.encryption;

import dev.highwater.cluster.ConditionalOnCluster;
import dev.highwater.store.encryption.Keyring;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires encryption in the database. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnCluster
class DatabaseEncryptionConfiguration {
  @Bean
  DatabaseCipher databaseCipher(Keyring keyring) {
    return new DatabaseCipher(keyring);
  }
}
