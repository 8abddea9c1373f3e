package io.swarmdns.zone.answer;

import static io.swarmdns.zone.answer.SteeringFixture.ORIGIN;
import static io.swarmdns.zone.answer.SteeringFixture.answer;
import static io.swarmdns.zone.answer.SteeringFixture.failover;
import static io.swarmdns.zone.answer.SteeringFixture.name;
import static io.swarmdns.zone.answer.SteeringFixture.networks;
import static io.swarmdns.zone.answer.SteeringFixture.pool;
import static io.swarmdns.zone.answer.SteeringFixture.split;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.Explanation;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.steer.ClientMatch;
import io.swarmdns.zone.steer.Drains;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.ZoneChange;
import java.net.InetAddress;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Verifies which targets a steered name answers with.
final class SteeredAnswerTest {
  private static final String A = "10.0.0.1";
  private static final String B = "10.0.0.2";
  private static final String C = "10.0.0.3";
  private static final String D = "10.0.0.4";
  private static final int BATCH = 50;

  @AutoClose private final SteeringFixture zone = new SteeringFixture();

  /// Returns the distinct answers to repeated queries. The chance of missing one of two equally
  /// likely answers is 2^-49.
  private Set<String> answers(String name, int type) {
    var queries = Collections.nCopies(BATCH, SteeringFixture.query(name, type, ""));
    var answers = new HashSet<String>();
    for (var response : zone.responder.send(Transport.UDP, queries)) {
      answers.add(answer(ResponderFixture.parse(response.orElseThrow())));
    }
    return answers;
  }

  private Explanation explain(String name, int type) {
    var client = InetAddress.ofLiteral("203.0.113.9");
    return SteeringExplainer.explain(
            zone.served, ZoneId.of(SteeringFixture.ORIGIN), name(name), type, client, "")
        .orElseThrow();
  }

  private static List<String> reasons(Explanation explanation) {
    return explanation.pools().stream()
        .map(pool -> pool.reason() + pool.targets().stream().map(it -> it.reason()).toList())
        .toList();
  }

  @Test
  void weightsOf90And10AreMetWithinOnePointOver100000Queries() {
    zone.steer("www", failover(pool("p", Pool.Mode.WEIGHTED, 1, A + "=90", B + "=10", C + "=0")));
    var queries = Collections.nCopies(BATCH, ResponderFixture.query("www." + ORIGIN, Type.A));
    int[] byLastByte = new int[4];
    for (int sent = 0; sent < 100_000; sent += BATCH) {
      for (var response : zone.responder.send(Transport.UDP, queries)) {
        byte[] wire = response.orElseThrow();
        byLastByte[wire[wire.length - 1]]++;
      }
    }
    assertEquals(90_000, byLastByte[1], 1_000); // ten standard deviations
    assertEquals(100_000, byLastByte[1] + byLastByte[2]);
    assertEquals(
        List.of(
            "2 of 2 targets healthy"
                + "[up according to the zone (this node has no check result yet); in 90.0% of the"
                + " answers, up according to the zone (this node has no check result yet); in 10.0%"
                + " of the answers, weight 0]"),
        reasons(explain("www", Type.A)));
  }

  @Test
  void withoutALeaderEachQueryGetsOneHealthyTargetUntilTheSetIsCommitted() {
    var plan = failover(pool("p", A, B, C));
    zone.steer("www", plan);
    assertEquals(Set.of(A + " " + B + " " + C), answers("www", Type.A));
    zone.verdicts(Map.of(A, false, B, true, C, true));
    assertEquals(Set.of(B, C), answers("www", Type.A));
    assertEquals(
        List.of(
            "2 of 3 targets healthy; one target per answer until the leader commits this set"
                + "[down, up; in 50.0% of the answers, up; in 50.0% of the answers]"),
        reasons(explain("www", Type.A)));
    zone.steer("www", plan, A);
    assertEquals(Set.of(B + " " + C), answers("www", Type.A));
    zone.verdicts(Map.of(A, true));
    assertEquals(Set.of(A + " " + B + " " + C), answers("www", Type.A));
  }

  @Test
  void aNodeWithoutVerdictsFollowsTheCommittedHealth() {
    zone.steer("www", failover(pool("p", A, B, C)), A);
    assertEquals(Set.of(B + " " + C), answers("www", Type.A));
  }

  @Test
  void aRuleFallsBackToItsNextPoolAndFinallyCountsAllTargetsAsUp() {
    zone.steer("www", failover(pool("first", Pool.Mode.ALL, 2, A, B), pool("second", C)));
    zone.verdicts(Map.of(A, false, B, true, C, true));
    assertEquals(Set.of(C), answers("www", Type.A));
    assertEquals(
        List.of(
            "1 of 2 targets healthy, below the minimum of 2[down, up]",
            "1 of 1 targets healthy[up; in every answer]"),
        reasons(explain("www", Type.A)));
    zone.verdicts(Map.of(A, false, C, false));
    assertEquals(Set.of(B), answers("www", Type.A));
    zone.verdicts(Map.of(A, false, B, false, C, false));
    assertEquals(Set.of(A + " " + B), answers("www", Type.A));
  }

  @Test
  void aForcedStateOverridesTheCheck() {
    var targets =
        List.of(
            new Target(A, 1, Target.State.UP), new Target(B, 1, Target.State.DOWN), new Target(C));
    var check = Optional.of(SteeringFixture.CHECK);
    zone.steer("www", failover(new Pool("p", targets, check, 1, Pool.Mode.ALL)));
    zone.verdicts(Map.of(A, false, B, true, C, false));
    assertEquals(Set.of(A), answers("www", Type.A));
  }

  @Test
  void theFailureOfAHashedTargetMovesOnlyItsOwnClients() {
    zone.steer("www", failover(pool("p", Pool.Mode.HASHED, 1, A + "=2", B, C)));
    var networks = IntStream.range(0, 200).mapToObj(i -> "198.18." + i + ".").toList();
    var before =
        networks.stream().map(it -> answer(zone.send("www", Type.A, it + "0/24"))).toList();
    assertEquals(100, Collections.frequency(before, A), 20);
    zone.verdicts(Map.of(B, false));
    for (int i = 0; i < networks.size(); i++) {
      String after = answer(zone.send("www", Type.A, networks.get(i) + "77/32"));
      assertTrue(before.get(i).equals(B) ? !after.equals(B) : after.equals(before.get(i)), after);
    }
  }

  @Test
  void oneVerdictChangesAllNamesOfAPool() {
    var plan = failover(pool("p", A, B));
    IntStream.range(0, 100).forEach(i -> zone.steer("n" + i, plan));
    zone.verdicts(Map.of(A, false));
    for (int i = 0; i < 100; i++) {
      assertEquals(B, answer(zone.send("n" + i, Type.A, "")));
    }
    assertEquals("192.0.2.80", answer(zone.send("static", Type.A, "")));
  }

  @Test
  void aRelayedQueryMatchesTheRegionOfTheReceivingNode() {
    var match = new ClientMatch.NodeRegions(List.of("fra"));
    zone.steer("www", split(match, pool("here", A), pool("others", B)));
    var batch = new Batch(Transport.UDP, 1);
    batch.receivedIn("nyc");
    var relayed = zone.responder.send(batch, List.of(SteeringFixture.query("www", Type.A, "")));
    assertEquals(B, answer(ResponderFixture.parse(relayed.getFirst().orElseThrow())));
    assertEquals(A, answer(zone.send("www", Type.A, "")));
  }

  @Test
  void steeringSurvivesOtherEditsCompactionAndARestoreAndEndsWithItsRecord() {
    zone.steer("www", split(networks("192.0.2.0/24"), pool("near", A), pool("far", B)));
    zone.steer("other", failover(pool("p", C)));
    zone.commit(
        new ZoneChange.Update(
            ZoneId.of(ORIGIN), List.of(new EditOperation.DeleteName(name("other")))));
    zone.store.fold(ZoneId.of(ORIGIN));
    assertEquals(Set.of(A), answers("www", Type.A));
    try (var held = zone.store.lease(ZoneId.of(ORIGIN)).orElseThrow();
        var restored = new SteeringFixture()) {
      var copy = AnswerFixture.build(ORIGIN.toString(), "@ SOA . . 9 1 1 1 1\nwww A " + B + "\n");
      copy.rememberNotes(held.get().notes());
      restored.commit(new ZoneChange.Restore(copy));
      assertEquals(A, answer(restored.send("www", Type.A, "")));
    }
    var delete = new EditOperation.DeleteRRset(name("www"), RrType.STEER);
    zone.commit(new ZoneChange.Update(ZoneId.of(ORIGIN), List.of(delete)));
    assertEquals(Set.of(""), answers("www", Type.A));
    try (var held = zone.store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      assertFalse(held.get().hasSteering());
    }
  }

  @Test
  void aWildcardIsExplainedUnderItsOwnName() {
    zone.steer("*.cdn", failover(pool("p", "one.example.net.")));
    var explanation = explain("a.b.cdn", Type.AAAA);
    assertEquals(name("*.cdn"), explanation.owner());
    assertEquals(Type.CNAME, explanation.type());
    var client = InetAddress.ofLiteral("2001:db8::1");
    assertEquals(
        Optional.empty(),
        SteeringExplainer.explain(
            zone.served, ZoneId.of(SteeringFixture.ORIGIN), name("static"), 1, client, ""));
  }

  @ParameterizedTest
  @EnumSource(names = {"NSEC", "NSEC3"})
  void everyVariantValidates(SigningPlan.Denial denial) throws Exception {
    SteeringPlan addresses = failover(pool("p", A, B, C, D, "2001:db8::1", "2001:db8::2"));
    zone.steer("www", addresses, D); // signed with the whole zone
    var key = zone.sign(denial);
    zone.steer("*.wild", addresses, D); // signed by an edit
    zone.steer("cdn", failover(pool("p", "one.example.net.", "static.example.test.")));
    var all = A + " " + B + " " + C;
    for (String name : List.of("WWW", "x.y.wild")) {
      zone.verdicts(Map.of());
      assertEquals(all, validated(zone.send(name, Type.A, ""), key));
      zone.verdicts(Map.of(D, true));
      assertEquals(all + " " + D, validated(zone.send(name, Type.A, ""), key));
      zone.verdicts(Map.of(A, false, B, false, "2001:db8::1", false));
      assertEquals(C, validated(zone.send(name, Type.A, ""), key));
      assertEquals(C, validated(zone.send(name, Type.ANY, ""), key));
      assertEquals("2001:db8:0:0:0:0:0:2", validated(zone.send(name, Type.AAAA, ""), key));
    }
    assertEquals(C + " www.example.test.", validated(zone.send("alias", Type.A, ""), key));
    assertFalse(zone.send("x.wild", Type.A, "").getSection(Section.AUTHORITY).isEmpty());
    zone.verdicts(Map.of("one.example.net.", false));
    assertEquals("static.example.test.", validated(zone.send("cdn", Type.A, ""), key));
    var plain = zone.responder.send(ResponderFixture.query("www." + ORIGIN, Type.A)).orElseThrow();
    assertEquals(3, plain.getSection(Section.ANSWER).size(), "no signature without the DO bit");
  }

  private static String validated(Message response, DNSKEYRecord key) throws Exception {
    for (var rrset : response.getSectionRRsets(Section.ANSWER)) {
      assertEquals(1, rrset.sigs().size(), rrset.toString());
      DNSSEC.verify(rrset, rrset.sigs().getFirst(), key);
    }
    return answer(response);
  }

  @Test
  void aDrainedTargetIsTheVeryLastResort() {
    zone.steer("www", failover(pool("main", A), pool("standby", B)));
    zone.steering
        .health()
        .setDrains(new Drains(Map.of("main", Set.of("")), Map.of(B, Set.of("other.test."))));
    zone.verdicts(Map.of(A, true, B, false));
    assertEquals(Set.of(B), answers("www", Type.A));
    zone.steering
        .health()
        .setDrains(new Drains(Map.of("main", Set.of("")), Map.of(B, Set.of(ORIGIN.toString()))));
    assertEquals(Set.of(A), answers("www", Type.A));
  }

  @Test
  void theDrainOfAPoolSparesAZonesPoolOfTheSameName() {
    zone.steer("www", failover(pool("main", A).ownedBy(ORIGIN.toString()), pool("standby", B)));
    zone.steering.health().setDrains(new Drains(Map.of("main", Set.of("")), Map.of()));
    assertEquals(Set.of(A), answers("www", Type.A));
  }

  private List<String> hashed(String... targets) {
    zone.steer("www", failover(pool("p", Pool.Mode.HASHED, 1, targets).ownedBy("")));
    return IntStream.range(0, 2_000)
        .mapToObj(i -> answer(zone.send("www", Type.A, "11." + i / 256 + "." + i % 256 + ".0/24")))
        .toList();
  }

  @Test
  void rendezvousHashingMovesClientsOnlyToANewTarget() {
    var before = hashed(A + "=6", B + "=2", C);
    assertEquals(before, hashed(C, B + "=2", A + "=6"));
    var after = hashed(D, A + "=6", B + "=2", C);
    assertEquals(1_200, Collections.frequency(after, A), 70);
    assertEquals(200, Collections.frequency(after, D), 40);
    assertTrue(
        IntStream.range(0, after.size())
            .allMatch(i -> after.get(i).equals(before.get(i)) || after.get(i).equals(D)));
  }

  @Test
  void theAdditionalSectionOmitsSteeredNames() {
    zone.steer("www", failover(pool("p", A)));
    assertEquals(
        List.of(0, 1),
        Stream.of(Type.MX, Type.NS)
            .map(type ->
                zone.responder
                    .send(ResponderFixture.query(ORIGIN.toString(), type))
                    .orElseThrow()
                    .getSection(Section.ADDITIONAL)
                    .size())
            .toList());
  }
}
