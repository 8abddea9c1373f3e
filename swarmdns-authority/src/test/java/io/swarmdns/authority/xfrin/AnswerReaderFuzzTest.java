package io.swarmdns.authority.xfrin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.swarmdns.authority.client.DnsResponseReader;
import io.swarmdns.authority.client.OutboundQuery;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.xfrout.IxfrSource;
import io.swarmdns.authority.xfrout.XfrRequest;
import io.swarmdns.authority.xfrout.XfrResponder;
import io.swarmdns.testkit.cost.LargeInputs;
import io.swarmdns.testkit.cost.LinearCost;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// Fuzzes the reader for responses from primary servers. Any input must be parsed or rejected, and
/// the parsed data must survive a round trip.
final class AnswerReaderFuzzTest {
  private static final DomainName ZONE = DomainName.parse("z.example");
  private static final NameHash HASHER = new NameHash(3);
  private static final int RECORDS_MAX = 1_000;
  private static final int MESSAGE_BYTES_MAX = 65_535;

  private static final String PLAIN =
      """
      @ 60 SOA ns m 7 60 60 600 60
      @ 60 NS ns
      ns 60 A 192.0.2.1
      mail 60 MX 10 mail.example.net.
      a.b 60 TXT "text" "more"
      s 60 SRV 1 2 3 ns
      n 60 NAPTR 1 2 "u" "s" "" ns
      d 60 DNAME elsewhere.example.
      w 60 HTTPS 1 . alpn=h2
      """;

  private static final String SIGNED =
      """
      @ 60 SOA ns m 4294967295 60 60 600 60
      @ 60 NS ns
      @ 60 NSEC3PARAM 1 0 5 aabb
      s 60 SRV 1 2 3 ns
      s 60 RRSIG SRV 13 3 60 20300101000000 20200101000000 1 @ AAAA
      0123456789abcdefghijklmnopqrstuv 60 NSEC3 1 1 5 aabb 2vptu5timamqttgl4luu9kg21e0aor3s A
      """;

  private record ParsedRecord(String owner, int type, int ttlSeconds, String data) {}

  static Stream<byte[]> answers() {
    return Stream.of(PLAIN, SIGNED)
        .flatMap(text -> {
          var zone = load(text);
          try {
            return sent(zone).stream();
          } finally {
            zone.release();
          }
        });
  }

  private static ZoneVersion load(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    var source = new TextSource("text", bytes.length, () -> new ByteArrayInputStream(bytes));
    return new ZoneTextLoader(HASHER, InstantSource.system())
        .load(source, ZoneId.of(ZONE), _ -> {})
        .version()
        .orElseThrow();
  }

  /// Returns the messages of this server's AXFR response for the zone.
  private static List<byte[]> sent(ZoneVersion zone) {
    var query =
        new XfrRequest(
            OutboundQuery.axfr(ZONE).message(1),
            ZONE,
            OptionalInt.empty(),
            false,
            MESSAGE_BYTES_MAX);
    var messages = new ArrayList<byte[]>();
    try {
      new XfrResponder(HASHER, IxfrSource.NONE, ZoneVersion::expireSeconds)
          .send(query, zone, messages::add);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return messages;
  }

  static Stream<byte[]> largeAnswers() {
    return LargeInputs.messages(LargeInputs.QUERY);
  }

  @MethodSource({"answers", "largeAnswers"})
  @FuzzTest
  void recordsSurviveARoundTrip(byte[] bytes) {
    LinearCost.WIRE.check(
        bytes,
        () -> {
          var reader = new DnsResponseReader();
          reader.beginResponse(bytes);
          while (reader.next()) {
            var _ = reader.dataCopy();
          }
        });
    var records = new ArrayList<ParsedRecord>();
    try {
      read(bytes, records);
    } catch (TransferFailed e) {
      assertTrue(!String.valueOf(e.getMessage()).isEmpty());
    }
    var again = new ArrayList<ParsedRecord>();
    try {
      read(message(records), again);
    } catch (TransferFailed e) {
      throw new AssertionError("the re-encoded records of a response were rejected", e);
    }
    assertEquals(records, again);
  }

  private static void read(byte[] bytes, List<ParsedRecord> records) throws TransferFailed {
    var reader = new DnsResponseReader();
    reader.beginResponse(bytes);
    while (reader.next()) {
      var owner = HexFormat.of().formatHex(reader.owner(), 0, reader.ownerLength());
      var data = HexFormat.of().formatHex(reader.dataCopy());
      records.add(new ParsedRecord(owner, reader.type(), reader.ttlSeconds(), data));
    }
  }

  /// Encodes the records as a DNS message, without name compression.
  private static byte[] message(List<ParsedRecord> records) {
    var out = new ByteArrayOutputStream();
    out.writeBytes(
        ByteBuffer.allocate(DnsResponseReader.HEADER_BYTES)
            .putShort(6, (short) records.size())
            .array());
    for (var record : records) {
      byte[] data = HexFormat.of().parseHex(record.data());
      out.writeBytes(HexFormat.of().parseHex(record.owner()));
      out.writeBytes(
          ByteBuffer.allocate(10)
              .putShort((short) record.type())
              .putShort((short) 1)
              .putInt(record.ttlSeconds())
              .putShort((short) data.length)
              .array());
      out.writeBytes(data);
    }
    return out.toByteArray();
  }

  @MethodSource("answers")
  @FuzzTest
  void aZoneSurvivesARetransfer(byte[] bytes) {
    var messages = List.of(Arrays.copyOf(bytes, Math.min(bytes.length, MESSAGE_BYTES_MAX)));
    LinearCost.WIRE.check(bytes, () -> zone(messages).ifPresent(ZoneVersion::release));
    var taken = zone(messages);
    taken.ifPresent(zone -> {
      try {
        var next = zone(sent(zone)).orElseThrow();
        try {
          assertEquals(zone.serial(), next.serial());
          assertEquals(zone.digest(), next.digest());
          assertEquals(zone.recordCount(), next.recordCount());
        } finally {
          next.release();
        }
      } finally {
        zone.release();
      }
    });
  }

  /// Builds a zone from an AXFR response; empty if the response does not start with the SOA record
  /// or is rejected.
  private static Optional<ZoneVersion> zone(List<byte[]> messages) {
    var reader = new DnsResponseReader();
    try (var zone = new AxfrReceiver(ZoneId.of(ZONE), HASHER, RECORDS_MAX)) {
      boolean hasBegun = false;
      for (var message : messages) {
        reader.beginResponse(message);
        while (reader.next()) {
          if (hasBegun) {
            zone.add(reader);
          } else if (reader.type() == RrType.SOA && reader.isSoaOf(ZONE)) {
            zone.begin(reader.dataCopy(), reader.ttlSeconds());
            hasBegun = true;
          } else {
            return Optional.empty();
          }
        }
      }
      return hasBegun ? Optional.of(zone.build()) : Optional.empty();
    } catch (TransferFailed e) {
      return Optional.empty();
    }
  }
}
