package io.swarmdns.bench.sign;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.bench.cluster.CpuTime;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.servers.NodeJvm;
import io.swarmdns.zone.check.ZoneFileLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.EditSigner;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SignatureTimes;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.sign.WholeSigner;
import io.swarmdns.zone.sign.ZoneKey;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ZoneFileReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;

/// The SwarmDNS part of [SignBench], which runs in its own process. Signs a zone twice with the
/// same classes that a node uses, and then edits the signed zone.
final class SwarmdnsSigner {
  private static final int TTL_SECONDS = 3600;
  private static final Duration VALIDITY_MIN = Duration.ofDays(14);

  private final BenchZone zone;
  private final DomainName origin;
  private final SigningPlan plan;
  private final ZoneStore store = new ZoneStore(NameHash.random(), ZoneValidator.NONE);
  private final LongAdder signatures = new LongAdder();
  private final SplittableRandom random = new SplittableRandom(1);

  /// @param dnskey the RDATA of the key's DNSKEY record
  private SwarmdnsSigner(BenchZone zone, byte[] dnskey, ZoneKey.PrivateHalf privateKey) {
    this.zone = zone;
    origin = DomainName.parse(zone.origin());
    var key =
        new ZoneKey(
            dnskey,
            message -> {
              signatures.increment();
              return privateKey.sign(message);
            });
    plan =
        new SigningPlan(
            Map.of(RrType.DNSKEY, new RRsetData(TTL_SECONDS, List.of(dnskey))),
            List.of(key),
            List.of(key),
            SigningPlan.Denial.NSEC,
            SignatureTimes.at(Instant.now(), VALIDITY_MIN, 0));
  }

  /// Generates a key, and returns the command that runs this class with that key.
  ///
  /// @param editSeconds how long to edit the signed zone
  static List<String> command(
      BenchZone zone, Path file, SigningAlgorithm algorithm, double editSeconds) {
    var pair = algorithm.generate();
    int flags = KeyData.ZONE_KEY | KeyData.ENTRY_POINT;
    byte[] dnskey =
        KeyData.of(flags, algorithm.number(), algorithm.publicKeyData(pair.getPublic()));
    return NodeJvm.command(
        SwarmdnsSigner.class,
        zone.name(),
        file.toString(),
        algorithm.name(),
        HexFormat.of().formatHex(dnskey),
        HexFormat.of().formatHex(pair.getPrivate().getEncoded()),
        "" + editSeconds);
  }

  /// Takes the arguments that [#command] builds. Prints the results as one line of `key=value`
  /// pairs.
  public static void main(String[] arguments) throws Exception {
    var algorithm = SigningAlgorithm.valueOf(arguments[2]);
    var privateKey = algorithm.privateKey(HexFormat.of().parseHex(arguments[4]));
    var signer =
        new SwarmdnsSigner(
            BenchZone.named(arguments[0]),
            HexFormat.of().parseHex(arguments[3]),
            ZoneKeys.privateSigner(algorithm, privateKey));
    signer.measure(Path.of(arguments[1]), Double.parseDouble(arguments[5]));
  }

  private void measure(Path file, double editSeconds) throws IOException {
    sign(file);
    double seconds = seconds();
    double cpuSeconds = cpuSeconds();
    sign(file);
    double againSeconds = seconds() - seconds;
    double againCpuSeconds = cpuSeconds() - cpuSeconds;
    edit(editSeconds / 2); // warms up the JIT compiler
    System.out.printf(
        Locale.ROOT,
        "s=%.3f cpu_s=%.2f again_s=%.3f again_cpu_s=%.2f %s%n",
        seconds,
        cpuSeconds,
        againSeconds,
        againCpuSeconds,
        edit(editSeconds));
  }

  /// Returns the seconds since the JVM started.
  private static double seconds() {
    return ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;
  }

  private static double cpuSeconds() throws IOException {
    return CpuTime.of(ProcessHandle.current().pid()).micros() / 1e6;
  }

  private void sign(Path file) {
    commit(new ZoneChange.Replace(signed(file)));
    store.signBy(_ -> Optional.of(new EditSigner(plan, store.hasher())));
  }

  private void commit(ZoneChange change) {
    if (store.commit(List.of(change)) instanceof Commit.Refused refused) {
      throw new IllegalStateException("the store rejected a change: " + refused.errors());
    }
  }

  private ZoneVersion signed(Path file) {
    var reader = new ZoneFileReader(file.resolveSibling("."));
    var loader = new ZoneFileLoader(reader, store.hasher(), InstantSource.system());
    var text = loader.load(file, origin, _ -> {}).version().orElseThrow();
    try (var workers = Executors.newVirtualThreadPerTaskExecutor()) {
      return WholeSigner.sign(text, text.serial(), plan, store.hasher(), workers);
    } finally {
      text.release();
    }
  }

  /// Changes the addresses of random hosts, one at a time, and returns the signature and edit rates
  /// as `key=value` pairs.
  private String edit(double seconds) {
    signatures.reset();
    long startNanos = System.nanoTime();
    long edits = 0;
    for (; System.nanoTime() - startNanos < seconds * 1e9; edits++) {
      byte[] address = ByteBuffer.allocate(Integer.BYTES).putInt(random.nextInt()).array();
      var owner = DomainName.parse("h" + random.nextInt(zone.hosts()) + "." + origin);
      var edit = new EditOperation.SetRRset(owner, RrType.A, TTL_SECONDS, List.of(address));
      commit(new ZoneChange.Update(ZoneId.of(origin), List.of(edit)));
    }
    double took = (System.nanoTime() - startNanos) / 1e9;
    return String.format(
        Locale.ROOT,
        "resign_per_second=%.0f edits_per_second=%.0f",
        signatures.sum() / took,
        edits / took);
  }
}
