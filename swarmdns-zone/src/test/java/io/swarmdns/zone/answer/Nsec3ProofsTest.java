package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.DenialChains;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Checks that prefetching and caching never change an NSEC3 proof.
class Nsec3ProofsTest {
  private static final String ORIGIN = "example.test.";
  private static final String ZONE =
      SignedZone.nsec3OptOut(
          ORIGIN,
          """
          @ SOA ns hostmaster 1 3600 600 86400 300
          @ NS ns
          ns A 192.0.2.1
          alias CNAME missing.ns
          *.wild A 192.0.2.3
          sub.deep NS ns
          """);

  /// Adds an NSEC3 record with a random hash to the zone `example.test` of [SignedZone].
  static void addRandomLink(ZoneStore store, Random random) {
    var origin = DomainName.parse(ORIGIN);
    byte[] hash = new byte[Nsec3Hasher.BYTES];
    random.nextBytes(hash);
    byte[] rdata = HexFormat.of().parseHex("01010001015a14" + "00".repeat(hash.length));
    var edit =
        new RRsetEdit(DenialChains.nsec3Owner(origin, hash), RrType.NSEC3, 300, List.of(rdata));
    // Without a signature for the new SOA record, the zone would count as unsigned.
    var zone = Objects.requireNonNull(store.current().get(ZoneId.of(origin)));
    int serial = zone.current().serial() + 1;
    var soa = apexEdit(RrType.SOA, "0000%08x".formatted(serial) + "00000e10".repeat(4));
    var signature =
        apexEdit(
            RrType.RRSIG,
            "00060d020000012c"
                + "7f000000"
                + "%08x".formatted(serial)
                + "0001"
                + HexFormat.of().formatHex(origin.wire())
                + "00".repeat(64));
    var commit =
        store.commit(
            List.of(new ZoneChange.Edit(ZoneId.of(origin), List.of(edit, soa, signature))));
    assertFalse(commit instanceof Commit.Refused, commit::toString);
    assertTrue(zone.current().isSigned());
  }

  private static RRsetEdit apexEdit(int type, String hex) {
    return new RRsetEdit(
        DomainName.parse(ORIGIN), type, 300, List.of(HexFormat.of().parseHex(hex)));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aBatchAfterAnEditEqualsSingleAnswersOfANewResponderAfterCompaction(long seed) {
    var random = new Random(seed);
    var queries = new ArrayList<byte[]>();
    for (var name :
        List.of(
            "", "x.", "ns.", "y.x.ns.", "alias.", "x.wild.", "deep.", "x.deep.", "x.sub.deep.")) {
      for (int type : List.of(Type.A, Type.MX, Type.DS, Type.ANY)) {
        queries.add(
            ResponderFixture.withOpt(
                ResponderFixture.message(name + ORIGIN, type),
                new OPTRecord(1232, 0, 0, ExtendedFlags.DO)));
      }
    }
    var proofOwners = new HashSet<Name>();
    try (var running = new ResponderFixture(ResponderSettings.DEFAULT, ORIGIN, ZONE)) {
      for (int round = 0; round < 30; round++) {
        addRandomLink(running.store, random);
        var _ = running.send(Batch.Transport.UDP, queries); // fills the cache
        addRandomLink(running.store, random);
        var answers = running.send(Batch.Transport.UDP, queries);
        running.store.fold(ZoneId.ofOrigin(ORIGIN));
        try (var fresh =
            new ResponderFixture(
                ResponderSettings.DEFAULT, running.store, new ServedZones(running.store))) {
          for (int i = 0; i < queries.size(); i++) {
            var expected = fresh.send(queries.get(i)).orElseThrow();
            assertEquals(
                expected.toString(),
                ResponderFixture.parse(answers.get(i).orElseThrow()).toString());
            expected
                .getSection(Section.AUTHORITY)
                .forEach(record -> proofOwners.add(record.getName()));
          }
        }
      }
    }
    assertTrue(proofOwners.size() > 15, "the edits have not changed the proofs: " + proofOwners);
  }
}
