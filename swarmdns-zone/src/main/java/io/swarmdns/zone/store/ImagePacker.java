package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.memory.Region;
import org.jspecify.annotations.Nullable;

/// Packs the images of small zones into shared memory blocks on huge pages. Zones that are loaded
/// from the [io.swarmdns.zone.cache.ImageFile] share memory in the same way. With hundreds of
/// thousands of zones, one block per zone would use more memory, take longer to allocate and cause
/// more TLB misses during queries.
///
/// A block is freed only after all its zones have been released. Not thread-safe.
public final class ImagePacker implements AutoCloseable {
  /// The size of the first block. This block is small, because a reload often affects only a single
  /// zone. Each further block is [#BLOCK_GROWTH] times as large as the previous one, up to
  /// [#BLOCK_MAX_BYTES].
  private static final long BLOCK_MIN_BYTES = 4 << 10;

  private static final int BLOCK_GROWTH = 4;

  /// The largest block size. Together with its slack bytes, such a block fills one huge page.
  private static final long BLOCK_MAX_BYTES = Region.LARGE_BYTES - Memory.SLACK_BYTES;

  private static final long SMALL_BYTES = BLOCK_MAX_BYTES / 32;

  private @Nullable Region block;
  private long used;
  private long blockBytes = BLOCK_MIN_BYTES;

  /// Copies a small zone's image into a shared block and returns the equivalent version. A large
  /// zone is returned unchanged. Takes over the caller's reference to `version`; the caller owns
  /// one reference to the result.
  ///
  /// @param version a newly built version without edits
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
    var packed = ZoneVersion.of(ZoneImage.at(region, address, length, version.id()));
    packed.inherit(version);
    version.release();
    return packed;
  }

  /// Returns a block with room for `length` more bytes, or null if memory is exhausted.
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

  /// Releases the packer's reference to the current block. The zones in the block remain valid.
  @Override
  public void close() {
    if (block != null) {
      block.release();
      block = null;
    }
  }
}
