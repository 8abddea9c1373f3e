package io.swarmdns.gossip.relay;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.swarmdns.proto.RelayedQueries;
import io.swarmdns.proto.RelayedQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Between queries and the messages that carry them to other nodes, with the rules of both.
final class RelayMessages {
  /// Queries in a message: as many as are answered in one go, and few enough for their answers to
  /// fit into one message, however long they are.
  static final int QUERIES_MAX = 32;

  private RelayMessages() {}

  static RelayedQuery of(ClientQuery query) {
    return RelayedQuery.newBuilder()
        // Nobody changes the bytes of a query.
        .setMessage(UnsafeByteOperations.unsafeWrap(query.message()))
        .setClientHigh(query.clientHigh())
        .setClientLow(query.clientLow())
        .setClientPort(query.clientPort())
        .setWay(
            switch (query.transport()) {
              case UDP -> RelayedQuery.Way.UDP;
              case TCP -> RelayedQuery.Way.TCP;
              case TLS -> RelayedQuery.Way.TLS;
            })
        .build();
  }

  /// The rule that a message from another node breaks, if any.
  static Optional<String> violation(RelayedQueries message) {
    if (message.getQueriesCount() > QUERIES_MAX) {
      return Optional.of("a message has at most " + QUERIES_MAX + " queries");
    }
    for (var query : message.getQueriesList()) {
      int bytes = query.getMessage().size();
      if (bytes < ClientQuery.MESSAGE_MIN_BYTES || bytes > ClientQuery.MESSAGE_MAX_BYTES) {
        return Optional.of("a query has 2 to 65535 bytes");
      }
      if (query.getClientPort() < 0 || query.getClientPort() > ClientQuery.PORT_MAX) {
        return Optional.of("a port is at most 65535");
      }
      if (query.getWay() == RelayedQuery.Way.UNRECOGNIZED) {
        return Optional.of("a query comes by UDP, TCP or TLS");
      }
    }
    return Optional.empty();
  }

  /// @param message one that breaks no rule
  static List<ClientQuery> queries(RelayedQueries message) {
    var queries = new ArrayList<ClientQuery>(message.getQueriesCount());
    for (var query : message.getQueriesList()) {
      queries.add(
          new ClientQuery(
              query.getMessage().toByteArray(),
              query.getClientHigh(),
              query.getClientLow(),
              query.getClientPort(),
              transportOf(query)));
    }
    return queries;
  }

  private static ClientQuery.Transport transportOf(RelayedQuery query) {
    return switch (query.getWay()) {
      case UDP -> ClientQuery.Transport.UDP;
      case TCP -> ClientQuery.Transport.TCP;
      case TLS -> ClientQuery.Transport.TLS;
      case UNRECOGNIZED -> throw new IllegalArgumentException("breaks a rule");
    };
  }

  /// Whether these bytes can be the answer to a query: they begin with its id.
  static boolean isAnswerTo(ByteString answer, ClientQuery query) {
    return answer.size() >= ClientQuery.MESSAGE_MIN_BYTES
        && answer.size() <= ClientQuery.MESSAGE_MAX_BYTES
        && answer.byteAt(0) == query.message()[0]
        && answer.byteAt(1) == query.message()[1];
  }
}
