package io.swarmdns.authority.xfrin;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.client.DnsResponseReader;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Master;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Section;

/// Checks that a randomly corrupted AXFR response either yields a zone or is rejected with
/// [TransferFailed].
class CorruptResponseTest {
  private static final int ANSWERS = 20_000;
  private static final DomainName ZONE = DomainName.parse("z.example");

  private static final String RECORDS =
      """
      @ 60 SOA ns m 7 60 60 600 60
      @ 60 NS ns
      ns 60 A 192.0.2.1
      www 60 AAAA 2001:db8::1
      mail 60 MX 10 mail.example.net.
      a.b 60 TXT "text" "more"
      s 60 SRV 1 2 3 ns
      n 60 NAPTR 1 2 "u" "s" "" ns
      d 60 DNAME elsewhere.example.
      s 60 RRSIG SRV 13 3 60 20300101000000 20200101000000 1 @ AAAA
      w 60 HTTPS 1 . alpn=h2
      0123456789abcdefghijklmnopqrstuv 60 NSEC3 1 1 5 aabb 2vptu5timamqttgl4luu9kg21e0aor3s A
      """;

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void everyResponseIsParsedOrRejected(long seed) throws Exception {
    var random = new Random(seed);
    byte[] whole = answer();
    int read = 0;
    for (int i = 0; i < ANSWERS; i++) {
      byte[] damaged =
          Arrays.copyOf(
              whole, random.nextInt(4) == 0 ? random.nextInt(whole.length) : whole.length);
      for (int left = random.nextInt(4); left > 0 && damaged.length > 0; left--) {
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
      }
      read += isRead(damaged) ? 1 : 0;
    }
    assertTrue(read > ANSWERS / 10, "too few of the corrupted responses could be parsed");
  }

  private static byte[] answer() throws Exception {
    var message = new Message(1);
    try (var master =
        new Master(
            new ByteArrayInputStream(RECORDS.getBytes(StandardCharsets.US_ASCII)),
            Name.fromString("z.example."))) {
      for (var next = master.nextRecord(); next != null; next = master.nextRecord()) {
        message.addRecord(next, Section.ANSWER);
      }
    }
    return message.toWire(Message.MAXLENGTH);
  }

  private static boolean isRead(byte[] bytes) {
    var reader = new DnsResponseReader();
    try (var zone = new AxfrReceiver(ZoneId.of(ZONE), new NameHash(3), 1_000)) {
      reader.beginResponse(bytes);
      while (reader.next()) {
        zone.add(reader);
      }
      zone.build().release();
      return true;
    } catch (TransferFailed e) {
      return false;
    }
  }
}
