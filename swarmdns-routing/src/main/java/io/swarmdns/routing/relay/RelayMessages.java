package io.swarmdns.routing.relay;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.swarmdns.proto.RelayedQueries;
import io.swarmdns.proto.RelayedQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Converts between client queries and relay protocol messages, and validates those messages.
final class RelayMessages {
  /// The maximum number of queries per message. It equals the batch size for answering, and ensures
  /// that even answers of the maximum size fit into one reply.
  static final int QUERIES_MAX = 32;

  private RelayMessages() {}

  static RelayedQuery of(ClientQuery query) {
    var message = RelayedQuery.newBuilder();
    query.view().ifPresent(message::setView);
    query.options().ifPresent(message::setOptions);
    return message
        // No copy is needed: a query's bytes are never modified.
        .setMessage(UnsafeByteOperations.unsafeWrap(query.message()))
        .setClientHigh(query.clientHigh())
        .setClientLow(query.clientLow())
        .setClientPort(query.clientPort())
        .setHasValidCookie(query.isProven() && query.transport() == ClientQuery.Transport.UDP)
        .setRegion(query.region())
        .setLocalHigh(query.localHigh())
        .setLocalLow(query.localLow())
        .setWay(
            switch (query.transport()) {
              case UDP -> RelayedQuery.Way.UDP;
              case TCP -> RelayedQuery.Way.TCP;
              case TLS -> RelayedQuery.Way.TLS;
            })
        .build();
  }

  /// Validates a message from another node, and returns a description of the protocol violation, if
  /// any.
  static Optional<String> violation(RelayedQueries message) {
    if (message.getQueriesCount() > QUERIES_MAX) {
      return Optional.of("a relay message must not have more than " + QUERIES_MAX + " queries");
    }
    for (var query : message.getQueriesList()) {
      int bytes = query.getMessage().size();
      if (bytes < ClientQuery.MESSAGE_MIN_BYTES || bytes > ClientQuery.MESSAGE_MAX_BYTES) {
        return Optional.of("a relayed query must have 2 to 65535 bytes");
      }
      if (query.getClientPort() < 0 || query.getClientPort() > ClientQuery.PORT_MAX) {
        return Optional.of("the client port of a relayed query must not exceed 65535");
      }
      if (query.getWay() == RelayedQuery.Way.UNRECOGNIZED) {
        return Optional.of("the transport of a relayed query must be UDP, TCP or TLS");
      }
    }
    return Optional.empty();
  }

  static boolean isProven(RelayedQuery query) {
    return query.getWay() != RelayedQuery.Way.UDP || query.getHasValidCookie();
  }

  /// @param relayed queries of a message that has passed [#violation]
  static List<ClientQuery> queries(List<RelayedQuery> relayed) {
    var queries = new ArrayList<ClientQuery>(relayed.size());
    for (var query : relayed) {
      queries.add(
          new ClientQuery(
              query.getMessage().toByteArray(),
              query.getClientHigh(),
              query.getClientLow(),
              query.getClientPort(),
              transportOf(query),
              isProven(query),
              query.getRegion(),
              query.getLocalHigh(),
              query.getLocalLow(),
              query.hasView() ? Optional.of(query.getView()) : Optional.empty(),
              query.hasOptions() ? Optional.of(query.getOptions()) : Optional.empty()));
    }
    return queries;
  }

  private static ClientQuery.Transport transportOf(RelayedQuery query) {
    return switch (query.getWay()) {
      case UDP -> ClientQuery.Transport.UDP;
      case TCP -> ClientQuery.Transport.TCP;
      case TLS -> ClientQuery.Transport.TLS;
      case UNRECOGNIZED ->
          throw new IllegalArgumentException("unknown transport in a relayed query");
    };
  }

  /// Returns whether an answer has a valid size and starts with the query's message ID.
  static boolean isAnswerTo(ByteString answer, ClientQuery query) {
    return answer.size() >= ClientQuery.MESSAGE_MIN_BYTES
        && answer.size() <= ClientQuery.MESSAGE_MAX_BYTES
        && answer.byteAt(0) == query.message()[0]
        && answer.byteAt(1) == query.message()[1];
  }
}
