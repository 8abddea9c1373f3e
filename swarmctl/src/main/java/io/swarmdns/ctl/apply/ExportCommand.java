package io.swarmdns.ctl.apply;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.yaml.SettingsFiles;
import io.swarmdns.ctl.zone.ZoneExporter;
import io.swarmdns.ctl.zone.ZoneFileArguments;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.ExportSettingsRequest;
import io.swarmdns.system.ShellCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "export",
    description = "Writes all zones and settings to a directory, for version control.",
    footer = {
      "",
      "swarmctl diff and swarmctl apply read the files; see docs/gitops.md. An export is not a backup: it has no DNSSEC keys, no history and no dynamic or ignored records. For one zone, use swarmctl zone export.",
      "",
      "Examples:",
      "  swarmctl export dns/",
      "  swarmctl export dns/ --secrets secrets/"
    })
public final class ExportCommand extends SwarmCommand {
  @Parameters(
      paramLabel = "DIR",
      description = "The output directory. The files of an earlier export are replaced.")
  private Path directory = Path.of("");

  @Mixin private SecretsOption secrets = new SecretsOption();

  @Override
  protected void checkArguments() {
    secrets.requireOutside(directory);
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {

    var reply =
        session
            .cluster()
            .call(admin ->
                admin.exportSettings(
                    ExportSettingsRequest.newBuilder().setSecrets(secrets.isGiven()).build()));
    if (!Files.isDirectory(directory) && reply.getPrimaryZonesList().contains(directory + ".")) {
      throw CommandFailure.usage(
          "to export the zone %s, run: swarmctl zone export %1$s; for a directory of this name, write ./%1$s"
              .formatted(ShellCommand.word(directory)));
    }
    new SettingsDirectory(directory, secrets).writeAll(reply);
    session.print(
        "settings written to " + directory + (secrets.isGiven() ? "" : ", without secrets"));
    session.print("dynamic RRsets and those that match ignore patterns are omitted");
    reply.getWarningsList().forEach(session::warn);
    var options =
        ExportRequest.newBuilder()
            .setDeclared(true)
            .setDifferences(true)
            .setWithoutUpdates(true)
            .build();
    var code = ZoneExporter.toDirectory(session, reply.getPrimaryZonesList(), options, directory);
    reportLeftovers(session, reply.getPrimaryZonesList());
    return code;
  }

  /// The file of a deleted zone would create the zone again.
  private void reportLeftovers(CommandSession session, List<String> zones) throws IOException {
    var written =
        Stream.concat(
                SettingsDirectory.NAMES.stream(), zones.stream().map(ZoneFileArguments::nameFor))
            .map(directory::resolve)
            .collect(Collectors.toSet());
    try (var files = Files.walk(directory)) {
      for (var file :
          files
              .filter(each ->
                  !written.contains(each) && !directory.relativize(each).toString().startsWith("."))
              .sorted()
              .toList()) {
        if (file.toString().endsWith(ZoneFileArguments.SUFFIX) || SettingsFiles.isMarked(file)) {
          session.warn(
              file
                  + " is not part of this export, but swarmctl apply would read it; delete it if it is obsolete");
        }
      }
    }
  }
}
