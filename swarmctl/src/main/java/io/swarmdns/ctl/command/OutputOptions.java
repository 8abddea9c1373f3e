package io.swarmdns.ctl.command;

import io.swarmdns.ctl.connect.ClientDefaults;
import io.swarmdns.ctl.connect.ClientDefaults.Value;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.OutputFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// The option that selects the output format. The option is accepted before or after the command
/// name.
public final class OutputOptions {
  @Option(
      names = {"-o", "--output"},
      scope = ScopeType.INHERIT,
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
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
              found.origin()
                  + ": invalid output format '"
                  + found.value()
                  + "'; use text or json. To write a file, add: > FILE");
    };
  }
}
