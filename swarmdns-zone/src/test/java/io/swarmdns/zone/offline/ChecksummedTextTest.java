package io.swarmdns.zone.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class ChecksummedTextTest {
  @Test
  void aTextThatHasOnlyItsChecksumLineIsRejected() {
    var failure =
        assertThrows(
            IllegalArgumentException.class, () -> ChecksummedText.parse("key-request", "sum: 00"));
    assertEquals(
        "is not a key request: it begins with 'sum: 00' instead of 'key-request:'",
        failure.getMessage());
  }

  @Test
  void theRejectionOfAWrappedLineSuggestsAnAttachment() {
    var failure =
        assertThrows(
            IllegalArgumentException.class, () -> ChecksummedText.parse("r", "r: 1\nkey: AA\nBB"));
    assertEquals(
        "contains an unexpected line: BB; copy the original file again, as an attachment if you use email",
        failure.getMessage());
  }
}
