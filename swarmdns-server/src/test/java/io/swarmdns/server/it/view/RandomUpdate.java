package io.swarmdns.server.it.view;

import io.swarmdns.server.it.TransportClients;
import io.swarmdns.server.it.view.RandomViewConfig.Probe;
import java.net.InetSocketAddress;
import java.util.List;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// An UPDATE that adds a unique TXT record, so that the zone that received it can be found.
///
/// @param sender has the owner name of the record
record RandomUpdate(int number, String zone, Probe sender) {
  /// The owner may be inside a child zone.
  static RandomUpdate draw(RandomViewConfig config, int number) {
    var zone = config.pick(config.origins());
    return new RandomUpdate(
        number,
        zone,
        config.probe().withName("u" + number + config.pick(List.of(".", ".", ".sub.")) + zone));
  }

  String marker(String stage) {
    return stage + "-" + number + "-marker";
  }

  /// Returns whether the server has accepted the UPDATE.
  boolean send(String stage, InetSocketAddress server) throws Exception {
    var update = new Update(Name.fromString(zone));
    update.add(Name.fromString(sender.name()), Type.TXT, 60, marker(stage));
    if (!sender.key().isEmpty()) {
      update.setTSIG(new TSIG(TSIG.HMAC_SHA256, sender.key(), RandomViewConfig.SECRET));
    }
    return new Message(
                TransportClients.udp(sender.source(), server, update.toWire(Message.MAXLENGTH)))
            .getRcode()
        == Rcode.NOERROR;
  }
}
