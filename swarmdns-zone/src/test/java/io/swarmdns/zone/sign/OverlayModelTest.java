package io.swarmdns.zone.sign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan.Denial;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayBuilder;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Edits a base zone and its overlays at random, and compares each overlay with a model: the base
/// zone plus the overrides, minus the conflicting RRsets of the base zone.
class OverlayModelTest {
  private static final DomainName ORIGIN = DomainName.parse("example.test.");
  private static final ZoneId BASE = ZoneId.of(ORIGIN);
  private static final List<ZoneId> OVERLAYS =
      List.of(new ZoneId(ORIGIN, "lab"), new ZoneId(ORIGIN, "office"));
  private static final String[] LABELS = {"a", "b", "c"};
  private static final int[] TYPES = {
    RrType.A, RrType.A, RrType.TXT, RrType.TXT, RrType.CNAME, RrType.NS, RrType.DNAME
  };
  private static final int ROUNDS = Integer.getInteger("overlay.rounds", 150);
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000L);

  private final NameHash hasher = new NameHash(5);
  private final ZoneStore store = new ZoneStore(hasher, new ZoneChecks(hasher));

  /// Has the same base zone without overlays.
  private final ZoneStore alone = new ZoneStore(hasher, new ZoneChecks(hasher));

  private final List<ZoneId> outdated = new ArrayList<>();

  /// The RDATA in hexadecimal, for each RRset below the apex.
  private final Map<Key, String> base = new HashMap<>();

  /// An empty value hides the RRset.
  private final Map<ZoneId, Map<Key, Optional<String>>> overrides = new HashMap<>();

  private record Key(DomainName owner, int type) {}

  @ParameterizedTest
  @CsvSource({"1,", "2,", "3,NSEC", "4,NSEC3", "5,NSEC3_OPT_OUT"})
  void eachOverlayIsItsBaseZonePlusItsOverrides(long seed, @Nullable Denial denial) {
    var plan = Optional.ofNullable(denial).map(OverlayModelTest::plan);
    create(plan);
    var random = new Random(seed);
    for (int round = 0; round < ROUNDS; round++) {
      var context = "seed " + seed + ", round " + round;
      var key = new Key(name(random), TYPES[random.nextInt(TYPES.length)]);
      if (random.nextBoolean()) {
        editBase(key, random, context);
      } else {
        editOverlay(OVERLAYS.get(random.nextInt(OVERLAYS.size())), key, random);
      }
      for (var overlay : OVERLAYS) {
        assertEquals(expected(overlay), read(overlay, OverlayModelTest::content), context);
        if (plan.isPresent()) {
          assertEquals(List.of(), read(overlay, OverlayModelTest::problems), context);
        }
      }
      assertEquals(List.of(), outdated, context);
      if (round % 10 == 0) {
        OVERLAYS.forEach(overlay -> assertRebuildChangesNothing(overlay, plan, context));
      }
    }
  }

  private void create(Optional<SigningPlan> plan) {
    for (var each : List.of(store, alone)) {
      each.signBy(_ -> plan.map(it -> new EditSigner(it, hasher)));
      assertTrue(commit(each, new ZoneChange.Create(apexOnly(BASE))));
      assertTrue(commit(each, new ZoneChange.Sign(BASE, List.of(), true)));
    }
    for (var overlay : OVERLAYS) {
      var empty = apexOnly(overlay);
      OverlayBuilder.mark(empty);
      var created = store.commit(List.of(new ZoneChange.Create(build(empty, plan))));
      assertInstanceOf(Commit.Done.class, created);
      empty.release();
      overrides.put(overlay, new HashMap<>());
    }
    store.overlays().onOutdated(outdated::add);
  }

  private ZoneVersion build(ZoneVersion overlay, Optional<SigningPlan> plan) {
    return read(
        BASE,
        zone -> {
          var built = new OverlayBuilder(zone, overlay, hasher).build(overlay.serial());
          if (plan.isEmpty()) {
            return built;
          }
          var signed = WholeSigner.signOverlay(built, zone, plan.get(), hasher, Runnable::run);
          built.release();
          return signed;
        });
  }

  /// The test's signatures are deterministic, so the digests must be equal.
  private void assertRebuildChangesNothing(ZoneId id, Optional<SigningPlan> plan, String context) {
    var rebuilt = read(id, overlay -> build(overlay, plan));
    assertEquals(read(id, ZoneVersion::digest), rebuilt.digest(), context);
    rebuilt.release();
  }

  private void editBase(Key key, Random random, String context) {
    var data = random.nextInt(5) < 3 ? Optional.of(rdata(key, random)) : Optional.<String>empty();
    var change = change(BASE, key, data);
    boolean isAccepted = commit(alone, change);
    assertEquals(isAccepted, commit(store, change), context);
    if (isAccepted) {
      data.ifPresentOrElse(it -> base.put(key, it), () -> base.remove(key));
    }
  }

  private void editOverlay(ZoneId overlay, Key key, Random random) {
    var own = overridesOf(overlay);
    switch (random.nextInt(3)) {
      case 0 -> {
        var data = Optional.of(rdata(key, random));
        if (commit(store, change(overlay, key, data))) {
          own.put(key, data);
        } else {
          assertTrue(own.size() > 0, "only an override can conflict with " + key);
        }
      }
      case 1 -> {
        boolean isServed = expected(overlay).containsKey(key);
        assertTrue(commit(store, change(overlay, key, Optional.empty())));
        if (isServed && base.containsKey(key)) {
          own.put(key, Optional.empty());
        } else if (isServed) {
          own.remove(key);
        }
      }
      default -> {
        var reset = new Key(key.owner, NoteKind.OVERRIDE.on(key.type));
        assertTrue(commit(store, change(overlay, reset, Optional.empty())));
        own.remove(key);
      }
    }
  }

  private Map<Key, Optional<String>> overridesOf(ZoneId overlay) {
    return overrides.getOrDefault(overlay, Map.of());
  }

  private Map<Key, String> expected(ZoneId overlay) {
    var own = new HashMap<Key, String>();
    overridesOf(overlay).forEach((key, data) -> data.ifPresent(it -> own.put(key, it)));
    var expected = new HashMap<>(own);
    base.forEach((key, data) -> {
      if (!overridesOf(overlay).containsKey(key)
          && own.keySet().stream().noneMatch(it -> conflict(it, key))) {
        expected.put(key, data);
      }
    });
    return expected;
  }

  private static boolean conflict(Key own, Key inherited) {
    boolean isCnameConflict =
        own.owner.equals(inherited.owner)
            && (own.type == RrType.CNAME || inherited.type == RrType.CNAME);
    boolean mayBeGlue = own.type == RrType.NS && inherited.type == RrType.A;
    return isCnameConflict || occludes(inherited, own) || occludes(own, inherited) && !mayBeGlue;
  }

  private static boolean occludes(Key cut, Key other) {
    return other.owner.isAtOrBelow(cut.owner)
        && (cut.type == RrType.NS || cut.type == RrType.DNAME && !other.owner.equals(cut.owner));
  }

  private static DomainName name(Random random) {
    var name = new StringBuilder();
    for (int i = random.nextInt(2); i >= 0; i--) {
      name.append(LABELS[random.nextInt(LABELS.length)]).append('.');
    }
    return DomainName.parse(name + ORIGIN.toString());
  }

  private static String rdata(Key key, Random random) {
    byte last = (byte) random.nextInt(3);
    return HexFormat.of()
        .formatHex(
            switch (key.type) {
              case RrType.A -> new byte[] {10, 0, 0, last};
              case RrType.TXT -> new byte[] {1, (byte) ('a' + last)};
              default -> DomainName.parse("n" + last + ".other.").wire();
            });
  }

  private static ZoneChange change(ZoneId zone, Key key, Optional<String> data) {
    EditOperation operation =
        data.isEmpty()
            ? new EditOperation.DeleteRRset(key.owner, key.type)
            : new EditOperation.SetRRset(
                key.owner, key.type, 300, List.of(HexFormat.of().parseHex(data.get())));
    return new ZoneChange.Authored(zone, List.of(operation));
  }

  private static boolean commit(ZoneStore store, ZoneChange change) {
    if (store.propose(List.of(change), List.of()) instanceof Proposal proposal) {
      store.publish(proposal);
      return true;
    }
    return false;
  }

  private <T> T read(ZoneId id, Function<ZoneVersion, T> reader) {
    try (var zone = store.lease(id).orElseThrow()) {
      return reader.apply(zone.get());
    }
  }

  private static Map<Key, String> content(ZoneVersion zone) {
    var content = new HashMap<Key, String>();
    var rrsets = new NodeRRsets(ORIGIN);
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      rrsets.read(node);
      var owner = NodeNames.absolute(node, ORIGIN);
      for (int i = 0; i < rrsets.count(); i++) {
        if (!owner.equals(ORIGIN) && !SigningPlan.isOurs(rrsets.type(i), false)) {
          var rdata = HexFormat.of().formatHex(rrsets.data(i).records().getFirst());
          content.put(new Key(owner, rrsets.type(i)), rdata);
        }
      }
    }
    return content;
  }

  private static List<String> problems(ZoneVersion zone) {
    SignatureVerifier verifier = (_, message, signature) -> Arrays.equals(hash(message), signature);
    return new DnssecValidator(verifier, NOW, Integer.MAX_VALUE).validate(zone).problems();
  }

  private ZoneVersion apexOnly(ZoneId zone) {
    byte[] soa = ByteBuffer.allocate(22).putInt(2, 1).putInt(14, 9).putInt(18, 60).array();
    byte[] server = DomainName.parse("ns.other.").wire();
    try (var builder = new ZoneBuilder(zone, hasher)) {
      builder.record(ORIGIN.wire(), ORIGIN.wireLength(), RrType.SOA, 300, soa, 0, soa.length, 0);
      builder.record(
          ORIGIN.wire(), ORIGIN.wireLength(), RrType.NS, 300, server, 0, server.length, 0);
      return builder.build();
    }
  }

  /// Returns a plan whose key uses the SHA-256 hash of the signed data as the signature.
  private static SigningPlan plan(Denial denial) {
    var data = KeyData.of(KeyData.ZONE_KEY | KeyData.ENTRY_POINT, 13, new byte[] {1, 2, 3});
    var keys = List.of(new ZoneKey(data, OverlayModelTest::hash));
    var apex = Map.of(RrType.DNSKEY, new RRsetData(600, List.of(data)));
    return new SigningPlan(apex, keys, keys, denial, SignatureTimes.at(NOW, Duration.ofDays(7), 0));
  }

  private static byte[] hash(byte[] message) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(message);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }
}
