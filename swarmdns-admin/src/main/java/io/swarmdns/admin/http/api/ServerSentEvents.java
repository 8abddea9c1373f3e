package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.transport.http.WebExchange;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Streams server-sent events: a `zone` event when a zone on this node has changed, and every
/// second an `obstacle` event that says whether changes are possible and a `swarm` event with the
/// status of every node. The other nodes are polled only while a client is connected. On request, a
/// `steering` event carries all pools and steering policies, at first and after each change.
public final class ServerSentEvents {

  private static final int LISTENERS_MAX = 100;

  /// A client that falls this many events behind is disconnected, so that it can tell that it has
  /// missed events.
  private static final int QUEUED_MAX = 10_000;

  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ClusterContext cluster;
  private final ApiKeys keys;
  private final Set<BlockingQueue<ZoneSerial>> listeners = ConcurrentHashMap.newKeySet();
  private final Set<GroupState> subscribed = Collections.newSetFromMap(new WeakHashMap<>());
  private List<SwarmStatus> peerStatuses = List.of();
  private long polledNanos = System.nanoTime() - PERIOD_NANOS;

  public ServerSentEvents(ClusterContext cluster, ApiKeys keys) {
    this.cluster = cluster;
    this.keys = keys;
  }

  public List<Route> routes() {
    return List.of(
        Route.of(
                "GET events?steering",
                ZONES,
                "Streams server-sent events for zone changes (zone), the cluster status (swarm),"
                    + " the reason why changes are impossible, if any (obstacle), and, with the parameter"
                    + " 'steering', the pools and steering policies when they change (steering)",
                this::send)
            .withReply(Route.Body.EVENTS));
  }

  private void send(ApiCall call) throws IOException, InterruptedException {
    if (listeners.size() >= LISTENERS_MAX) {
      throw new ApiException(
          503,
          "this node has reached its limit of "
              + LISTENERS_MAX
              + " event streams; connect to another node");
    }
    boolean wantsSteering = call.flag("steering", false);
    if (wantsSteering) {
      call.chargeReplies();
    }
    Map<String, Object> sentSteering = Map.of();
    var waiting = new LinkedBlockingQueue<ZoneSerial>(QUEUED_MAX);
    listeners.add(waiting);
    try {
      call.exchange().setHeader("X-Accel-Buffering", "no");
      var body = call.exchange().stream(200, Route.Body.EVENTS.mediaType());
      while (listeners.contains(waiting)
          && isValid(call)
          && call.exchange().method().equals("GET")) {
        subscribeToGroups();
        call.retainOnly(0);
        body.write(statusEvents(call));
        var steering = wantsSteering ? SteeringRoutes.event(call) : sentSteering;
        if (!steering.equals(sentSteering)) {
          body.write(event("steering", steering));
          sentSteering = steering;
        }
        body.flush();
        sendZones(call, waiting, body);
      }
      body.end();
    } finally {
      listeners.remove(waiting);
    }
  }

  /// A key that is restricted to specific zones learns nothing about the nodes.
  private String statusEvents(ApiCall call) throws InterruptedException {
    if (!call.scope().isUnrestricted()) {
      var status = call.admin().getStatus(StatusRequest.getDefaultInstance());
      return obstacleEvent(
          ChangeObstacle.find(cluster, status)
              .map(obstacle -> obstacle.withAdvice("Contact an operator if this persists.")));
    }
    var peers = peerStatuses();
    var status = call.admin().getStatus(StatusRequest.getDefaultInstance());
    return event("swarm", Json.object("others", peers, "status", status))
        + obstacleEvent(ChangeObstacle.find(cluster, status));
  }

  private static String obstacleEvent(Optional<ChangeObstacle> obstacle) {
    return event("obstacle", obstacle.map(ChangeObstacle::json).orElse(Map.of()));
  }

  private boolean isValid(ApiCall call) {
    return !keys.isExpiredOrRevoked(call.key())
        && call.settings()
            .get(SettingKey.Kind.API_KEY, call.key().getName())
            .filter(now -> now.getApiKey().getSecretHash().equals(call.key().getSecretHash()))
            .isPresent();
  }

  /// Sends `zone` events as they arrive, for one status period.
  private static void sendZones(
      ApiCall call, BlockingQueue<ZoneSerial> waiting, WebExchange.Body body)
      throws IOException, InterruptedException {
    for (long end = System.nanoTime() + PERIOD_NANOS; end - System.nanoTime() > 0; ) {
      var zone = waiting.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (zone != null && call.coversZone(ZoneId.parse(zone.getOrigin()))) {
        body.write(event("zone", zone));
        if (waiting.isEmpty()) {
          body.flush();
        }
      }
    }
  }

  private static String event(String name, Object data) {
    return "event: " + name + "\ndata: " + Json.text(data) + "\n\n";
  }

  private synchronized void subscribeToGroups() {
    Stream.concat(Stream.of(0), cluster.state().settings().groups().keySet().stream())
        .flatMap(number -> cluster.groups().apply(number).stream())
        .map(GroupContext::state)
        .filter(subscribed::add)
        .forEach(state ->
            state.subscribe(
                (_, results) -> results.values().forEach(result -> publish(state, result))));
  }

  /// Queues events for the changed zones. Ignores the temporary copies that are created and deleted
  /// when a zone moves between placement groups.
  private void publish(GroupState state, ApplyResult result) {
    if (!listeners.isEmpty() && result instanceof ApplyResult.Done done) {
      done.zones().stream()
          .filter(zone -> !state.settings().isMoveCopy(ZoneId.parse(zone.getOrigin())))
          .forEach(zone -> listeners.removeIf(waiting -> !waiting.offer(zone)));
    }
  }

  private synchronized List<SwarmStatus> peerStatuses() throws InterruptedException {
    if (System.nanoTime() - polledNanos >= PERIOD_NANOS) {
      polledNanos = System.nanoTime();
      var questions =
          cluster.peers().controlChannels(0).stream()
              .<Callable<SwarmStatus>>map(node ->
                  () ->
                      AdminGrpc.newBlockingStub(node)
                          .withDeadlineAfter(PERIOD_NANOS, TimeUnit.NANOSECONDS)
                          .getStatus(StatusRequest.getDefaultInstance()))
              .toList();
      peerStatuses =
          cluster.workers().invokeAll(questions).stream()
              .filter(answer -> answer.state() == Future.State.SUCCESS)
              .map(answer ->
                  answer.resultNow().toBuilder()
                      .clearNodes()
                      .clearWarnings()
                      .clearWarningDetails()
                      .clearProblems()
                      .clearJobs()
                      .build())
              .toList();
    }
    return peerStatuses;
  }
}
