package io.swarmdns.ctl.config.plan;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.swarmdns.ctl.config.AddressSet;
import io.swarmdns.ctl.config.LegacyServer;
import io.swarmdns.ctl.config.LegacyZone;
import io.swarmdns.ctl.config.RemoteServer;
import io.swarmdns.ctl.config.Requesters;
import io.swarmdns.ctl.outcome.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// A configuration of another server, in files of a test.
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
    return LegacyConfigReader.read(directory.resolve(name).toString(), view);
  }

  /// What people are told who try to read it.
  String errorMessage(String name) {
    return String.join("\n", assertThrows(CommandFailure.class, () -> read(name)).lines())
        .replace(directory + "/", "");
  }

  static LegacyZone zone(LegacyServer server, String origin) {
    return server.zones().stream()
        .filter(zone -> zone.origin().equals(origin))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + origin + " in " + server.zones()));
  }

  static List<String> names(LegacyServer server) {
    return server.zones().stream().map(LegacyZone::origin).toList();
  }

  /// Who may, in words.
  static String describe(Requesters requesters) {
    return GrantCondition.of(requesters, AddressSet.NONE).stream()
        .map(GrantCondition::text)
        .collect(Collectors.joining("; "));
  }

  static List<String> peers(Collection<RemoteServer> peers) {
    return peers.stream().map(peer -> (peer.displayText() + " " + peer.key()).strip()).toList();
  }

  /// Who may update which records.
  static List<String> restrictedUpdates(LegacyZone zone) {
    return zone.updates().restricted().stream()
        .map(part -> describe(part.requesters()) + ": " + UpdateGrantPlan.records(part.records()))
        .toList();
  }

  /// All remarks, without their places.
  static String remarks(LegacyServer server) {
    return String.join("\n", server.remarks().messages().keySet());
  }
}
