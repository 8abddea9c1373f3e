package io.swarmdns.cluster.request;

import io.swarmdns.authority.tsig.TsigSession.Received;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.update.UpdateForwarder;
import io.swarmdns.authority.update.UpdateMessage;
import io.swarmdns.authority.update.UpdateRefused;
import io.swarmdns.transport.core.Client;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hands updates of zones that come from another server on to that. It checks the signature, with
/// keys that need not be known here; but nobody gets that far without a grant of this cluster.
/// Blocks.
///
/// @param settings the swarm's
/// @param here knows the rights
public record ForwardDesk(
    Supplier<Settings> settings, UpdateDesk here, UpdateForwarder way, RequestCounts counts) {
  private static final Logger LOG = LoggerFactory.getLogger(ForwardDesk.class);

  /// @param message as it came
  /// @return what the client gets; empty when the message is not for another server
  Optional<byte[]> answer(byte[] message, Received received, Client client) {
    var request = Request.isUpdate(message) ? Request.of(message) : Optional.<Request>empty();
    var source = request.flatMap(it -> settings.get().primarySource(it.name()));
    if (source.isEmpty()) {
      return Optional.empty();
    }
    var key =
        received instanceof Received.Signed signed
            ? Optional.of(signed.key().name())
            : Optional.<DomainName>empty();
    var asker = new Requester(client.address(), key);
    try {
      here.checkRights(UpdateMessage.of(message), asker);
    } catch (UpdateRefused e) {
      return Optional.empty(); // it is refused like any other
    }
    var answer = way.forward(source.get(), message);
    counts.forwarded();
    LOG.info(
        "update of zone {} from {} handed on to its primary {}: {}",
        request.get().name(),
        asker,
        source.get().getAddresses(0),
        answer.map(it -> "response code " + (it[3] & 0xf)).orElse("no answer"));
    return Optional.of(answer.orElseGet(() -> request.get().answer(Rcode.SERVFAIL)));
  }
}
