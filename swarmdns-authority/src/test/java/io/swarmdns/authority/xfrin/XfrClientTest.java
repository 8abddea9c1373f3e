package io.swarmdns.authority.xfrin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.tsig.TsigAlgorithm;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.authority.xfrin.ScriptedPrimary.Script;
import io.swarmdns.authority.xfrin.XfrClient.Received;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

/// Tests zone transfers from a scripted primary server. Each protocol violation must be rejected
/// with a specific reason.
@Tag("slow")
class XfrClientTest {
  private static final ZoneId ZONE = ZoneId.ofOrigin("z.example");
  private static final NameHash HASHER = new NameHash(3);
  private static final String SOA = "z.example. 60 SOA ns.z.example. m.z.example. 7 60 60 600 60";
  private static final String OLD_SOA =
      "z.example. 60 SOA ns.z.example. m.z.example. 6 60 60 600 60";
  private static final String NS = "z.example. 60 NS ns.z.example.";
  private static final String WWW = "www.z.example. 60 A 192.0.2.1";
  private static final String OTHER = "other.z.example. 60 A 192.0.2.2";
  private static final TsigSharedKey KEY =
      new TsigSharedKey(DomainName.parse("k.example"), TsigAlgorithm.HMAC_SHA256, new byte[32]);

  /// Generous, so that a slow test machine causes no spurious timeouts.
  private Duration timeout = Duration.ofSeconds(60);

  private XfrClient transfer() {
    var limits = new TransferLimits(100, 100_000, timeout, timeout.multipliedBy(2));
    return new XfrClient(
        HASHER,
        new DnsClient(limits, new SystemSockets(List.of()), InstantSource.system(), new Random(1)));
  }

  private Received.Axfr axfr(Script script) throws Exception {
    return axfr(Optional.empty(), Optional.empty(), script);
  }

  /// @param theirs the primary server's TSIG key
  private Received.Axfr axfr(
      Optional<TsigSharedKey> ours, Optional<TsigSharedKey> theirs, Script script)
      throws Exception {
    try (var primary = new ScriptedPrimary(theirs, script)) {
      return transfer().axfr(primary.as(ours), ZONE);
    }
  }

  private void assertRefused(String reason, Script script) {
    var failure = assertThrows(TransferFailed.class, () -> axfr(script));
    assertTrue(failure.reason().contains(reason), failure.reason());
  }

  private static int records(Received.Axfr received) {
    try {
      return received.version().recordCount();
    } finally {
      received.version().release();
    }
  }

  @Test
  void aZoneComesInAnyNumberOfMessages() throws Exception {
    var received =
        axfr(answer -> {
          answer.send(SOA);
          answer.send(NS, WWW);
          answer.send();
          answer.send(OTHER, SOA);
        });
    assertEquals("", received.warning());
    assertEquals(7, received.version().serial());
    assertEquals(4, records(received));
  }

  @Test
  void theFirstAndLastSoaRecordsMayDifferInCase() throws Exception {
    var received =
        axfr(answer -> {
          answer.send(SOA.replace("SOA ns.z", "SOA NS.z"), NS);
          answer.send(SOA.replace(" m.z", " M.z"));
        });
    assertEquals(2, records(received));
  }

  @Test
  void aTransferRequestsTheExpireOption() throws Exception {
    var received = axfr(answer -> answer.sendWithExpire(-2, SOA, NS, SOA));
    assertEquals(2, records(received));
    assertEquals(OptionalLong.of(0xffff_fffeL), received.expireSeconds());
  }

  @Test
  void aTransferIsRepeatedWithoutEdnsAfterFormerr() throws Exception {
    var received =
        axfr(answer -> {
          if (answer.question.getOPT() == null) {
            answer.send(SOA, NS, SOA);
          } else {
            answer.sendError(Rcode.FORMERR);
          }
        });
    assertEquals(2, records(received));
    assertEquals(OptionalLong.empty(), received.expireSeconds());
  }

  @Test
  void anIrregularZoneIsAcceptedWithAWarning() throws Exception {
    var received =
        axfr(answer -> answer.send(SOA, WWW, "www.elsewhere.example. 60 A 192.0.2.1", SOA));
    assertEquals(
        "ignored 1 out-of-zone records; the zone has no NS records at its apex, so secondary servers that run BIND reject it",
        received.warning());
    assertEquals(2, records(received));
  }

  @Test
  void invalidResponsesAreRejected() {
    assertRefused(
        "does not match the ID, opcode or question",
        answer -> {
          byte[] message = answer.message(SOA, NS, SOA).toWire(Message.MAXLENGTH);
          message[0] ^= 1;
          answer.send(message);
        });
    assertRefused(
        "REFUSED",
        answer -> {
          byte[] message = answer.message().toWire(Message.MAXLENGTH);
          message[3] |= 5;
          answer.send(message);
        });
    assertRefused("shorter than a DNS header", answer -> answer.send(new byte[5]));
  }

  @Test
  void anotherZoneIsRefused() {
    assertRefused(
        "instead of the SOA record of z.example.",
        answer -> answer.send(SOA.replace("z.example.", "y.example."), NS));
    assertRefused("instead of the SOA record", answer -> answer.send(WWW, SOA));
  }

  @Test
  void malformedBytesAreRefused() {
    assertRefused("malformed domain name", answer -> answer.send(withOwner(answer, 0xc00c)));
    assertRefused("malformed domain name", answer -> answer.send(withOwner(answer, 0xcfff)));
    assertRefused(
        "ends in the middle of a record",
        answer -> {
          byte[] message = answer.message(SOA).toWire(Message.MAXLENGTH);
          answer.send(Arrays.copyOf(message, message.length - 3));
        });
  }

  /// Returns a message with one record that has the given compression pointer as its owner name.
  private static byte[] withOwner(ScriptedPrimary.Answer answer, int pointer) throws Exception {
    byte[] header = answer.message(SOA).toWire(Message.MAXLENGTH);
    byte[] message = Arrays.copyOf(header, 24);
    message[12] = (byte) (pointer >> 8);
    message[13] = (byte) pointer;
    return message;
  }

  @Test
  void aSilentOrSlowPrimaryTimesOut() {
    assertRefused(
        "closed the connection before the response was complete", answer -> answer.send(SOA, WWW));
    timeout = Duration.ofSeconds(1);
    assertRefused("timed out after 1000 ms waiting for a message", answer -> Thread.sleep(5_000));
    assertRefused(
        "timed out after 1000 ms waiting for a message",
        answer -> {
          for (int i = 0; i < 100; i++) { // Sends a long message one byte at a time.
            answer.sendByte(99);
            Thread.sleep(50);
          }
        });
    timeout = Duration.ofSeconds(3); // A busy machine may pause for more than a second.
    assertRefused(
        "did not complete its response within 6000 ms",
        answer -> {
          answer.send(SOA);
          for (int i = 0; i < 100; i++) {
            answer.send(WWW);
            Thread.sleep(100);
          }
        });
  }

  @Test
  void anEndlessTransferIsAborted() {
    assertRefused(
        "exceeds the limit of 100 records",
        answer -> {
          answer.send(SOA);
          while (true) {
            answer.send(WWW, OTHER);
          }
        });
    assertRefused(
        "exceeds the size limit",
        answer -> {
          answer.send(SOA);
          while (true) {
            answer.send();
          }
        });
  }

  @Test
  void aTransferMustEndWithItsOpeningSoa() {
    assertRefused(
        "extra records after the final SOA record", answer -> answer.send(SOA, NS, SOA, WWW));
    assertRefused(
        "changed on the primary server during the transfer",
        answer -> answer.send(SOA, NS, OLD_SOA));
  }

  @Test
  void everyTsigIsVerified() throws Exception {
    var key = Optional.of(KEY);
    assertEquals(3, records(axfr(key, key, answer -> signed(answer, -1))));
    for (int wrong : new int[] {0, 49, 99}) {
      var failure =
          assertThrows(TransferFailed.class, () -> axfr(key, key, answer -> signed(answer, wrong)));
      assertTrue(failure.reason().contains("different secret for TSIG key"), failure.reason());
    }
  }

  /// Sends 100 signed messages, and corrupts the one at index `wrong` after signing it.
  private static void signed(ScriptedPrimary.Answer answer, int wrong) throws Exception {
    for (int i = 0; i < 100; i++) {
      byte[] message =
          (i == 0 ? answer.message(SOA, NS) : i == 99 ? answer.message(WWW, SOA) : answer.message())
              .toWire(Message.MAXLENGTH);
      int harm = i == wrong ? 0x20 : 0;
      answer.send(message, sent -> sent[3] ^= (byte) harm);
    }
  }

  @Test
  void theLastMessageMustBeSigned() {
    var key = Optional.of(KEY);
    var failure =
        assertThrows(
            TransferFailed.class,
            () ->
                axfr(
                    key,
                    key,
                    answer -> {
                      answer.send(SOA, NS);
                      answer.sendRaw(answer.message(WWW, SOA).toWire(Message.MAXLENGTH));
                    }));
    assertTrue(
        failure.reason().contains("the last message of the zone transfer"), failure.reason());
    var unsigned =
        assertThrows(
            TransferFailed.class,
            () -> axfr(key, Optional.empty(), answer -> answer.send(SOA, NS, SOA)));
    assertTrue(unsigned.reason().contains("the response has no TSIG record"), unsigned.reason());
  }

  private Received ixfr(Script script) throws Exception {
    var base = axfr(answer -> answer.send(OLD_SOA, NS, WWW, OLD_SOA)).version();
    try (var primary = new ScriptedPrimary(Optional.empty(), script)) {
      return transfer().ixfr(primary.as(Optional.empty()), base, base.serial());
    } finally {
      base.release();
    }
  }

  @Test
  void ixfrAppliesToTheLocalVersion() throws Exception {
    var received =
        assertInstanceOf(
            Received.Ixfr.class, ixfr(answer -> answer.send(SOA, OLD_SOA, WWW, SOA, OTHER, SOA)));
    assertEquals(7, received.serial());
    assertEquals(
        List.of("z.example.", "www.z.example.", "other.z.example."),
        received.changes().stream().map(change -> change.owner().toString()).toList());
    assertThrows(
        TransferFailed.class,
        () -> ixfr(answer -> answer.send(SOA, OLD_SOA, OTHER, SOA, WWW, SOA)),
        "the IXFR deletes a record that does not exist");
  }

  @Test
  void ixfrMayBeAnsweredWithAxfrOrASoa() throws Exception {
    assertInstanceOf(Received.UpToDate.class, ixfr(answer -> answer.send(OLD_SOA)));
    var whole = assertInstanceOf(Received.Axfr.class, ixfr(answer -> answer.send(SOA, NS, SOA)));
    assertEquals(2, records(whole));
  }

  @Test
  void aZoneWithOnlyASoaIsAccepted() throws Exception {
    ZoneVersion version = axfr(answer -> answer.send(SOA, SOA)).version();
    assertEquals(1, version.recordCount());
    version.release();
  }
}
