package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Tests queries for local and remote zones that are restricted by a query ACL.
final class RestrictedZonesTest {
  private static final String ZONE =
      """
      @ SOA ns hostmaster 1 3600 600 3600 300
      @ NS ns
      ns A 192.0.2.1
      """;

  private final ZoneStore store = ResponderFixture.store(new Epochs(), "example.test.", ZONE);
  private final ServedZones served = new ServedZones(store);
  private final @AutoClose ResponderFixture fixture =
      new ResponderFixture(
          new ResponderSettings(
              1232, new byte[0], "v", "", false, 100, CookieSecrets.random(), null),
          store,
          served);

  @BeforeEach
  void restrict() {
    served.placeZones(Map.of(ZoneId.ofOrigin("elsewhere.test"), 1));
    served.restrictZones(
        Set.of(ZoneId.ofOrigin("example.test"), ZoneId.ofOrigin("elsewhere.test")));
  }

  private int rcode(String name) {
    return fixture.send(ResponderFixture.query(name, Type.A)).orElseThrow().getRcode();
  }

  @Test
  void queriesAreRefusedWithoutAnAclCheck() {
    assertEquals(Rcode.REFUSED, rcode("ns.example.test."));
    assertEquals(Rcode.REFUSED, rcode("a.elsewhere.test."));
    served.restrictZones(Set.of());
    assertEquals(Rcode.NOERROR, rcode("ns.example.test."));
  }

  @Test
  void queriesAreDeferredToTheAclCheck() {
    for (var name : List.of("ns.example.test.", "a.elsewhere.test.")) {
      var batch = new Batch(Transport.UDP, 1);
      batch.offer(1);
      batch.offerRequests();
      fixture.send(batch, List.of(ResponderFixture.query(name, Type.A)));
      assertEquals(Batch.REQUEST, batch.relayedTo(0), name);
    }
  }

  @Test
  void aPermittedClientGetsTheAnswer() {
    var batch = new Batch(Transport.UDP, 1);
    batch.permit();
    byte[] answer =
        fixture
            .send(batch, List.of(ResponderFixture.query("ns.example.test.", Type.A)))
            .getFirst()
            .orElseThrow();
    assertEquals(Rcode.NOERROR, answer[3] & 0xf);
  }
}
