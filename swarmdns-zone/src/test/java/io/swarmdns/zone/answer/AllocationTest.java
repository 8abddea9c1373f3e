package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RateLimits;
import io.swarmdns.zone.limit.RatePolicy;
import io.swarmdns.zone.limit.RateTable;
import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.steer.ClientMatch;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.store.ExpireTimers;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import java.lang.foreign.Arena;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.CookieOption;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Verifies that answering a query allocates no heap memory. Allocations are measured over a
/// million queries of all kinds, for unsigned, NSEC and NSEC3 zones.
@Tag("slow")
final class AllocationTest {
  private static final int QUERIES = 1_000_000;
  private static final int WARM_UP_QUERIES = 300_000;

  /// Allowance per transport for the JVM's own allocations on this thread. It is far below one byte
  /// per query.
  private static final long BYTES_MAX = 20_000;

  private static final int SLOT_BYTES = 65_535;
  private static final byte[] CLIENT_COOKIE = new byte[8];
  private static final String REMOTE = "www.elsewhere.test.";

  private static final String ZONE =
      """
      @ SOA ns hostmaster 1 3600 600 86400 300
      @ NS ns
      ns A 192.0.2.1
      www A 192.0.2.2
      www MX 10 ns
      alias CNAME www
      out CNAME www.elsewhere.invalid.
      loop CNAME loop2
      loop2 CNAME loop
      tree DNAME www
      up DNAME @
      *.wild A 192.0.2.3
      *.star CNAME www
      sub NS ns.sub
      ns.sub A 192.0.2.4
      signed NS ns
      signed DS 1 13 2 0000000000000000000000000000000000000000000000000000000000000000
      a.b.c TXT deep
      """
          + "big TXT"
          + " 0123456789012345678901234567890123456789".repeat(40)
          + "\n";

  private static final Map<String, String> ZONES =
      Map.of(
          "unsigned", ZONE,
          "NSEC", SignedZone.nsec("example.test.", ZONE),
          "NSEC3 with opt-out", SignedZone.nsec3OptOut("example.test.", ZONE));

  private static byte[] query(String name, int type, int flags, EDNSOption... options) {
    return ResponderFixture.withOpt(
        ResponderFixture.message(name, type), new OPTRecord(1232, 0, 0, flags, options));
  }

  /// Returns queries of every kind, in wire format.
  private static List<byte[]> queries(ResponderFixture fixture) {
    List<byte[]> queries = new ArrayList<>();
    String[] names = {
      "",
      "www.",
      "WWW.",
      "none.",
      "alias.",
      "out.",
      "loop.",
      "x.tree.",
      "www.up.up.",
      "x.wild.",
      "x.star.",
      "sub.",
      "x.sub.",
      "x.signed.",
      "b.c.",
      "big.",
      "ns.sub.",
      "a.b.c.d.e.f.g.h."
    };
    int[] types = {
      Type.A, Type.MX, Type.NS, Type.DS, Type.SOA, Type.ANY, Type.RRSIG, Type.AXFR, 999
    };
    var nsid = new GenericEDNSOption(EDNSOption.Code.NSID, new byte[0]);
    var keepalive = new GenericEDNSOption(EDNSOption.Code.TCP_KEEPALIVE, new byte[0]);
    var padding = new GenericEDNSOption(EDNSOption.Code.PADDING, new byte[11]);
    var expire = new GenericEDNSOption(EDNSOption.Code.EDNS_EXPIRE, new byte[0]);
    var known = new CookieOption(CLIENT_COOKIE, serverCookie(fixture));
    for (String name : names) {
      for (int type : types) {
        String full = name + "example.test.";
        queries.add(ResponderFixture.query(full, type));
        queries.add(query(full, type, 0, new CookieOption(CLIENT_COOKIE)));
        queries.add(query(full, type, ExtendedFlags.DO, known));
        queries.add(query(full, type, ExtendedFlags.DO, nsid, keepalive, padding, expire));
      }
    }
    queries.add(ResponderFixture.query("other.invalid.", Type.A));
    queries.add(ResponderFixture.query(REMOTE, Type.A));
    queries.addAll(unusual());
    return queries;
  }

  private static byte[] serverCookie(ResponderFixture fixture) {
    byte[] first = query("www.example.test.", Type.A, 0, new CookieOption(CLIENT_COOKIE));
    var answer = fixture.send(Transport.TCP, List.of(first)).getFirst().orElseThrow();
    var cookie =
        ResponderFixture.parse(answer).getOPT().getOptions(EDNSOption.Code.COOKIE).getFirst();
    return ((CookieOption) cookie).getServerCookie().orElseThrow();
  }

  /// Returns queries that are refused, are malformed or do not concern a zone.
  private static List<byte[]> unusual() {
    List<byte[]> queries = new ArrayList<>();
    String www = "www.example.test.";
    queries.add(new byte[5]);
    byte[] good = query(www, Type.A, 0);
    for (int at = 0; at < good.length; at++) {
      byte[] bad = good.clone();
      bad[at] ^= (byte) 0xff;
      queries.add(bad);
    }
    queries.add(query(www, Type.A, 0, new CookieOption(CLIENT_COOKIE, new byte[16])));
    var malformed = new GenericEDNSOption(EDNSOption.Code.COOKIE, new byte[9]);
    queries.add(query(www, Type.A, 0, malformed));
    var cookieAlone = new Message();
    cookieAlone.addRecord(
        new OPTRecord(1232, 0, 0, 0, new CookieOption(CLIENT_COOKIE)), Section.ADDITIONAL);
    queries.add(cookieAlone.toWire());
    queries.add(
        ResponderFixture.withOpt(ResponderFixture.message(www, Type.A), new OPTRecord(1232, 0, 1)));
    String label = "1".repeat(63) + ".";
    queries.add(query(label.repeat(3) + "1".repeat(40) + ".tree.example.test.", Type.A, 0));
    byte[] chaos = ResponderFixture.query("version.bind.", Type.TXT);
    chaos[chaos.length - 1] = 3;
    queries.add(chaos);
    return queries;
  }

  @Test
  void aMillionQueriesOfEveryKindAllocateNothing() {
    var limits = new RateLimits(1000, 1000, 1000, 1000, 1000, 2, 24, 56, List.of());
    ZONES.forEach((kind, zone) -> {
      var limiting =
          new RateLimiting(
              limits, new RatePolicy(0, 0, RatePolicy.Mode.ENFORCE), new RateTable(1 << 16));
      var settings =
          new ResponderSettings(
              1232, new byte[] {'n'}, "v", "i", true, 100, CookieSecrets.random(), limiting);
      var store = ResponderFixture.store(new Epochs(), "example.test.", zone);
      store
          .expireTimers()
          .set(
              ZoneId.of(DomainName.parse("example.test")),
              new ExpireTimers.Timer(Long.MAX_VALUE, false));
      var served = new ServedZones(store);
      served.placeZones(Map.of(ZoneId.ofOrigin("elsewhere.test"), 1));
      try (var fixture = new ResponderFixture(settings, store, served)) {
        for (var freshness : Freshness.values()) {
          served.freshness(freshness);
          for (var transport : Transport.values()) {
            long bytes = bytesAllocated(fixture, transport);
            assertTrue(
                bytes <= BYTES_MAX,
                bytes + " bytes allocated over " + transport + ", " + kind + ", " + freshness);
          }
        }
        checkEverythingHappened(fixture.counters, kind);
      }
    });
  }

  @Test
  void steeredQueriesAllocateNothing() throws Exception {
    var all = SteeringFixture.pool("all", "10.0.0.1", "10.0.0.2", "10.0.0.3", "2001:db8::1");
    var hashed = SteeringFixture.pool("hashed", Pool.Mode.HASHED, 1, "10.0.0.1", "10.0.0.4");
    var weighted =
        SteeringFixture.pool("weighted", Pool.Mode.WEIGHTED, 1, "10.0.0.5=9", "10.0.0.6");
    var hosts = SteeringFixture.pool("hosts", "one.example.net.", "two.example.net.");
    var match =
        new ClientMatch.Or(
            List.of(
                SteeringFixture.networks("203.0.113.0/24", "2001:db8::/32"),
                new ClientMatch.Continents(List.of("EU")),
                new ClientMatch.NodeRegions(List.of("ams"))));
    List<byte[]> queries = new ArrayList<>();
    for (String name : List.of("www", "alias", "x.wild", "cdn", "static")) {
      for (String subnet : List.of("", "203.0.113.0/24", "11.0.0.0/8", "2001:db8::/56", "::/0")) {
        for (int type : List.of(Type.A, Type.AAAA, Type.ANY)) {
          queries.add(SteeringFixture.query(name, type, subnet));
        }
      }
    }
    try (var zone = new SteeringFixture();
        var arena = Arena.ofConfined()) {
      zone.steer("www", SteeringFixture.split(match, hashed, weighted));
      zone.steer("*.wild", SteeringPlan.of(all));
      zone.steer("cdn", SteeringPlan.of(hosts));
      zone.sign(SigningPlan.Denial.NSEC3);
      zone.verdicts(Map.of("10.0.0.1", false, "10.0.0.2", true));
      var batches = batches(arena, queries, Transport.UDP);
      batches.getLast().receivedIn("nyc");
      long bytes = bytesAllocated(zone.responder.responder, batches);
      assertTrue(bytes <= BYTES_MAX, bytes + " bytes allocated");
      zone.responder.responder.settings(AddressRotationTest.ROTATING);
      bytes = bytesAllocated(zone.responder.responder, batches);
      assertTrue(bytes <= BYTES_MAX, bytes + " bytes allocated with rotation");
    }
  }

  @Test
  void proofsFromAnEditedNsec3ChainAllocateNothing() {
    var signed = SignedZone.nsec3OptOut("example.test.", ZONE);
    try (var fixture = new ResponderFixture(ResponderSettings.DEFAULT, "example.test.", signed);
        var arena = Arena.ofConfined()) {
      Nsec3ProofsTest.addRandomLink(fixture.store, new Random(1));
      var queries =
          Stream.of("none", "www", "x.sub")
              .map(name -> query(name + ".example.test.", Type.TXT, ExtendedFlags.DO))
              .toList();
      long bytes = bytesAllocated(fixture.responder, batches(arena, queries, Transport.UDP));
      assertTrue(bytes <= BYTES_MAX, bytes + " bytes allocated");
    }
  }

  @Test
  void rotatedAnswersAllocateNothing() {
    var zone = ZONE + "www A 192.0.2.9\nwww AAAA ::1\nwww AAAA ::2\nns A 192.0.2.8\n";
    var signed = SignedZone.nsec("example.test.", zone);
    try (var fixture = new ResponderFixture(AddressRotationTest.ROTATING, "example.test.", signed);
        var arena = Arena.ofConfined()) {
      List<byte[]> queries = new ArrayList<>();
      for (String name : List.of("www.example.test.", "alias.example.test.")) {
        for (int type : List.of(Type.A, Type.AAAA, Type.MX)) {
          queries.add(query(name, type, ExtendedFlags.DO));
        }
      }
      long bytes = bytesAllocated(fixture.responder, batches(arena, queries, Transport.UDP));
      assertTrue(bytes <= BYTES_MAX, bytes + " bytes allocated");
    }
  }

  @Test
  void viewsAndPrivateZonesAllocateNothing() {
    List<byte[]> queries = new ArrayList<>();
    for (String name : ViewFixture.NAMES) {
      for (int type : List.of(Type.A, Type.DS, Type.SOA)) {
        queries.add(query(name, type, 0));
      }
    }
    try (var zones = new ViewFixture();
        var arena = Arena.ofConfined()) {
      List<Batch> batches = new ArrayList<>();
      for (String view : List.of("", "office", "lab", "unknown")) {
        batches.add(batches(arena, queries, Transport.UDP).getFirst());
        batches.getLast().inView(view);
      }
      batches.add(batches(arena, queries, Transport.UDP).getFirst()); // selects its own view
      for (String granted : List.of("192.0.2.0/24", "10.0.0.0/8")) {
        zones.grants(ViewFixture.subtreeGrant(granted, "."));
        long bytes = bytesAllocated(zones.responder.responder, batches);
        assertTrue(bytes <= BYTES_MAX, bytes + " bytes allocated with a grant for " + granted);
      }
    }
  }

  private static void checkEverythingHappened(QueryCounters counters, String zone) {
    var zoneClass = zone.equals("unsigned") ? ZoneClass.UNSIGNED : ZoneClass.SIGNED;
    for (var kind : AnswerKind.values()) {
      boolean ofZone =
          kind != AnswerKind.SERVER && kind != AnswerKind.ERROR && kind != AnswerKind.ELSEWHERE;
      for (var transport : Transport.values()) {
        long times = counters.answersOf(transport, ofZone ? zoneClass : ZoneClass.NONE, kind);
        assertTrue(
            times > 0,
            "no answer of kind " + kind + " was counted over " + transport + ", zone: " + zone);
      }
    }
    // Handshakes are not queries, and a dry run excludes the other events of the rate limits.
    for (var event :
        EnumSet.complementOf(
            EnumSet.of(QueryEvent.HANDSHAKE_RATE_LIMITED, QueryEvent.WOULD_BE_RATE_LIMITED))) {
      assertTrue(
          counters.timesOf(event) > 0, "event " + event + " was never counted, zone: " + zone);
    }
  }

  private static long bytesAllocated(ResponderFixture fixture, Transport transport) {
    try (var arena = Arena.ofConfined()) {
      List<Batch> batches = new ArrayList<>(batches(arena, queries(fixture), transport));
      byte[] elsewhere = ResponderFixture.query(REMOTE, Type.A);
      var offering = batches(arena, List.of(elsewhere, elsewhere), transport).getFirst();
      offering.offer(1);
      batches.add(offering);
      return bytesAllocated(fixture.responder, batches);
    }
  }

  private static long bytesAllocated(Responder responder, List<Batch> batches) {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    answer(responder, batches, WARM_UP_QUERIES);
    long before = threads.getCurrentThreadAllocatedBytes();
    answer(responder, batches, QUERIES / Transport.values().length);
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  private static void answer(Responder responder, List<Batch> batches, int queries) {
    for (int done = 0, next = 0; done < queries; next = (next + 1) % batches.size()) {
      responder.answer(batches.get(next));
      done += batches.get(next).size();
    }
  }

  private static List<Batch> batches(Arena arena, List<byte[]> queries, Transport transport) {
    int size = 64;
    var batches = new Batch[(queries.size() + size - 1) / size];
    Arrays.setAll(batches, _ -> new Batch(transport, size));
    long answers = arena.allocate(size * (SLOT_BYTES + 1L + Memory.SLACK_BYTES), 8).address();
    for (int i = 0; i < queries.size(); i++) {
      byte[] query = queries.get(i);
      long at = arena.allocate(query.length + Memory.SLACK_BYTES, 8).address();
      Memory.copyFromArray(query, 0, at, query.length);
      long answer = answers + i % size * (SLOT_BYTES + 1L + Memory.SLACK_BYTES);
      batches[i / size].add(at, query.length, answer, SLOT_BYTES, 0, ResponderFixture.CLIENT, 53);
    }
    return List.of(batches);
  }
}
