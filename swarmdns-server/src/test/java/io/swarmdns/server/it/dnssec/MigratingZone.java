package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.SignedZoneCopy;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.dnssec.RandomKeyLayout.PlannedKey;
import io.swarmdns.server.it.dnssec.RandomKeyLayout.Use;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// A random zone that another implementation signs, and that is then imported and changed. The same
/// seed produces the same data, key layout and changes, but new key material.
final class MigratingZone {
  private static final List<String> LABELS = List.of("a", "b", "c", "d", "e");
  private static final List<Integer> TYPES =
      List.of(Type.A, Type.A, Type.TXT, Type.NS, Type.NS, Type.DS);
  private static final int TTL_SECONDS = 300;

  private final long seed;
  private final SplittableRandom random;
  private final ZoneShell directory;
  private final Name origin;
  private final RandomKeyLayout layout;
  private final List<Record> data = new ArrayList<>();
  private final List<DSRecord> delegation = new ArrayList<>();
  private final List<DNSKEYRecord> published = new ArrayList<>();
  private final List<DNSKEYRecord> signing = new ArrayList<>();
  private final Set<List<Object>> verified = new HashSet<>();
  private int version;

  MigratingZone(long seed, Path parent) throws IOException {
    this.seed = seed;
    random = new SplittableRandom(seed);
    var name = "z" + seed + ".test.";
    origin = Name.fromString(name);
    directory = new ZoneShell(name, Files.createDirectories(parent.resolve(name + "d")));
    var signers = PreviousSigner.values();
    layout = RandomKeyLayout.of(signers[Math.floorMod(seed, signers.length)], random);
  }

  long seed() {
    return seed;
  }

  String name() {
    return directory.zone();
  }

  ZoneShell directory() {
    return directory;
  }

  boolean isExportedDuringRollover() {
    return seed % 5 == 0;
  }

  /// `kzonecheck` derives the roles of keys from their SEP flags. It therefore rejects valid zones
  /// with a CSK, even those of `kzonesign`, unless the CSK is the only key and has that flag.
  boolean suitsKzonecheck() {
    return layout.keys().stream()
        .filter(key -> key.use() == Use.CSK)
        .allMatch(key -> key.hasSepFlag() && published.size() == 1);
  }

  @Override
  public String toString() {
    return "seed " + seed + ", " + layout;
  }

  /// Signs the zone with the other implementation, and imports the zone and its key files.
  void signAndImport(TestNode node) throws Exception {
    for (int left = 5 + random.nextInt(25); left > 0; left--) {
      addRecords();
    }
    Files.writeString(
        directory.path().resolve("plain"),
        "%1$s 300 IN SOA ns.test. host.test. 1 7200 3600 604800 300\n%1$s 300 IN NS ns.test.\n"
                .formatted(origin)
            + data.stream().map(record -> record + "\n").collect(Collectors.joining()));
    var files = layout.signer().sign(directory, layout, generateKeys());
    node.ctl("zone", "import", name(), directory.path().resolve("signed").toString()).mustSucceed();
    var command = new ArrayList<>(List.of("dnssec", "import", name()));
    files.forEach(file -> command.add(directory.path().resolve(file).toString()));
    if (random.nextInt(4) > 0) {
      delegation.forEach(ds -> command.addAll(List.of("--ds", ds.rdataToString())));
    }
    var output = node.ctl(command.toArray(String[]::new)).mustSucceed();
    assertEquals(
        layout.keys().stream().anyMatch(key -> key.use() == Use.RETIRED),
        output.contains("skipped " + directory.path()),
        output);
  }

  private Map<String, PlannedKey> generateKeys() throws IOException {
    var keys = new LinkedHashMap<String, PlannedKey>();
    for (var key : layout.keys()) {
      // RSA keys have only 1,024 bits, so that generating them is fast.
      var name =
          directory.run(
              "dnssec-keygen -q -L 300 -a %d %s %s $ZONE"
                  .formatted(
                      key.algorithm(),
                      key.algorithm() < 13 ? "-b 1024" : "",
                      key.hasSepFlag() ? "-f KSK" : ""));
      if (key.use() == Use.REVOKED) {
        name = Path.of(directory.run("dnssec-revoke -r " + name)).getFileName().toString();
      }
      keys.put(name, key);
      var text = Files.readAllLines(directory.path().resolve(name + ".key")).getLast();
      var record = (DNSKEYRecord) record(origin, Type.DNSKEY, text.split("DNSKEY", 2)[1]);
      if (key.use() != Use.RETIRED) {
        published.add(record);
      }
      if (key.hasDs() || key.use() == Use.CSK || key.use() == Use.ZSK) {
        signing.add(record);
      }
      if (key.hasDs()) {
        delegation.add(new DSRecord(origin, DClass.IN, 0, 2, record));
      }
    }
    return keys;
  }

  private Record record(Name owner, int type, String text) throws IOException {
    return Record.fromString(owner, type, DClass.IN, TTL_SECONDS, text, origin);
  }

  private List<Record> addRecords() throws IOException {
    int type = TYPES.get(random.nextInt(TYPES.size()));
    boolean isCut = type == Type.NS || type == Type.DS;
    var owner = origin;
    for (int depth = 1 + random.nextInt(3); depth > 0; depth--) {
      boolean isWildcard = depth == 1 && !isCut && random.nextInt(6) == 0;
      owner = Name.fromString(isWildcard ? "*" : LABELS.get(random.nextInt(LABELS.size())), owner);
    }
    version++;
    var added = new ArrayList<Record>();
    if (isCut) {
      added.add(record(owner, Type.NS, "ns" + version + ".test."));
    }
    switch (type) {
      case Type.A -> added.add(record(owner, type, "192.0.2." + version % 256));
      case Type.TXT -> added.add(record(owner, type, "version" + version));
      case Type.DS -> added.add(record(owner, type, version + " 13 2 " + "ab".repeat(32)));
      default -> {}
    }
    // Signers differ in whether they accept other types at and below a delegation.
    var next = Stream.concat(data.stream(), added.stream()).toList();
    if (next.stream().anyMatch(record -> isHidden(record, next))) {
      return addRecords();
    }
    data.addAll(added);
    return added;
  }

  private static boolean isHidden(Record record, List<Record> all) {
    return all.stream()
        .filter(cut -> cut.getType() == Type.NS && record.getName().subdomain(cut.getName()))
        .anyMatch(cut ->
            cut.getName().equals(record.getName())
                ? record.getType() != Type.NS && record.getType() != Type.DS
                : record.getType() != Type.A);
  }

  /// Applies a random change with a dynamic update. Retries while the chain is being rebuilt.
  void change(InetSocketAddress server) throws IOException {
    var update = new Update(origin);
    for (int left = 1 + random.nextInt(2); left > 0; left--) {
      if (data.isEmpty() || random.nextBoolean()) {
        addRecords().forEach(update::add);
      } else {
        var chosen = data.get(random.nextInt(data.size()));
        var types =
            chosen.getType() == Type.NS ? List.of(Type.DS, Type.NS) : List.of(chosen.getType());
        types.forEach(type -> update.delete(chosen.getName(), type));
        data.removeIf(
            each -> each.getName().equals(chosen.getName()) && types.contains(each.getType()));
      }
    }
    var client = new SimpleResolver(server);
    client.setTimeout(Poll.TIMEOUT);
    client.setTCP(true);
    Poll.until(
        "the update of " + origin + " is accepted",
        () -> {
          int rcode = client.send(update).getRcode();
          assertTrue(rcode == Rcode.NOERROR || rcode == Rcode.SERVFAIL, Rcode.string(rcode));
          return rcode == Rcode.NOERROR;
        });
  }

  /// Transfers the zone from a server, and checks its data and its chain of trust.
  SignedZoneCopy validate(InetSocketAddress server) throws Exception {
    var zone = SignedZoneCopy.from(server, name());
    zone.validate(delegation, verified);
    var served =
        zone.records().stream()
            .filter(record -> TYPES.contains(record.getType()) && !record.getName().equals(origin));
    assertEquals(Set.copyOf(data), served.collect(Collectors.toSet()));
    return zone;
  }

  /// Returns the DNSKEY records that the previous signer published.
  Set<DNSKEYRecord> keys() {
    return Set.copyOf(published);
  }

  /// Returns the keys that have a DS record.
  List<DNSKEYRecord> trustedKeys() {
    return published.stream()
        .filter(key -> delegation.contains(new DSRecord(origin, DClass.IN, 0, 2, key)))
        .toList();
  }

  /// Returns the keys that have a DS record or sign the zone's data.
  Set<DNSKEYRecord> signingKeys() {
    return Set.copyOf(signing);
  }

  /// Returns some existing names, and names that only a wildcard can match.
  List<Name> sampleNames() throws IOException {
    var names = new ArrayList<>(List.of(origin, Name.fromString("none", origin)));
    for (var record : data) {
      var name = record.getName();
      if (data.stream()
          .noneMatch(cut -> cut.getType() == Type.NS && name.subdomain(cut.getName()))) {
        names.add(name.isWild() ? Name.fromString("any", new Name(name, 1)) : name);
      }
    }
    return names;
  }
}
