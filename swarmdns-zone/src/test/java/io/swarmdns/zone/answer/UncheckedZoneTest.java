package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.canonical.ZoneDiff;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Type;

/// Zones transferred from other servers are served unchanged, and may violate any of the checks
/// that apply to our own zones. Verifies that every query for such a zone still gets a well-formed
/// response.
class UncheckedZoneTest {
  private static final int ZONES = 50;
  private static final int RECORDS = 14;
  private static final ResponderSettings SETTINGS =
      new ResponderSettings(1232, new byte[] {'n'}, "v", "i", false, 100, null, null);

  private static final String HASH = "0123456789abcdefghijklmnopqrstuv";

  private static final List<String> NAMES =
      List.of(
          "@",
          "a",
          "b",
          "a.b",
          "c.a.b",
          "*",
          "*.a",
          "*.b",
          "x.*.b",
          "ns",
          HASH,
          "x." + HASH,
          "y.x." + HASH);

  private static final List<String> DATA =
      List.of(
          "A 192.0.2.1",
          "CNAME a",
          "CNAME b",
          "CNAME @",
          "CNAME x.a",
          "DNAME a.b",
          "DNAME b",
          "DNAME elsewhere.example.",
          "NS ns",
          "NS ns.elsewhere.example.",
          "DS 1 13 2 0000000000000000000000000000000000000000000000000000000000000000",
          "NSEC a A NS",
          "NSEC3PARAM 1 0 5 aabb",
          "NSEC3 1 1 5 aabb 2vptu5timamqttgl4luu9kg21e0aor3s A",
          "RRSIG A 13 2 60 20300101000000 20200101000000 1 @ AAAA",
          "RRSIG CNAME 13 2 60 20300101000000 20200101000000 1 @ AAAA",
          "MX 10 a",
          "TXT text");

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everyQuestionHasAnAnswer(long seed) {
    var random = new Random(seed);
    for (int i = 0; i < ZONES; i++) {
      var zone = zone(1, random);
      try (var engine = new ResponderFixture(SETTINGS, "t.", zone)) {
        query(engine, zone);
        for (int serial = 2; serial < 5; serial++) {
          var next = zone(serial, random);
          edit(engine.store, next);
          query(engine, next);
        }
      }
    }
  }

  /// Changes the zone's content to `text` with an incremental edit, like an IXFR from a primary
  /// server.
  private static void edit(ZoneStore store, String text) {
    var next = AnswerFixture.build("t.", text);
    try (var now = store.lease(ZoneId.of(next.origin())).orElseThrow()) {
      var changes = ZoneDiff.between(now.get(), next, 1_000).orElseThrow();
      var edited = new HashSet<DomainName>();
      changes.forEach(change -> edited.add(change.owner()));
      var operations = new ArrayList<EditOperation>();
      changes.stream()
          .filter(change -> change.type() != RrType.RRSIG)
          .forEach(
              change -> operations.add(operation(change.owner(), change.type(), change.after())));
      var lookup = new OwnerLookup(store.hasher());
      for (var owner : edited) { // editing an RRset removes its signatures, so set them again
        long node = lookup.find(next, owner);
        var rrsets = new NodeRRsets(next.origin());
        if (node != 0) {
          rrsets.read(node);
        }
        operations.add(
            operation(owner, RrType.RRSIG, node == 0 ? null : rrsets.ofType(RrType.RRSIG)));
      }
      var update = new ZoneChange.Update(next.id(), operations, ZoneChange.Unsigning.NOT_OURS);
      assertInstanceOf(Commit.Done.class, store.commit(List.of(update)), () -> text);
    }
    try (var now = store.lease(ZoneId.of(next.origin())).orElseThrow()) {
      assertEquals(next.digest(), now.get().digest(), () -> text);
    } finally {
      next.release();
    }
  }

  private static EditOperation operation(DomainName owner, int type, @Nullable RRsetData after) {
    return after == null
        ? new EditOperation.DeleteRRset(owner, type)
        : new EditOperation.SetRRset(owner, type, after.ttlSeconds(), after.records());
  }

  private static String zone(int serial, Random random) {
    var zone = new StringBuilder("@ SOA ns hostmaster " + serial + " 3600 600 86400 300\n");
    for (int i = 0; i < RECORDS; i++) {
      zone.append(NAMES.get(random.nextInt(NAMES.size())))
          .append(' ')
          .append(DATA.get(random.nextInt(DATA.size())))
          .append('\n');
    }
    return zone.toString();
  }

  private static void query(ResponderFixture engine, String zone) {
    for (var name : NAMES) {
      query(engine, name.equals("@") ? "t." : name.replace("*", "w") + ".t.", zone);
    }
  }

  private static void query(ResponderFixture engine, String name, String zone) {
    var queries = new ArrayList<byte[]>();
    for (int type : new int[] {Type.A, Type.CNAME, Type.NS, Type.DS, Type.SOA, Type.ANY}) {
      queries.add(ResponderFixture.query(name, type));
      var signed = ResponderFixture.message(name, type);
      queries.add(ResponderFixture.withOpt(signed, new OPTRecord(1232, 0, 0, ExtendedFlags.DO)));
    }
    for (var answer : engine.send(Batch.Transport.UDP, queries)) {
      assertTrue(answer.isPresent(), () -> name + " in\n" + zone);
      var _ = ResponderFixture.parse(answer.get()); // dnsjava must be able to parse the response
    }
  }
}
