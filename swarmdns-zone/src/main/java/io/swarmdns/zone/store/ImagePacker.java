package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.memory.Region;
import org.jspecify.annotations.Nullable;

/// Puts the images of small zones side by side on huge pages, as a restart finds them
/// ([io.swarmdns.zone.cache.ImageFile]): hundreds of thousands of blocks of their own take more
/// memory, longer to make, and more of the TLB when they are asked for.
///
/// A block lives as long as any zone in it. Belongs to one thread.
public final class ImagePacker implements AutoCloseable {
  /// The first block, which may stay for a single zone that was loaded anew; each one after it is
  /// several times as large.
  private static final long BLOCK_MIN_BYTES = 4 << 10;

  private static final int BLOCK_GROWTH = 4;

  /// With what can be read behind it, a huge page.
  private static final long BLOCK_MAX_BYTES = Region.LARGE_BYTES - Memory.SLACK_BYTES;

  private static final long SMALL_BYTES = BLOCK_MAX_BYTES / 32;

  private @Nullable Region block;
  private long used;
  private long blockBytes = BLOCK_MIN_BYTES;

  /// The same version with its image packed, if it is small. Takes over the caller's count, and
  /// gives one on what it returns.
  ///
  /// @param version as it was built: without edits
  public ZoneVersion pack(ZoneVersion version) {
    long length = version.imageLength();
    var region = length > SMALL_BYTES ? null : blockFor(length);
    if (region == null) {
      return version;
    }
    long address = region.address() + used;
    used = ImageLayout.align(used + length, 64);
    Memory.copy(version.imageAddress(), address, length);
    region.retain();
    var packed = ZoneVersion.ofImage(region, address, length, version.origin());
    packed.inherit(version);
    version.release();
    return packed;
  }

  /// A block with room for so many bytes, null when there is no memory for one.
  private @Nullable Region blockFor(long length) {
    if (block == null || used + length > block.length()) {
      close();
      used = 0;
      try {
        block = Region.allocate(Math.max(blockBytes, length));
      } catch (OutOfMemoryError _) {
        return null;
      }
      blockBytes = Math.min(BLOCK_MAX_BYTES, blockBytes * BLOCK_GROWTH);
    }
    return block;
  }

  /// Gives back the count on the last block. What was packed into it lives on.
  @Override
  public void close() {
    if (block != null) {
      block.release();
      block = null;
    }
  }
}
