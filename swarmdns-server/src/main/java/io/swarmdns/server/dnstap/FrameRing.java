package io.swarmdns.server.dnstap;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/// Passes encoded frames from one event loop to the writer thread, without locks or allocation.
final class FrameRing {
  /// Holds about 10 ms of a fully loaded event loop. Must be a power of two.
  static final int CAPACITY_BYTES = 2 << 20;

  private final ByteBuffer bytes = ByteBuffer.allocateDirect(CAPACITY_BYTES);
  private final AtomicLong published = new AtomicLong();
  private final AtomicLong taken = new AtomicLong();

  /// Returns false if the ring is full. Called by the event loop.
  boolean offer(byte[] frame, int length) {
    long end = published.getPlain();
    if (end + length - taken.getAcquire() > CAPACITY_BYTES) {
      return false;
    }
    int at = (int) end & (CAPACITY_BYTES - 1);
    int first = Math.min(length, CAPACITY_BYTES - at);
    bytes.put(at, frame, 0, first).put(0, frame, first, length - first);
    published.setRelease(end + length);
    return true;
  }

  /// Replaces the content of a buffer of [#CAPACITY_BYTES] with the waiting frames, and returns
  /// their number. Called by the writer thread.
  int drainTo(ByteBuffer to) {
    long start = taken.getPlain();
    int length = (int) (published.getAcquire() - start);
    int at = (int) start & (CAPACITY_BYTES - 1);
    int first = Math.min(length, CAPACITY_BYTES - at);
    to.clear().put(0, bytes, at, first).put(first, bytes, 0, length - first).limit(length);
    taken.setRelease(start + length);
    int frames = 0;
    for (int next = 0; next < length; next += Integer.BYTES + to.getInt(next)) {
      frames++;
    }
    return frames;
  }
}
