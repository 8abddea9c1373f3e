package io.swarmdns.cluster.request;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.swarmdns.authority.xfrout.XfrSink;
import io.swarmdns.cluster.replica.HolderChannels;
import io.swarmdns.cluster.request.DnsRequestHandler.Outcome;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.RequestsGrpc;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.Zone;
import java.util.List;
import java.util.Optional;

/// Forwards a request to a node that holds the zone.
///
/// @param zones the table of all zones that are known to this node
public record RequestForwarder(ServedZones zones, HolderChannels holders) {

  /// Returns the nodes to which a request should be forwarded, because this node does not hold the
  /// zone or its copy may be outdated. The list is empty if the request should be handled locally.
  ///
  /// @param route the result of [DnsRequestHandler#route]
  List<Channel> targets(Optional<Zone> route) {
    return route
        .filter(zone ->
            zone.held() == null
                || zones.freshness() != Freshness.CURRENT
                || zones.outdated().affects(zone.group()))
        .map(zone ->
            zone.held() == null
                ? holders.forDnsRequest(zone.group())
                : holders.peerPorts(zone.group()))
        .orElse(List.of());
  }

  /// Forwards a request to one node, and passes the response to `sink`. Blocks.
  ///
  /// @return the outcome, or empty if the call failed before any response, so that another node can
  ///   be tried
  Optional<Outcome> forward(Channel node, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    var client = message.client();
    var query =
        RelayedQuery.newBuilder()
            .setMessage(UnsafeByteOperations.unsafeWrap(message.bytes()))
            .setNonce(message.nonce())
            .setClientHigh(client.high())
            .setClientLow(client.low())
            .setClientPort(client.port())
            .setLocalHigh(client.localHigh())
            .setLocalLow(client.localLow())
            .setRegion(zones.steering().region())
            .setWay(RelayedQuery.Way.valueOf(client.transport().name()));
    client.options().ifPresent(query::setOptions);
    boolean answered = false;
    var call = Context.current().withCancellation();
    var outside = call.attach();
    try {
      var answers =
          ClientCalls.blockingServerStreamingCall(
              node, RequestsGrpc.getAnswerMethod(), CallOptions.DEFAULT, query.build());
      while (answers.hasNext()) {
        answered = true;
        if (!sink.send(answers.next().getMessage().toByteArray())) {
          break;
        }
      }
      return Optional.of(answered ? Outcome.ANSWERED : Outcome.UNANSWERED);
    } catch (StatusRuntimeException e) {
      return answered ? Optional.of(Outcome.FAILED) : Optional.empty();
    } finally {
      call.detach(outside);
      call.cancel(null);
    }
  }
}
