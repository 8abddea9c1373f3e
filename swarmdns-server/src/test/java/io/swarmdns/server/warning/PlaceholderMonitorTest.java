package io.swarmdns.server.warning;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.TextSource;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlaceholderMonitorTest {

  private static final DomainName ZONE = DomainName.parse("a.test.");
  private static final String PROBLEM = " is served with a placeholder for its SOA or NS records";
  private static final List<EditOperation> ADD_SERVER =
      List.of(
          new EditOperation.AddRecords(
              ZONE, RrType.NS, 60, List.of(DomainName.parse("ns.test.").wire())));

  private final NameHash hasher = new NameHash(126);
  private final ZoneStore store = new ZoneStore(hasher, ZoneValidator.NONE);
  private final PlaceholderMonitor monitor = new PlaceholderMonitor(new ServedZones(store));

  PlaceholderMonitorTest() {
    monitor.watch(store);
  }

  private void put(DomainName origin, String mname, String server) {
    var text = "@ 60 SOA %s kim 1 7200 900 1209600 60\n@ 60 NS %s\n".formatted(mname, server);
    var loaded =
        new ZoneTextLoader(hasher, InstantSource.system())
            .load(TextSource.of("zone", text), ZoneId.of(origin), _ -> {});
    store.commit(List.of(new ZoneChange.Replace(loaded.version().orElseThrow())));
  }

  private String warning() {
    var warning = monitor.check();
    warning.ifPresent(found -> assertRaised("placeholders", found));
    return warning.map(Problem::message).orElse("");
  }

  @Test
  void theWarningEndsWhenAnUpdateAddsANameServerOrTheZoneIsDeleted() {
    var other = DomainName.parse("b.test.");
    put(ZONE, "ns.test.", Placeholders.NAME);
    put(other, Placeholders.NAME, "ns.test.");
    assertEquals("zone a.test. (and 1 more)" + PROBLEM, warning());

    store.commit(List.of(new ZoneChange.Dynamic(ZoneId.of(ZONE), ADD_SERVER)));
    assertEquals("zone b.test." + PROBLEM, warning());

    store.commit(List.of(new ZoneChange.Remove(ZoneId.of(other))));
    assertEquals("", warning());
  }

  @Test
  void aTransferredChangeKeepsThePlaceholderOfThePrimaryServer() {
    put(ZONE, "ns.test.", Placeholders.NAME);

    store.commit(
        List.of(new ZoneChange.Update(ZoneId.of(ZONE), ADD_SERVER, ZoneChange.Unsigning.NOT_OURS)));

    assertEquals("zone a.test." + PROBLEM, warning());
  }
}
