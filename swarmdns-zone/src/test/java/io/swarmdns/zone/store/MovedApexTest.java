package io.swarmdns.zone.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordText;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovedApexTest {
  private static final MovedApex MOVED =
      new MovedApex(DomainName.parse("old.example."), DomainName.parse("new.copy.test."));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NS       | NS1.Old.example.                            | NS1.new.copy.test.
          NS       | old.example.                                | new.copy.test.
          CNAME    | other.example.                              | other.example.
          CNAME    | www.threshold.example.                      | www.threshold.example.
          SOA      | a.old.example. b.old.example. 1 2 3 4 5     | a.new.copy.test. b.new.copy.test. 1 2 3 4 5
          MX       | 10 mx.old.example.                          | 10 mx.new.copy.test.
          TXT      | "v=spf1 include:old.example."               | "v=spf1 include:old.example."
          RP       | a.old.example. b.other.example.             | a.new.copy.test. b.other.example.
          SRV      | 1 2 3 s.old.example.                        | 1 2 3 s.new.copy.test.
          NAPTR    | 1 2 "S" "SIP+D2U" "" _sip.old.example.      | 1 2 "S" "SIP+D2U" "" _sip.new.copy.test.
          IPSECKEY | 1 3 2 gw.old.example. AQNRU3mG7TVTO2BkR47usntb102uFJtugbo6BSGvgqt4AQ== \
              | 1 3 2 gw.new.copy.test. AQNRU3mG7TVTO2BkR47usntb102uFJtugbo6BSGvgqt4AQ==
          IPSECKEY | 1 0 2 . AQNRU3mG7TVTO2BkR47usntb102uFJtugbo6BSGvgqt4AQ== \
              | 1 0 2 . AQNRU3mG7TVTO2BkR47usntb102uFJtugbo6BSGvgqt4AQ==
          HIP      | 2 200100107B1A AwEAAbdx a.old.example. b.old.example. \
              | 2 200100107B1A AwEAAbdx a.new.copy.test. b.new.copy.test.
          TALINK   | a.old.example. b.old.example.               | a.new.copy.test. b.new.copy.test.
          HTTPS    | 1 svc.old.example. alpn="h2"                | 1 svc.new.copy.test. alpn="h2"
          DSYNC    | CDS NOTIFY 53 scan.old.example.             | CDS NOTIFY 53 scan.new.copy.test.
          LP       | 10 l64.old.example.                         | 10 l64.new.copy.test.
          AMTRELAY | 10 0 3 relay.old.example.                   | 10 0 3 relay.new.copy.test.
          AMTRELAY | 10 0 1 192.0.2.1                            | 10 0 1 192.0.2.1
          """)
  void namesInDataMoveWithTheZone(String name, String before, String after) throws Exception {
    int type = RecordTypes.parse(name).orElseThrow();
    var text = new RecordText();
    var rrset = new RRsetData(60, List.of(text.parse(type, before, DomainName.ROOT)));
    var moved = MOVED.rrsets(new TreeMap<>(Map.of(type, rrset)));
    byte[] expected = text.parse(type, after, DomainName.ROOT);
    assertEquals(
        RdataText.of(type, expected),
        RdataText.of(type, moved.firstEntry().getValue().records().getFirst()));
  }

  @Test
  void dnssecRecordsOfTheOldNamesAreDropped() {
    var rrsets = new TreeMap<Integer, RRsetData>();
    for (int type : new int[] {RrType.A, RrType.DS, RrType.RRSIG, RrType.NSEC, RrType.DNSKEY}) {
      rrsets.put(type, new RRsetData(60, List.of(new byte[4])));
    }
    assertEquals(Set.of(RrType.A), MOVED.rrsets(rrsets).keySet());
  }

  @Test
  void aNameThatBecomesTooLongIsRefused() {
    String label = "x".repeat(60) + ".";
    var longest = DomainName.parse(label.repeat(3) + "x".repeat(58) + ".old.example.");
    assertThrows(IllegalArgumentException.class, () -> MOVED.owner(longest));
    assertEquals(
        DomainName.parse("a.new.copy.test."), MOVED.owner(DomainName.parse("a.old.example.")));
  }
}
