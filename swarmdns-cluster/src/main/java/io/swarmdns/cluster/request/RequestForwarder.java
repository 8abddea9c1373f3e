package io.swarmdns.cluster.request;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.xfrout.XfrSink;
import io.swarmdns.cluster.replica.HolderChannels;
import io.swarmdns.cluster.request.DnsRequestHandler.Outcome;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.RequestsGrpc;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.Zone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Forwards a request to a node that holds the zone.
///
/// @param zones the table of all zones that are known to this node
public record RequestForwarder(ServedZones zones, HolderChannels holders) {
  /// Longer than a holder's own attempts to commit an UPDATE. A transfer has no timeout, because
  /// its duration depends on the zone and on the client.
  private static final Duration UPDATE_TIMEOUT = LeaderClient.EDIT_TIMEOUT.plusSeconds(2);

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

  /// Forwards a request to the first of the nodes that accepts it, and passes the response to
  /// `sink`. Blocks.
  ///
  /// @return empty if no node has responded
  Optional<Outcome> forward(List<Channel> nodes, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    var attempt = message;
    for (var node : nodes) {
      try {
        return Optional.of(forward(node, attempt, sink));
      } catch (StatusRuntimeException e) {
        var code = e.getStatus().getCode();
        if (code == Status.Code.ABORTED && attempt.repeatsIfMoving()) {
          return Optional.of(Outcome.MOVING);
        }
        if (code == Status.Code.DEADLINE_EXCEEDED) {
          break; // The client has given up, and may have sent later changes.
        }
        // The failed node may have applied the request, and another group would not recognize its
        // ID.
        attempt = message.lastAttempt();
      }
    }
    return Optional.empty();
  }

  /// @throws StatusRuntimeException if the call has failed before any response
  private Outcome forward(Channel node, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    var client = message.client();
    var query =
        RelayedQuery.newBuilder()
            .setMessage(UnsafeByteOperations.unsafeWrap(message.bytes()))
            .setNonce(message.nonce())
            .setBudgetMillis(message.budget().leftMillis())
            .setRepeatsIfMoving(message.repeatsIfMoving())
            .setClientHigh(client.high())
            .setClientLow(client.low())
            .setClientPort(client.port())
            .setLocalHigh(client.localHigh())
            .setLocalLow(client.localLow())
            .setRegion(zones.steering().region())
            .setWay(RelayedQuery.Way.valueOf(client.transport().name()));
    client.options().ifPresent(query::setOptions);
    var options =
        DnsRequest.isUpdate(message.bytes())
            ? CallOptions.DEFAULT.withDeadlineAfter(UPDATE_TIMEOUT)
            : CallOptions.DEFAULT;
    boolean answered = false;
    var call = Context.current().withCancellation();
    var outside = call.attach();
    try {
      var answers =
          ClientCalls.blockingServerStreamingCall(
              node, RequestsGrpc.getAnswerMethod(), options, query.build());
      while (answers.hasNext()) {
        answered = true;
        if (!sink.send(answers.next().getMessage().toByteArray())) {
          break;
        }
      }
      return answered ? Outcome.ANSWERED : Outcome.UNANSWERED;
    } catch (StatusRuntimeException e) {
      if (answered) {
        return Outcome.FAILED;
      }
      throw e;
    } finally {
      call.detach(outside);
      call.cancel(null);
    }
  }
}
