package io.swarmdns.server.it.migration;

import io.swarmdns.testkit.peer.Knot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// Generates Knot DNS configurations with random ACL rules, remotes, templates and modules.
final class RandomKnotConfig implements AccessConfigGenerator {
  private static final List<String> RULES = IntStream.range(0, 6).mapToObj(i -> "r" + i).toList();
  private static final List<String> RANGES = List.of("127.0.1.1-127.0.1.2", "127.0.1.2-127.0.2.0");
  private static final List<String> REMOTES = List.of("near", "far");

  @Override
  public MigrationSourceServer.Language language() {
    return MigrationSourceServer.Language.KNOT;
  }

  @Override
  public List<String> denialNotes(Operation operation) {
    var range = "also matches addresses outside this range";
    return operation == Operation.UPDATE
        ? List.of(range, "this update rule is skipped", "a denial cannot be limited")
        : List.of(range);
  }

  @Override
  public List<String> prepare(AccessScenario scenario) throws IOException {
    var text = new StringBuilder(preamble(scenario));
    text.append("key:\n");
    for (var key : scenario.keys()) {
      item(text, "id: " + key, "algorithm: hmac-sha256", "secret: " + AccessScenario.SECRET);
    }
    text.append("remote:\n");
    for (var id : REMOTES) {
      var key = scenario.oneIn(2) ? "key: " + scenario.pick(scenario.keys()) : "# no key";
      item(text, "id: " + id, "address: " + scenario.pick(AccessScenario.SOURCES) + "@5353", key);
    }
    text.append("acl:\n");
    item(text, "id: node", "address: " + scenario.node(), "action: transfer");
    RULES.forEach(id -> item(text, rule(scenario, id).toArray(String[]::new)));
    text.append("template:\n");
    item(text, "id: default", acl(scenario), scenario.oneIn(25) ? module("global-module") : "#");
    item(text, "id: other", acl(scenario));
    text.append("zone:\n");
    for (var zone : scenario.zones()) {
      item(
          text,
          "domain: " + zone,
          "file: \"" + scenario.zoneFile(zone) + "\"",
          scenario.oneIn(3) ? "template: other" : "# the default template",
          scenario.oneIn(3) ? "# the template's ACL" : acl(scenario),
          scenario.oneIn(15) ? module("module") : "# no module");
    }
    return Knot.command(scenario.directory(), text);
  }

  private static String preamble(AccessScenario scenario) {
    return Knot.preamble(scenario.directory(), scenario.port())
        + """
        mod-queryacl:
          - id: some
            address: [127.0.0.1, %1$s, %2$s]
        """
            .formatted(scenario.node(), scenario.addressOrNetwork());
  }

  private static String module(String keyword) {
    return keyword + ": mod-queryacl/some";
  }

  private static void item(StringBuilder text, String... lines) {
    text.append("  - ").append(String.join("\n    ", lines)).append('\n');
  }

  private static String acl(AccessScenario scenario) {
    return "acl: node\n    acl: " + some(scenario, RULES);
  }

  /// Returns a list of at least one of the choices, in random order.
  private static String some(AccessScenario scenario, List<String> choices) {
    var shuffled = new ArrayList<>(choices);
    Collections.shuffle(shuffled, scenario.random());
    return shuffled.subList(0, 1 + scenario.random().nextInt(choices.size())).toString();
  }

  private static List<String> rule(AccessScenario scenario, String id) {
    var lines = new ArrayList<>(List.of("id: " + id));
    if (scenario.oneIn(5)) {
      lines.add("remote: " + some(scenario, REMOTES));
    } else {
      for (int i = scenario.random().nextInt(3); i > 0; i--) {
        var address = scenario.oneIn(20) ? scenario.pick(RANGES) : scenario.addressOrNetwork();
        lines.add("address: " + address);
      }
      if (scenario.oneIn(2)) {
        lines.add("key: " + some(scenario, scenario.keys()));
      }
    }
    if (!scenario.oneIn(8)) {
      lines.add("action: " + some(scenario, List.of("transfer", "Update", "notify")));
    }
    if (scenario.oneIn(3)) {
      lines.add("deny: " + scenario.pick(List.of("on", "true", "TRUE", "On", "off", "False")));
    }
    if (scenario.oneIn(4)) {
      lines.add("update-type: " + scenario.pick(List.of("A", "txt", "[A, TXT]", "ANY")));
    }
    if (scenario.oneIn(3)) {
      var owner = scenario.pick(List.of("key", "zone", "name", "NAME"));
      lines.add("update-owner: " + owner);
      lines.add("update-owner-match: " + scenario.pick(List.of("equal", "sub", "sub-or-equal")));
      if (owner.equalsIgnoreCase("name")) {
        lines.add("update-owner-name: " + some(scenario, AccessScenario.OWNERS));
      }
    }
    return lines;
  }
}
