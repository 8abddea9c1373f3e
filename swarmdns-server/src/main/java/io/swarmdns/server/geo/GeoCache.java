package io.swarmdns.server.geo;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.steer.Location;
import io.swarmdns.zone.steer.LocationTable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the converted geolocation database on disk, because converting a city database takes
/// seconds. A missing, outdated or damaged file is only a cache miss.
///
/// The file has a CRC-32C of the rest, the length of the header, the header, and the address
/// ranges.
public record GeoCache(Path file) {
  private static final Logger LOG = LoggerFactory.getLogger(GeoCache.class);

  /// Raise this number whenever the layout or the conversion changes.
  private static final int VERSION = 1;

  public static GeoCache in(Path dataDirectory) {
    return new GeoCache(dataDirectory.resolve("geo-cache"));
  }

  /// Checks that a database is usable, without writing the cache. The systemd unit does this before
  /// each start.
  public void check(Path database) throws IOException {
    if (read(MmdbFile.digest(database)).isEmpty()) {
      var _ = MmdbFile.read(database);
    }
  }

  /// Like [MmdbFile#read], but converts each database only once.
  MmdbFile load(Path database) throws IOException {
    var digest = MmdbFile.digest(database);
    var cached = read(digest);
    if (cached.isPresent()) {
      return cached.get();
    }
    var contents = MmdbFile.read(database);
    if (digest.equals(MmdbFile.digest(database))) { // The file may have been replaced meanwhile.
      write(digest, contents);
    }
    return contents;
  }

  private Optional<MmdbFile> read(String digest) {
    try (var channel = FileChannel.open(file);
        var arena = Arena.ofConfined()) {
      var bytes =
          channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena).asByteBuffer();
      if (bytes.remaining() < 2 * Integer.BYTES || bytes.getInt() != checksum(bytes.slice())) {
        return Optional.empty();
      }
      byte[] header = new byte[bytes.getInt()];
      bytes.get(header);
      var in = new DataInputStream(new ByteArrayInputStream(header));
      if (in.readInt() != VERSION || !in.readUTF().equals(digest)) {
        return Optional.empty();
      }
      var locations = new ArrayList<Location>();
      for (int left = in.readInt(); left > 0; left--) {
        locations.add(new Location(in.readUTF(), in.readUTF(), in.readUTF()));
      }
      return Optional.of(
          new MmdbFile(
              LocationTable.read(bytes, locations),
              Instant.ofEpochSecond(in.readLong()),
              in.readUTF()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private void write(String digest, MmdbFile contents) {
    try (var channel =
            FileChannel.open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING);
        var arena = Arena.ofConfined()) {
      byte[] header = header(digest, contents);
      var bytes =
          arena
              .allocate(2L * Integer.BYTES + header.length + contents.table().sizeBytes())
              .asByteBuffer();
      contents.table().writeRanges(bytes.putInt(0).putInt(header.length).put(header));
      bytes.flip().putInt(0, checksum(bytes.duplicate().position(Integer.BYTES)));
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
    } catch (IOException e) {
      LOG.warn(
          "cannot cache the geolocation database in {}, so the next start converts it again: {}",
          file,
          ExceptionText.of(e));
    }
  }

  private static byte[] header(String digest, MmdbFile contents) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    out.writeInt(VERSION);
    out.writeUTF(digest);
    out.writeInt(contents.table().locations().size());
    for (var location : contents.table().locations()) {
      out.writeUTF(location.continent());
      out.writeUTF(location.country());
      out.writeUTF(location.subdivision());
    }
    out.writeLong(contents.built().getEpochSecond());
    out.writeUTF(contents.description());
    return bytes.toByteArray();
  }

  private static int checksum(ByteBuffer bytes) {
    var crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
