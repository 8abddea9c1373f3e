package io.swarmdns.ctl.convert;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/// The options of the commands that read zone files.
public final class ZoneFileOptions {
  @Option(
      names = "--include-dir",
      paramLabel = "DIR",
      description =
          "Also allow $INCLUDE to read from this directory, in addition to the directory of the"
              + " zone file. Can be repeated.")
  private List<Path> directories = new ArrayList<>();

  @Option(
      names = "--change-view",
      description =
          "Load a file that was exported from another view. The clients of the new view get its records.")
  private boolean changeView;

  /// Returns a converter that may read from these directories. The caller must close it.
  public ZoneFileConverter converter(Supplier<List<String>> defaultNameServers) {
    var converter = new ZoneFileConverter(directories, defaultNameServers);
    if (changeView) {
      converter.allowViewChanges();
    }
    return converter;
  }
}
