package io.swarmdns.ctl.command;

import io.swarmdns.ctl.connect.ClientDefaults;
import io.swarmdns.ctl.connect.ClientDefaults.Value;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.OutputFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// For whom a command prints; said before the command or behind it.
public final class OutputOptions {
  @Option(
      names = {"-o", "--output"},
      scope = ScopeType.INHERIT,
      paramLabel = "FORMAT",
      description = "text, for people (the default), or json, for programs.")
  private @Nullable String format;

  public OutputFormat format(ClientDefaults defaults) {
    if (format != null) {
      return parsed(new Value(format, "--output"));
    }
    return defaults
        .of(ClientDefaults.Key.OUTPUT)
        .map(OutputOptions::parsed)
        .orElse(OutputFormat.TEXT);
  }

  private static OutputFormat parsed(Value found) {
    return switch (found.value()) {
      case "text" -> OutputFormat.TEXT;
      case "json" -> OutputFormat.JSON;
      default ->
          throw CommandFailure.usage(
              found.origin() + ": '" + found.value() + "' is neither text nor json");
    };
  }
}
