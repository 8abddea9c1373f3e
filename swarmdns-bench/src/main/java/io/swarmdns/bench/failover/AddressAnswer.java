package io.swarmdns.bench.failover;

import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// The response to an A query with the DO bit.
///
/// @param isValidated whether the response has the AD flag
public record AddressAnswer(Set<String> addresses, boolean isSigned, boolean isValidated) {
  /// Returns empty if no response arrives.
  public static Optional<AddressAnswer> query(UdpClient client, String name) throws IOException {
    return send(client, name, Type.A).map(AddressAnswer::of);
  }

  static Optional<Message> send(UdpClient client, String name, int type) throws IOException {
    var query =
        Message.newQuery(org.xbill.DNS.Record.newRecord(Name.fromString(name), type, DClass.IN));
    query.addRecord(new OPTRecord(1232, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    try {
      var response = client.query(query.toWire());
      return response.isEmpty() ? Optional.empty() : Optional.of(new Message(response.get()));
    } catch (PortUnreachableException _) {
      return Optional.empty();
    }
  }

  private static AddressAnswer of(Message response) {
    return new AddressAnswer(
        response.getSection(Section.ANSWER).stream()
            .filter(ARecord.class::isInstance)
            .map(record -> record.rdataToString())
            .collect(Collectors.toSet()),
        response.getSection(Section.ANSWER).stream().anyMatch(it -> it.getType() == Type.RRSIG),
        response.getHeader().getFlag(Flags.AD));
  }
}
