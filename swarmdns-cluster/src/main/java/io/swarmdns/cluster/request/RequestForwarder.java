package io.swarmdns.cluster.request;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.xfrout.XfrSink;
import io.swarmdns.cluster.replica.HolderChannels;
import io.swarmdns.cluster.request.DnsRequest.RequestType;
import io.swarmdns.cluster.request.DnsRequestHandler.Outcome;
import io.swarmdns.cluster.request.HedgedUpdate.Result;
import io.swarmdns.peer.channel.GatedCall;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.RequestAnswer;
import io.swarmdns.proto.RequestsGrpc;
import io.swarmdns.proto.UpdateFence;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.Zone;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Forwards a request to a node that holds the zone. Thread-safe.
public final class RequestForwarder {
  /// Far below the time for which the leader keeps the outcomes of requests.
  private static final Duration FENCE_AGE_MAX = Duration.ofMinutes(1);

  private final ServedZones zones;
  private final HolderChannels holders;
  private final Supplier<Settings> settings;
  private final Timeouts timeouts;

  /// The fence that a holder of each placement group has reported last.
  private final Map<Integer, ReportedFence> fences = new ConcurrentHashMap<>();

  private record ReportedFence(UpdateFence fence, long nanos) {}

  /// A transfer has no timeout, because its duration depends on the zone and on the client.
  ///
  /// @param hedge the time after which the next holder also gets an UPDATE
  /// @param update longer than a holder's own attempts to commit an UPDATE
  /// @param query the time for each holder to answer a signed query or a NOTIFY
  record Timeouts(Duration hedge, Duration update, Duration query) {
    static final Timeouts DEFAULT =
        new Timeouts(
            Duration.ofMillis(500),
            LeaderClient.EDIT_TIMEOUT.plusSeconds(2),
            Duration.ofSeconds(3));
  }

  /// @param zones the table of all zones that are known to this node
  public RequestForwarder(ServedZones zones, HolderChannels holders, Supplier<Settings> settings) {
    this(zones, holders, settings, Timeouts.DEFAULT);
  }

  RequestForwarder(
      ServedZones zones, HolderChannels holders, Supplier<Settings> settings, Timeouts timeouts) {
    this.zones = zones;
    this.holders = holders;
    this.settings = settings;
    this.timeouts = timeouts;
  }

  /// Returns the nodes to which a request should be forwarded, because this node does not hold the
  /// zone or its copy may be outdated. The list is empty if the request should be handled locally.
  ///
  /// @param route the result of [DnsRequestHandler#route]
  List<Channel> targets(Optional<Zone> route, ClientMessage message) {
    var candidates =
        DnsRequest.isUpdate(message.bytes()) ? holders.acceptingChanges(settings.get()) : holders;
    return route
        .filter(zone ->
            zone.held() == null
                || zones.freshness() != Freshness.CURRENT
                || zones.outdated().affects(zone.group()))
        .map(zone ->
            zone.held() == null
                ? candidates.forDnsRequest(zone.group())
                : candidates.peerPorts(zone.group()))
        .orElse(List.of());
  }

  /// Forwards a request to the nodes, and passes the response to `sink`. Blocks.
  ///
  /// @param group the zone's placement group
  /// @return empty if no node has responded
  Optional<Outcome> forward(
      ZoneId zone, int group, List<Channel> nodes, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    var now = settings.get();
    // The primary server of a secondary zone ignores the fence. The last attempt cannot renew its
    // fence.
    boolean mayHedge =
        DnsRequest.isUpdate(message.bytes())
            && now.primarySource(zone).isEmpty()
            && message.repeatsIfMoving();
    return mayHedge
        ? forwardHedged(group, nodes, message, sink)
        : forwardInTurn(nodes, message, sink);
  }

  private Optional<Outcome> forwardHedged(
      int group, List<Channel> nodes, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    var deadline = Deadline.after(timeouts.update().toNanos(), TimeUnit.NANOSECONDS);
    var hedged = new HedgedUpdate(timeouts.hedge(), deadline);
    var reported = fences.get(group);
    var fence =
        reported != null && System.nanoTime() - reported.nanos() < FENCE_AGE_MAX.toNanos()
            ? Optional.of(reported.fence())
            : hedged.requestFence(nodes, group);
    if (fence.isEmpty()) {
      return Optional.empty();
    }
    return switch (hedged.send(nodes, () -> query(message).setFence(fence.get()).build())) {
      case Result.Recorded(var answer) -> Optional.of(deliver(answer, sink));
      case Result.NotApplied(var answer) -> Optional.of(deliver(answer, sink));
      // This node must not handle the UPDATE itself, because it might respond with a refusal.
      case Result.Unknown(var servfail) ->
          Optional.of(
              servfail.isPresent() ? deliver(servfail.get(), sink) : Outcome.RESULT_UNKNOWN);
      case Result.NotSent _ -> Optional.empty();
    };
  }

  private Outcome deliver(RequestAnswer answer, XfrSink sink) throws InterruptedException {
    fences.put(
        answer.getFence().getGroup(), new ReportedFence(answer.getFence(), System.nanoTime()));
    if (answer.getMessage().isEmpty()) {
      return Outcome.MOVING;
    }
    sink.send(answer.getMessage().toByteArray());
    return Outcome.ANSWERED;
  }

  private Optional<Outcome> forwardInTurn(List<Channel> nodes, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    var attempt = message;
    for (var node : nodes) {
      try {
        return Optional.of(forwardTo(node, attempt, sink));
      } catch (StatusRuntimeException e) {
        var code = e.getStatus().getCode();
        if (code == Status.Code.ABORTED && attempt.repeatsIfMoving()) {
          return Optional.of(Outcome.MOVING);
        }
        if (code == Status.Code.DEADLINE_EXCEEDED && DnsRequest.isUpdate(message.bytes())) {
          break; // The client has given up, and may have sent later changes.
        }
        if (!GatedCall.wasNotSent(e.getStatus())) {
          // The failed node may have applied the request, and another group would not recognize its
          // ID.
          attempt = message.lastAttempt();
        }
      }
    }
    return Optional.empty();
  }

  private RelayedQuery.Builder query(ClientMessage message) {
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
    return query;
  }

  private CallOptions callOptions(ClientMessage message) {
    if (DnsRequest.isUpdate(message.bytes())) {
      return CallOptions.DEFAULT.withDeadlineAfter(timeouts.update());
    }
    var type =
        DnsRequest.parse(message.bytes()).map(DnsRequest::requestType).orElse(RequestType.QUERY);
    return type == RequestType.AXFR || type == RequestType.IXFR
        ? CallOptions.DEFAULT
        : CallOptions.DEFAULT.withDeadlineAfter(timeouts.query());
  }

  /// @throws StatusRuntimeException if the call has failed before any response
  private Outcome forwardTo(Channel node, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    boolean answered = false;
    var call = Context.current().withCancellation();
    var outside = call.attach();
    try {
      var answers =
          ClientCalls.blockingServerStreamingCall(
              node, RequestsGrpc.getAnswerMethod(), callOptions(message), query(message).build());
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
