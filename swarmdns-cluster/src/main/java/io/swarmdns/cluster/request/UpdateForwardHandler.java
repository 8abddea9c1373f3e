package io.swarmdns.cluster.request;

import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.TargetServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.edit.PrimaryServerText;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.tsig.TsigSession.Received;
import io.swarmdns.authority.update.UpdateMessage;
import io.swarmdns.authority.update.UpdateRefused;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.zone.name.Rcode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Forwards an UPDATE for a secondary zone to the zone's primary servers (RFC 2136 §6). The primary
/// server verifies the TSIG signature, so the key need not be known to this cluster. However, an
/// UPDATE is only forwarded if a grant of this cluster allows it, and if it selects the zone's view
/// on that server ([UpdateTarget]). Blocks. Thread-safe.
public final class UpdateForwardHandler {
  private static final Logger LOG = LoggerFactory.getLogger(UpdateForwardHandler.class);
  private static final RateLimitedLogger LOOP_LOG = new RateLimitedLogger(LOG);
  private static final String FORWARDED = "forwarded UPDATE of {} from {} to primary server {}: {}";

  /// The RCODEs after which the next primary server is tried, as in BIND (see also RFC 2136 §4.6).
  private static final Set<Integer> TRY_NEXT =
      Set.of(Rcode.FORMERR, Rcode.SERVFAIL, Rcode.NOTIMP, Rcode.NOTAUTH, Rcode.NOTZONE);

  private final Supplier<Settings> settings;
  private final UpdateHandler local;
  private final DnsClient dnsClient;
  private final RequestMetrics metrics;
  private final ForwardingLoopDetector loopDetector =
      new ForwardingLoopDetector(Duration.ofSeconds(1));

  /// @param settings supplies the cluster's settings
  /// @param local checks the UPDATE against the ACL
  public UpdateForwardHandler(
      Supplier<Settings> settings,
      UpdateHandler local,
      DnsClient dnsClient,
      RequestMetrics metrics) {
    this.settings = settings;
    this.local = local;
    this.dnsClient = dnsClient;
    this.metrics = metrics;
  }

  /// @param request the UPDATE as received, including any TSIG record
  /// @return the response for the client, or empty if the message is not forwarded
  Optional<byte[]> forward(
      DnsRequest request, Received received, Requester requester, RequestedZone zone) {
    var source = settings.get().primarySource(zone.id()).filter(_ -> zone.exists());
    boolean hasUnknownKey = requester.key().isEmpty() && !(received instanceof Received.Unsigned);
    if (source.isEmpty()
        || request.hasUnknownEdnsVersion()
        || (hasUnknownKey && !new UpdateTarget(zone).mayForward(UpdateTarget.ALL_KEYS))) {
      return Optional.empty();
    }
    byte[] message = request.message();
    try {
      local.checkAcl(UpdateMessage.of(message, zone.id().view()), requester, zone);
    } catch (UpdateRefused e) {
      return Optional.empty(); // the normal handler rejects the UPDATE
    }
    if (!loopDetector.tryEnter(message)) {
      LOOP_LOG.warn(
          "UPDATE of {} from {} failed, because this node is still forwarding the same message;"
              + " check that primary server {} does not forward updates back to this cluster",
          zone.id(),
          requester,
          PrimaryServerText.addresses(source.get()));
      metrics.countUpdate(Rcode.SERVFAIL);
      return Optional.of(servfail(request, received));
    }
    try {
      metrics.countForwarded();
      return tryPrimaries(source.get(), request, requester)
          .or(() -> Optional.of(servfail(request, received)));
    } finally {
      loopDetector.exit(message);
    }
  }

  /// Tries the primary servers in order. If all fail, returns the first error response, if any.
  private Optional<byte[]> tryPrimaries(
      PrimarySource source, DnsRequest request, Requester requester) {
    var primaries = TargetServer.primaries(source, Optional.empty());
    var errors = new ArrayList<byte[]>();
    for (int i = 0; i < primaries.size(); i++) {
      var primary = primaries.get(i);
      // A short timeout lets the next server respond before the client gives up.
      var client =
          i + 1 < primaries.size() ? dnsClient.withLimits(TransferLimits.SMALL) : dnsClient;
      try {
        byte[] response = client.forwardUpdate(primary, request.message());
        int rcode = response[3] & 0xf;
        LOG.info(FORWARDED, request.name(), requester, primary, Rcode.name(rcode));
        if (!TRY_NEXT.contains(rcode)) {
          return Optional.of(response);
        }
        errors.add(response);
      } catch (TransferFailed e) {
        LOG.info(FORWARDED, request.name(), requester, primary, e.getMessage());
      }
    }
    return errors.stream().findFirst();
  }

  private byte[] servfail(DnsRequest request, Received received) {
    byte[] response = request.response(Rcode.SERVFAIL);
    return received instanceof Received.Signed signed
        ? signed.session().sign(response, dnsClient.clock().millis() / 1_000)
        : response;
  }
}
