package io.swarmdns.backup.archive;

import com.github.luben.zstd.ZstdCompressCtx;
import com.google.protobuf.ByteString;
import io.swarmdns.backup.seal.SealingStream;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.proto.ArchiveContents;
import io.swarmdns.proto.PackFrames;
import io.swarmdns.proto.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Puts frames into a vault: compressed, sealed, in packs. While one pack is brought to the disk,
/// the next is written. Not thread-safe.
final class PackWriter implements AutoCloseable {
  /// A pack with as many bytes takes no more frames: what is sent again after a fault is not much.
  private static final long PACK_BYTES = 32 << 20;

  /// 480 MB/s on one core, 330 with level 3 for a tenth less.
  private static final int COMPRESSION_LEVEL = 1;

  private final DirectoryVault vault;
  private final Epoch epoch;
  private final SecureRandom random;
  private final ZstdCompressCtx compressor = new ZstdCompressCtx().setLevel(COMPRESSION_LEVEL);
  private final ArchiveContents.Builder contents = ArchiveContents.newBuilder();
  private final List<StoredObject> packs = new ArrayList<>();
  private final BackgroundTask<StoredObject> pendingStore = new BackgroundTask<>();
  private PackFrames.Builder frames = PackFrames.newBuilder();
  private @Nullable Pack pack;

  /// A pack that is being written.
  private record Pack(DirectoryVault.Draft draft, SealingStream sealing) {}

  PackWriter(DirectoryVault vault, Epoch epoch, SecureRandom random) {
    this.vault = vault;
    this.epoch = epoch;
    this.random = random;
  }

  /// Adds a frame.
  ///
  /// @param length of the frame, which may be less than the array's
  void write(byte[] frame, int length) throws IOException {
    var to = pack;
    if (to == null) {
      var draft = vault.draft();
      to = new Pack(draft, seal(draft));
      pack = to;
    }
    byte[] compressed =
        compressor.compress(length == frame.length ? frame : Arrays.copyOf(frame, length));
    to.sealing.write(compressed);
    frames.addBytes(compressed.length);
    if (to.draft.size() >= PACK_BYTES) {
      endPack(to);
    }
  }

  private SealingStream seal(OutputStream to) throws IOException {
    return new SealingStream(to, epoch.key().toByteArray(), epoch.context(), random);
  }

  private void endPack(Pack ended) throws IOException {
    ended.sealing.close();
    contents.addPacks(frames);
    frames = PackFrames.newBuilder();
    awaitStored();
    pack = null;
    pendingStore.start(() -> store(ended.draft));
  }

  private void awaitStored() throws IOException {
    if (pendingStore.isStarted()) {
      packs.add(pendingStore.await());
    }
  }

  private static StoredObject store(DirectoryVault.Draft draft) throws IOException {
    try (draft) {
      return StoredObject.newBuilder()
          .setSize(draft.size())
          .setHash(ByteString.copyFrom(draft.keep()))
          .build();
    }
  }

  /// Ends the last pack, and adds the list of contents. All is in the vault and on disk then.
  ///
  /// @param streams what the frames hold
  ArchiveWriter.Archive finish(ArchiveContents streams) throws IOException {
    if (pack != null) {
      endPack(pack);
    }
    awaitStored();
    var draft = vault.draft();
    try (var sealing = seal(draft)) {
      contents.mergeFrom(streams).build().writeTo(sealing);
    }
    return new ArchiveWriter.Archive(List.copyOf(packs), store(draft));
  }

  /// Gives back memory, and forgets what was not finished.
  @Override
  public void close() throws IOException {
    pendingStore.close();
    compressor.close();
    if (pack != null) {
      pack.draft.close();
      pack = null;
    }
  }
}
