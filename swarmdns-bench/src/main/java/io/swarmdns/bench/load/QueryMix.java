package io.swarmdns.bench.load;

import io.swarmdns.zone.name.DomainName;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.SplittableRandom;

/// A mix of queries for the load generator, with the expected properties of each response.
public enum QueryMix {
  POSITIVE(new Kind[] {Kind.POSITIVE}, 0, 0, SigningMode.UNSIGNED),
  REFERRAL(new Kind[] {Kind.REFERRAL}, 0, 0, SigningMode.UNSIGNED),
  NXDOMAIN(new Kind[] {Kind.NXDOMAIN}, 0, 0, SigningMode.UNSIGNED),
  NODATA(new Kind[] {Kind.NODATA}, 0, 0, SigningMode.UNSIGNED),
  MIXED(Kind.values(), 100, 0, SigningMode.UNSIGNED),
  /// Like [#MIXED], but with the DO bit set, for a zone signed with NSEC3 and opt-out.
  SIGNED(Kind.values(), 100, 0, SigningMode.NSEC3),
  /// Like [#MIXED], but with the DO bit set, for a zone signed with NSEC.
  SIGNED_NSEC(Kind.values(), 100, 0, SigningMode.NSEC),
  /// Like [#MIXED], but a third of the queries carry a DNS cookie. Half of those have only a client
  /// cookie, as on first contact. The other half also have a server cookie, which the load
  /// generator fills in.
  COOKIES(Kind.values(), 100, 33, SigningMode.UNSIGNED);

  /// A kind of query, with its expected RCODE and response flags.
  private enum Kind {
    POSITIVE(0, HAS_ANSWER | IS_AUTHORITATIVE),
    REFERRAL(0, HAS_AUTHORITY),
    NXDOMAIN(3, HAS_AUTHORITY | IS_AUTHORITATIVE),
    NODATA(0, HAS_AUTHORITY | IS_AUTHORITATIVE);

    private final int rcode;
    private final int expected;

    Kind(int rcode, int expected) {
      this.rcode = rcode;
      this.expected = expected;
    }

    String name(BenchZone zone, SplittableRandom random) {
      return switch (this) {
        case POSITIVE, NODATA -> "h" + random.nextInt(zone.hosts());
        case REFERRAL -> "www.d" + random.nextInt(zone.delegations());
        case NXDOMAIN -> "x" + random.nextInt(Integer.MAX_VALUE);
      };
    }

    int type() {
      return this == NODATA ? TYPE_SRV : TYPE_A;
    }
  }

  // These flags must match loadgen.c.
  private static final int HAS_ANSWER = 1;
  private static final int HAS_AUTHORITY = 2;
  private static final int IS_AUTHORITATIVE = 4;
  private static final int ENDS_WITH_COOKIE = 8;

  private static final int TYPE_A = 1;
  private static final int TYPE_SRV = 33;
  private static final int TYPE_OPT = 41;
  private static final int OPTION_COOKIE = 10;
  private static final int CLIENT_COOKIE_BYTES = 8;
  private static final int SERVER_COOKIE_BYTES = 16;

  /// The client cookie of the queries that also carry a server cookie.
  private static final long KNOWN_CLIENT_COOKIE = 0x1122_3344_5566_7788L;

  /// The version of the cached query files, which is part of their path. Increment the version
  /// whenever the generated queries change.
  private static final int FILE_VERSION = 2;

  private static final int UDP_SIZE = 1232;
  private static final int DNSSEC_OK = 0x8000;

  /// The number of queries in a query file. With this many queries, the zone data needed for the
  /// answers does not fit in the CPU caches.
  private static final int QUERIES = 1_000_000;

  @SuppressWarnings("ImmutableEnumChecker") // never modified
  private final Kind[] kinds;

  private final int ednsPercent;
  private final int cookiePercent;
  private final SigningMode signing;

  QueryMix(Kind[] kinds, int ednsPercent, int cookiePercent, SigningMode signing) {
    this.kinds = kinds;
    this.ednsPercent = ednsPercent;
    this.cookiePercent = cookiePercent;
    this.signing = signing;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Returns how the queried zone must be signed.
  public SigningMode signing() {
    return signing;
  }

  public CookieMode cookies() {
    return cookiePercent > 0 ? CookieMode.ANSWERED : CookieMode.IGNORED;
  }

  /// Returns the query file for the load generator, generating it if necessary.
  public Path file(BenchZone zone, Path directory) throws IOException {
    Path file = directory.resolve("queries-" + FILE_VERSION).resolve(zone.name() + "-" + label());
    if (!Files.exists(file)) {
      Files.createDirectories(file.getParent());
      Path unfinished = file.resolveSibling(file.getFileName() + ".new");
      try (var out = Files.newOutputStream(unfinished)) {
        write(out, zone, QUERIES);
      }
      Files.move(unfinished, file);
    }
    return file;
  }

  /// Writes a deterministic sequence of queries in the load generator's file format.
  void write(OutputStream to, BenchZone zone, int count) throws IOException {
    var out = new DataOutputStream(new BufferedOutputStream(to));
    var random = new SplittableRandom(label().hashCode());
    for (int i = 0; i < count; i++) {
      write(out, zone, random);
    }
    out.flush();
  }

  private void write(DataOutputStream out, BenchZone zone, SplittableRandom random)
      throws IOException {
    Kind kind = kinds[random.nextInt(kinds.length)];
    byte[] name = DomainName.parse(kind.name(zone, random) + "." + origin(zone, random)).wire();
    boolean edns = random.nextInt(100) < ednsPercent;
    boolean cookie = random.nextInt(100) < cookiePercent;
    boolean known = cookie && random.nextBoolean();
    int cookieBytes = CLIENT_COOKIE_BYTES + (known ? SERVER_COOKIE_BYTES : 0);
    int options = cookie ? 4 + cookieBytes : 0;
    out.writeShort(12 + name.length + 4 + (edns ? 11 + options : 0));
    out.writeByte(kind.rcode);
    out.writeByte(kind.expected | (known ? ENDS_WITH_COOKIE : 0));
    out.writeInt(0); // message ID (set by the load generator) and flags
    out.writeInt(0x0001_0000);
    out.writeInt(edns ? 1 : 0);
    out.write(name);
    out.writeShort(kind.type());
    out.writeShort(1);
    if (edns) {
      out.writeByte(0);
      out.writeShort(TYPE_OPT);
      out.writeShort(UDP_SIZE);
      out.writeInt(signing == SigningMode.UNSIGNED ? 0 : DNSSEC_OK);
      out.writeShort(options);
      if (cookie) {
        out.writeShort(OPTION_COOKIE);
        out.writeShort(cookieBytes);
        out.writeLong(known ? KNOWN_CLIENT_COOKIE : random.nextLong());
        out.write(new byte[cookieBytes - CLIENT_COOKIE_BYTES]);
      }
    }
  }

  private static String origin(BenchZone zone, SplittableRandom random) {
    return zone.zones() == 1 ? zone.origin() : zone.origin(random.nextInt(zone.zones()));
  }
}
