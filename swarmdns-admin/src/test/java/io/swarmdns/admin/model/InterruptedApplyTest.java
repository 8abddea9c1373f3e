package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.cluster.request.UpdateTarget;
import io.swarmdns.cluster.request.ZoneResolver;
import io.swarmdns.gossip.identity.ClusterCa;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.view.Views;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Changes a cluster from one random set of files to the next, interrupts the run, and repeats it.
/// After every change of the settings and before every call, no client may have more access than
/// before or afterwards.
@Tag("slow")
class InterruptedApplyTest {
  private static final int ROUNDS = Integer.getInteger("model.rounds", 3);
  private static final List<String> NETWORKS =
      List.of("10.0.0.0/8", "10.1.0.0/16", "172.16.0.0/16", "any");
  private static final List<String> CLIENTS = List.of("10.0.0.1", "10.1.0.1", "172.16.0.1");
  private static final List<String> ORIGINS = List.of("a.test.", "in.a.test.", "b.test.");

  private final Random random = new Random();
  private final Set<String> zones = new TreeSet<>();
  private final Set<String> views = new TreeSet<>();

  /// The views and each grant of the previous round.
  private final Map<String, String> parts = new HashMap<>();

  private boolean keepsParts;

  static LongStream seeds() {
    long first = Long.getLong("model.first", 0);
    return LongStream.range(first, first + Integer.getInteger("model.seeds", 3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noStepGrantsMoreThanTheOldOrTheNewState(long seed, @TempDir Path directory)
      throws Exception {
    random.setSeed(new SplittableRandom(seed).nextLong());
    keepsParts = seed % 3 == 2;
    // With the lowered threshold, each setting takes its own log entry.
    var thresholds = seed % 2 == 0 ? SizeThresholds.DEFAULT : new SizeThresholds(0, 1, 0, 0);
    try (var cluster = startCluster(directory, thresholds);
        var command = new ModelCommandLine(cluster)) {
      var run = new ObservedRun(cluster.node("n1").node, command);
      for (int round = 0; round < ROUNDS; round++) {
        var files = draw(Files.createDirectory(directory.resolve("round" + round)));
        assertEquals(
            Set.of(),
            run.excessAccess(files, 4 + random.nextInt(6)),
            "seed " + seed + ", round " + round);
      }
    }
  }

  @Test
  void anUnchangedGrantDoesNotLeadToTheZoneOfAnotherView(@TempDir Path directory) throws Exception {
    try (var cluster = startCluster(directory, SizeThresholds.DEFAULT);
        var command = new ModelCommandLine(cluster)) {
      var run = new ObservedRun(cluster.node("n1").node, command);
      var files = Files.createDirectory(directory.resolve("files"));
      var outer = "{allow: transfer, zones: b.test., from: any}";
      var inner = "{allow: transfer, zones: [b.test..office, a.test.], from: any}";
      for (var zone : List.of("a.test", "b.test", "b.test..office")) {
        Files.writeString(files.resolve(zone + ".zone"), ZoneOperations.apex(1));
      }
      declareOffice(files, false, outer);
      command.expect(0, "apply", files, "--yes");

      // The inner grant is withheld until this new zone exists.
      Files.writeString(files.resolve("a.test..office.zone"), ZoneOperations.apex(1));
      declareOffice(files, true, inner);
      var refusal = command.expect(3, "apply", files, "--yes");
      assertTrue(refusal.contains("grant 1 could let transfer requests"), refusal);
      declareOffice(files, true, outer, inner);
      assertEquals(Set.of(), run.excessAccess(files, 4), "the zone becomes private");

      // The inner grant is revoked before the zone is published.
      declareOffice(files, false, outer);
      assertEquals(Set.of(), run.excessAccess(files, 4), "the zone becomes public");

      var updates = "{allow: update, zones: all, from: 10.0.0.0/8}";
      declareOffice(files, false, updates);
      command.expect(0, "apply", files, "--prune", "--yes");
      Files.writeString(files.resolve("in.a.test.zone"), ZoneOperations.apex(1));
      Files.writeString(files.resolve("in.a.test..office.zone"), ZoneOperations.apex(1));
      declareOffice(files, false);
      refusal = command.expect(3, "apply", files, "--yes");
      assertTrue(refusal.contains("reach a new public zone"), refusal);
      declareOffice(files, false, updates);
      assertEquals(Set.of(), run.excessAccess(files, Integer.MAX_VALUE), "both zones are new");
    }
  }

  @Test
  void newPermissionsInMetadataWaitForTheInternalZone(@TempDir Path directory) throws Exception {
    try (var cluster = startCluster(directory, SizeThresholds.DEFAULT);
        var command = new ModelCommandLine(cluster)) {
      var run = new ObservedRun(cluster.node("n1").node, command);
      var files = Files.createDirectory(directory.resolve("files"));
      var states =
          List.of(
              "{kind: X-OWNER, values: [office]}",
              "{kind: ALLOW-DNSUPDATE-FROM, values: [10.0.0.0/8]}, {kind: ALLOW-AXFR-FROM, values: [10.0.0.0/8]}",
              "{kind: ALLOW-DNSUPDATE-FROM, values: [10.0.0.0/8]}, {kind: TSIG-ALLOW-DNSUPDATE, values: [one]}",
              "{kind: ALLOW-DNSUPDATE-FROM, values: [10.0.0.0/8]}");
      for (int i = 0; i < ORIGINS.size(); i++) {
        var origin = ORIGINS.get(i);
        Files.writeString(files.resolve(origin + "zone"), ZoneOperations.apex(1));
        declareMetadata(files, "10.0.0.0/8", origin, states.get(i));
        command.expect(0, "apply", files, "--prune", "--yes");

        Files.writeString(files.resolve(origin + ".office.zone"), ZoneOperations.apex(1));
        declareMetadata(files, "10.0.0.0/8", origin, states.get(i + 1));
        assertEquals(Set.of(), run.excessAccess(files, 5 + i), origin);
      }

      Files.writeString(files.resolve("in.b.test..office.zone"), ZoneOperations.apex(1));
      declareMetadata(files, "10.1.0.0/16", "b.test.", states.getLast());
      var refusal = command.expect(3, "apply", files, "--yes");
      assertTrue(refusal.contains("the metadata of b.test. could let updates"), refusal);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "grants: [{allow: update, zones: a.test., keys: one}]",
        "zones: [{name: a.test., metadata: [{kind: TSIG-ALLOW-DNSUPDATE, values: [one]}]}]"
      })
  void aNewSecretDoesNotOpenThePublicZone(String permission, @TempDir Path directory)
      throws Exception {
    try (var cluster = startCluster(directory, SizeThresholds.DEFAULT);
        var command = new ModelCommandLine(cluster)) {
      var files = Files.createDirectory(directory.resolve("files"));
      var secret = directory.resolve("secret");
      var settings =
          """
          version: swarmdns/1
          keys: [{name: one, secret-file: secret}]
          views: [{name: office, from: 10.0.0.0/8}]
          """;
      Files.writeString(secret, "A".repeat(44));
      Files.writeString(files.resolve("settings.yaml"), settings + permission);
      Files.writeString(files.resolve("a.test.zone"), ZoneOperations.apex(1));
      command.expect(0, "apply", files, "--secrets", directory, "--yes");

      Files.writeString(secret, "B".repeat(44));
      Files.writeString(files.resolve("settings.yaml"), settings);
      Files.writeString(files.resolve("a.test..office.zone"), ZoneOperations.apex(1));
      var refusal = command.expect(3, "apply", files, "--secrets", directory, "--yes");
      assertTrue(refusal.contains("while the views, grants or keys change"), refusal);
    }
  }

  private static ModelCluster startCluster(Path directory, SizeThresholds thresholds)
      throws Exception {
    return new ModelCluster(
        directory, ClusterCa.found(InstantSource.system()).authority(), thresholds);
  }

  private static void declareMetadata(Path files, String office, String zone, String entries)
      throws IOException {
    Files.writeString(
        files.resolve("settings.yaml"),
        """
        version: swarmdns/1
        keys: [{name: one}]
        views: [{name: office, from: %s}]
        zones: [{name: %s, metadata: [%s]}]
        """
            .formatted(office, zone, entries));
  }

  private static void declareOffice(Path files, boolean isPrivate, String... grants)
      throws IOException {
    Files.writeString(
        files.resolve("settings.yaml"),
        """
        version: swarmdns/1
        views: [{name: office, from: 10.0.0.0/8}]
        zones: [{name: b.test..office, private: %s}]
        grants: [%s]
        """
            .formatted(isPrivate, String.join(", ", grants)));
  }

  /// Records the clients' access during `apply`.
  private static final class ObservedRun {
    private final TestNode node;
    private final ModelCommandLine command;
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    ObservedRun(TestNode node, ModelCommandLine command) {
      this.node = node;
      this.command = command;
      node.state.subscribeSettings((_, _) -> seen.addAll(access(node)));
    }

    /// Interrupts a run after this number of calls, and repeats it. Returns the access that existed
    /// only in between.
    Set<String> excessAccess(Path files, int callsMax) throws Exception {
      var before = access(node);
      seen.clear();
      var calls = new AtomicInteger(callsMax);
      command.gate =
          _ -> {
            seen.addAll(access(node));
            return calls.decrementAndGet() >= 0;
          };
      command.run("apply", files, "--prune", "--yes");
      boolean wasInterrupted = calls.getAndSet(Integer.MAX_VALUE) < 0;
      if (!wasInterrupted) {
        command.expect(0, "diff", files);
      }
      command.expect(0, "apply", files, "--prune", "--yes");
      command.expect(0, "diff", files);
      seen.removeAll(before);
      seen.removeAll(access(node));
      return Set.copyOf(seen);
    }
  }

  private <T> T pick(Collection<T> all) {
    return List.copyOf(all).get(random.nextInt(all.size()));
  }

  private String oldOrNew(String part, String text) {
    return parts.merge(
        part, text, (old, drawn) -> keepsParts && random.nextInt(3) > 0 ? old : drawn);
  }

  private Path draw(Path directory) throws IOException {
    views.add(pick(List.of("office", "lab")));
    zones.add(pick(ORIGINS));
    zones.add(pick(ORIGINS) + "." + pick(views));
    var key = keepsParts ? "one" : pick(List.of("one", "two"));
    var text = new StringBuilder("version: swarmdns/1\nkeys: [{name: " + key + "}]\nviews:\n");
    var order = new ArrayList<>(views);
    Collections.shuffle(order, random);
    var matches = new StringBuilder();
    order.forEach(view ->
        matches.append(
            "- {name: %s, from: ['%skey %s', %s]}\n"
                .formatted(view, pick(List.of("", "!")), key, pick(NETWORKS))));
    text.append(oldOrNew(views.toString(), matches.toString()));
    text.append("grants:\n- {allow: update, zones: all, from: 10.0.0.0/8}\n");
    for (int i = 0; i < 8; i++) {
      text.append(
          oldOrNew(
              "grant " + i,
              "- {%s: %s, zones: [%s, %s], from: %s%s}\n"
                  .formatted(
                      pick(List.of("allow", "allow", "deny")),
                      pick(List.of("query", "transfer", "update")),
                      pick(zones),
                      pick(zones),
                      pick(NETWORKS),
                      pick(List.of("", "", ", keys: " + key)))));
    }
    text.append("zones:\n");
    for (var zone : zones) {
      text.append("- {name: %s, private: %s}\n".formatted(zone, random.nextBoolean()));
      Files.writeString(
          directory.resolve(zone.replaceFirst("\\.$", "") + ".zone"), ZoneOperations.apex(1));
    }
    Files.writeString(directory.resolve("settings.yaml"), text);
    return directory;
  }

  /// Returns everything that the clients may do.
  private static Set<String> access(TestNode node) {
    var allowed = new TreeSet<String>();
    for (var client : CLIENTS) {
      for (var key : List.of("", "one.", "two.")) {
        // The holder of an unknown key can send unsigned requests.
        var known =
            Optional.of(key)
                .filter(name -> node.state.settings().get(Kind.TSIG_KEY, name).isPresent())
                .map(DomainName::parse);
        for (var used : List.of(known, Optional.<DomainName>empty())) {
          access(node, new Requester(Prefix.address(client), used))
              .forEach(text -> allowed.add(client + " " + key + ": " + text));
        }
      }
    }
    return allowed;
  }

  private static List<String> access(TestNode node, Requester requester) {
    var settings = node.state.settings();
    var served = node.context.served();
    var acl = new Acl(settings, served::isPrivate, _ -> List.of());
    var view =
        ViewSettings.views(settings)
            .match(requester.address(), Views.UNKNOWN_ADDRESS, requester.key());
    var resolver = new ZoneResolver(served, settings, acl, requester, view);
    BiPredicate<Verb, ZoneId> may =
        (verb, id) ->
            node.context.locator().groupOf(id).isPresent()
                && acl.decide(verb, id, requester).allowed();
    var allowed = new ArrayList<String>();
    for (var origin : ORIGINS.stream().map(DomainName::parse).toList()) {
      Stream.of(ZoneId.of(origin), new ZoneId(origin, view))
          .filter(id -> may.test(Verb.QUERY, id))
          .forEach(id -> allowed.add("query " + id));
      if (node.state.thresholds().inlineBytes() == 0
          && may.test(Verb.TRANSFER, ZoneId.of(origin))) {
        // Between two log entries, a client can lack the grant for the private zone in its view,
        // and then gets this one.
        allowed.add(Verb.TRANSFER + " " + ZoneId.of(origin));
      }
      for (var verb : List.of(Verb.TRANSFER, Verb.UPDATE)) {
        var zone = resolver.find(verb, origin);
        if (may.test(verb, zone.id())
            && (verb == Verb.TRANSFER || new UpdateTarget(zone).obstacle().isEmpty())) {
          allowed.add(verb + " " + zone.id());
        }
      }
    }
    return allowed;
  }
}
