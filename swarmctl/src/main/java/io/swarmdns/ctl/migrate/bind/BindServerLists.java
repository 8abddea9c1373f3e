package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.PrimarySource.Trust;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Resolves BIND server lists such as `{ 192.0.2.1 port 5353 key "transfer"; others; }` to remote
/// servers.
final class BindServerLists {
  private static final int DEPTH_MAX = 50;
  private static final Set<String> KINDS =
      Set.of("primaries", "masters", "remote-servers", "parental-agents");
  private static final Set<String> ARGUMENT_NAMES = Set.of("port", "key", "tls", "dscp");

  private final Map<String, BindStatement> named = new TreeMap<>();
  private final Map<String, BindStatement> tls = new TreeMap<>();

  /// The `server` statements, such as `server 192.0.2.1 { keys { "transfer"; }; };`.
  private final List<BindStatement> servers = new ArrayList<>();

  private final BindOptionScope options;
  private final ImportNotes remarks;

  BindServerLists(List<BindStatement> statements, BindOptionScope options, ImportNotes remarks) {
    this.options = options;
    this.remarks = remarks;
    for (var statement : statements) {
      var name = statement.word(1).toLowerCase(Locale.ROOT);
      if (KINDS.contains(statement.word(0).toLowerCase(Locale.ROOT))) {
        named.put(name, statement);
      } else if (statement.is("tls")) {
        tls.put(name, statement);
      } else if (statement.is("server")) {
        servers.add(statement);
      }
    }
  }

  /// Returns the servers of a list, with references to other lists expanded.
  ///
  /// @param list an option such as `also-notify`, or a named list
  List<RemoteServer> of(BindStatement list) {
    return of(list, 0, 0);
  }

  /// @param outerPort the port of the list that refers to this one, or 0
  private List<RemoteServer> of(BindStatement list, int outerPort, int depth) {
    if (depth > DEPTH_MAX) {
      throw list.place().failure("circular reference between server lists");
    }
    var peers = new ArrayList<RemoteServer>();
    int port = list.wordAfter("port").isEmpty() ? outerPort : list.numberAfter("port");
    for (var element : list.block()) {
      for (int i = 1; i < element.words().size(); i += 2) {
        if (!ARGUMENT_NAMES.contains(element.word(i).toLowerCase(Locale.ROOT))) {
          throw element.missingSemicolon(i);
        }
      }
      var other = named.get(element.word(0).toLowerCase(Locale.ROOT));
      if (other != null) {
        peers.addAll(of(other, port, depth + 1));
      } else {
        peer(element, port).ifPresent(peers::add);
      }
    }
    return peers;
  }

  private Optional<RemoteServer> peer(BindStatement element, int listPort) {
    var address = element.word(0);
    try {
      var host = AddressSet.network(address);
      var key = element.wordAfter("key").isEmpty() ? defaultKey(host) : element.wordAfter("key");
      int port = element.wordAfter("port").isEmpty() ? listPort : element.numberAfter("port");
      var name = element.wordAfter("tls");
      var trust = name.isEmpty() ? Optional.<Trust>empty() : trust(name);
      if (!name.isEmpty() && trust.isEmpty()) {
        remarks.add(
            element.place(),
            "server "
                + address
                + " is skipped: over TLS, nodes need a host name that a publicly"
                + " trusted CA has certified (remote-hostname without ca-file)");
        return Optional.empty();
      }
      return Optional.of(
          RemoteServer.of(
              element.place(),
              address,
              port == 0 ? options.number(name.isEmpty() ? "port" : "tls-port") : port,
              key.isEmpty() ? "" : ZoneOrigins.canonical(key),
              trust));
    } catch (IllegalArgumentException e) {
      throw element
          .place()
          .failure("'" + address + "' is neither an IP address nor the name of a server list");
    }
  }

  private String defaultKey(AddressSet host) {
    return servers.stream()
        .filter(server -> host.isWithin(AddressSet.network(server.word(1))))
        .flatMap(server -> server.block().stream())
        .filter(option -> option.is("keys"))
        .map(keys -> keys.hasBlock() ? keys.block().getFirst().word(0) : keys.word(1))
        .findFirst()
        .orElse("");
  }

  private Optional<Trust> trust(String name) {
    return Optional.ofNullable(tls.get(name.toLowerCase(Locale.ROOT)))
        .filter(found -> found.block().stream().noneMatch(option -> option.is("ca-file")))
        .stream()
        .flatMap(found -> found.block().stream())
        .filter(option -> option.is("remote-hostname"))
        .map(option -> Trust.newBuilder().setName(option.word(1)).build())
        .findFirst();
  }
}
