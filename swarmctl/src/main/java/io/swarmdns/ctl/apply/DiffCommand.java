package io.swarmdns.ctl.apply;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.convert.ZoneFileConverter.ZoneFile;
import io.swarmdns.ctl.edit.OverrideOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.zone.ZoneFileArguments;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.ImportHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "diff",
    description = "Compares the cluster with zone files and settings files, and changes nothing.",
    footer = {
      "",
      "Use this command for a directory. For one zone file, prefer swarmctl zone import --dry-run.",
      "",
      "Shows the changes of swarmctl apply --prune. Exits with 0 if there are none, and with 6 if there are some, or if the cluster would still differ afterwards, for example because the files omit that a zone is private. A reader of all zones can run the command. Secrets are compared only for an owner, with --secrets. To compare two versions of a zone, use swarmctl zone diff. To compare a zone with another server, use swarmctl zone compare.",
      "",
      "Examples:",
      "  swarmctl diff dns/ --strict",
      "  swarmctl diff dns/ --secrets secrets/ -o json"
    })
public final class DiffCommand extends PreviewCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "FILE|DIR",
      description = "Zone files, settings files, or directories that contain them.")
  private List<Path> paths = List.of();

  @Option(
      names = "--prune",
      negatable = true,
      defaultValue = "true",
      fallbackValue = "true",
      description = "Count undeclared objects as differences. This is the default.")
  private boolean prune;

  @Option(
      names = "--strict",
      description =
          "Exit with 3 if swarmctl apply is known to fail, because a guard would refuse a change or a file contradicts a dynamic RRset. Warnings do not count.")
  private boolean strict;

  @Mixin private OverrideOption override = new OverrideOption();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    return previewAndFinish(session, ZoneFileArguments.of(paths, suffix, view));
  }

  @Override
  ImportHeader.Builder header(ZoneFile file) {
    return ImportHeader.newBuilder()
        .setOrigin(file.zone())
        .setFileName(file.name())
        .addAllOverride(override.guards());
  }

  @Override
  ApplySettingsRequest.Builder settingsRequest() {
    return ApplySettingsRequest.newBuilder()
        .setSecretsOptional(true)
        .addAllOverride(override.guards());
  }

  @Override
  boolean prunes() {
    return prune;
  }

  @Override
  ExitCode finish(CommandSession session) {
    boolean differs = summarize(session) || settings.filter(SettingsPlan::hasDrift).isPresent();
    writeJson(session, (_, _) -> {});
    var forecast = new ZoneForecast(plans);
    var obstacles =
        Stream.concat(forecast.refusals().stream(), forecast.contradictions().stream()).toList();
    if (strict && !obstacles.isEmpty()) {
      throw new CommandFailure(ExitCode.REFUSED, obstacles);
    }
    obstacles.forEach(session::note);
    return differs || !obstacles.isEmpty() ? ExitCode.DIFFERENT : ExitCode.DONE;
  }
}
