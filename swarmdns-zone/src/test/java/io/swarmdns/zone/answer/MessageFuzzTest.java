package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.swarmdns.testkit.cost.LinearCost;
import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RateLimits;
import io.swarmdns.zone.limit.RatePolicy;
import io.swarmdns.zone.limit.RateTable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Fuzzes the responder with arbitrary messages: it must send either a well-formed response or
/// none. Covers unsigned, NSEC and NSEC3 zones, DNS cookies (including server cookies from earlier
/// responses), and traffic below and above the rate limits.
final class MessageFuzzTest {
  private static final int QUERY_MAX = 1000;
  private static final int UDP_MAX = 1232;
  private static final int PLAIN_UDP_MAX = 512;
  private static final int STREAM_MAX = 65_535;

  /// The option code and length of a COOKIE option that contains both a client and a server cookie.
  private static final byte[] WHOLE_COOKIE = {0, 10, 0, 24};

  private static final int WHOLE_COOKIE_BYTES = 28;

  private static final String ZONE =
      """
      @ SOA ns hostmaster 1 3600 600 86400 300
      @ NS ns
      ns A 192.0.2.1
      a A 192.0.2.2
      a MX 10 a
      c CNAME a
      l CNAME l
      d DNAME x.d.a
      *.w TXT "anything"
      *.v CNAME x.w
      s NS ns.s
      ns.s A 192.0.2.4
      k NS ns
      k DS 1 13 2 0000000000000000000000000000000000000000000000000000000000000000
      e.n.t TXT deep
      """;

  private static ResponderFixture engine(
      String zone, @Nullable CookieSecrets cookies, @Nullable RateLimiting limiting) {
    var settings =
        new ResponderSettings(UDP_MAX, new byte[] {'n'}, "v", "i", false, 100, cookies, limiting);
    return new ResponderFixture(settings, "t.", zone);
  }

  private static final ResponderFixture PLAIN = engine(ZONE, null, null);
  private static final ResponderFixture NSEC =
      engine(SignedZone.nsec("t.", ZONE), CookieSecrets.random(), null);
  private static final ResponderFixture NSEC3 =
      engine(SignedZone.nsec3OptOut("t.", ZONE), CookieSecrets.random(), null);
  private static final ResponderFixture LIMITED =
      engine(
          ZONE,
          CookieSecrets.random(),
          new RateLimiting(
              new RateLimits(1, 1, 1, 1, 1, 2, 24, 56, List.of()),
              new RatePolicy(0, 0, RatePolicy.Mode.ENFORCE),
              new RateTable(RateTable.BYTES_MIN)));

  @FuzzTest
  void anyBytesAreAnsweredByTheRulesOrNotAtAll(byte[] bytes) {
    byte[] query = Arrays.copyOf(bytes, Math.min(bytes.length, QUERY_MAX));
    LinearCost.WIRE.check(
        query, () -> NSEC3.send(Batch.Transport.TCP, List.of(query), STREAM_MAX, (byte) 0));
    for (var transport : Batch.Transport.values()) {
      for (var engine : List.of(NSEC, NSEC3, LIMITED)) {
        send(engine, query, transport, (byte) 0)
            .flatMap(answer -> withCookie(query, answer))
            .ifPresent(learned -> send(engine, learned, transport, (byte) 0));
      }
      bytesBehindAQueryAreNotPartOfIt(query, transport);
    }
  }

  private static void bytesBehindAQueryAreNotPartOfIt(byte[] query, Batch.Transport transport) {
    byte[] nothing = {};
    assertArrayEquals(
        send(PLAIN, query, transport, (byte) 0).orElse(nothing),
        send(PLAIN, query, transport, (byte) 0xff).orElse(nothing));
  }

  private static Optional<byte[]> send(
      ResponderFixture engine, byte[] query, Batch.Transport transport, byte behind) {
    int room = transport == Batch.Transport.UDP ? UDP_MAX : STREAM_MAX;
    var answer = engine.send(transport, List.of(query), room, behind).getFirst();
    answer.ifPresent(bytes -> check(query, bytes, transport));
    return answer;
  }

  private static void check(byte[] query, byte[] answer, Batch.Transport transport) {
    assertTrue(
        query.length >= 12 && query[2] >= 0, "a response or an incomplete header was answered");
    assertTrue(answer.length >= 12);
    assertEquals(query[0], answer[0]);
    assertEquals(query[1], answer[1]);
    assertTrue(answer[2] < 0, "the QR bit of the response is not set");
    assertEquals(query[2] & 0x78, answer[2] & 0x78, "opcode");
    if (transport == Batch.Transport.UDP) {
      int additional = (query[10] & 0xff) << 8 | query[11] & 0xff;
      assertTrue(answer.length <= (additional == 0 ? PLAIN_UDP_MAX : UDP_MAX));
    }
    var _ = ResponderFixture.parse(answer); // dnsjava must be able to parse the response
  }

  /// Copies the cookie from the response into the query. Returns an empty result unless both
  /// messages contain a full-length COOKIE option.
  private static Optional<byte[]> withCookie(byte[] query, byte[] answer) {
    int at = indexOf(query, WHOLE_COOKIE);
    int from = indexOf(answer, WHOLE_COOKIE);
    if (at < 0
        || from < 0
        || at + WHOLE_COOKIE_BYTES > query.length
        || from + WHOLE_COOKIE_BYTES > answer.length) {
      return Optional.empty();
    }
    byte[] learned = query.clone();
    System.arraycopy(answer, from, learned, at, WHOLE_COOKIE_BYTES);
    return Optional.of(learned);
  }

  private static int indexOf(byte[] bytes, byte[] part) {
    for (int at = 0; at + part.length <= bytes.length; at++) {
      if (Arrays.equals(bytes, at, at + part.length, part, 0, part.length)) {
        return at;
      }
    }
    return -1;
  }
}
