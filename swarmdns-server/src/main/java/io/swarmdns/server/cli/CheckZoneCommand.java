package io.swarmdns.server.cli;

import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.server.zones.ZoneFileLayout;
import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.check.ZoneFileLoader;
import io.swarmdns.zone.name.AsciiNames;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ZoneFileReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `swarmdnsd check-zone`: loads a zone file as a node would, and reports errors and warnings.
@Command(
    name = "check-zone",
    description = {
      "Checks a zone file and its included files, as this machine's node would load them.",
      "If the file is outside the configured zone directory, $INCLUDE paths are resolved"
          + " against the file's directory or one of its parent directories."
    },
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "To check a file for a running cluster, prefer swarmctl zone import --dry-run.",
      "",
      "Each error or warning is printed on its own line, in this form:",
      "  FILE:LINE: error|warning: PROBLEM (ADVICE)",
      "",
      "Exit codes: 0 the zone can be served, with or without warnings; 1 it has errors.",
      "",
      "Examples:",
      "  swarmdnsd check-zone /etc/swarmdns/zones/example.test.zone",
      "  swarmdnsd check-zone example.test db.example.new"
    })
public final class CheckZoneCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private ConfigOption config = new ConfigOption();

  @Parameters(
      arity = "1..2",
      paramLabel = "[ORIGIN] FILE",
      hideParamSyntax = true,
      description =
          "The zone's name (ORIGIN) and the zone file. Without ORIGIN,"
              + " the zone's name is derived from the file name.")
  private List<String> arguments = List.of();

  @Override
  public Integer call() {
    Path file = Path.of(arguments.getLast());
    var origin = origin(file);
    var loaded = load(file, origin);
    loaded.problems().list().forEach(spec.commandLine().getErr()::println);
    return printResult(
        origin, loaded.version(), loaded.problems().errors(), loaded.problems().warnings());
  }

  private DomainName origin(Path file) {
    boolean isNamed = arguments.size() > 1;
    try {
      return isNamed
          ? DomainName.parse(AsciiNames.of(arguments.getFirst()))
          : ZoneFileLayout.zoneNamedBy(file);
    } catch (IllegalArgumentException e) {
      String advice =
          isNamed ? "" : "; give the zone's name before the file: swarmdnsd check-zone ORIGIN FILE";
      throw new ParameterException(spec.commandLine(), e.getMessage() + advice, e);
    }
  }

  /// Loads the zone file as a node would. If the file is inside the configured zone directory,
  /// `$INCLUDE` paths are resolved against that directory. Otherwise the paths are resolved against
  /// the file's own directory, and then against each parent directory in turn, until all included
  /// files are found.
  private LoadedZone load(Path given, DomainName origin) {
    Path file = withRealParent(given.toAbsolutePath());
    List<Path> others = List.of();
    try {
      var zones = config.read().zones();
      others = zones.includeDirectories();
      Path configured = zones.directory().toAbsolutePath();
      var inside = pathWithin(configured, file);
      if (inside.isPresent()) {
        return load(configured.resolve(inside.get()), origin, configured, others);
      }
    } catch (ConfigurationException e) {
      // A user who cannot read the configuration can still check zone files.
      e.problems().forEach(problem -> spec.commandLine().getErr().println("warning: " + problem));
    }
    Path directory = Objects.requireNonNullElse(file.getParent(), file);
    LoadedZone first = load(file, origin, directory, others);
    LoadedZone loaded = first;
    for (Path up = directory.getParent();
        up != null && hasMissingInclude(loaded);
        up = up.getParent()) {
      loaded = load(file, origin, up, others);
    }
    return hasMissingInclude(loaded) ? first : loaded;
  }

  /// Returns the file's path relative to the directory, or empty if the file is elsewhere. A
  /// symbolic link in the directory counts as inside, and so does a link that points into it.
  private static Optional<Path> pathWithin(Path directory, Path file) {
    Path base = real(directory);
    return Stream.of(file, real(file))
        .filter(path -> path.startsWith(base))
        .findFirst()
        .map(base::relativize);
  }

  private static Path withRealParent(Path file) {
    Path parent = file.getParent();
    return parent == null ? file : real(parent).resolve(file.getFileName());
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path.normalize(); // Loading the zone reports a file that is missing.
    }
  }

  private static LoadedZone load(
      Path file, DomainName origin, Path directory, List<Path> includeDirectories) {
    var reader = new ZoneFileReader(directory, includeDirectories);
    return new ZoneFileLoader(reader, NameHash.random(), InstantSource.system())
        .load(file, origin, bytes -> {});
  }

  private static boolean hasMissingInclude(LoadedZone loaded) {
    return loaded.problems().list().stream().anyMatch(loaded.problems()::isFailedInclude);
  }

  private int printResult(
      DomainName origin, Optional<ZoneVersion> version, int errors, int warnings) {
    String found = errors + " errors, " + warnings + " warnings";
    if (version.isEmpty()) {
      spec.commandLine().getErr().println(origin + " cannot be served: " + found);
      return 1;
    }
    ZoneVersion zone = version.get();
    String serial = Integer.toUnsignedString(zone.serial());
    String content = zone.recordCount() + " records, serial " + serial;
    zone.release();
    spec.commandLine().getOut().println(origin + " can be served: " + content + ", " + found);
    return 0;
  }
}
