package io.swarmdns.ctl.migrate.plan;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ImportNotes.Omission;
import io.swarmdns.ctl.migrate.LegacyServer;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.outcome.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the configuration files of another DNS server into a test directory and parses them.
record ConfigFixture(Path directory) {
  ConfigFixture with(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text.replace("$DIR", directory.toString()));
    return this;
  }

  LegacyServer read(String name) {
    return read(name, "");
  }

  LegacyServer read(String name, String view) {
    return LegacyConfigReader.read(directory.resolve(name).toString(), view).failClosed(Set.of());
  }

  /// Reads a file as `--ignore-setting` does.
  LegacyServer readIgnoring(String name, String... settings) {
    return LegacyConfigReader.read(directory.resolve(name).toString(), "")
        .failClosed(Set.of(settings));
  }

  /// Returns the names of the zones that are skipped, or that lose one kind of grant.
  static List<String> skipped(LegacyServer server, Effect effect) {
    return List.copyOf(server.remarks().skipped(effect).keySet());
  }

  /// Returns the error message that the user sees when the file cannot be imported.
  String errorMessage(String name) {
    return String.join("\n", assertThrows(CommandFailure.class, () -> read(name)).lines())
        .replace(directory + "/", "");
  }

  static LegacyZone zone(LegacyServer server, String origin) {
    return server.zones().stream()
        .filter(zone -> zone.origin().equals(origin))
        .findFirst()
        .orElseThrow(
            () -> new AssertionError("zone " + origin + " is missing from " + server.zones()));
  }

  static List<String> names(LegacyServer server) {
    return server.zones().stream().map(LegacyZone::origin).toList();
  }

  /// Describes the permitted clients as text.
  static String describe(Requesters requesters) {
    return GrantCondition.of(requesters, AddressSet.NONE).stream()
        .map(GrantCondition::text)
        .collect(Collectors.joining("; "));
  }

  static List<String> peers(Collection<RemoteServer> peers) {
    return peers.stream().map(peer -> (peer.displayText() + " " + peer.key()).strip()).toList();
  }

  /// Describes each restricted update rule of the zone: its clients and the records that they may
  /// update.
  static List<String> restrictedUpdates(LegacyZone zone) {
    return zone.updates().restricted().stream()
        .map(part -> describe(part.requesters()) + ": " + UpdateGrantPlan.records(part.records()))
        .toList();
  }

  /// Returns all import notes and reasons for omissions, one per line, without their locations.
  static String remarks(LegacyServer server) {
    var reasons =
        Stream.of(Effect.values())
            .flatMap(effect -> server.remarks().skipped(effect).values().stream())
            .flatMap(Set::stream)
            .map(Omission::reason);
    return Stream.concat(server.remarks().messages().keySet().stream(), reasons)
        .collect(Collectors.joining("\n"));
  }
}
