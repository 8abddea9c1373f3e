package io.swarmdns.server.it.migration;

import io.swarmdns.server.it.migration.MigrationSourceServer.Language;
import io.swarmdns.testkit.peer.Bind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Generates a `named.conf` with random ACLs, update policies and views.
final class RandomBindConfig implements AccessConfigGenerator {
  private static final String VIEW = "world";

  @Override
  public Language language() {
    return Language.BIND;
  }

  private Path file(AccessScenario scenario) {
    return scenario.directory().resolve(language().file);
  }

  @Override
  public List<String> prepare(AccessScenario scenario) throws IOException {
    Files.writeString(
        scenario.directory().resolve("inner.zone"),
        "$TTL 300\n@ SOA ns inner 7 7200 3600 1209600 300\n@ NS ns\nns A 127.0.0.1\n");
    Files.writeString(file(scenario), new Text(scenario).configuration());
    return List.of(Bind.PROGRAM.path(), "-g", "-n", "1", "-c", file(scenario).toString());
  }

  @Override
  public List<String> importOptions(AccessScenario scenario) throws IOException {
    return Files.readString(file(scenario)).contains("view " + VIEW)
        ? List.of("--view", VIEW)
        : List.of();
  }

  @Override
  public List<String> denialNotes(Operation operation) {
    return switch (operation) {
      case QUERY -> List.of("this ACL element allows no client");
      case TRANSFER -> List.of("this ACL element allows no client", "allow-transfer is not set");
      case UPDATE -> List.of("this ACL element allows no client", "update-policy");
    };
  }

  private static final class Text {
    private final AccessScenario scenario;
    private final List<String> acls = new ArrayList<>();

    Text(AccessScenario scenario) {
      this.scenario = scenario;
    }

    String configuration() {
      var text = new StringBuilder("controls { };\n");
      for (var key : scenario.keys()) {
        text.append(
            "key %s { algorithm hmac-sha256; secret \"%s\"; };\n"
                .formatted(key, AccessScenario.SECRET));
      }
      for (var name : List.of("first", "second")) {
        text.append("acl %s { %s};\n".formatted(name, elements(1)));
        acls.add(name);
      }
      text.append(options());
      var zones = String.join("", scenario.zones().stream().map(this::zone).toList());
      return text.append(scenario.oneIn(4) ? views(zones) : zones).toString();
    }

    private String options() {
      return """
      options {
        directory "%s"; pid-file none; session-keyfile none;
        port %d; listen-on { 127.0.0.1; }; listen-on-v6 { none; };
        recursion no; dnssec-validation no; notify no;
        %s%s%s
      };
      """
          .formatted(
              scenario.directory(),
              scenario.port(),
              transferAcl(),
              sharedOptions(),
              sometimes(15, () -> "blackhole { " + scenario.addressOrNetwork() + "; }; "));
    }

    /// Puts the zones into a view, after another view with different data for the same names.
    private String views(String zones) {
      var inner = new StringBuilder();
      for (var zone : scenario.zones()) {
        inner.append("zone %s { type primary; file \"inner.zone\"; };\n".formatted(zone));
      }
      return """
      view inner {
      match-clients { !127.0.0.1; %s%s};
      allow-query { any; }; allow-transfer { any; }; allow-update { none; };
      %s};
      view %s {
      %s%s
      %s};
      """
          .formatted(
              sometimes(4, () -> scenario.node() + "; "),
              elements(0),
              inner,
              VIEW,
              sometimes(3, this::transferAcl),
              sharedOptions(),
              zones);
    }

    private String zone(String name) {
      return "zone %s { type primary; file \"%s\";\n  %s%s};\n"
          .formatted(
              name,
              scenario.zoneFile(name).getFileName(),
              scenario.oneIn(4) ? "" : transferAcl(),
              scenario.oneIn(2) ? updatePolicy(name) : sharedOptions());
    }

    private String sharedOptions() {
      return sometimes(2, () -> "allow-update { " + elements(0) + "}; ")
          + sometimes(
              12,
              () -> "allow-query { 127.0.0.1; %s; %s}; ".formatted(scenario.node(), elements(0)));
    }

    private String transferAcl() {
      var node = scenario.oneIn(12) ? "" : scenario.node() + "; ";
      return "allow-transfer { " + node + elements(0) + "}; ";
    }

    private String updatePolicy(String zone) {
      return "update-policy { " + several(() -> updateRule(zone)) + "}; ";
    }

    private String updateRule(String zone) {
      var owner = scenario.pick(AccessScenario.OWNERS) + "." + zone;
      var key = scenario.pick(scenario.keys());
      var match =
          switch (scenario.random().nextInt(15)) {
            case 0 -> key + " wildcard *." + owner;
            case 1 -> "* self *";
            case 2 -> "* selfsub *";
            case 3, 4, 5 -> key + " zonesub";
            case 9 -> key + " selfwild .";
            case 10 -> "*." + zone + " self .";
            case 11 -> "* name " + owner;
            case 6, 7, 8 -> key + " subdomain " + owner;
            default -> key + " name " + owner;
          };
      var types = scenario.pick(List.of("", " A", " TXT", " A TXT", " ANY"));
      return (scenario.oneIn(4) ? "deny " : "grant ") + match + types + "; ";
    }

    private String elements(int depth) {
      return several(() -> (scenario.oneIn(5) ? "!" : "") + element(depth) + "; ");
    }

    private String element(int depth) {
      return switch (scenario.random().nextInt(30)) {
        case 0, 1 -> "any";
        case 2, 3 -> "none";
        case 4 -> scenario.oneIn(2) ? "localhost" : "localnets";
        case 5, 6, 7, 8, 9, 10 -> "key " + scenario.pick(scenario.keys());
        case 11, 12, 13 -> acls.isEmpty() ? "any" : scenario.pick(acls);
        case 14, 15, 16 -> depth < 2 ? "{ " + elements(depth + 1) + "}" : "any";
        default -> scenario.addressOrNetwork();
      };
    }

    private String several(Supplier<String> part) {
      var text = new StringBuilder();
      for (int count = 1 + scenario.random().nextInt(3); count > 0; count--) {
        text.append(part.get());
      }
      return text.toString();
    }

    private String sometimes(int oneIn, Supplier<String> part) {
      return scenario.oneIn(oneIn) ? part.get() : "";
    }
  }
}
