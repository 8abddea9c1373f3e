package io.swarmdns.transport.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.swarmdns.transport.TestStreams;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenFileLimitTest {
  private static final StreamOptions OPTIONS = TestStreams.DEFAULTS.withMaxConnections(10_000);

  private static StreamOptions cappedAt(String softLimit) {
    return OpenFileLimit.capConnections(
        OPTIONS,
        List.of(
            "Limit                     Soft Limit           Hard Limit           Units     ",
            "Max open files            "
                + softLimit
                + "                 524288         files     "));
  }

  @Test
  void theConnectionLimitReservesFileDescriptors() {
    assertEquals(1024 - OpenFileLimit.RESERVED, cappedAt("1024").maxConnections());
    assertEquals(9_999, cappedAt("10255").maxConnections());
  }

  @Test
  void aHighFileLimitChangesNothing() {
    assertSame(OPTIONS, cappedAt("10256"));
    assertSame(OPTIONS, cappedAt("unlimited"));
    assertSame(OPTIONS, OpenFileLimit.capConnections(OPTIONS, List.of()));
  }

  @Test
  void atLeastOneConnectionIsAllowed() {
    assertEquals(1, cappedAt("64").maxConnections());
  }
}
