package io.swarmdns.zone.answer;

import static io.swarmdns.zone.answer.SteeringFixture.ORIGIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.TextRefused;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Verifies that provisional data is neither served nor denied.
final class WithheldAnswersTest {
  @AutoClose private final SteeringFixture zone = new SteeringFixture();

  private static DomainName name(String relative) {
    return relative.equals("@") ? ORIGIN : SteeringFixture.name(relative);
  }

  private void set(String owner, int type, String data) throws TextRefused {
    zone.commit(
        new ZoneChange.Update(
            ZoneId.of(ORIGIN),
            List.of(
                new EditOperation.SetRRset(
                    name(owner), type, 60, List.of(RecordTexts.parse(type, data, ORIGIN))))));
  }

  private String query(String owner, int type) {
    var response =
        zone.responder.send(ResponderFixture.query(name(owner).toString(), type)).orElseThrow();
    return (Rcode.string(response.getRcode()) + " " + SteeringFixture.answer(response)).strip();
  }

  @Test
  void anUnresolvedAliasFailsUntilItHasAddresses() throws Exception {
    set("*.eu", Type.A, "192.0.2.200");
    for (var owner : List.of("@", "www", "pay.eu", "a.b", "*.static")) {
      set(owner, RrType.ALIAS, "lb.example.net.");
    }
    zone.store.fold(ZoneId.of(ORIGIN));
    for (var owner : List.of("@", "www", "pay.eu", "a.b", "b", "x.y.static")) {
      assertEquals("SERVFAIL", query(owner, Type.A), owner);
    }
    assertEquals("NOERROR www.example.test.", query("alias", Type.A));
    assertEquals("NOERROR 10 www.example.test.", query("@", Type.MX));
    assertEquals("NOERROR 192.0.2.200", query("other.eu", Type.A));
    assertEquals("NXDOMAIN", query("other", Type.A));
    zone.commit(
        new ZoneChange.Update(
            ZoneId.of(ORIGIN),
            List.of(
                new EditOperation.DeleteName(name("a.b")),
                new EditOperation.Derive(
                    name("www"),
                    source ->
                        Optional.of(
                            Derivation.addresses(
                                source, 60, List.of(new Target("192.0.2.1").rdata())))))));
    assertEquals(
        List.of("NOERROR 192.0.2.1", "NOERROR", "NXDOMAIN"),
        List.of(query("www", Type.A), query("www", Type.AAAA), query("b", Type.A)));
  }

  @Test
  void aFixedRecordBesideAnUnresolvedAliasIsServed() throws Exception {
    set("static", RrType.ALIAS, "lb.example.net.");
    assertEquals("NOERROR 192.0.2.80", query("static", Type.A));
    assertEquals("SERVFAIL", query("static", Type.AAAA));
  }

  @Test
  void thePlaceholderNameServerIsNeverServed() throws Exception {
    set("@", Type.NS, Placeholders.NAME);
    assertEquals("NOERROR", query("@", Type.NS));
    assertFalse(query("@", Type.ANY).contains("placeholder"));
    zone.sign(SigningPlan.Denial.NSEC);
    assertEquals("SERVFAIL", query("@", Type.NS));
    set("@", Type.NS, "ns");
    assertEquals("NOERROR ns.example.test.", query("@", Type.NS));
  }

  @Test
  void onlyTheNewPlaceholderSuspendsAZone() throws Exception {
    set("@", Type.SOA, Placeholders.SUSPENDED + " h 2 1 1 9 1");
    assertEquals("REFUSED", query("static", Type.A));
    set("@", Type.SOA, Placeholders.NAME + " h 3 1 1 9 1");
    assertEquals("NOERROR 192.0.2.80", query("static", Type.A));
  }
}
