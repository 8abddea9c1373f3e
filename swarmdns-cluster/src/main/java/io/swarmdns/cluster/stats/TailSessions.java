package io.swarmdns.cluster.stats;

import io.grpc.Status;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.LiveQuery;
import io.swarmdns.proto.TailReply;
import io.swarmdns.proto.TailRequest;
import io.swarmdns.zone.limit.Network;
import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.AddressText;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.usage.QuerySample;
import io.swarmdns.zone.usage.QueryTail;
import io.swarmdns.zone.usage.TrafficSink;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The running `swarmctl tail` commands. Each poll exchanges the command's [QueryTail] for an empty
/// one. Thread-safe.
final class TailSessions {
  private static final int SESSIONS_MAX = 16;
  private static final Duration LIFETIME = Duration.ofSeconds(10);
  private static final Network ANY_CLIENT = new Network(0, 0, 0);

  private final TrafficSink sink;
  private final Epochs epochs;
  private final Map<TailRequest, Session> sessions = new HashMap<>();

  private record Session(QueryTail tail, long polledMillis) {}

  TailSessions(TrafficSink sink, Epochs epochs) {
    this.sink = sink;
    this.epochs = epochs;
  }

  synchronized TailReply poll(TailRequest request, long nowMillis) {
    if (sessions.size() >= SESSIONS_MAX && !sessions.containsKey(request)) {
      throw GrpcError.of(
          Status.RESOURCE_EXHAUSTED,
          SESSIONS_MAX
              + " clients are already following the queries; stop one, and retry after ten seconds");
    }
    var tail =
        new QueryTail(
            Optional.of(request.getOrigin()).filter(zone -> !zone.isEmpty()).map(ZoneId::parse),
            request.getClient().isEmpty()
                ? ANY_CLIENT
                : Network.of(Prefix.parse(request.getClient())));
    var old = sessions.put(request, new Session(tail, nowMillis));
    publish();
    var reply = TailReply.newBuilder();
    if (old != null) {
      epochs.awaitReaders();
      old.tail.completed().forEach(sample -> reply.addQueries(describe(sample)));
      reply.setSkipped(old.tail.matches() - reply.getQueriesCount());
    }
    return reply.build();
  }

  synchronized void expire(long nowMillis) {
    if (sessions
        .values()
        .removeIf(session -> Math.abs(nowMillis - session.polledMillis) > LIFETIME.toMillis())) {
      publish();
    }
  }

  private void publish() {
    sink.tails = sessions.values().stream().map(Session::tail).toList();
  }

  private static LiveQuery describe(QuerySample sample) {

    return LiveQuery.newBuilder()
        .setTimeMillis(sample.timeMillis)
        .setClient(AddressText.of(sample.client()))
        .setTransport(sample.transport)
        .setName(sample.queryName().toString())
        .setType(RecordTypes.name(sample.type))
        .setResponse(sample.response.label())
        .setOrigin(Objects.toString(sample.zone, ""))
        .build();
  }
}
