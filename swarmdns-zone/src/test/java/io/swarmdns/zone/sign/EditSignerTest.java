package io.swarmdns.zone.sign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.canonical.ZonemdCheck;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DigestSigner.Digest;
import io.swarmdns.zone.sign.SigningPlan.Denial;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneSigner;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Verifies that signing a zone incrementally, edit by edit, gives the same result as signing the
/// final zone from scratch.
@Tag("slow")
class EditSignerTest {
  private static final DomainName ORIGIN = DomainName.parse("example.test.");
  private static final DomainName DELEGATION = DomainName.parse("shop.region." + ORIGIN);
  private static final String[] LABELS = {"a", "b", "*", "x0", "\\000", "\\001\\002", "zz"};
  private static final int[] TYPES = {
    RrType.A, RrType.A, RrType.TXT, RrType.NS, RrType.DS, RrType.DNAME, 1234
  };
  private static final int ROUNDS = 300;
  private static final Instant BEGUN = Instant.ofEpochSecond(1_800_000_000L);

  private final NameHash hasher = new NameHash(5);

  /// Returns a fake key that uses the SHA-256 hash of the signed data as the signature.
  private static ZoneKey key(int flags) {
    return new ZoneKey(
        KeyData.of(flags, 13, new byte[] {1, 2, 3}),
        message -> {
          try {
            return MessageDigest.getInstance("SHA-256").digest(message);
          } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
          }
        });
  }

  private SigningPlan plan(Denial denial) {
    return plan(denial, BEGUN);
  }

  private static SigningPlan plan(Denial denial, Instant now) {
    return plan(denial, now, 7);
  }

  private static SigningPlan plan(Denial denial, Instant now, int days) {
    var entry = key(KeyData.ZONE_KEY | KeyData.ENTRY_POINT);
    var zone = key(KeyData.ZONE_KEY);
    var apex =
        Map.of(
            RrType.DNSKEY,
            RRsetData.of(RrType.DNSKEY, 600, List.of(entry.data(), zone.data())),
            RrType.CDNSKEY,
            new RRsetData(600, List.of(entry.data())));
    var times = SignatureTimes.at(now, Duration.ofDays(days), 0);
    return new SigningPlan(apex, List.of(entry), List.of(zone), denial, times);
  }

  private ZoneSigner signer(Denial denial) {
    return _ -> Optional.of(new EditSigner(plan(denial), hasher));
  }

  private ZoneStore store(ZoneSigner signer) {
    var store = new ZoneStore(hasher, ZoneValidator.NONE);
    store.signBy(signer);
    return store;
  }

  private static void commit(ZoneStore store, ZoneChange change) {
    var made = store.commit(List.of(change));
    assertInstanceOf(Commit.Done.class, made, made.toString());
  }

  private static byte[] soa(int serial) {
    return ByteBuffer.allocate(22)
        .position(2)
        .putInt(serial)
        .putInt(0)
        .putInt(0)
        .putInt(9)
        .putInt(60)
        .array();
  }

  private static void add(ZoneBuilder builder, DomainName owner, int type, byte[] data) {
    builder.record(owner.wire(), owner.wireLength(), type, 300, data, 0, data.length, 0);
  }

  private static RRsetEdit edit(Random random) {
    var name = new StringBuilder();
    for (int i = random.nextInt(3); i >= 0; i--) {
      name.append(LABELS[random.nextInt(LABELS.length)]).append('.');
    }
    boolean atApex = random.nextInt(20) == 0;
    var owner = atApex ? ORIGIN : DomainName.parse(name + ORIGIN.toString());
    int type = atApex ? RrType.DNAME : TYPES[random.nextInt(TYPES.length)];
    byte last = (byte) random.nextInt(5);
    byte[] data =
        switch (type) {
          case RrType.NS, RrType.DNAME -> DomainName.parse("ns" + last + ".other.").wire();
          case RrType.TXT -> new byte[] {1, last};
          case RrType.DS -> KeyData.delegation(owner, new byte[] {1, 0, 3, 13, last});
          default -> new byte[] {10, 0, 0, last};
        };
    return random.nextInt(3) > 0
        ? new RRsetEdit(owner, type, 300, List.of(data))
        : RRsetEdit.delete(owner, type);
  }

  /// Returns the zone's records, one line per RRset.
  private static List<String> lines(ZoneStore store) {
    var lines = new ArrayList<String>();
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      var rrsets = new NodeRRsets(ORIGIN);
      var nodes = zone.get().nodes();
      for (long node = nodes.next(); node != 0; node = nodes.next()) {
        rrsets.read(node);
        var owner = NodeNames.absolute(node, ORIGIN);
        for (int i = 0; i < rrsets.count(); i++) {
          var data = rrsets.data(i).records().stream().map(HexFormat.of()::formatHex).toList();
          lines.add(owner + " " + rrsets.type(i) + " " + rrsets.ttlSeconds(i) + " " + data);
        }
      }
    }
    return lines;
  }

  /// Returns a store with the same zone data, signed from scratch.
  private ZoneStore signedFromScratch(ZoneStore edited, ZoneSigner signer) {
    var store = store(signer);
    try (var zone = edited.lease(ZoneId.of(ORIGIN)).orElseThrow();
        var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      var rrsets = new NodeRRsets(ORIGIN);
      var nodes = zone.get().nodes();
      for (long node = nodes.next(); node != 0; node = nodes.next()) {
        rrsets.read(node);
        var owner = NodeNames.absolute(node, ORIGIN);
        for (int i = 0; i < rrsets.count(); i++) {
          int type = rrsets.type(i);
          if (type == RrType.SOA) {
            add(builder, owner, type, soa(zone.get().serial() - 1));
          } else if (!SigningPlan.isOurs(type, owner.equals(ORIGIN))) {
            rrsets.data(i).records().forEach(data -> add(builder, owner, type, data));
          }
        }
      }
      commit(store, new ZoneChange.Replace(builder.build()));
    }
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), true));
    return store;
  }

  @ParameterizedTest
  @EnumSource(Denial.class)
  void editsAreSignedAsTheWholeZoneIs(Denial denial) {
    var signer = signer(denial);
    var random = new Random(denial.name().length());
    var store = store(signer);
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      add(builder, ORIGIN, RrType.SOA, soa(1));
      add(builder, ORIGIN, RrType.NS, DomainName.parse("ns.other.").wire());
      commit(store, new ZoneChange.Replace(builder.build()));
    }
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), true));
    for (int round = 0; round < ROUNDS; round++) {
      var edits = new ArrayList<RRsetEdit>();
      for (int i = random.nextInt(random.nextInt(10) == 0 ? 40 : 3); i >= 0; i--) {
        var edit = edit(random);
        edits.removeIf(e -> e.owner().equals(edit.owner()) && e.type() == edit.type());
        edits.add(edit);
      }
      commit(store, new ZoneChange.Edit(ZoneId.of(ORIGIN), edits));
      if (random.nextInt(40) == 0) {
        store.fold(ZoneId.of(ORIGIN));
      }
      assertEquals(
          String.join("\n", lines(signedFromScratch(store, signer))),
          String.join("\n", lines(store)),
          "round " + round + " " + edits);
    }
    assertTrue(lines(store).size() > 50, "the zone is too small for a meaningful test");
    assertEquals(lines(store), lines(signedAsImage(store, denial)));
  }

  private ZoneStore digested(Digest digest) {
    var plan = plan(Denial.NSEC);
    var store = store(_ -> Optional.of(new DigestSigner(new EditSigner(plan, hasher), digest)));
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      add(builder, ORIGIN, RrType.SOA, soa(1));
      add(builder, ORIGIN, RrType.NS, DomainName.parse("ns.other.").wire());
      commit(store, new ZoneChange.Replace(builder.build()));
    }
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), true));
    assertEquals(Optional.empty(), digestProblem(store));
    return store;
  }

  private static Optional<String> digestProblem(ZoneStore store) {
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      return ZonemdCheck.problem(zone.get(), List.of());
    }
  }

  @Test
  void theDigestIsRightAfterEachEdit() {
    var store = digested(Digest.WITH_EDITS);
    var random = new Random(8976);
    for (int round = 0; round < ROUNDS; round++) {
      var edit = edit(random);
      commit(store, new ZoneChange.Edit(ZoneId.of(ORIGIN), List.of(edit)));
      assertEquals(Optional.empty(), digestProblem(store), "round " + round + " " + edit);
    }
    var before = lines(store);
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), false));
    assertEquals(before, lines(store), "the zone changed although no signature was due");
  }

  @Test
  void anEditRemovesTheZonemdOfALargeZoneUntilRecomputed() {
    var store = digested(Digest.LATER);
    var owner = DomainName.parse("a." + ORIGIN);
    commit(
        store,
        new ZoneChange.Edit(
            ZoneId.of(ORIGIN), List.of(new RRsetEdit(owner, RrType.A, 300, List.of(new byte[4])))));
    assertEquals(Optional.of("the zone has no ZONEMD record"), digestProblem(store));
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(owner), false));
    assertEquals(Optional.of("the zone has no ZONEMD record"), digestProblem(store));
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), false));
    assertEquals(Optional.empty(), digestProblem(store));
  }

  /// Returns a store with the same zone, including its signatures, after a pass through
  /// [WholeSigner].
  private ZoneStore signedAsImage(ZoneStore edited, Denial denial) {
    var store = new ZoneStore(hasher, ZoneValidator.NONE);
    try (var zone = edited.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      var version = zone.get();
      var image = WholeSigner.sign(version, version.serial(), plan(denial), hasher, Runnable::run);
      commit(store, new ZoneChange.Replace(image));
    }
    return store;
  }

  private List<DomainName> due(ZoneStore store, Denial denial) {
    return due(store, plan(denial));
  }

  private static List<DomainName> due(ZoneStore store, SigningPlan plan) {
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      return DueSignatures.in(zone.get(), plan, 100).names();
    }
  }

  /// The NSEC3 records have owner names below the apex, but the DNAME does not occlude them.
  @Test
  void proofsAreRenewedWhereTheApexHasADname() {
    var store = store(signer(Denial.NSEC3));
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      add(builder, ORIGIN, RrType.SOA, soa(1));
      add(builder, ORIGIN, RrType.NS, DomainName.parse("ns.other.").wire());
      add(builder, ORIGIN, RrType.DNAME, DomainName.parse("other.").wire());
      commit(store, new ZoneChange.Replace(builder.build()));
    }
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), true));
    assertEquals(List.of(), due(store, Denial.NSEC3));
    assertEquals(2, due(store, plan(Denial.NSEC3, BEGUN.plus(Duration.ofDays(30)))).size());
  }

  /// RFC 9077 §3. The rest of the chain gets the new TTL later, because the chain may be long.
  @ParameterizedTest
  @EnumSource(Denial.class)
  void theChainTtlFollowsTheCurrentSoa(Denial denial) {
    var signer = signer(denial);
    var store = store(signer);
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      add(builder, ORIGIN, RrType.SOA, soa(1));
      add(builder, ORIGIN, RrType.NS, DomainName.parse("ns.other.").wire());
      for (var label : LABELS) {
        add(builder, DomainName.parse(label + "." + ORIGIN), RrType.A, new byte[4]);
      }
      commit(store, new ZoneChange.Replace(builder.build()));
    }
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), true));
    assertEquals(List.of(), due(store, denial));
    var soa = new RRsetEdit(ORIGIN, RrType.SOA, 30, List.of(soa(9)));
    commit(store, new ZoneChange.Edit(ZoneId.of(ORIGIN), List.of(soa)));
    assertTrue(due(store, denial).size() >= LABELS.length - 1);
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), due(store, denial), false));
    assertEquals(List.of(), due(store, denial));
    assertEquals(lines(store), lines(signedAsImage(store, denial)));
  }

  /// Only a CDS record at the apex refers to the zone's own keys and is signed like the DNSKEY
  /// RRset.
  @Test
  void keyRecordsBelowTheApexAreOrdinaryData() {
    var store = store(signer(Denial.NSEC));
    var name = DomainName.parse("a." + ORIGIN);
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      add(builder, ORIGIN, RrType.SOA, soa(1));
      add(builder, ORIGIN, RrType.NS, DomainName.parse("ns.other.").wire());
      add(builder, name, RrType.CDS, new byte[] {0, 1, 13, 2, 1});
      commit(store, new ZoneChange.Replace(builder.build()));
    }
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), true));
    var zoneKey = key(KeyData.ZONE_KEY);
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      var rrsets = new NodeRRsets(ORIGIN);
      rrsets.read(new OwnerLookup(hasher).find(zone.get(), name));
      var signatures = Objects.requireNonNull(rrsets.ofType(RrType.RRSIG)).records();
      assertTrue(signatures.stream().allMatch(each -> Signature.isBy(each, zoneKey)));
    }
    assertEquals(List.of(), due(store, Denial.NSEC));
  }

  /// If no signature is due for renewal, the serial does not change.
  @ParameterizedTest
  @EnumSource(Denial.class)
  void freshSignaturesAreKept(Denial denial) {
    var store = store(signer(denial));
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      add(builder, ORIGIN, RrType.SOA, soa(1));
      add(builder, ORIGIN, RrType.NS, DomainName.parse("ns.other.").wire());
      add(builder, DomainName.parse("a." + ORIGIN), RrType.A, new byte[4]);
      commit(store, new ZoneChange.Replace(builder.build()));
    }
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), true));
    var before = lines(store);
    commit(
        store,
        new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(DomainName.parse("a." + ORIGIN)), false));
    assertEquals(before, lines(store));
  }

  /// The SOA signature can be the only one due if the last edit used a shorter validity period than
  /// the rest of the zone.
  @ParameterizedTest
  @EnumSource(Denial.class)
  void theSignatureOfTheSoaAloneIsRenewed(Denial denial) {
    var now = new AtomicReference<>(plan(denial, BEGUN, 60));
    var store = store(_ -> Optional.of(new EditSigner(now.get(), hasher)));
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      add(builder, ORIGIN, RrType.SOA, soa(1));
      add(builder, ORIGIN, RrType.NS, DomainName.parse("ns.other.").wire());
      commit(store, new ZoneChange.Replace(builder.build()));
    }
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), true));
    now.set(plan(denial, BEGUN, 7));
    var raised = new RRsetEdit(ORIGIN, RrType.SOA, 300, List.of(soa(100)));
    commit(store, new ZoneChange.Edit(ZoneId.of(ORIGIN), List.of(raised)));
    now.set(plan(denial, BEGUN.plus(Duration.ofDays(10)), 7));
    var due = due(store, now.get());
    assertEquals(List.of(ORIGIN), due);
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), due, false));
    assertEquals(List.of(), due(store, now.get()));
  }

  /// Signs only the changes at the apex, and leaves the rest of the chain unchanged.
  private record ApexSigner(EditSigner signer) implements ZoneSigner.Signing {
    @Override
    public boolean hasBegun(ZoneVersion zone) {
      return signer.hasBegun(zone);
    }

    @Override
    public boolean isOurs(int type, boolean atApex) {
      return signer.isOurs(type, atApex);
    }

    @Override
    public List<RRsetEdit> apex(DomainName origin, boolean begins) {
      return signer.apex(origin, begins);
    }

    @Override
    public List<RRsetEdit> begin(ZoneVersion zone) {
      return signer.begin(zone);
    }

    @Override
    public List<RRsetEdit> complete(
        ZoneVersion base, ZoneVersion next, Collection<DomainName> touched) {
      return signer.complete(base, next, List.of(ORIGIN));
    }
  }

  /// An opt-out zone as BIND signs it: the empty non-terminal above an insecure delegation has no
  /// NSEC3 record (RFC 5155 §7.1).
  private ZoneStore optOutZone() {
    var store = store(signer(Denial.NSEC3_OPT_OUT));
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      add(builder, ORIGIN, RrType.SOA, soa(1));
      add(builder, ORIGIN, RrType.NS, DomainName.parse("ns.other.").wire());
      commit(store, new ZoneChange.Replace(builder.build()));
    }
    commit(store, new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), true));
    store.signBy(
        _ -> Optional.of(new ApexSigner(new EditSigner(plan(Denial.NSEC3_OPT_OUT), hasher))));
    var delegation =
        new RRsetEdit(DELEGATION, RrType.NS, 300, List.of(DomainName.parse("ns.other.").wire()));
    commit(store, new ZoneChange.Edit(ZoneId.of(ORIGIN), List.of(delegation)));
    store.signBy(signer(Denial.NSEC3_OPT_OUT));
    return store;
  }

  private void isSignedAsAWholeAfter(RRsetEdit edit) {
    var store = optOutZone();
    commit(store, new ZoneChange.Edit(ZoneId.of(ORIGIN), List.of(edit)));
    assertEquals(lines(signedAsImage(store, Denial.NSEC3_OPT_OUT)), lines(store));
  }

  @Test
  void anEmptyNonTerminalWithoutALinkCanBeRemoved() {
    isSignedAsAWholeAfter(RRsetEdit.delete(DELEGATION, RrType.NS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"region.", "www.region.", "a.b.region."})
  void anEmptyNonTerminalWithoutALinkGetsOneWithSignedData(String name) {
    isSignedAsAWholeAfter(
        new RRsetEdit(DomainName.parse(name + ORIGIN), RrType.A, 300, List.of(new byte[4])));
  }
}
