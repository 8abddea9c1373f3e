package io.swarmdns.cluster.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.swarmdns.system.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncarnationFileTest {
  private static final UUID GROUP = new UUID(1, 2);

  @TempDir Path directory;

  private IncarnationFile incarnationFile() {
    return new IncarnationFile(directory.resolve("beginning"), directory.resolve("log"), GROUP);
  }

  @Test
  void eachIncarnationHasANewNumber() throws IOException {
    var incarnation = incarnationFile();
    assertEquals(0, incarnation.read());
    assertEquals(1, incarnation.next(0));
    assertEquals(2, incarnation.next(0));
    assertEquals(2, incarnation.read());
  }

  /// The removed node of the same name may still be a voter in another node's copy of the log.
  @Test
  void aNodeThatReusesANameStartsAboveItsPredecessor() throws IOException {
    var incarnation = incarnationFile();
    assertEquals(2_001, incarnation.next(2));
    assertEquals(2_002, incarnation.next(2));
  }

  @Test
  void aDamagedFileIsRejected() throws IOException {
    var file = directory.resolve("beginning");
    Files.writeString(file, "-3");
    var damaged = incarnationFile();
    assertThrows(IOException.class, damaged::read);
    assertThrows(IOException.class, () -> damaged.next(0));
  }

  @Test
  void aDamagedFileIsRepairedFromTheLog() throws IOException {
    var file = directory.resolve("beginning");
    var log = directory.resolve("log").resolve("raft").resolve(GROUP.toString());
    Files.createDirectories(log.resolve("current"));
    Files.createFile(log.resolve("current").resolve("raft-meta"));
    String lines = "term=7\nvotedFor=n1.3\npeer=n1.3\nsynced=7 99\n";
    var crc = new CRC32C();
    crc.update(lines.getBytes(StandardCharsets.US_ASCII));
    String text = lines + "check=" + Long.toHexString(crc.getValue()) + "\n";
    Files.writeString(log.resolve("raft-meta.copy"), text + "\n".repeat(512 - text.length()));
    for (var content : List.of("1*", "7", "")) {
      Files.writeString(file, content);
      assertEquals(3, incarnationFile().read());
      assertEquals("3\n", Files.readString(file));
    }
    Files.delete(file);
    assertEquals(3, incarnationFile().read());
    Files.move(log, directory.resolve("aside"));
    assertEquals(4, incarnationFile().next(0));
  }

  @Test
  void anIncarnationIsRememberedAfterItsGroupHasBeenDeleted() throws IOException {
    var files = new ClusterFiles(directory);
    var group = Files.createDirectories(files.group(3, 1));
    var numbered = location(group, 1);
    var unnumbered = location(group, 0);
    var retired = new RetiredIncarnations(files);
    assertEquals(0, retired.highest(numbered, 0));
    assertEquals(2500, retired.highest(unnumbered, 2), "version 0.2.0 has left no record");

    int used = numbered.incarnation().nextAbove(4000);
    retired.record(group);
    FileTrees.delete(group);

    assertEquals(used, retired.highest(numbered, 0));
    assertEquals(used, retired.highest(unnumbered, 0));
  }

  private static LogLocation location(Path group, int assignment) {
    return new LogLocation(
        3,
        1,
        assignment,
        group.resolve("log"),
        group.resolve(LogLocation.INCARNATION_FILE),
        group.resolve("contact"),
        GROUP,
        0,
        LogLocation.StartMode.JOIN,
        () -> true);
  }
}
