package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.convert.ZoneFileConverter.ZoneFile;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.settings.SettingsPlan;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.ImportHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "diff",
    description = "Compares the cluster with zone files and settings files, and changes nothing.",
    footer = {
      "",
      "Shows the changes of swarmctl apply --prune. Exits with 0 if there are none, and with 6 if there are some, or if the files omit that a zone is private or signed. Secrets are compared only with --secrets. To compare two versions of a zone, use swarmctl zone diff.",
      "",
      "Examples:",
      "  swarmctl diff dns/",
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

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    return previewAndFinish(session, ZoneFileArguments.of(paths, suffix, view));
  }

  @Override
  ImportHeader.Builder header(ZoneFile file) {
    return ImportHeader.newBuilder().setOrigin(file.zone()).setFileName(file.name());
  }

  @Override
  ApplySettingsRequest.Builder settingsRequest() {
    return ApplySettingsRequest.newBuilder().setSecretsOptional(true);
  }

  @Override
  boolean prunes() {
    return prune;
  }

  @Override
  ExitCode finish(CommandSession session) {
    boolean differs =
        summarize(session) || settings.filter(SettingsPlan::hasUndeclaredState).isPresent();
    writeJson(session, (_, _) -> {});
    return differs ? ExitCode.DIFFERENT : ExitCode.DONE;
  }
}
