package dev.highwater.sink.nats;

/**
 * Bounds the heap that open connections keep for sending. The client grows a connection's buffer to
 * its largest message and never shrinks it, so only closing the connection frees that memory.
 *
 * <p>Thread-safe.
 */
final class NatsSendBuffers {
  /** What the client allocates for each direction. It is not counted. */
  static final int INITIAL_BYTES = 16 << 10;

  /** Guarded by this, as are the fields of each buffer. */
  private long freeBytes;

  NatsSendBuffers(long maxBytes) {
    freeBytes = maxBytes;
  }

  Buffer open() {
    return new Buffer();
  }

  /** The account of one connection. */
  final class Buffer {
    private long bytes = INITIAL_BYTES;

    /** Returns false if a connection that has sent such a message may not stay open. */
    boolean tryKeep(long messageBytes) {
      synchronized (NatsSendBuffers.this) {
        long growth = Math.max(0, messageBytes - bytes);
        if (growth > freeBytes) {
          return false;
        }
        freeBytes -= growth;
        bytes += growth;
        return true;
      }
    }

    void release() {
      synchronized (NatsSendBuffers.this) {
        freeBytes += bytes - INITIAL_BYTES;
        bytes = INITIAL_BYTES;
      }
    }
  }
}
