package io.swarmdns.ctl.zone;

import io.swarmdns.convert.ImportSource;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.convert.ZoneFileConverter.ZoneFile;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.ZoneFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Compares the zone that a file name suggests with the zone that the file's content specifies. The
/// content is read only in case of doubt, because a directory can have thousands of files.
public final class ZoneNameChecks {
  private ZoneNameChecks() {}

  /// Returns a warning if the zone's name is unlikely, and only the file name suggests it.
  static List<TextProblem> warnings(Path path, String zone) {
    var doubt =
        parse(ZoneOrigins.origin(zone)).flatMap(origin -> ZoneFileNames.doubtAbout(path, origin));
    if (doubt.isEmpty() || originInContent(path).isPresent()) {
      return List.of();
    }
    var advice =
        "rename the file to ZONE.zone, or confirm the name with an $ORIGIN line before the SOA record";
    return List.of(
        TextProblem.newBuilder()
            .setCode("record")
            .setMessage(doubt.get())
            .setAdvice(advice)
            .build());
  }

  /// Returns the advice for a rejected file, if its content specifies another zone.
  public static Optional<String> adviceForOtherZone(ZoneFile file) {
    var other = originInContent(file.path());
    if (other.isEmpty() || other.equals(parse(ZoneOrigins.origin(file.zone())))) {
      return Optional.empty();
    }
    var zone = ZoneOrigins.inView(other.get().toString(), ZoneOrigins.view(file.zone()));
    var argument = file.name().equals(StandardInput.NAME) ? StandardInput.ARGUMENT : file.name();
    return Optional.of(
        "%s was read as zone %s, but contains zone %s; import that zone with: %s"
            .formatted(
                file.name(),
                file.zone(),
                other.get(),
                ShellCommand.of("swarmctl zone import", zone, argument)));
  }

  private static Optional<DomainName> originInContent(Path path) {
    if (!Files.isRegularFile(path)) {
      return Optional.empty(); // A pipe cannot be read twice.
    }
    try {
      return ZoneOriginDetector.of(new ImportSource(path, path.toString()))
          .flatMap(ZoneNameChecks::parse);
    } catch (IOException | InvalidInputException | CommandFailure _) {
      return Optional.empty(); // The import reports an unreadable file or an invalid name.
    }
  }

  private static Optional<DomainName> parse(String origin) {
    try {
      return Optional.of(DomainName.parse(origin));
    } catch (IllegalArgumentException _) {
      return Optional.empty(); // The import reports an invalid name.
    }
  }
}
