package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.LegacyConfigFile;
import io.swarmdns.ctl.migrate.LegacyServer;
import io.swarmdns.ctl.migrate.bind.BindConfigReader;
import io.swarmdns.ctl.migrate.knot.KnotConfigReader;
import io.swarmdns.ctl.migrate.nsd.NsdConfigReader;
import io.swarmdns.ctl.migrate.pdns.PdnsConfigReader;
import io.swarmdns.ctl.outcome.CommandFailure;
import java.util.regex.Pattern;

/// Detects which DNS server a configuration file is for, and reads the file with the matching
/// reader.
final class LegacyConfigReader {
  private static final Pattern COMMENTS = Pattern.compile("(?s)/\\*.*?\\*/|(?m)(^|\\s)(#|//).*?$");
  private static final Pattern SETTING = Pattern.compile("\\s*[a-z0-9-]+\\s*\\+?=.*");
  private static final Pattern SECTION = Pattern.compile("\\s*[A-Za-z0-9-]+:(\\s.*)?");
  private static final Pattern PDNS_ZONE_LINE = Pattern.compile("(?m)^This is an? \\w+ zone$");
  private static final Pattern KNOT_ITEM = Pattern.compile("(?m)^ *- *(id|domain|target):");
  private static final Pattern NSD_KEYWORD =
      Pattern.compile("(?m)^\\s*(name|ip-address|zonesdir):");

  private LegacyConfigReader() {}

  /// Reads a configuration file.
  ///
  /// @param view the only BIND view to import; empty for all views
  static LegacyServer read(String path, String view) {
    var file = LegacyConfigFile.read(path);
    var program = detectSoftware(file);
    if (!view.isEmpty() && program != LegacyServer.Software.BIND) {
      throw CommandFailure.usage(
          "--view applies only to BIND, but "
              + file.name()
              + " is a "
              + program.title()
              + " configuration");
    }
    return switch (program) {
      case BIND -> BindConfigReader.read(file, view);
      case KNOT -> KnotConfigReader.read(file);
      case NSD -> NsdConfigReader.read(file);
      case PDNS -> PdnsConfigReader.read(file);
    };
  }

  private static LegacyServer.Software detectSoftware(LegacyConfigFile file) {
    var text = COMMENTS.matcher(file.text()).replaceAll("");
    var first = text.lines().filter(line -> !line.isBlank()).findFirst().orElse("");
    if (first.isEmpty()) {
      throw CommandFailure.usage(file.name() + " is empty or contains only comments");
    }
    if (SETTING.matcher(first).matches() || PDNS_ZONE_LINE.matcher(text).find()) {
      return LegacyServer.Software.PDNS;
    }
    return SECTION.matcher(first).matches()
        ? detectKnotOrNsd(file, text)
        : LegacyServer.Software.BIND;
  }

  /// Distinguishes Knot DNS from NSD, which have a similar syntax, by characteristic keywords or by
  /// the file name.
  private static LegacyServer.Software detectKnotOrNsd(LegacyConfigFile file, String text) {
    if (KNOT_ITEM.matcher(text).find() || file.name().contains("knot")) {
      return LegacyServer.Software.KNOT;
    }
    if (NSD_KEYWORD.matcher(text).find() || file.name().contains("nsd")) {
      return LegacyServer.Software.NSD;
    }
    throw CommandFailure.usage(
        "cannot determine whether "
            + file.name()
            + " is a Knot DNS or an NSD configuration: rename it to knot.conf or nsd.conf");
  }
}
