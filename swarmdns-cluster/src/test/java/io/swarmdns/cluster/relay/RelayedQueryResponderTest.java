package io.swarmdns.cluster.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.swarmdns.routing.relay.ClientQuery;
import io.swarmdns.routing.relay.RelayedQueryHandler.Outcome;
import io.swarmdns.zone.answer.QueryCounters;
import io.swarmdns.zone.answer.QueryTap;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

class RelayedQueryResponderTest {
  private static final String ZONE = "catalog.example.";

  private final ServedZones served =
      new ServedZones(new ZoneStore(new NameHash(5), ZoneValidator.NONE));

  private Responder engine() {
    return new Responder(served, ResponderSettings.DEFAULT, new QueryCounters(), QueryTap.NONE);
  }

  private static Outcome query(RelayedQueryResponder responder) throws IOException {
    var message = Message.newQuery(Record.newRecord(Name.fromString(ZONE), Type.SOA, DClass.IN));
    var query =
        new ClientQuery(
            message.toWire(),
            0,
            1,
            53,
            ClientQuery.Transport.UDP,
            /* isProven= */ false,
            "",
            0,
            0,
            Optional.empty(),
            Optional.empty());
    return responder.answer(List.of(query)).getFirst();
  }

  private static int rcode(Outcome outcome) throws IOException {
    return new Message(assertInstanceOf(Outcome.Answer.class, outcome).message()).getRcode();
  }

  @Test
  void aPeerCannotRelayAQueryForARestrictedZone() throws IOException {
    served.placeZones(Map.of(ZoneId.ofOrigin(ZONE), 1));
    served.restrictZones(Set.of(ZoneId.ofOrigin(ZONE)));
    try (var ofPeers = RelayedQueryResponder.ofPeers(engine());
        var checked = new RelayedQueryResponder(engine())) {
      assertEquals(Rcode.REFUSED, rcode(query(ofPeers)));
      assertEquals(Rcode.SERVFAIL, rcode(query(checked)), "the query must reach the zone lookup");
    }
  }

  @Test
  void onlyAPeerIsToldToTryAnotherNode() throws IOException {
    served.placeZones(Map.of(ZoneId.ofOrigin(ZONE), 1));
    try (var ofPeers = RelayedQueryResponder.ofPeers(engine());
        var checked = new RelayedQueryResponder(engine())) {
      assertInstanceOf(Outcome.NotHere.class, query(ofPeers));
      assertEquals(Rcode.SERVFAIL, rcode(query(checked)));
    }
  }

  @Test
  void aNodeThatIsBehindStillAnswers() throws IOException {
    served.freshness(Freshness.BEHIND);
    try (var responder = new RelayedQueryResponder(engine())) {
      assertEquals(Rcode.REFUSED, rcode(query(responder)));
    }
  }
}
