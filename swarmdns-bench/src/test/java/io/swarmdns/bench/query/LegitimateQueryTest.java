package io.swarmdns.bench.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.bench.query.FloodBench.Flood;
import io.swarmdns.bench.query.LegitimateQuery.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class LegitimateQueryTest {
  @Test
  void theFloodWithNewNamesRepeatsNoNameOfItsWarmUp() {
    var queries = new ArrayList<>(Flood.RELAYED_NEW.warmUpQueries(20, 20));
    queries.addAll(Flood.RELAYED_NEW.measuredQueries(20));
    assertEquals(queries.size(), queries.stream().map(LegitimateQuery::name).distinct().count());
  }

  @Test
  void eachKindAcceptsOnlyItsOwnResponse() throws IOException {
    var answer = response(Section.ANSWER, Type.A, "192.0.2.1");
    assertEquals(List.of(Kind.NAME, Kind.WILDCARD), kindsAnsweredBy(answer));
    assertEquals(List.of(Kind.MISSING_TYPE), kindsAnsweredBy(noData()));

    var referral = response(Section.AUTHORITY, Type.NS, "ns.test.");
    assertEquals(List.of(), kindsAnsweredBy(referral));
    referral.getHeader().unsetFlag(Flags.AA);
    assertEquals(List.of(Kind.REFERRAL), kindsAnsweredBy(referral));
  }

  @Test
  void nxdomainAndAnEmptyResponseAnswerNoKind() throws IOException {
    var nxdomain = noData();
    nxdomain.getHeader().setRcode(Rcode.NXDOMAIN);
    assertEquals(List.of(), kindsAnsweredBy(nxdomain));
    assertEquals(List.of(), kindsAnsweredBy(new Message(0)));
  }

  private static Message noData() throws IOException {
    return response(Section.AUTHORITY, Type.SOA, "ns.test. a.test. 1 2 3 4 5");
  }

  private static Message response(int section, int type, String data) throws IOException {
    var response = new Message(0);
    response.getHeader().setFlag(Flags.AA);
    response.addRecord(Record.fromString(Name.root, type, DClass.IN, 60, data, Name.root), section);
    return response;
  }

  private static List<Kind> kindsAnsweredBy(Message response) {
    return Stream.of(Kind.values())
        .filter(kind -> new LegitimateQuery(kind, "test.").isAnsweredBy(response))
        .toList();
  }
}
