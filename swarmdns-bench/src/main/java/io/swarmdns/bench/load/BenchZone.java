package io.swarmdns.bench.load;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.TypeConversionException;

/// The generated test data: one large zone or many small zones, identical on every run.
///
/// A large zone contains hosts and delegations. Each host (`h0`, `h1`, …) has an A record, and in
/// the smallest test zone also AAAA, MX and TXT records. Each delegation (`d0`, `d1`, …) has two NS
/// records; for some delegations, one name server is below the zone cut and has glue. Each wildcard
/// (`*.w0`, `*.w1`, …) has an A record.
///
/// A small zone has five records: SOA, NS, the name server's address, `h0` and `d0`.
///
/// @param name the name in options and reports, which states the number of records or zones
/// @param zones the number of zones
/// @param hosts the number of hosts per zone
/// @param recordsPerHost 1, or 4 to add AAAA, MX and TXT records
/// @param delegations the number of delegations per zone
/// @param delegationsPerGlue one in this many delegations has glue
/// @param wildcards the number of wildcards in a large zone
public record BenchZone(
    String name,
    int zones,
    int hosts,
    int recordsPerHost,
    int delegations,
    int delegationsPerGlue,
    int wildcards) {
  /// One zone of 135,000 records, modelled on a hosting provider's data.
  public static final BenchZone HOSTER = new BenchZone("135k", 1, 22_500, 4, 15_000, 1);

  /// The records of [#HOSTER], and 5,000 wildcards.
  public static final BenchZone WITH_WILDCARDS =
      new BenchZone("140k", 1, 22_500, 4, 15_000, 1, 5_000);

  /// One zone of 2,100,000 records with 1,000,000 delegations, modelled on a top-level domain.
  public static final BenchZone TOP_LEVEL = new BenchZone("2100k", 1, 50_000, 1, 1_000_000, 20);

  /// One zone of 10,000,000 records, modelled on a large top-level domain.
  static final BenchZone LARGE_TOP_LEVEL = new BenchZone("10000k", 1, 160_000, 1, 4_800_000, 20);

  /// 200,000 zones of five records each, modelled on a registrar's data.
  public static final BenchZone MANY_SMALL = new BenchZone("200000-zones", 200_000, 1, 1, 1, 1);

  /// The number of distinct hosting providers that delegations point to.
  public static final int HOSTERS = 5000;

  /// The test zones that are measured unless `--zone` selects others.
  public static final List<BenchZone> DEFAULTS = List.of(HOSTER, TOP_LEVEL);

  private static final List<BenchZone> ALL =
      List.of(HOSTER, TOP_LEVEL, LARGE_TOP_LEVEL, MANY_SMALL);

  /// Describes test data without wildcards.
  public BenchZone(
      String name,
      int zones,
      int hosts,
      int recordsPerHost,
      int delegations,
      int delegationsPerGlue) {
    this(name, zones, hosts, recordsPerHost, delegations, delegationsPerGlue, 0);
  }

  public static BenchZone named(String name) {
    return ALL.stream()
        .filter(zone -> zone.name.equals(name))
        .findFirst()
        .orElseThrow(() ->
            new TypeConversionException(
                "unknown test zone '%s'; expected one of %s"
                    .formatted(
                        name,
                        ALL.stream().map(BenchZone::name).collect(Collectors.joining(", ")))));
  }

  /// Returns the number of records in the zone. Valid only for test data with a single zone.
  public int records() {
    int glue = (delegations + delegationsPerGlue - 1) / delegationsPerGlue;
    return 5 + hosts * recordsPerHost + 2 * delegations + glue + wildcards;
  }

  /// Returns the origin of the first or only zone.
  public String origin() {
    return origin(0);
  }

  /// Returns the origin of the zone with the given zero-based index.
  public String origin(int index) {
    return zones == 1 ? "z" + name + ".test." : "z" + index + "." + name + ".test.";
  }

  /// Returns the zone file below the directory, generating it if necessary. For many zones, returns
  /// the first zone's file; the other files are in the same directory.
  public Path file(Path directory, SigningMode signing) throws IOException, InterruptedException {
    return signing == SigningMode.UNSIGNED ? plainFile(directory) : signedFile(directory, signing);
  }

  /// Returns the file of the zone with the given index.
  ///
  /// @param first the file of the first zone
  public Path sibling(Path first, int index) {
    return first.resolveSibling(origin(index) + "zone");
  }

  private Path plainFile(Path directory) throws IOException {
    Path file = directory.resolve("plain-" + name).resolve(origin() + "zone");
    if (!Files.exists(file)) {
      Files.createDirectories(file.getParent());
      for (int index = zones - 1; index > 0; index--) {
        Files.writeString(sibling(file, index), smallText(index));
      }
      Path unfinished = file.resolveSibling(file.getFileName() + ".new");
      try (var out = Files.newBufferedWriter(unfinished)) {
        if (zones == 1) {
          write(out);
        } else {
          out.write(smallText(0));
        }
      }
      Files.move(unfinished, file);
    }
    return file;
  }

  private String smallText(int index) {
    return """
    $ORIGIN %s
    $TTL 3600
    @ SOA ns1 hostmaster 1 14400 3600 1209600 300
    @ NS ns1
    ns1 A 192.0.2.1
    h0 A %s
    d0 NS ns1.hoster%d.example.
    """
        .formatted(origin(index), address(index), index % HOSTERS);
  }

  private void write(BufferedWriter out) throws IOException {
    out.write("$ORIGIN " + origin() + "\n$TTL 3600\n");
    out.write("@ SOA ns1 hostmaster 1 14400 3600 1209600 300\n@ NS ns1\n@ NS ns2\n");
    out.write("ns1 A 192.0.2.1\nns2 A 192.0.2.2\n");
    for (int i = 0; i < hosts; i++) {
      out.write("h" + i + " A " + address(i) + "\n");
      if (recordsPerHost > 1) {
        out.write("h" + i + " AAAA 2001:db8::" + Integer.toHexString(i >>> 16) + ":");
        out.write(Integer.toHexString(i & 0xffff) + "\n");
        out.write("h" + i + " MX 10 h" + (i * 7L % hosts) + "\n");
        out.write("h" + i + " TXT \"v=spf1 a mx -all\"\n");
      }
    }
    for (int i = 0; i < delegations; i++) {
      boolean glue = i % delegationsPerGlue == 0;
      out.write("d" + i + " NS " + (glue ? "ns1.d" + i : "ns1.hoster" + i % HOSTERS + ".example."));
      out.write("\nd" + i + " NS ns2.hoster" + i % HOSTERS + ".example.\n");
      if (glue) {
        out.write("ns1.d" + i + " A " + address(i) + "\n");
      }
    }
    for (int i = 0; i < wildcards; i++) {
      out.write("*.w" + i + " A " + address(i) + "\n");
    }
  }

  private static String address(int i) {
    return "10." + (i >>> 16 & 255) + "." + (i >>> 8 & 255) + "." + (i & 255);
  }

  /// Returns the signed zone file below the directory, generating it if necessary.
  private Path signedFile(Path directory, SigningMode signing)
      throws IOException, InterruptedException {
    Path file = directory.resolve(signing.label() + "-" + name).resolve(origin() + "zone");
    if (!Files.exists(file)) {
      Files.createDirectories(file.getParent());
      Path unfinished = file.resolveSibling(file.getFileName() + ".new").toAbsolutePath();
      signing.sign(origin(), plainFile(directory), unfinished, directory.resolve("keys-" + name));
      Files.move(unfinished, file);
    }
    return file;
  }
}
