package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RateLimits;
import io.swarmdns.zone.limit.RatePolicy;
import io.swarmdns.zone.limit.RateTable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.CookieOption;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Checks the responses to a network whose accounts are charged before the proofs are written.
class SignedFloodTest {
  private static final String ORIGIN = "example.test.";
  private static final String ZONE =
      SignedZone.nsec3OptOut(
          ORIGIN,
          """
          @ SOA ns hostmaster 1 3600 600 86400 300
          @ NS ns
          ns A 192.0.2.1
          alias CNAME ns
          *.wild A 192.0.2.3
          child NS ns
          """);
  private static final int FLOOD = 60;

  /// Limits only NXDOMAIN, to one response per second.
  private static ResponderFixture fixture(RatePolicy.Mode mode) {
    var limiting =
        new RateLimiting(
            new RateLimits(0, 0, 0, 1, 0, 2, 24, 56, List.of()),
            new RatePolicy(0, 0, mode),
            new RateTable(RateTable.BYTES_MIN));
    var cookies = CookieSecrets.of(List.of(new byte[16]));
    return new ResponderFixture(
        new ResponderSettings(1232, new byte[0], "", "", false, 100, cookies, limiting),
        ORIGIN,
        ZONE);
  }

  private static byte[] query(String label, int type, EDNSOption... options) {
    return ResponderFixture.withOpt(
        ResponderFixture.message(label + "." + ORIGIN, type),
        new OPTRecord(1232, 0, 0, ExtendedFlags.DO, options));
  }

  private static List<Optional<byte[]>> flood(ResponderFixture fixture) {
    return fixture.send(
        Batch.Transport.UDP,
        IntStream.range(0, FLOOD).mapToObj(i -> query("x" + i, Type.A)).toList());
  }

  @Test
  void responsesWithinTheirLimitsAreUnchanged() {
    var queries =
        List.of(
            query("ns", Type.A),
            query("ns", Type.MX),
            query("alias", Type.A),
            query("a.wild", Type.A),
            query("a.wild", Type.MX),
            query("a.child", Type.A));
    try (var fixture = fixture(RatePolicy.Mode.ENFORCE)) {
      var before = fixture.send(Batch.Transport.UDP, queries);
      flood(fixture);
      var during = fixture.send(Batch.Transport.UDP, queries);
      for (int i = 0; i < queries.size(); i++) {
        assertArrayEquals(before.get(i).orElseThrow(), during.get(i).orElseThrow());
      }
    }
  }

  @Test
  void everyResponseAboveTheLimitIsTruncatedOrDroppedAndCountedOnce() throws IOException {
    try (var fixture = fixture(RatePolicy.Mode.ENFORCE)) {
      int dropped = 0;
      int slipped = 0;
      for (var response : flood(fixture)) {
        var message = response.isEmpty() ? null : new Message(response.get());
        dropped += message == null ? 1 : 0;
        if (message != null && message.getHeader().getFlag(Flags.TC)) {
          slipped++;
          assertEquals(List.of(), message.getSection(Section.AUTHORITY));
        }
      }
      assertEquals(List.of(29, 30), List.of(slipped, dropped));
      assertEquals(slipped, fixture.counters.timesOf(QueryEvent.SLIPPED_RATE_LIMITED));
      assertEquals(dropped, fixture.counters.timesOf(QueryEvent.DROPPED_RATE_LIMITED));
    }
  }

  @Test
  void aValidCookieAndADryRunGetCompleteProofs() throws IOException {
    try (var fixture = fixture(RatePolicy.Mode.ENFORCE)) {
      var first = fixture.send(query("ns", Type.A, new CookieOption(new byte[8]))).orElseThrow();
      var cookie = first.getOPT().getOptions(EDNSOption.Code.COOKIE).getFirst();
      flood(fixture);
      assertProof(fixture.send(query("missing", Type.A, cookie)).orElseThrow());
    }
    try (var fixture = fixture(RatePolicy.Mode.COUNT_ONLY)) {
      for (var response : flood(fixture)) {
        assertProof(new Message(response.orElseThrow()));
      }
      assertEquals(FLOOD - 1, fixture.counters.timesOf(QueryEvent.WOULD_BE_RATE_LIMITED));
    }
  }

  private static void assertProof(Message response) {
    assertEquals(Rcode.NXDOMAIN, response.getRcode());
    assertTrue(
        response.getSection(Section.AUTHORITY).stream()
            .anyMatch(record -> record.getType() == Type.NSEC3));
  }
}
