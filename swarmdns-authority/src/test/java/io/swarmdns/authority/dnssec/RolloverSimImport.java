package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.sign.WholeSigner;
import io.swarmdns.zone.sign.ZoneKey;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Starts the rollover simulation with a zone that another server has signed, and whose parent zone
/// has DS records. The key layout, the DNSKEY TTL and the denial method are random.
final class RolloverSimImport {
  private static final NameHash HASHER = new NameHash(1);

  private final RolloverSimWorld world;
  private final List<FormerKey> keys;
  private final int keyTtlSeconds;
  private final SigningPlan.Denial denial;

  /// @param uses K if the key signs the DNSKEY RRset, Z if it signs the zone, and D if it has a DS
  ///   record
  private record FormerKey(SigningAlgorithm algorithm, byte[] data, PrivateKey key, String uses) {
    ZoneKey real() {
      return new ZoneKey(data, ZoneKeys.privateSigner(algorithm, key));
    }

    ZoneKey fake() {
      return FakeSigner.open(data);
    }

    ZoneKeyPair pair() {
      return ZoneKeyPair.newBuilder().setPrivateKey(ByteString.copyFrom(key.getEncoded())).build();
    }
  }

  RolloverSimImport(RolloverSimWorld world) {
    this.world = world;
    int algorithm = world.pick(13, 15);
    keys =
        switch (world.below(6)) {
          case 0 -> List.of(key(algorithm, 257, "KZD"));
          case 1 -> List.of(key(algorithm, 256, "KZD"));
          case 2 -> List.of(key(algorithm, 257, "KD"), key(algorithm, 256, "Z"));
          case 3 -> List.of(key(algorithm, 257, "KD"), key(algorithm, 256, "KZ"));
          case 4 ->
              List.of(key(algorithm, 257, "KD"), key(algorithm, 256, "Z"), key(algorithm, 256, ""));
          default -> List.of(key(13, 257, "KZD"), key(15, 257, "KZD"));
        };
    keyTtlSeconds = world.pick(300, 86_400, 172_800);
    denial = List.of(SigningPlan.Denial.values()).get(world.below(3));
  }

  private FormerKey key(int number, int flags, String uses) {
    var algorithm = SigningAlgorithm.of(number).orElseThrow();
    var pair = algorithm.generate(world.cluster.operations().keys().random());
    byte[] data = KeyData.of(flags, number, algorithm.publicKeyData(pair.getPublic()));
    return new FormerKey(algorithm, data, pair.getPrivate(), uses);
  }

  /// Imports the signed zone and its keys. The import verifies real signatures to find the role of
  /// each key, so it reads a copy of the zone with real signatures.
  void run(String unsignedText) throws InterruptedException {
    var ds =
        keys.stream()
            .filter(key -> key.uses().contains("D"))
            .map(key -> KeyData.delegation(RolloverSimCluster.ZONE.origin(), key.data()))
            .toList();
    var operations = world.cluster.operations();
    var unsigned = load(unsignedText);
    var real = sign(unsigned, FormerKey::real);
    var fake = sign(unsigned, FormerKey::fake);
    try {
      world.cluster.create(text(fake));
      world.setDelegation(ds);
      var pairs = keys.stream().map(FormerKey::pair).toList();
      var imported = ImportedKeys.of(real, pairs, false, operations.keys().sealer().hsm());
      if (world.parentIsPolled) {
        imported =
            imported
                .withParents(List.of(RolloverSimOperator.PARENT))
                .withParentDs(new RRsetClient.Result(ds, world.parentTtlSeconds));
      }
      // A policy that is inferred from the zone assumes a propagation delay of one hour.
      var policy = world.lagSeconds <= 3_600 && world.oneIn(2) ? "" : Settings.DEFAULT_POLICY;
      world.log("import with DNSKEY TTL %d and policy '%s'".formatted(keyTtlSeconds, policy));
      operations.sign(
          RolloverSimOperator.NAME, RolloverSimCluster.ZONE, policy, Optional.of(imported));
    } finally {
      List.of(unsigned, real, fake).forEach(ZoneVersion::release);
    }
  }

  private ZoneVersion load(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    var source = new TextSource("text", bytes.length, () -> new ByteArrayInputStream(bytes));
    return new ZoneTextLoader(HASHER, world.cluster.operations().keys().clock())
        .load(source, RolloverSimCluster.ZONE, _ -> {})
        .version()
        .orElseThrow();
  }

  private ZoneVersion sign(ZoneVersion zone, Function<FormerKey, ZoneKey> signer) {
    var dnskeys = keys.stream().map(FormerKey::data).toList();
    var plan =
        new SigningPlan(
            Map.of(RrType.DNSKEY, RRsetData.of(RrType.DNSKEY, keyTtlSeconds, dnskeys)),
            keys.stream().filter(key -> key.uses().contains("K")).map(signer).toList(),
            keys.stream().filter(key -> key.uses().contains("Z")).map(signer).toList(),
            denial,
            ClusterSigner.times(
                zone, SigningPolicy.getDefaultInstance(), Instant.ofEpochMilli(world.now())));
    return WholeSigner.sign(zone, zone.serial(), plan, HASHER, Runnable::run);
  }

  private static String text(ZoneVersion zone) {
    var text = new StringBuilder();
    var writer = new ZoneTextWriter(text);
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    try {
      for (long node = nodes.next(); node != 0; node = nodes.next()) {
        rrsets.read(node);
        var owner = NodeNames.absolute(node, zone.origin());
        for (int i = 0; i < rrsets.count(); i++) {
          for (byte[] data : rrsets.data(i).records()) {
            writer.record(owner, rrsets.type(i), rrsets.data(i).ttlSeconds(), data);
          }
        }
      }
      writer.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
