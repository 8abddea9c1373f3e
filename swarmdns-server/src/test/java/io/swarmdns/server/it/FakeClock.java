package io.swarmdns.server.it;

import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// Sets the calendar clock of processes with libfaketime, also while they run. Their monotonic
/// clocks and the times of files stay real.
///
/// @param file stores the offset from the real time
public record FakeClock(Path file) {
  /// The time until a running process has noticed a new offset.
  public static final Duration DELAY = Duration.ofMillis(2_100);

  private static final Program FAKETIME = new Program("faketime", "faketime");

  /// The dynamic linker expands `$LIB`. The `faketime` command is not used, because it fails if a
  /// killed process with the same ID has left its semaphore behind.
  private static final String LIBRARY = "/usr/$LIB/faketime/libfaketimeMT.so.1";

  public void set(Instant now) throws IOException {
    var offset =
        "%+d%n".formatted(Duration.between(Instant.now(), now).plusMillis(500).toSeconds());
    Files.move(
        Files.writeString(Path.of(file + ".new"), offset), file, StandardCopyOption.ATOMIC_MOVE);
  }

  public Map<String, String> environment() {
    FAKETIME.assumeInstalled();
    var environment = new HashMap<String, String>();
    environment.put("LD_PRELOAD", LIBRARY);
    environment.put("FAKETIME_TIMESTAMP_FILE", file.toString());
    environment.put("FAKETIME_CACHE_DURATION", "1");
    // Without the next two settings, the timed waits of the JVM hang or return at once.
    environment.put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    environment.put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
    environment.put("FAKETIME_DISABLE_SHM", "1");
    environment.put("NO_FAKE_STAT", "1");
    return environment;
  }
}
