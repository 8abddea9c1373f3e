package io.swarmdns.zone.cache;

import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.StagedFile;
import io.swarmdns.zone.cache.ImageFile.Item;
import io.swarmdns.zone.memory.Memory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// Writes an image file: first the images in the order supplied, then the directory, and finally
/// the header.
final class ImageFileWriter {
  private final FileChannel channel;
  private final List<ImageDirectory.Entry> entries = new ArrayList<>();
  private long position = ImageFileHeader.BYTES;
  private long directoryLength;

  private ImageFileWriter(FileChannel channel) {
    this.channel = channel;
  }

  static void write(Path file, long hashSeed, int layoutVersion, Iterable<Item> items)
      throws IOException {
    var temporary = file.resolveSibling(file.getFileName() + ".tmp");
    try (var staged = new StagedFile(temporary, DurableFiles.OWNER_ONLY_FILE)) {
      try (var channel = FileChannel.open(staged.path(), StandardOpenOption.WRITE)) {
        var writer = new ImageFileWriter(channel);
        for (var item : items) {
          writer.add(item);
        }
        writer.finish(hashSeed, layoutVersion);
      }
      staged.replace(file);
    }
  }

  private void add(Item item) throws IOException {
    byte[] identity = item.identity().clone();
    if (identity.length > ImageFile.IDENTITY_BYTES_MAX || entries.size() == ImageFile.ZONES_MAX) {
      throw new IllegalArgumentException(
          "cannot write the zone image file: a zone's source"
              + " identity is too long, or there are too many zones");
    }
    int[] checksums = new int[ImageDirectory.chunkCount(item.length())];
    for (int chunk = 0; chunk < checksums.length; chunk++) {
      long at = (long) chunk * ImageFile.CHUNK_BYTES;
      int length = ImageDirectory.chunkLength(item.length(), chunk);
      var bytes = Memory.view(item.address() + at, length).asByteBuffer();
      checksums[chunk] = checksum(bytes.duplicate());
      put(bytes, position + at);
    }
    var entry =
        new ImageDirectory.Entry(
            item.origin(), identity, item.serial(), position, item.length(), checksums);
    entries.add(entry);
    position = entry.end();
    directoryLength += entry.encodedLength();
    if (directoryLength > ImageDirectory.BYTES_MAX) {
      throw new IOException(
          "the list of zones in the zone image file exceeds the limit of "
              + ImageDirectory.BYTES_MAX
              + " bytes");
    }
  }

  private void finish(long hashSeed, int layoutVersion) throws IOException {
    var directory = ImageDirectory.encode(entries);
    var header =
        new ImageFileHeader(
            layoutVersion, hashSeed, entries.size(), position, directory.remaining());
    put(header.encode(directory), 0);
    put(directory, position);
  }

  private void put(ByteBuffer bytes, long at) throws IOException {
    while (bytes.hasRemaining()) {
      at += channel.write(bytes, at);
    }
  }

  static int checksum(ByteBuffer bytes) {
    var crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
