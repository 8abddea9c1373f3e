package io.swarmdns.convert;

import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.proto.ZoneSkeleton;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.input.NameInput;
import java.util.ArrayList;

/// Generates the zone file of a new zone. The node does this for every client.
public final class SkeletonText {
  private static final int TTL_SECONDS = 3600;

  private SkeletonText() {}

  /// @param origin the zone's absolute name
  /// @throws InvalidInputException if a field is invalid, or if there is no name server
  public static String of(String origin, ZoneSkeleton skeleton, ZoneDefaults defaults) {
    var names = NameInput.forPrograms(origin);
    var servers = new ArrayList<>(skeleton.getNameServersList());
    if (servers.isEmpty()) {
      defaults
          .getNameServersList()
          .forEach(name -> servers.add(ZoneSkeleton.NameServer.newBuilder().setName(name).build()));
    }
    if (servers.isEmpty()) {
      throw new InvalidInputException(
          "specify at least one name server, because the cluster has no default name servers");
    }
    var contact = skeleton.getContact().isEmpty() ? defaults.getContact() : skeleton.getContact();
    var primary = word(names.target(servers.getFirst().getName()));
    var mailbox = word(names.mailbox(contact.isEmpty() ? "hostmaster" : contact));

    var text = new StringBuilder("$TTL " + TTL_SECONDS + "\n");
    // Refresh, retry and expire follow RFC 1912 §2.2. Negative answers are cached for one hour.
    text.append("@ SOA %s %s 1 7200 1800 1209600 3600\n".formatted(primary, mailbox));
    servers.forEach(
        server -> text.append("@ NS %s\n".formatted(word(names.target(server.getName())))));
    for (var server : servers) {
      for (var address : server.getAddressesList()) {
        text.append(
            "%s %s %s\n"
                .formatted(
                    names.target(server.getName()),
                    address.contains(":") ? "AAAA" : "A",
                    word(address)));
      }
    }
    return text.toString();
  }

  /// Rejects a value that would be more than one field of the file.
  private static String word(String value) {
    if (!value.matches("(?!\\$)(?:[!-~&&[^;()\"\\\\]]|\\\\[!-~])++")) {
      throw new InvalidInputException("'" + value + "' is not a valid name or address");
    }
    return value;
  }
}
