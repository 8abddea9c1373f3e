package io.swarmdns.backup.archive;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.swarmdns.backup.seal.SealedBytes;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.ArchiveContents;
import io.swarmdns.proto.StoredObject;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;

/// The plain frames of an archive, numbered from 0. While one is in use the next one is opened, and
/// while a pack is in use the next one is fetched. Not thread-safe.
final class FrameReader implements AutoCloseable {
  private static final int OBJECT_BYTES_MAX = 1 << 30;

  private final Vault vault;
  private final Epoch epoch;
  private final List<StoredObject> packs;
  private final ArchiveContents contents;
  private final ZstdDecompressCtx decompressor = new ZstdDecompressCtx();

  /// Frames with even numbers are in the first, the others in the second.
  private final byte[][] buffers = new byte[2][ArchiveWriter.FRAME_BYTES];

  private final Prefetcher<SealedBytes> fetched = new Prefetcher<>(this::fetch);
  private final Prefetcher<Frame> opened = new Prefetcher<>(this::open);

  /// Plain bytes.
  ///
  /// @param bytes longer than it is
  record Frame(byte[] bytes, int length) {}

  /// @param contents what is in the packs
  FrameReader(Vault vault, Epoch epoch, List<StoredObject> packs, ArchiveContents contents)
      throws IOException {
    if (contents.getPacksCount() != packs.size()) {
      throw new IOException("the list of contents is of other packs");
    }
    this.vault = vault;
    this.epoch = epoch;
    this.packs = packs;
    this.contents = contents;
  }

  static SealedBytes fetch(Vault vault, Epoch epoch, StoredObject object) throws IOException {
    byte[] sealed = vault.read(ObjectName.of(object), OBJECT_BYTES_MAX);
    return new SealedBytes(sealed, epoch.key().toByteArray(), epoch.context());
  }

  /// A frame, for as long as no other one is asked for.
  ///
  /// @param last the highest number that is going to be wanted
  Frame get(int number, int last) throws IOException {
    return opened.get(number, last);
  }

  private SealedBytes fetch(int pack, int last) throws IOException {
    return fetch(vault, epoch, packs.get(pack));
  }

  private Frame open(int number, int last) throws IOException {
    int pack = packOf(number);
    int at = 0;
    int first = firstOf(pack);
    for (int i = first; i < number; i++) {
      at += contents.getPacks(pack).getBytes(i - first);
    }
    byte[] compressed = new byte[contents.getPacks(pack).getBytes(number - first)];
    fetched.get(pack, packOf(last)).read(at, compressed, 0, compressed.length);
    byte[] plain = buffers[number & 1];
    try {
      int length =
          decompressor.decompressByteArray(
              plain, 0, plain.length, compressed, 0, compressed.length);
      return new Frame(plain, length);
    } catch (ZstdException e) {
      throw new IOException("frame " + number + " cannot be decompressed", e);
    }
  }

  /// The number of a pack's first frame.
  private int firstOf(int pack) {
    return contents.getPacksList().subList(0, pack).stream()
        .mapToInt(each -> each.getBytesCount())
        .sum();
  }

  private int packOf(int frame) throws EOFException {
    int first = 0;
    for (int pack = 0; pack < packs.size(); pack++) {
      first += contents.getPacks(pack).getBytesCount();
      if (frame < first) {
        return pack;
      }
    }
    throw new EOFException("there is no frame " + frame);
  }

  @Override
  public void close() {
    opened.close();
    fetched.close();
    decompressor.close();
  }
}
