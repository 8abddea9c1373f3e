package io.swarmdns.zone.sign;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import org.junit.jupiter.api.Test;

class SignatureTimesTest {
  @Test
  void signaturesExpireAtFewInstantsAndNoneIsDueSoon() {
    var zone = DomainName.parse("example.");
    var ends = new HashSet<Integer>();
    for (int i = 0; i < 10_000; i++) {
      var times =
          SignatureTimes.at(Instant.ofEpochSecond(1_800_000_000L + i), Duration.ofDays(14), 0);
      int end = times.end(zone, DomainName.parse("h" + i + ".example."));
      assertTrue(end - times.renewal() >= Duration.ofDays(3).toSeconds() && end <= times.end());
      ends.add(end);
    }
    assertTrue(ends.size() >= 7 && ends.size() <= 9, ends::toString);
  }
}
