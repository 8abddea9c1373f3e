package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.NameArguments;
import java.util.List;

/// The text of a zone that holds what every zone must.
///
/// @param names reads them as they were typed
record ZoneSkeleton(NameArguments names) {
  private static final int TTL_SECONDS = 3600;

  /// @param nameServers each `NAME` or `NAME=ADDRESS,ADDRESS`, the primary first
  String text(String contact, List<String> nameServers) {
    var text = new StringBuilder("$TTL " + TTL_SECONDS + "\n");
    var servers = nameServers.stream().map(this::server).toList();
    // Refresh, retry, expire as RFC 1912 §2.2 has them; a negative answer is good for an hour.
    text.append(
        "@ SOA %s %s 1 7200 1800 1209600 3600\n"
            .formatted(servers.getFirst().name, names.mailbox(contact)));
    for (var server : servers) {
      text.append("@ NS ").append(server.name).append('\n');
    }
    for (var server : servers) {
      for (String address : server.addresses) {
        String type = address.indexOf(':') >= 0 ? "AAAA" : "A";
        text.append("%s %s %s\n".formatted(server.name, type, address));
      }
    }
    return text.toString();
  }

  private record Server(String name, List<String> addresses) {}

  private Server server(String typed) {
    int equals = typed.indexOf('=');
    String name = equals < 0 ? typed : typed.substring(0, equals);
    if (name.isEmpty() || typed.chars().anyMatch(c -> c <= ' ' || c == ';' || c == '(')) {
      throw CommandFailure.usage("--ns: '" + typed + "' is not NAME or NAME=ADDRESS,...");
    }
    var addresses =
        equals < 0 ? List.<String>of() : List.of(typed.substring(equals + 1).split(",", -1));
    return new Server(
        addresses.isEmpty() ? names.externalNameServer(name) : names.target(name), addresses);
  }
}
