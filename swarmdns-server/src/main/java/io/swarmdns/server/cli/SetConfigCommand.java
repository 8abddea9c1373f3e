package io.swarmdns.server.cli;

import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.server.config.ConfigProblem;
import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.server.config.ConfigurationText;
import io.swarmdns.server.config.LogSection;
import io.swarmdns.server.daemon.ConfigFileChecks;
import io.swarmdns.server.daemon.FailureText;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.server.log.Logging;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.StagedFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `swarmdnsd set-config`: changes keys in the configuration file.
@Command(
    name = "set-config",
    description =
        "Sets keys in the configuration file, and restarts the swarmdns service if it is running.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "The file keeps its comments, and is changed only if the result is valid. A new directory in backup.vaults is created for the node's user; its parent must exist.",
      "",
      "Example:",
      "  swarmdnsd set-config api.enabled=true api.addresses=0.0.0.0,::"
    })
public final class SetConfigCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConfigOption config = new ConfigOption();

  @Parameters(
      arity = "1..*",
      paramLabel = "KEY=VALUE",
      description =
          "A key as SECTION.NAME, and its value. Separate the elements of a list with commas.")
  private Map<String, String> values = new LinkedHashMap<>();

  @Override
  public Integer call() throws InterruptedException {
    Logging.configure(LogSection.Level.WARN, LogSection.Format.TEXT);
    try {
      change(spec.commandLine().getOut());
      return 0;
    } catch (ConfigurationException e) {
      spec.commandLine().getErr().println(e.text() + "\nthe file was not changed");
    } catch (IOException e) {
      spec.commandLine().getErr().println(FailureText.of(e));
    }
    return 1;
  }

  private void change(PrintWriter out)
      throws ConfigurationException, IOException, InterruptedException {
    var before = ConfigurationText.of(config.file());
    var after = before;
    for (var value : values.entrySet()) {
      after = after.with(value.getKey(), value.getValue());
    }
    var configuration = after.read();
    var problems = ConfigFileChecks.problems(configuration);
    if (!problems.isEmpty()) {
      throw new ConfigurationException(
          problems.stream()
              .map(problem -> new ConfigProblem(config.file().toString(), problem, ""))
              .toList());
    }
    if (values.containsKey("backup.vaults")) {
      for (var vault : configuration.backup().vaults()) {
        if (vault instanceof VaultPlace.Directory(var directory)) {
          prepareVault(directory, configuration.node().dataDirectory(), out);
        }
      }
    }
    if (after.equals(before)) {
      out.println(config.file() + " already has these values");
      return;
    }
    write(config.file().toRealPath(), after.text());
    try (var service = SystemdService.pause(config, configuration, out)) {
      out.println(
          "changed "
              + config.file()
              + "; "
              + (service.wasRunning()
                  ? service.nextStep()
                  : "start or restart the node to apply the change"));
    }
  }

  private static void prepareVault(Path directory, Path data, PrintWriter out) throws IOException {
    if (!Files.isDirectory(directory)) {
      if (!Files.isDirectory(directory.resolve("..").normalize())) {
        throw new IOException(
            "the parent of " + directory + " does not exist; mount the backup storage first");
      }
      DurableFiles.createDirectories(directory);
      if (Files.exists(data)) {
        Files.setOwner(directory, Files.getOwner(data));
      }
    }
    if (Files.exists(data)
        && Files.getAttribute(directory, "unix:dev").equals(Files.getAttribute(data, "unix:dev"))) {
      out.println(
          "warning: "
              + directory
              + " is on the same file system as the node's data, so both would be lost together");
    }
  }

  /// Replaces the file atomically, and keeps its owner and permissions.
  private static void write(Path file, String text) throws IOException {
    try (var staged = new StagedFile(Path.of(file + ".new"))) {
      Files.copy(
          file,
          staged.path(),
          StandardCopyOption.COPY_ATTRIBUTES,
          StandardCopyOption.REPLACE_EXISTING);
      Files.writeString(staged.path(), text);
      staged.replace(file);
    }
  }
}
