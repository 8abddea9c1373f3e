package io.swarmdns.cluster.relay;

import io.swarmdns.routing.relay.ClientQuery;
import io.swarmdns.routing.relay.RelayedQueryHandler;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.transport.core.RelayedResponses;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.answer.QueriesFailedException;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/// Answers the queries that other nodes relay to this node. The responses match those of a direct
/// query, because the same kind of engine is used, with the original client's address and transport
/// and the receiving node's region, view and response options. A query that this node cannot answer
/// is not relayed again.
///
/// All callers share one engine under a lock. One engine is sufficient, because relayed queries may
/// use at most one processor core. Thread-safe.
public final class RelayedQueryResponder implements RelayedQueryHandler, AutoCloseable {
  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(RelayedQueryResponder.class));

  /// The number of queries that the engine processes in one batch.
  private static final int SLOTS = 32;

  private static final int UDP_ANSWER_BYTES = 4096;
  private static final int STREAM_ANSWER_BYTES = 0xffff;
  private static final int ALIGNMENT_BYTES = 64;

  /// The node that applies the rate limits.
  private enum Limits {
    HERE,
    AT_SENDER
  }

  private final Responder engine;
  private final Limits limits;
  private final Consumer<Batch> access;
  private final BatchBuffer udp = new BatchBuffer(Transport.UDP, SLOTS, UDP_ANSWER_BYTES);

  // TCP and TLS answers can be large but are rare, so they are processed one at a time to save
  // memory.
  private final BatchBuffer tcp = new BatchBuffer(Transport.TCP, 1, STREAM_ANSWER_BYTES);
  private final BatchBuffer tls = new BatchBuffer(Transport.TLS, 1, STREAM_ANSWER_BYTES);

  /// Creates a responder that also answers queries for restricted zones. The caller must have
  /// checked the ACL. A query for a zone that has expired or is held elsewhere gets SERVFAIL.
  ///
  /// @param engine the engine, which must not be shared
  public RelayedQueryResponder(Responder engine) {
    this(engine, Limits.HERE, Batch::permit);
  }

  private RelayedQueryResponder(Responder engine, Limits limits, Consumer<Batch> access) {
    this.limits = limits;
    this.engine = engine;
    this.access = access;
  }

  /// Creates a responder for queries that peers relay. Queries for restricted zones are refused: a
  /// peer only relays such a query if it has not yet learned of the restriction, so the ACL has not
  /// been checked.
  static RelayedQueryResponder ofPeers(Responder engine) {
    return new RelayedQueryResponder(
        engine,
        Limits.AT_SENDER,
        batch -> {
          // flags queries that need another node, but does not relay them
          batch.offer(Integer.MAX_VALUE);
          batch.preferLocalAnswers();
          batch.countedBySender();
        });
  }

  @Override
  public synchronized List<Outcome> answer(List<ClientQuery> queries) {
    return answer(queries, access);
  }

  private List<Outcome> answer(List<ClientQuery> queries, Consumer<Batch> options) {
    var outcomes = new ArrayList<Outcome>(queries.size());
    int from = 0;
    while (from < queries.size()) {
      var buffer = bufferFor(queries.get(from));
      int taken = buffer.load(queries, from);
      options.accept(buffer.batch);
      try {
        engine.answer(buffer.batch, settingsFor(queries.get(from)));
      } catch (QueriesFailedException e) {
        LOG.warn("internal error in the query engine; a relayed query was not answered", e);
      }
      buffer.outcomes(outcomes);
      from += taken;
    }
    return outcomes;
  }

  private ResponderSettings settingsFor(ClientQuery query) {
    var own = engine.settings();
    var limiting = limits == Limits.HERE ? own.limiting() : null;
    return query
        .options()
        .map(options -> RelayedResponses.settings(own, options, limiting))
        .orElse(own);
  }

  /// Answers one query that the request handler has accepted.
  ///
  /// @param message the query without its TSIG record
  /// @param key the verified TSIG key, which counts for views and query grants
  /// @return the response, or empty if none should be sent
  public synchronized Optional<byte[]> answer(
      byte[] message, ClientAddress client, Optional<DomainName> key) {
    boolean isProven = client.transport() != Transport.UDP;
    var query = clientQuery(message, client, isProven, client.region(), Optional.empty());
    var outcomes =
        answer(List.of(query), access.andThen(batch -> key.ifPresent(batch::signedWith)));
    return outcomes.getFirst() instanceof Outcome.Answer(byte[] answer, _)
        ? Optional.of(answer)
        : Optional.empty();
  }

  static ClientQuery clientQuery(
      byte[] message,
      ClientAddress client,
      boolean isProven,
      String region,
      Optional<String> view) {
    return new ClientQuery(
        message,
        client.high(),
        client.low(),
        client.port(),
        transport(client),
        isProven,
        region,
        client.localHigh(),
        client.localLow(),
        view,
        client.options());
  }

  private static ClientQuery.Transport transport(ClientAddress client) {
    return switch (client.transport()) {
      case UDP -> ClientQuery.Transport.UDP;
      case TCP -> ClientQuery.Transport.TCP;
      case TLS -> ClientQuery.Transport.TLS;
    };
  }

  private BatchBuffer bufferFor(ClientQuery query) {
    return switch (query.transport()) {
      case UDP -> udp;
      case TCP -> tcp;
      case TLS -> tls;
    };
  }

  @Override
  public synchronized void close() {
    engine.close();
  }

  /// A batch with memory for its queries and answers.
  private static final class BatchBuffer {
    final Batch batch;
    private final int answerBytes;
    private final long answerStride;
    private final MemorySegment queries;
    private final MemorySegment answers;

    BatchBuffer(Transport transport, int slots, int answerBytes) {
      this.batch = new Batch(transport, slots);
      this.answerBytes = answerBytes;
      this.answerStride = stride(answerBytes);
      var arena = Arena.ofAuto();
      queries = arena.allocate(stride(0xffff), ALIGNMENT_BYTES);
      answers = arena.allocate(answerStride * slots, ALIGNMENT_BYTES);
    }

    private static long stride(int bytes) {
      return ((long) bytes + Memory.SLACK_BYTES + ALIGNMENT_BYTES - 1) & -ALIGNMENT_BYTES;
    }

    /// Fills the batch with consecutive queries of the same transport, region and view, starting at
    /// index `from`.
    ///
    /// @return the number of queries loaded, at least one
    int load(List<ClientQuery> all, int from) {
      var first = all.get(from);
      batch.clear();
      batch.receivedIn(first.region());
      first.view().ifPresent(batch::inView);
      long end = 0;
      int at = from;
      while (at < all.size() && batch.size() < batch.capacity()) {
        var query = all.get(at);
        int length = query.message().length;
        if (query.transport() != first.transport()
            || !query.region().equals(first.region())
            || !query.view().equals(first.view())
            || !query.options().equals(first.options())
            || end + stride(length) > queries.byteSize()) {
          break;
        }
        Memory.copyFromArray(query.message(), 0, queries.address() + end, length);
        int slot =
            batch.add(
                queries.address() + end,
                length,
                answers.address() + batch.size() * answerStride,
                answerBytes,
                query.clientHigh(),
                query.clientLow(),
                query.clientPort());
        batch.localAddress(slot, query.localHigh(), query.localLow());
        end += stride(length);
        at++;
      }
      return at - from;
    }

    void outcomes(List<Outcome> to) {
      for (int slot = 0; slot < batch.size(); slot++) {
        int length = batch.answerLength(slot);
        if (batch.relayedTo(slot) != Batch.NOT_RELAYED) {
          to.add(new Outcome.NotHere());
        } else if (length == 0) {
          to.add(new Outcome.NoResponse());
        } else {
          byte[] message = new byte[length];
          MemorySegment.copy(
              answers, ValueLayout.JAVA_BYTE, slot * answerStride, message, 0, length);
          to.add(new Outcome.Answer(message, RelayedResponses.account(batch, slot)));
        }
      }
    }
  }
}
