package io.swarmdns.ctl.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.system.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares local times with the program `date`. Each case needs a process, because the C library
/// reads `TZ` from the environment.
@Tag("slow")
class SystemTimeZoneTest {
  private static final List<String> TIMES = List.of("2028-01-15 02:00", "2028-07-15 02:00");

  /// Prints each argument in seconds since 1970.
  static final class Child {
    private Child() {}

    static void main(String[] times) {
      for (var time : times) {
        System.out.println(new InstantConverter.Scheduled().convert(time).getEpochSecond());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Europe/Berlin",
        ":/usr/share/zoneinfo/America/New_York",
        "CET-1CEST,M3.5.0,M10.5.0/3"
      })
  void aLocalTimeAgreesWithTheSystem(String zone) throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/share/zoneinfo/Europe/Berlin")), "tzdata is missing");
    var expected = new StringBuilder();
    for (var time : TIMES) {
      expected.append(run(Map.of("TZ", zone), List.of("date", "-d", time, "+%s")));
    }
    assertEquals(expected.toString(), convert(Map.of("TZ", zone)));
  }

  @ParameterizedTest
  @CsvSource({"GMT+2, /usr/share/zoneinfo", "Europe/Berlin, /nonexistent"})
  void aZoneThatTheSystemMisreadsIsRefused(String zone, String directory) throws Exception {
    var output = convert(Map.of("TZ", zone, "TZDIR", directory));
    assertTrue(output.contains("is an unclear local time"), output);
  }

  private static String convert(Map<String, String> environment) throws Exception {
    var command =
        new ArrayList<>(
            ChildJvm.command(System.getProperty("java.class.path"), Child.class.getName()));
    command.addAll(TIMES);
    return run(environment, command);
  }

  private static String run(Map<String, String> environment, List<String> command)
      throws Exception {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    try (var output = builder.start().inputReader()) {
      return output.readAllAsString();
    }
  }
}
