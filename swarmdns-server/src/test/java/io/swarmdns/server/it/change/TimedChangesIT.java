package io.swarmdns.server.it.change;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static io.swarmdns.testkit.junit.RaisedProblems.isRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.FakeClock;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.Swarmctl;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.signing.ValidatingResolver;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Runs timed changes of a signed zone on three processes, each with its own clock.
class TimedChangesIT {
  private static final String WWW = "www.timed.test.";
  private static final int TTL_SECONDS = 20;
  private static final int LOWERED_SECONDS = 2;
  private static final Duration LATENESS_MAX = Duration.ofSeconds(15);

  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path home;

  private final List<TestNode> nodes = new ArrayList<>();

  @Test
  void stepsRunOnTimeDespiteAWrongClockAndTheDeathOfTheLeader() throws Exception {
    ValidatingResolver.Kind.UNBOUND.program().assumeInstalled();
    try (var cluster = new TestCluster().withFastFailover()) {
      start(cluster);
      var owner = new Operator(nodes.getFirst(), home);
      owner.run("zone create timed.test --ns ns.example.net --wait live");
      owner.run("record set timed.test www A 192.0.2.1 --ttl " + TTL_SECONDS);
      owner.run("zone sign timed.test");
      cluster.awaitStable();

      oneWrongClockTriggersNothing(cluster, owner);
      aStoppedChangeIsAProblem(cluster, owner);
      aMoveSurvivesTheLeader(cluster, owner);
    }
  }

  @Test
  void theHttpApiCreatesListsAndEndsTimedChanges() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      cluster.configure(ApiClient.CONFIGURATION);
      var node = cluster.found("n1");
      var api = ApiClient.of(cluster, node, "deploy", "--level", "owner");
      api.expect(201, ApiClient.create("timed.test."));
      var body =
          " {'timing': {'for_seconds': 3600}, 'changeset': {'zones': [{'origin': 'timed.test.', 'operations': {'operations': [{'set': {'owner': 'www', 'type': 'A', 'records': ['192.0.2.9']}}]}}]}}";
      assertTrue(api.expect(200, "POST timed-changes?dry_run" + body).contains("'REVERT'"));
      api.expect(422, "POST timed-changes" + body.replace("for_seconds", "at_millis"));

      for (var action : List.of("cancel", "confirm")) {
        var id =
            api.expect(201, "POST timed-changes" + body).replaceFirst(".*'id':'(\\w+)'.*", "$1");
        assertTrue(api.expect(200, "GET zones/timed.test./timed-changes").contains(id));
        var extension = "POST zones/timed.test./timed-changes/" + id + "/extend";
        api.expect(400, extension);
        assertTrue(api.expect(200, extension + "?seconds=60").contains("'REVERT'"));
        var path = "POST zones/timed.test./timed-changes/" + id + "/" + action;
        assertTrue(api.expect(200, path + "?dry_run").contains("'summary'"));
        assertFalse(api.expect(200, path).contains("timed_change"));
        assertEquals(action.equals("confirm"), node.answers(WWW, "192.0.2.9"));
        api.expect(404, path);
      }
      assertTrue(api.expect(200, "GET timed-changes").contains("'changes':[]"));
    }
  }

  @Test
  void aRestoreReportsTheChangesThatItStops() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.found("n1");
      var owner = new Operator(node, home);
      var editor = home.resolve("editor.pem");
      owner.run("admin create editor --level editor --out " + editor);
      owner.run("zone create timed.test --ns ns.example.net");
      owner.run("record set timed.test www A 192.0.2.9 --for 1h");
      owner.run("backup keygen " + home.resolve("owner"));
      owner.run("backup recipients add owner " + home.resolve("owner.pub"));
      owner.run("backup now --wait 60s");
      var saved = Instant.now();
      owner.run("zone delete timed.test --yes");

      var restore =
          "backup restore --zone timed.test --yes --until %s --key %s --server %s --identity %s"
              .formatted(saved, home.resolve("owner.key"), node.control(), editor);
      var output = Swarmctl.run(List.of(restore.split(" "))).mustSucceed();
      assertTrue(output.contains("has stopped: the zone was restored by editor"), output);

      var advice = Pattern.compile("swarmctl (change confirm \\S+ \\w+)").matcher(output);
      assertTrue(advice.find(), output);
      owner.run(advice.group(1));
      output = Swarmctl.run(List.of(restore.split(" "))).mustSucceed();
      assertTrue(output.contains("has stopped: a restore has brought it back"), output);
    }
  }

  private void start(TestCluster cluster) throws Exception {
    for (var name : List.of("n1", "n2", "n3")) {
      var node = cluster.add(name);
      if (nodes.isEmpty()) {
        node.init();
      } else {
        node.join(cluster.token(nodes.getFirst())).mustSucceed();
      }
      nodes.add(node);
      clock(node).set(Instant.now());
      node.start(clock(node).environment());
      cluster.awaitStable();
    }
  }

  private FakeClock clock(TestNode node) {
    return new FakeClock(home.resolve(node.name() + ".clock"));
  }

  private void oneWrongClockTriggersNothing(TestCluster cluster, Operator owner) throws Exception {
    owner.run(
        "record set timed.test early A 192.0.2.2 --at "
            + Instant.now().plus(Duration.ofMinutes(3)));
    var leader = cluster.awaitLeader(nodes.getFirst());
    clock(leader).set(Instant.now().plus(Duration.ofMinutes(4)));
    Thread.sleep(FakeClock.DELAY);

    // The revert proves that the leader has examined the zone with its wrong clock.
    var started = Instant.now();
    new Operator(leader, home).run("record set timed.test short A 192.0.2.3 --for 8s --wait live");
    cluster.await("the revert", () -> !leader.answers("short.timed.test.", "192.0.2.3"));
    assertFalse(Instant.now().isBefore(started.plusSeconds(7)), "the revert was early");
    assertFalse(leader.answers("early.timed.test.", "192.0.2.2"));
    clock(leader).set(Instant.now());
  }

  private void aStoppedChangeIsAProblem(TestCluster cluster, Operator owner) throws Exception {
    owner.run("record set timed.test early A 192.0.2.4", "will stop");
    var node = nodes.getLast();
    cluster.await(
        "the problem", () -> isRaised("timed-change", node.ctl("status", "-o", "json").text()));
    assertRaised("timed-change", node.ctl("status", "-o", "json").text());
    var list = node.ctl("change", "list", "-o", "json").mustSucceed();
    owner.run("change cancel timed.test " + list.replaceFirst("(?s).*\"id\":\"(\\w+)\".*", "$1"));
    cluster.await(
        "the problem ends",
        () -> !isRaised("timed-change", node.ctl("status", "-o", "json").text()));
  }

  private void aMoveSurvivesTheLeader(TestCluster cluster, Operator owner) throws Exception {
    var leader = cluster.awaitLeader(nodes.getFirst());
    var survivors = nodes.stream().filter(node -> !node.equals(leader)).toList();
    try (var unbound = startUnbound(survivors.getFirst())) {
      assertEquals("192.0.2.1", validated(unbound));
      var due = Instant.now().plusSeconds(TTL_SECONDS + 4).truncatedTo(ChronoUnit.SECONDS);
      owner.run(
          "record set timed.test www A 192.0.2.9 --lower-ttl %d --at %s"
              .formatted(LOWERED_SECONDS, due));
      while (Instant.now().isBefore(due.minusSeconds(1))) {
        assertEquals("192.0.2.1", validated(unbound)); // Keeps the old answer in the cache.
        Thread.sleep(100);
      }
      leader.kill();

      cluster.await(
          "the switch", () -> survivors.stream().allMatch(node -> node.answers(WWW, "192.0.2.9")));
      var live = Instant.now();
      assertFalse(live.isAfter(due.plus(LATENESS_MAX)), "live at " + live + ", due at " + due);
      // Unbound counts TTLs in whole seconds.
      Thread.sleep(Duration.ofSeconds(LOWERED_SECONDS + 1));
      assertEquals("192.0.2.9", validated(unbound));
    }
  }

  private RunningServer startUnbound(TestNode server) throws Exception {
    var keys =
        query(server.dns(), "timed.test.", Type.DNSKEY).getSection(Section.ANSWER).stream()
            .map(DNSKEYRecord.class::cast)
            .toList();
    return RunningServer.start(
        new ValidatingResolver(ValidatingResolver.Kind.UNBOUND, server.dns(), keys),
        home.resolve("unbound"),
        FreePort.choose(),
        List.of(new TestZoneFile("timed.test.", home.resolve("unused"))));
  }

  private static String validated(RunningServer unbound) throws IOException {
    var response = query(unbound.address(), WWW, Type.A);
    assertTrue(response.getHeader().getFlag(Flags.AD), response::toString);
    return response.getSection(Section.ANSWER).getFirst().rdataToString();
  }

  private static Message query(InetSocketAddress server, String name, int type) throws IOException {
    var query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
    query.getHeader().setFlag(Flags.AD); // RFC 6840 §5.7
    return new SimpleResolver(server).send(query);
  }
}
