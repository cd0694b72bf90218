package dev.highwater.retention.objectstore;

import dev.highwater.net.OutboundProxy;
import org.jspecify.annotations.Nullable;

/**
 * Opens any number of locations with one S3 client, since each client keeps connections and much
 * memory. Close this, not the stores. Thread-safe.
 */
public final class SharedObjectStores implements AutoCloseable {
  private final S3Properties s3;
  private final OutboundProxy proxy;
  private @Nullable S3ObjectStore first;

  public SharedObjectStores(S3Properties s3, OutboundProxy proxy) {
    this.s3 = s3;
    this.proxy = proxy;
  }

  public synchronized ObjectStore open(StorageLocation location) {
    if (!(location instanceof StorageLocation.Bucket bucket)) {
      return location.open(s3, proxy);
    }
    if (first == null) {
      first = S3ObjectStore.open(bucket, s3, proxy);
    }
    return first.at(bucket);
  }

  @Override
  public synchronized void close() {
    if (first != null) {
      first.close();
    }
  }
}
