package io.swarmdns.authority.xfrout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.TextSource;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Section;

/// Tests the EDNS EXPIRE option (RFC 7314) in AXFR and IXFR responses.
class XfrExpireOptionTest {
  private static final DomainName ZONE = DomainName.parse("z.example");
  private static final NameHash HASHER = new NameHash(3);
  private static final int CODE = EDNSOption.Code.EDNS_EXPIRE;

  private static List<EDNSOption> responseOptions(XfrRequest plain, EDNSOption... options)
      throws Exception {
    var message = new Message(plain.message());
    message.addRecord(new OPTRecord(1232, 0, 0, 0, options), Section.ADDITIONAL);
    var request =
        new XfrRequest(
            message.toWire(), ZONE, plain.serial(), plain.udp(), plain.messageBytesMax());
    var text = TextSource.of("text", "@ 60 SOA ns m 7 60 60 600 60\n@ 60 NS ns.example.\n");
    var zone =
        new ZoneTextLoader(HASHER, InstantSource.system())
            .load(text, ZoneId.of(ZONE), _ -> {})
            .version()
            .orElseThrow();
    try {
      var client =
          new XfrTestClient(new XfrResponder(HASHER, (_, _, _) -> Optional.empty(), _ -> 42));
      client.transfer(request, zone);
      return new Message(client.messages.getFirst()).getOPT().getOptions();
    } finally {
      zone.release();
    }
  }

  @Test
  void aTransferHasTheOptionOnlyOnRequest() throws Exception {
    var requests =
        List.of(
            XfrTestClient.axfr(ZONE, 512),
            XfrTestClient.ixfr(ZONE, 6, 512),
            XfrTestClient.udpIxfr(ZONE, 7, 512));
    for (var request : requests) {
      assertEquals(
          List.of(new GenericEDNSOption(CODE, new byte[] {0, 0, 0, 42})),
          responseOptions(request, new GenericEDNSOption(CODE, new byte[0])));
      assertEquals(List.of(), responseOptions(request));
    }
  }
}
