package io.swarmdns.bench.faults;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.SplittableRandom;

/// The files in a stopped node's data directory, and what disks and people do to them.
///
/// Its identity is left alone: without that it cannot be who it is.
record DataFileCorruptor(Path data) {
  private static final List<String> EXCLUDED = List.of("identity", "lock");
  private static final int ZEROED_MAX_BYTES = 4096;

  /// Damages one file that has content.
  ///
  /// @return what was done to which, for people
  String damageOne(SplittableRandom random) throws IOException {
    Path file = randomFile(random);
    int length = contentLength(file);
    String what;
    try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      int at = random.nextInt(length);
      what =
          switch (random.nextInt(4)) {
            case 0 -> flipBit(channel, at, random.nextInt(8));
            case 1 -> zero(channel, at, Math.min(ZEROED_MAX_BYTES, length - at));
            case 2 -> truncate(channel, at);
            default -> truncate(channel, 0);
          };
    }
    return data.relativize(file) + " (" + length + " bytes): " + what;
  }

  private static String flipBit(FileChannel channel, int at, int bit) throws IOException {
    var one = ByteBuffer.allocate(1);
    channel.read(one, at);
    one.put(0, (byte) (one.get(0) ^ 1 << bit)).flip();
    channel.write(one, at);
    return "a bit of byte " + at + " flipped";
  }

  private static String zero(FileChannel channel, int at, int count) throws IOException {
    channel.write(ByteBuffer.allocate(count), at);
    return count + " bytes from " + at + " on are zeros";
  }

  private static String truncate(FileChannel channel, int at) throws IOException {
    channel.truncate(at);
    return at == 0 ? "emptied" : "cut off at " + at;
  }

  /// Deletes one file.
  ///
  /// @return its name, for people
  String deleteOne(SplittableRandom random) throws IOException {
    Path file = randomFile(random);
    Files.delete(file);
    return data.relativize(file).toString();
  }

  private Path randomFile(SplittableRandom random) throws IOException {
    var all = all();
    if (all.isEmpty()) {
      throw new IOException("no file to damage in " + data);
    }
    return all.get(random.nextInt(all.size()));
  }

  private List<Path> all() throws IOException {
    try (var files = Files.walk(data)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> !EXCLUDED.contains(data.relativize(file).getName(0).toString()))
          .filter(file -> file.toFile().length() > 0)
          .sorted()
          .toList();
    }
  }

  /// Without the zeros at the end, which are room for a log that grows.
  private static int contentLength(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int end = bytes.length;
    while (end > 1 && bytes[end - 1] == 0) {
      end--;
    }
    return end;
  }
}
