package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaderContactTest {
  @TempDir private Path directory = Path.of("contact");
  private Instant time = Instant.parse("2026-01-01T00:00:00Z");
  private long nanos = 42;

  private LeaderContact contact() {
    return new LeaderContact(directory.resolve("contact"), () -> time, () -> nanos);
  }

  private void advance(Duration duration) {
    time = time.plus(duration);
    nanos += duration.toNanos();
  }

  @Test
  void silenceGrowsUntilALeaderIsHeard() {
    var contact = contact();
    assertEquals(Duration.ZERO, contact.silence());
    advance(Duration.ofMinutes(5));
    assertEquals(Duration.ofMinutes(5), contact.silence());
    contact.recordContact();
    assertEquals(Duration.ZERO, contact.silence());
  }

  @Test
  void silenceAccumulatesAcrossRestarts() {
    for (int hour = 0; hour < 24; hour++) {
      var contact = contact();
      assertEquals(Duration.ofHours(hour), contact.silence());
      advance(Duration.ofMinutes(50));
      contact.save();
      advance(Duration.ofMinutes(10)); // the node is down
    }
  }

  @Test
  void aClockResetAtEachStartDoesNotReduceSilence() {
    for (int run = 0; run < 10; run++) {
      time = Instant.parse("1970-01-01T00:00:10Z");
      var contact = contact();
      assertEquals(Duration.ofHours(run), contact.silence());
      advance(Duration.ofHours(1));
      contact.save();
    }
  }

  /// A node that starts with its clock ahead appears to have been down for a long time.
  @Test
  void aClockThatWasAheadDoesNotInflateSilence() throws IOException {
    contact().save();
    time = time.plus(Duration.ofDays(27));
    var ahead = contact();
    advance(Duration.ofMinutes(5));
    assertEquals(Duration.ofDays(27).plusMinutes(5), ahead.silence());
    ahead.save();
    time = time.minus(Duration.ofDays(27));
    assertEquals(Duration.ofMinutes(5), contact().silence());
    // Released versions stored only the total time without leader contact.
    Files.writeString(
        directory.resolve("contact"),
        "silent 2332800 at " + time.plus(Duration.ofDays(27)).toEpochMilli());
    assertEquals(Duration.ZERO, contact().silence());
    Files.writeString(directory.resolve("contact"), "silent 60 at " + time.toEpochMilli());
    advance(Duration.ofMinutes(1));
    assertEquals(Duration.ofMinutes(2), contact().silence());
  }

  @Test
  void aClockThatIsSetWhileTheNodeRunsChangesNothing() {
    var contact = contact();
    time = time.plus(Duration.ofDays(4000));
    assertEquals(Duration.ZERO, contact.silence());
    time = time.minus(Duration.ofDays(8000));
    assertEquals(Duration.ZERO, contact.silence());
  }

  @Test
  void aDamagedFileDoesNotPreventStartup() throws IOException {
    for (var text : new String[] {"", "silent -1 at 5", "silent 99999999999999999999 at 1"}) {
      Files.writeString(directory.resolve("contact"), text);
      assertEquals(Duration.ZERO, contact().silence(), text);
    }
    Files.writeString(directory.resolve("contact"), "silent 999999999999999 at 1");
    assertTrue(contact().silence().compareTo(Duration.ofDays(36_500)) > 0);
  }

  @Test
  void anUnwritableDirectoryIsNotFatal() throws IOException {
    Files.createDirectories(directory.resolve("contact.new").resolve("in the way"));
    var contact = contact();
    contact.save();
    contact.save();
    assertEquals(Duration.ZERO, contact().silence());
  }
}
