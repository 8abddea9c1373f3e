package io.swarmdns.cluster.relay;

import io.swarmdns.gossip.relay.ClientQuery;
import io.swarmdns.gossip.relay.RelayedQueryHandler;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.memory.Memory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Answers the queries that other nodes relay here, as they would answer them: the engine is that
/// of frontends, and is told each query's client and the way it came. What this node has not got it
/// does not ask others for in turn.
///
/// One engine for all that call, which take turns: what others' queries may take of this node is
/// less than a core anyhow. Thread-safe.
public final class RelayedQueryResponder implements RelayedQueryHandler, AutoCloseable {
  /// As many as an engine takes through its stages together.
  private static final int SLOTS = 32;

  private static final int UDP_ANSWER_BYTES = 4096;
  private static final int STREAM_ANSWER_BYTES = 0xffff;
  private static final int ALIGNMENT_BYTES = 64;

  private final Responder engine;
  private final Consumer<Batch> access;
  private final BatchBuffer udp = new BatchBuffer(Transport.UDP, SLOTS, UDP_ANSWER_BYTES);

  // Answers by streams may be large: one at a time takes less memory, and there are few.
  private final BatchBuffer tcp = new BatchBuffer(Transport.TCP, 1, STREAM_ANSWER_BYTES);
  private final BatchBuffer tls = new BatchBuffer(Transport.TLS, 1, STREAM_ANSWER_BYTES);

  /// For queries that have passed the ACL of restricted zones.
  ///
  /// @param engine nobody else uses it
  public RelayedQueryResponder(Responder engine) {
    this(engine, Batch::permit);
  }

  private RelayedQueryResponder(Responder engine, Consumer<Batch> access) {
    this.engine = engine;
    this.access = access;
  }

  /// For queries that peers relay. Restricted zones are refused: a peer relays such a query only if
  /// it does not know of the restriction yet, so it has not checked the ACL.
  static RelayedQueryResponder ofPeers(Responder engine) {
    return new RelayedQueryResponder(engine, _ -> {});
  }

  @Override
  public synchronized List<Outcome> answer(List<ClientQuery> queries) {
    var outcomes = new ArrayList<Outcome>(queries.size());
    int from = 0;
    while (from < queries.size()) {
      var buffer = bufferFor(queries.get(from));
      int taken = buffer.load(queries, from);
      access.accept(buffer.batch);
      engine.answer(buffer.batch);
      buffer.outcomes(outcomes);
      from += taken;
    }
    return outcomes;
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

    /// Takes queries that came the same way, from the first one on, as many as there is room for.
    ///
    /// @return how many, at least one
    int load(List<ClientQuery> all, int from) {
      batch.clear();
      batch.offer(Integer.MAX_VALUE); // not to be relayed, but to be told apart
      batch.preferLocalAnswers();
      long end = 0;
      int at = from;
      while (at < all.size() && batch.size() < batch.capacity()) {
        var query = all.get(at);
        int length = query.message().length;
        if (query.transport() != all.get(from).transport()
            || end + stride(length) > queries.byteSize()) {
          break;
        }
        Memory.copyFromArray(query.message(), 0, queries.address() + end, length);
        batch.add(
            queries.address() + end,
            length,
            answers.address() + batch.size() * answerStride,
            answerBytes,
            query.clientHigh(),
            query.clientLow(),
            query.clientPort());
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
          to.add(new Outcome.Answer(message));
        }
      }
    }
  }
}
