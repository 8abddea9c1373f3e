package io.swarmdns.server.signing;

import io.swarmdns.testkit.zone.Labels;
import io.swarmdns.testkit.zone.TestZone;
import io.swarmdns.testkit.zone.ZoneGenerator;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DueSignatures;
import io.swarmdns.zone.sign.EditSigner;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.sign.WholeSigner;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.xbill.DNS.Type;

/// A random zone that is signed and then edited at random. The same seed produces the same zone and
/// edits.
///
/// The RRsets that edits add come from other random zones with the same origin.
final class RandomSignedZone {
  private static final int DUE_MAX = 50;

  private final DomainName origin;
  private final long seed;
  private final SplittableRandom random;
  private final KeyPool keys;
  private final ZoneStore store;
  private SigningPlan plan;
  private int committed;
  private int refused;

  RandomSignedZone(long seed, DomainName origin, KeyPool keys, NameHash hasher) {
    this.origin = origin;
    this.seed = seed;
    this.keys = keys;
    random = new SplittableRandom(seed);
    plan = RandomSigningPlan.make(origin, keys, random);
    store = new ZoneStore(hasher, new ZoneChecks(hasher));
    commit(new ZoneChange.Replace(random(seed)));
    store.signBy(_ -> Optional.of(new EditSigner(plan, hasher)));
    signInitially();
  }

  DomainName origin() {
    return origin;
  }

  SigningPlan plan() {
    return plan;
  }

  ZoneStore store() {
    return store;
  }

  /// Describes the numbers of committed and rejected edits.
  String edits() {
    return committed + " edits committed, " + refused + " rejected";
  }

  @Override
  public String toString() {
    return origin + " seed " + seed + " " + plan.denial() + " " + plan.keySigners().size();
  }

  /// Generates a random zone, and removes the records that signing creates.
  private ZoneVersion random(long ofSeed) {
    var zone = ZoneGenerator.family(ofSeed, Labels.name(origin.toString())).getFirst();
    var data =
        zone.records().stream()
            .filter(
                record -> !SigningPlan.isOurs(record.getType(), record.getType() == Type.DNSKEY))
            .toList();
    return loaded(new TestZone(ofSeed, zone.origin(), zone.signing(), data).text());
  }

  private ZoneVersion loaded(String text) {
    var loaded =
        new ZoneTextLoader(store.hasher(), InstantSource.system())
            .load(TextSource.of("seed " + seed, text), ZoneId.of(origin), _ -> {});
    return loaded
        .version()
        .orElseThrow(() -> new AssertionError(seed + " " + loaded.problems().list()));
  }

  /// Returns a new store that contains the current zone, loaded from its zone file text.
  ZoneStore reloaded() {
    var other = new ZoneStore(store.hasher(), ZoneValidator.NONE);
    other.commit(List.of(new ZoneChange.Replace(loaded(content().text()))));
    return other;
  }

  private Commit commit(ZoneChange change) {
    return store.commit(List.of(change));
  }

  private void commitOrFail(ZoneChange change) {
    if (commit(change) instanceof Commit.Refused(var refusal)) {
      throw new AssertionError(this + ": " + refusal);
    }
  }

  /// Signs the whole zone by one of two methods, chosen at random: the one for small zones or the
  /// one for large zones.
  private void signInitially() {
    if (random.nextBoolean()) {
      commitOrFail(new ZoneChange.Sign(ZoneId.of(origin), List.of(), /* isAnew= */ true));
    } else {
      commitOrFail(new ZoneChange.Replace(fullyResigned()));
    }
  }

  /// Returns a new image of the zone, signed from scratch.
  private ZoneVersion fullyResigned() {
    try (var zone = store.lease(ZoneId.of(origin)).orElseThrow()) {
      var version = zone.get();
      return WholeSigner.sign(version, version.serial(), plan, store.hasher(), Runnable::run);
    }
  }

  ZoneRRsets content() {
    try (var zone = store.lease(ZoneId.of(origin)).orElseThrow()) {
      return ZoneRRsets.of(zone.get());
    }
  }

  ZoneRRsets fullyResignedContent() {
    var zone = fullyResigned();
    try {
      return ZoneRRsets.of(zone);
    } finally {
      zone.release();
    }
  }

  /// Applies a sequence of random edits, mixed with compactions, key changes and changes of the
  /// NSEC or NSEC3 chain.
  void edit(int edits) {
    var other = random(random.nextLong());
    var donor = ZoneRRsets.of(other).unsigned().rrsets();
    other.release();
    for (int i = 0; i < edits; i++) {
      switch (random.nextInt(40)) {
        case 0 -> store.fold(ZoneId.of(origin));
        case 1 -> rollKeys();
        case 2 -> replaceChain();
        default -> editOnce(donor);
      }
    }
    resignDue();
  }

  private void editOnce(List<RRsetEdit> donor) {
    var present = content().unsigned().rrsets();
    var edits = new HashMap<String, RRsetEdit>();
    int count = 1 + random.nextInt(random.nextInt(10) == 0 ? 40 : 3);
    for (int i = 0; i < count; i++) {
      for (var edit : randomEdits(present, donor)) {
        edits.put(edit.owner() + " " + edit.type(), edit);
      }
    }
    removeOrphanDs(present, edits);
    if (commit(new ZoneChange.Edit(ZoneId.of(origin), List.copyOf(edits.values())))
        instanceof Commit.Done) {
      committed++;
    } else {
      refused++;
    }
  }

  /// Deletes DS records at names without a delegation, because BIND's signer rejects zones that
  /// contain them.
  private static void removeOrphanDs(List<RRsetEdit> present, Map<String, RRsetEdit> edits) {
    var next = new HashMap<String, RRsetEdit>();
    present.forEach(each -> next.put(each.owner() + " " + each.type(), each));
    next.putAll(edits);
    next.forEach((key, rrset) -> {
      var servers = next.get(rrset.owner() + " " + RrType.NS);
      if (rrset.type() == RrType.DS && (servers == null || servers.records().isEmpty())) {
        edits.put(key, RRsetEdit.delete(rrset.owner(), RrType.DS));
      }
    });
  }

  private List<RRsetEdit> randomEdits(List<RRsetEdit> present, List<RRsetEdit> donor) {
    var there = present.get(random.nextInt(present.size()));
    return switch (random.nextInt(20)) {
      case 0, 1, 2, 3 -> removed(there);
      case 4, 5 ->
          present.stream()
              .filter(each -> each.owner().equals(there.owner()))
              .flatMap(each -> removed(each).stream())
              .toList();
      case 6 -> List.of(withTtl(there, random.nextInt(3) * 300));
      case 7 -> List.of(withMinimum(present, random.nextInt(3) * 300));
      default -> added(donor.get(random.nextInt(donor.size())));
    };
  }

  private static boolean isSoa(RRsetEdit rrset) {
    return rrset.type() == RrType.SOA;
  }

  private static List<RRsetEdit> removed(RRsetEdit rrset) {
    return isSoa(rrset) ? List.of() : List.of(RRsetEdit.delete(rrset.owner(), rrset.type()));
  }

  private static List<RRsetEdit> added(RRsetEdit rrset) {
    return isSoa(rrset) ? List.of() : List.of(rrset);
  }

  private static RRsetEdit withTtl(RRsetEdit rrset, int seconds) {
    var records = isSoa(rrset) ? List.of(incrementedSoa(rrset)) : rrset.records();
    return new RRsetEdit(rrset.owner(), rrset.type(), seconds, records);
  }

  /// Returns the SOA record with a different MINIMUM, which is the TTL of negative answers (RFC
  /// 2308 §4).
  private static RRsetEdit withMinimum(List<RRsetEdit> present, int seconds) {
    var soa = present.stream().filter(RandomSignedZone::isSoa).findFirst().orElseThrow();
    byte[] data = incrementedSoa(soa);
    ByteBuffer.wrap(data).putInt(data.length - 4, seconds);
    return new RRsetEdit(soa.owner(), soa.type(), soa.ttlSeconds(), List.of(data));
  }

  private static byte[] incrementedSoa(RRsetEdit soa) {
    byte[] data = soa.records().getFirst().clone();
    var numbers = ByteBuffer.wrap(data);
    return numbers.putInt(data.length - 20, numbers.getInt(data.length - 20) + 1).array();
  }

  /// Switches to other keys, possibly of another algorithm.
  private void rollKeys() {
    plan = RandomSigningPlan.with(plan.denial(), RandomSigningPlan.make(origin, keys, random));
    resignDue();
  }

  /// Renews the signatures that are due, in batches of names, as a node does periodically.
  private void resignDue() {
    var due = due();
    while (!due.isEmpty()) {
      commitOrFail(new ZoneChange.Sign(ZoneId.of(origin), due, /* isAnew= */ false));
      due = due();
    }
  }

  private List<DomainName> due() {
    try (var zone = store.lease(ZoneId.of(origin)).orElseThrow()) {
      return DueSignatures.in(zone.get(), plan, DUE_MAX).names();
    }
  }

  private void replaceChain() {
    plan = RandomSigningPlan.with(RandomSigningPlan.denial(random), plan);
    signInitially();
  }
}
