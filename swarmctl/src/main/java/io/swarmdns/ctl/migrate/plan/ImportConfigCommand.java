package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.apply.SecretsOption;
import io.swarmdns.ctl.apply.SettingsDirectory;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.migrate.LegacyServer;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "import-config",
    description = {
      "Imports the zones and settings of another DNS server: BIND, Knot DNS, NSD or PowerDNS.",
      "Shows the planned changes and the skipped settings, and asks for confirmation first."
    },
    footer = {
      "",
      "Zones are transferred from the running old server, and stay secondary zones until you run",
      "swarmctl zone release. TSIG keys, NOTIFY targets and ACLs are imported too. No client gets",
      "more access than it has on the old server: if a setting has no equivalent and could restrict",
      "access or change answers, the affected zones or grants are skipped and listed. The exit code",
      "is 1 if the configuration has zones, but none of them is importable or already present.",
      "",
      "Zones with restricted queries (allow-query, mod-queryacl) become private zones with query",
      "grants. BIND's views become views; the last one becomes the default view if it is public.",
      "",
      "PowerDNS keeps its zones in a database. Create FILE on the old server with these commands:",
      "  { cat /etc/powerdns/pdns.conf; echo; pdnsutil list-tsig-keys",
      "    for zone in $(pdnsutil list-all-zones); do",
      "      echo \"zone $zone\"; pdnsutil show-zone \"$zone\"; done; } > pdns.txt",
      "",
      "Examples:",
      "  swarmctl import-config /etc/bind/named.conf --dry-run",
      "  swarmctl import-config /etc/bind/named.conf --write dns/ --secrets secrets/",
      "  swarmctl import-config /etc/knot/knot.conf --from 192.0.2.1",
      "  named-checkconf -p | swarmctl import-config - --yes"
    })
public final class ImportConfigCommand extends SwarmCommand {
  @Parameters(
      paramLabel = "FILE",
      description =
          "The configuration file, such as named.conf, or - for"
              + " standard input. Included files are read too.")
  private String file = "";

  @Option(
      names = "--from",
      paramLabel = "ADDRESS",
      defaultValue = "",
      description =
          "The address at which nodes reach the old server, such as 192.0.2.1 or"
              + " 192.0.2.1:5353. Default: a listen address in its configuration.")
  private String from = "";

  @Option(
      names = "--key",
      paramLabel = "NAME",
      defaultValue = "",
      description =
          "The TSIG key with which nodes sign requests to the old server."
              + " Default: a key that the old server accepts, if any.")
  private String key = "";

  @Option(
      names = "--view",
      paramLabel = "NAME",
      defaultValue = "",
      description =
          "BIND only: import just this view, as the default view. Its zones are served to all"
              + " clients that allow-query admits. Default: all views are imported as views.")
  private String view = "";

  @Option(
      names = "--ignore-setting",
      paramLabel = "NAME",
      split = ",",
      description =
          "Import the zones and grants that this unsupported setting would exclude; may be"
              + " repeated. The cluster may then allow requests that the old server denies.")
  private List<String> ignoredSettings = new ArrayList<>();

  @Option(names = "--strict", description = "Change nothing and exit with 1 if a zone is skipped.")
  private boolean strict;

  @Option(
      names = "--no-compare",
      description =
          "Transfer secondary zones from their primary servers without first comparing them with the old server."
              + " A primary server with views may then supply internal data.")
  private boolean noCompare;

  @Option(names = "--dry-run", description = "Show the planned changes without applying them.")
  private boolean dryRun;

  @Option(
      names = "--write",
      paramLabel = "DIR",
      description =
          "Change nothing, and write the planned changes as settings files for swarmctl apply.")
  private @Nullable Path directory;

  @Mixin private SecretsOption secrets = new SecretsOption();
  @Mixin private YesOption yes = new YesOption();

  @Override
  protected void checkArguments() {
    if (directory == null ? secrets.isGiven() : dryRun) {
      throw CommandFailure.usage(
          "--secrets requires --write, and --write cannot be used with --dry-run");
    }
    Optional.ofNullable(directory).ifPresent(secrets::requireOutside);
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var parsed = LegacyConfigReader.read(file, view);
    var cluster = ExistingClusterState.fetch(session);
    new ViewPlan(parsed, cluster).reportUnsupported();
    var server = failClosed(session, parsed);
    var plan =
        new MigrationPlanner(
                session,
                server,
                cluster,
                address(server),
                key.isEmpty() ? "" : ZoneOrigins.canonical(key),
                !noCompare)
            .plan();
    var report = new MigrationReport(session, file, plan);
    report.show();
    if (plan.zones().isAllMissing() || (strict && !plan.zones().skipped().isEmpty())) {
      report.writeJson(List.of());
      throw CommandFailure.failed(
          "nothing was imported, because %d of %s skipped; the plan lists the reasons"
              .formatted(
                  plan.zones().skipped().size(),
                  Plural.of(plan.zones().total(), "zone is", "zones are")));
    }
    if (directory != null && !plan.steps().isEmpty()) {
      return write(session, plan, report, directory);
    }
    if (dryRun || plan.steps().isEmpty() || !session.confirmed("Apply these changes?", yes)) {
      report.writeJson(List.of());
      return dryRun || plan.steps().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }
    var execution = new MigrationExecutor(session);
    var code = execution.run(plan);
    report.writeJson(execution.problems());
    return code;
  }

  private ExitCode write(
      CommandSession session, MigrationPlan plan, MigrationReport report, Path to)
      throws IOException {
    var settings = plan.settings();
    new SettingsDirectory(to, secrets).writeNew(settings);
    if (settings.getKeysCount() > 0 && !secrets.isGiven()) {
      session.warn(
          "the secrets of the TSIG keys were not written; repeat the command with --secrets DIR, or create the files that access.yaml names");
    }
    var problems =
        plan.problems().entrySet().stream()
            .map(each -> each.getKey() + ": " + each.getValue())
            .toList();
    problems.forEach(session::warn);
    session.print(
        "%nThe cluster is unchanged. Review the files, and apply them without --prune: swarmctl apply %s%s"
            .formatted(ShellCommand.word(to), settings.getKeysCount() > 0 ? " --secrets DIR" : ""));
    report.writeJson(problems);
    return problems.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
  }

  private LegacyServer failClosed(CommandSession session, LegacyServer server) {
    var ignored = ignoredSettings.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    for (var name : ignored) {
      if (!server.remarks().hasUnsupported(name)) {
        session.warn("--ignore-setting " + name + " has no effect: that setting excludes nothing");
      }
    }
    return server.failClosed(Set.copyOf(ignored));
  }

  /// Returns the `--from` address. Its port defaults to 53, unless the old server is configured to
  /// listen on that address with other ports only.
  private Optional<RemoteServer> address(LegacyServer server) {
    if (from.isEmpty()) {
      return Optional.empty();
    }
    var place = new ConfigLocation("--from", 0);
    var given = RemoteServer.parse(place, from, 0, "");
    var listening =
        server.addresses().stream().filter(each -> each.ip().equals(given.ip())).toList();
    return Optional.of(
        listening.isEmpty() || listening.contains(given)
            ? given
            : RemoteServer.parse(place, from, listening.getFirst().port(), ""));
  }
}
