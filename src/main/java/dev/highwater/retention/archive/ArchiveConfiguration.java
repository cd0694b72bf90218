package dev.highwater.retention.archive;

import dev.highwater.net.OutboundProxy;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.WriterService;
import dev.highwater.retention.objectstore.CheckOnlyModeMarker;
import dev.highwater.retention.objectstore.LocationOwnership;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.StorageLocation;
import dev.highwater.store.BeforeStoreOpenTask;
import dev.highwater.store.RowKind;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.StoreService;
import dev.highwater.store.StoreSettings;
import dev.highwater.store.codec.ArchivePositionValue;
import dev.highwater.store.codec.MetadataKeyCodec;
import dev.highwater.store.encryption.Keyring;
import dev.highwater.task.BackgroundTask;
import java.io.IOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the archive. The beans are idle unless a location is configured. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ArchiveProperties.class)
class ArchiveConfiguration {

  /** A node starts with an unreachable archive, but a settings check should report it. */
  @Bean
  BeforeStoreOpenTask archiveConfigCheck(
      ArchiveProperties settings,
      OutboundProxy proxy,
      ObjectProvider<CheckOnlyModeMarker> configCheck) {
    return () -> {
      if (configCheck.getIfAvailable() != null) {
        checkReadable(settings, proxy);
      }
    };
  }

  private static void checkReadable(ArchiveProperties settings, OutboundProxy proxy)
      throws StoreException {
    try (ObjectStore objects = open(settings, proxy)) {
      if (objects != null) {
        new LocationOwnership(objects).latest();
      }
    } catch (IOException e) {
      throw new StoreException("highwater.archive.to cannot be used: " + e.getMessage(), e);
    }
  }

  @Bean
  Archiver archiver(
      ArchiveProperties settings,
      OutboundProxy proxy,
      Store store,
      WriteQueueStatusReader queue,
      WriterService writer,
      ObjectProvider<CheckOnlyModeMarker> configCheck)
      throws StoreException {
    ObjectStore objects = configCheck.getIfAvailable() == null ? open(settings, proxy) : null;
    return objects == null
        ? Archiver.disabled(settings)
        : new Archiver(
            settings, objects, store, queue, writer, position(store), Archiver.TAKEOVER_TIMEOUT);
  }

  /** The stored position, or a new one. */
  static ArchivePositionValue position(Store store) throws StoreException {
    try (StoreHandle handle = store.acquire()) {
      byte[] stored = handle.get(RowKind.MARKER, MetadataKeyCodec.archived());
      return stored == null
          ? new ArchivePositionValue(UUID.randomUUID(), 0)
          : ArchivePositionValue.decode(stored);
    }
  }

  @Bean
  ArchiveReader archive(
      ArchiveProperties settings,
      OutboundProxy proxy,
      Keyring keyring,
      ArchiveLocations locations,
      StoreSettings storeSettings,
      StoreService store,
      Archiver archiver,
      WriteQueueStatusReader queue) {
    long usualLag = settings.segmentAge().plusMinutes(1).toMillis();
    var space = new SegmentFile.Space(storeSettings.directory(), store::bytesAboveMinFree);
    return new ArchiveReader(
        settings.location(),
        settings.s3(),
        proxy,
        keyring,
        locations,
        space,
        () -> archiver.stats().overdueSince(queue.stamp() - usualLag));
  }

  private static @Nullable ObjectStore open(ArchiveProperties settings, OutboundProxy proxy) {
    StorageLocation location = settings.location();
    return location == null ? null : location.open(settings.s3(), proxy);
  }

  @Bean
  BackgroundTask archiveTask(Archiver archiver) {
    return archiver.task();
  }
}
