package io.swarmdns.transport.core;

import io.netty.buffer.ByteBuf;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/// A [Batch] with its own native memory for queries and responses, filled from Netty buffers.
///
/// Queries are copied because a Netty buffer may be on the heap, may be a view of a larger buffer,
/// and lacks the trailing slack bytes that the engine needs. Confined to one event loop, and empty
/// between events.
public final class StagedBatch {
  private static final int ALIGNMENT_BYTES = 64;

  private final Batch batch;
  private final MemorySegment queries;
  private final MemorySegment answers;
  private final ByteBuffer queryBytes;
  private final ByteBuffer answerBytes;
  private final int answerCapacity;
  private int queryEnd;

  /// @param queryArea the total bytes available for all queries of a batch
  /// @param answerCapacity the bytes available for each response
  public StagedBatch(Batch.Transport transport, int slots, int queryArea, int answerCapacity) {
    batch = new Batch(transport, slots);
    this.answerCapacity = answerCapacity;
    Arena arena = Arena.ofAuto();
    queries = arena.allocate(queryArea, ALIGNMENT_BYTES);
    answers = arena.allocate((long) answerStride() * slots, ALIGNMENT_BYTES);
    queryBytes = queries.asByteBuffer();
    answerBytes = answers.asByteBuffer();
  }

  public Batch batch() {
    return batch;
  }

  public void clear() {
    batch.clear();
    queryEnd = 0;
  }

  /// Returns whether a query of this length fits into the batch.
  public boolean fits(int length) {
    return batch.size() < batch.capacity() && queryEnd + stride(length) <= queryBytes.capacity();
  }

  /// Copies a query into the batch. The query must fit; see [#fits].
  ///
  /// @param local the address that received the query
  public void add(
      ByteBuf from, int index, int length, ClientPrefix client, int port, ClientPrefix local) {
    queryBytes.limit(queryEnd + length).position(queryEnd);
    from.getBytes(index, queryBytes);
    long answer = answers.address() + (long) batch.size() * answerStride();
    long query = queries.address() + queryEnd;
    int slot = batch.add(query, length, answer, answerCapacity, client.high(), client.low(), port);
    batch.localAddress(slot, local.high(), local.low());
    queryEnd += stride(length);
  }

  /// Appends the response of a slot to a buffer.
  public void writeAnswer(int slot, ByteBuf to) {
    int start = slot * answerStride();
    answerBytes.limit(start + batch.answerLength(slot)).position(start);
    to.writeBytes(answerBytes);
  }

  private int answerStride() {
    return stride(answerCapacity);
  }

  /// Returns the space for a block of this length plus its trailing slack, rounded up so that the
  /// next block is aligned.
  public static int stride(int length) {
    return (length + Memory.SLACK_BYTES + ALIGNMENT_BYTES - 1) & -ALIGNMENT_BYTES;
  }
}
