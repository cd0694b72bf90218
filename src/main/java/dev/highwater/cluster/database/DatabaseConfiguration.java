package dev.highwater.cluster.database;

import dev.highwater.cluster.ClusterProperties;
import dev.highwater.store.StoreSettings;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/** Wires the connection pools and the schema migration. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ClusterProperties.class)
class DatabaseConfiguration {
  @Bean
  Database clusterDatabase(ClusterProperties properties) {
    return new Database(properties);
  }

  @Bean
  SchemaMigrator schemaMigrator(Database database) {
    return new SchemaMigrator(database);
  }

  @Bean
  @Order(0)
  DatabaseStartCheck databaseStartCheck(
      SchemaMigrator schema, ClusterProperties properties, StoreSettings store) {
    return new DatabaseStartCheck(schema, properties, store.directory());
  }
}
