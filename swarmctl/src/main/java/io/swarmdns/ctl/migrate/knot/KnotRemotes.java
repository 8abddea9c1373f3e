package io.swarmdns.ctl.migrate.knot;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.PrimarySource.Trust;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Looks up servers by the IDs that Knot's `remote:` and `remotes:` sections define.
record KnotRemotes(List<LegacyConfigSection> items, ImportNotes remarks) {
  /// Returns the servers that a zone setting such as `master: [one, two]` refers to.
  List<RemoteServer> peers(LegacyConfigSection zone, String word) {
    return zone.all(word).flatMap(this::named).flatMap(this::peers).toList();
  }

  /// Returns the remotes that a setting refers to, with groups of remotes expanded.
  Stream<LegacyConfigSection> named(LegacyConfigLine line) {
    return line.values().stream().flatMap(name -> named(line, name));
  }

  private Stream<LegacyConfigSection> named(LegacyConfigLine line, String name) {
    var group = find("remotes", name);
    if (group.isPresent()) {
      return group.get().all("remote").flatMap(this::named);
    }
    return Stream.of(
        find("remote", name)
            .orElseThrow(() -> line.place().failure("no remote with id " + name + " is defined")));
  }

  private Optional<LegacyConfigSection> find(String section, String id) {
    return items.stream()
        .filter(item -> item.keyword().equals(section) && item.value("id").equals(id))
        .findFirst();
  }

  private static String key(LegacyConfigSection remote) {
    var key = remote.value("key");
    return key.isEmpty() ? "" : ZoneOrigins.canonical(key);
  }

  private Stream<RemoteServer> peers(LegacyConfigSection remote) {
    boolean isByTls = remote.value("tls").equals("on") || remote.value("quic").equals("on");
    var trust = trust(remote);
    if (isByTls && trust.isEmpty()) {
      remarks.add(
          remote.place(),
          "remotes that use QUIC, or TLS without cert-key or cert-hostname, are skipped");
      return Stream.empty();
    }
    return addresses(remote)
        .map(address ->
            RemoteServer.parseAtSyntax(
                remote.place(), address, 0, key(remote), isByTls ? trust : Optional.empty()));
  }

  private static Optional<Trust> trust(LegacyConfigSection remote) {
    if (remote.value("quic").equals("on")) {
      return Optional.empty();
    }
    var pin = remote.value("cert-key");
    var name = remote.value("cert-hostname");
    if (pin.isEmpty()) {
      return name.isEmpty()
          ? Optional.empty()
          : Optional.of(Trust.newBuilder().setName(name).build());
    }
    try {
      var bytes = ByteString.copyFrom(Base64.getDecoder().decode(pin));
      return Optional.of(Trust.newBuilder().setPin(bytes).build());
    } catch (IllegalArgumentException e) {
      throw remote.place().failure("cert-key: '" + pin + "' is not valid base64");
    }
  }

  /// Returns a remote's addresses, excluding Unix socket paths.
  private static Stream<String> addresses(LegacyConfigSection remote) {
    return remote
        .all("address")
        .flatMap(line -> line.values().stream())
        .filter(address -> !address.startsWith("/"));
  }

  /// Returns whether a remote matches only requests over TLS or QUIC.
  static boolean requiresTls(LegacyConfigSection remote) {
    return remote.value("tls").equals("on")
        || remote.value("quic").equals("on")
        || !remote.value("cert-key").isEmpty()
        || !remote.value("cert-hostname").isEmpty();
  }

  static AddressSet hosts(LegacyConfigSection remote) {
    return addresses(remote)
        .map(
            address -> RemoteServer.parseAtSyntax(remote.place(), address, 0, "", Optional.empty()))
        .map(RemoteServer::host)
        .reduce(AddressSet.NONE, AddressSet::or);
  }
}
