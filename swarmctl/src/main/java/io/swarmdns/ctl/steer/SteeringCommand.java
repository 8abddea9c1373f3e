package io.swarmdns.ctl.steer;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.yaml.YamlWriter;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.ListSteeringRequest;
import io.swarmdns.proto.PutMode;
import io.swarmdns.proto.PutSteeringPolicyRequest;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.SteeringPolicySpec.Rule;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl steering`: the policies that select a pool for each client.
@Command(
    name = "steering",
    description = "Manages steering policies, which select a pool by the client's location.",
    footer = {
      "",
      "Examples:",
      "  swarmctl steering create shop --rule continent=EU eu,us --default us,eu",
      "  swarmctl record set example.org shop STEER shop --ttl 30",
      "  swarmctl explain shop.example.org A --client 203.0.113.9"
    })
public final class SteeringCommand extends CommandGroup {
  private static final Columns<SteeringPolicySpec> POLICY =
      Columns.<SteeringPolicySpec>none()
          .with("POLICY", "name", SteeringPolicySpec::getName)
          .with("ZONE", "zone", policy -> Cells.orNull(policy.getZone()))
          .withTableOnly("RULES", SteeringPolicySpec::getRulesCount)
          .with("DEFAULT", "default_pools", policy -> List.copyOf(policy.getDefaultPoolsList()));

  private static final Columns<Rule> RULE =
      Columns.<Rule>none()
          .with("MATCH", "match", Rule::getMatch)
          .with("POOLS", "pools", rule -> List.copyOf(rule.getPoolsList()));

  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        Create.class,
        method("list"),
        method("show"),
        Change.class,
        method("delete"),
        method("export"));
  }

  /// The options that `steering create` and `steering set` share.
  static final class RuleOptions {
    @Option(
        names = "--rule",
        arity = "2",
        paramLabel = "MATCH POOLS",
        hideParamSyntax = true,
        description =
            "A rule; may be repeated, and the first matching rule applies. MATCH is"
                + " KEY=VALUE[,VALUE...], where KEY is network, continent, country, subdivision or"
                + " region (of the answering node). Join conditions that must all hold with +."
                + " POOLS are separated by commas, in failover order.")
    private List<String> rules = new ArrayList<>();

    @Option(
        names = "--default",
        paramLabel = "POOL",
        split = ",",
        description = "Pools for all other clients and for secondary servers, in failover order.")
    private List<String> defaults = new ArrayList<>();

    SteeringPolicySpec applyTo(SteeringPolicySpec.Builder policy) {
      if (!rules.isEmpty()) {
        policy.clearRules();
      }
      for (int i = 0; i < rules.size(); i += 2) {
        var pools = List.of(rules.get(i + 1).split(",", -1));
        policy.addRules(Rule.newBuilder().setMatch(rules.get(i)).addAllPools(pools));
      }
      if (!defaults.isEmpty()) {
        policy.clearDefaultPools().addAllDefaultPools(defaults);
      }
      if (policy.getDefaultPoolsCount() == 0) {
        throw CommandFailure.usage(
            "a policy needs pools for clients that match no rule: add --default POOL[,POOL...]");
      }
      return policy.build();
    }
  }

  @Command(
      name = "create",
      description = "Creates a steering policy.",
      footer = {
        "",
        "Continents, countries and subdivisions need geo.database in each node's configuration."
            + " All pools of a policy must provide the same record types.",
        "",
        "Examples:",
        "  swarmctl steering create shop --rule continent=EU eu,us \\",
        "    --rule network=203.0.113.0/24 us --default us,eu",
        "  swarmctl steering create west --rule subdivision=US-CA,US-OR us --default eu",
        "  swarmctl steering create failover --default eu,us"
      })
  static final class Create extends SwarmCommand {
    @Mixin private NameArgument name = new NameArgument();
    @Mixin private RuleOptions options = new RuleOptions();

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var policy =
          SteeringPolicySpec.newBuilder()
              .setName(name.get().getName())
              .setZone(name.get().getZone());
      var request =
          PutSteeringPolicyRequest.newBuilder()
              .setPolicy(options.applyTo(policy))
              .setMode(PutMode.CREATE_ONLY)
              .build();
      print(session, session.cluster().callOnce(admin -> admin.putSteeringPolicy(request)));
      warn(session, request.getPolicy());
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the steering policies.",
      footer = {"", "Example:", "  swarmctl steering list"})
  void list(
      @Option(
              names = "--zone",
              paramLabel = "ZONE",
              defaultValue = "",
              description = "List only the policies that this zone owns.")
          String zone,
      @Mixin ViewOption view)
      throws InterruptedException {
    var request = ListSteeringRequest.newBuilder().setZone(view.optionalZone(zone)).build();
    var policies =
        session.cluster().call(admin -> admin.listSteeringPolicies(request)).getPoliciesList();
    if (session.isJson()) {
      session.printJson(json -> {
        json.array("policies");
        policies.forEach(policy -> fields(json.object(), policy).endObject());
        json.endArray();
      });
    } else {
      session.list(POLICY, "policies", "no steering policies", policies);
    }
  }

  @Command(
      name = "show",
      description = "Shows the rules of a steering policy.",
      footer = {"", "Example:", "  swarmctl steering show shop"})
  void show(@Mixin NameArgument name) throws InterruptedException {
    print(session, session.cluster().call(admin -> admin.getSteeringPolicy(name.get())));
  }

  @Command(
      name = "set",
      description = "Changes a steering policy. --rule replaces all rules.",
      footer = {
        "",
        "Examples:",
        "  swarmctl steering set shop --default eu,us",
        "  swarmctl steering set shop --rule country=DE,AT,CH eu --rule continent=NA us"
      })
  static final class Change extends SwarmCommand {
    @Mixin private NameArgument name = new NameArgument();
    @Mixin private RuleOptions options = new RuleOptions();
    @Mixin private ChangeTypesOption changeTypes = new ChangeTypesOption();

    @Option(names = "--no-rules", description = "Remove all rules except the default.")
    private boolean removesRules;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var before = session.cluster().call(admin -> admin.getSteeringPolicy(name.get()));
      var policy =
          options.applyTo(removesRules ? before.toBuilder().clearRules() : before.toBuilder());
      if (policy.equals(before)) {
        session.warn("the options do not change the policy");
      }
      var request =
          PutSteeringPolicyRequest.newBuilder()
              .setPolicy(policy)
              .setExpected(before)
              .setChangeTypes(changeTypes.given())
              .build();
      print(session, session.cluster().call(admin -> admin.putSteeringPolicy(request)));
      warn(session, request.getPolicy());
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "delete",
      aliases = "rm",
      description = "Deletes a steering policy that no record uses.",
      footer = {"", "Example:", "  swarmctl steering delete shop"})
  void delete(@Mixin NameArgument name) throws InterruptedException {
    session.cluster().callOnce(admin -> admin.deleteSteeringPolicy(name.get()));
    session.done("steering policy " + name.get().getName() + " deleted");
  }

  @Command(
      name = "export",
      description = "Prints all pools and steering policies as YAML, which swarmctl apply reads.",
      footer = {
        "",
        "To keep the whole cluster in version control, prefer swarmctl export.",
        "",
        "Example:",
        "  swarmctl steering export > steering.yaml"
      })
  void export() throws InterruptedException {
    var yaml = YamlWriter.write(SteeringFiles.exported(session, _ -> true));
    session.printJson(json -> json.field("lines", yaml.lines().toList()));
    session.print(yaml.stripTrailing());
  }

  private static void print(CommandSession session, SteeringPolicySpec policy) {
    if (session.isJson()) {
      session.printJson(json -> fields(json, policy));
      return;
    }
    POLICY.printDetails(session.terminal(), policy);
    if (policy.getRulesCount() > 0) {
      session.print("");
      RULE.printTable(session.terminal(), policy.getRulesList());
    }
  }

  private static JsonOutput fields(JsonOutput json, SteeringPolicySpec policy) {
    POLICY.fields(json, policy);
    RULE.array(json, "rules", policy.getRulesList());
    return json;
  }

  /// The reply to a stored policy has no warnings, but a preview of the same definition does.
  private static void warn(CommandSession session, SteeringPolicySpec policy)
      throws InterruptedException {
    var preview = ApplySteeringRequest.newBuilder().addPolicies(policy).setDryRun(true).build();
    session
        .cluster()
        .call(admin -> admin.applySteering(preview))
        .getWarningsList()
        .forEach(session::warn);
  }
}
