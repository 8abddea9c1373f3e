package io.swarmdns.authority.state;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.memory.Region;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// Steps of a zone's history as bytes, off the heap: those of all zones together soon outgrow it.
/// Each stands between two copies of its length, to be found from either end.
///
/// Steps are added behind and dropped in front, and no byte is written twice: so [#snapshot] copies
/// nothing. Not thread-safe.
final class PackedHistory implements AutoCloseable {
  private static final int FRAME_BYTES = 2 * Integer.BYTES;

  private @Nullable Region region;

  // Addresses in the region.
  private long first;
  private long end;

  private int count;

  int count() {
    return count;
  }

  /// Of the steps alone.
  long bytes() {
    return end - first - (long) count * FRAME_BYTES;
  }

  void addLast(byte[] step) {
    int size = step.length + FRAME_BYTES;
    if (region == null || end + size > region.address() + region.length()) {
      grow(size);
    }
    Memory.putInt(end, step.length);
    Memory.copyFromArray(step, 0, end + Integer.BYTES, step.length);
    end += size;
    Memory.putInt(end - Integer.BYTES, step.length);
    count++;
  }

  /// To a region with room for so much more, and for half of what there is.
  private void grow(int moreBytes) {
    long used = end - first;
    var next = Region.allocate(used + used / 2 + moreBytes);
    if (region != null) {
      Memory.copy(first, next.address(), used);
      region.release();
    }
    region = next;
    first = next.address();
    end = first + used;
  }

  byte[] removeFirst() {
    byte[] step = oldestFirst().iterator().next();
    first += step.length + FRAME_BYTES;
    count--;
    return step;
  }

  /// Each is copied when it is wanted, which must be before this is changed or closed.
  Iterable<byte[]> oldestFirst() {
    return () -> new Cursor(true);
  }

  /// As [#oldestFirst], from the other end.
  Iterable<byte[]> newestFirst() {
    return () -> new Cursor(false);
  }

  /// The steps as they are now, for another thread to read and to close.
  PackedHistory snapshot() {
    var frozen = new PackedHistory();
    if (region != null) {
      region.retain();
      frozen.region = region;
      frozen.first = first;
      frozen.end = end;
      frozen.count = count;
    }
    return frozen;
  }

  @Override
  public void close() {
    if (region != null) {
      region.release();
    }
    region = null;
    first = 0;
    end = 0;
    count = 0;
  }

  private final class Cursor implements Iterator<byte[]> {
    private final boolean forwards;
    private long passed;

    Cursor(boolean forwards) {
      this.forwards = forwards;
    }

    @Override
    public boolean hasNext() {
      return passed < end - first;
    }

    @Override
    public byte[] next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      long lengthAt = forwards ? first + passed : end - passed - Integer.BYTES;
      byte[] step = new byte[Memory.getInt(lengthAt)];
      Memory.copyToArray(
          forwards ? lengthAt + Integer.BYTES : lengthAt - step.length, step, 0, step.length);
      passed += step.length + FRAME_BYTES;
      return step;
    }
  }
}
