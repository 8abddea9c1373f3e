package io.swarmdns.gossip.membership;

import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.swarmdns.proto.GossipFrame;
import io.swarmdns.proto.GossipGrpc;
import io.swarmdns.proto.Rumor;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Queues outgoing frames for one peer and sends them on a single stream. The stream is opened on
/// demand and reopened after a failure. Frames that cannot be sent promptly are dropped, because
/// gossip is redundant and a stale ping is worse than a lost one. Thread-safe.
final class PeerOutbox {
  private static final int QUEUE_MAX = 256;
  private static final int REMEMBERED_RUMOURS_MAX = 256;
  private static final long REOPEN_NANOS = 200_000_000;

  private final Supplier<ManagedChannel> channel;
  private final LongSupplier nanoClock;
  private final ArrayDeque<GossipFrame> queue = new ArrayDeque<>();

  /// The sequence IDs of the latest rumours that were queued for the current stream.
  private final SequencedSet<Long> rumours = new LinkedHashSet<>();

  private @Nullable Stream stream;
  private boolean failed;
  private long failedNanos;
  private long usedNanos;
  private boolean closed;

  /// @param channel supplies the peer's channel, or throws [IllegalStateException] if none is
  ///   available
  PeerOutbox(Supplier<ManagedChannel> channel, LongSupplier nanoClock) {
    this.channel = channel;
    this.nanoClock = nanoClock;
    this.usedNanos = nanoClock.getAsLong();
  }

  /// Queues a frame. Returns false if the frame was dropped.
  synchronized boolean send(GossipFrame frame) {
    long now = nanoClock.getAsLong();
    usedNanos = now;
    if (closed || queue.size() >= QUEUE_MAX) {
      return false;
    }
    if (stream == null && !open(now)) {
      return false;
    }
    queue.add(frame);
    frame.getGossip().getRumorsList().forEach(this::remember);
    drain();
    return true;
  }

  private void remember(Rumor rumour) {
    if (rumours.add(rumour.getSequenceId()) && rumours.size() > REMEMBERED_RUMOURS_MAX) {
      rumours.removeFirst();
    }
  }

  /// Returns whether a frame only repeats rumours that the current stream already carries.
  /// Scalecube sends each rumour to a peer about six times, but a stream loses nothing unless it
  /// fails.
  synchronized boolean isRepetition(GossipFrame frame) {
    return frame.hasGossip()
        && frame.getGossip().getRumorsList().stream()
            .map(Rumor::getSequenceId)
            .allMatch(rumours::contains);
  }

  private boolean open(long now) {
    if (failed && now - failedNanos < REOPEN_NANOS) {
      return false;
    }
    Stream opened = new Stream();
    stream = opened;
    try {
      var unused = GossipGrpc.newStub(channel.get()).exchange(opened);
    } catch (IllegalStateException e) {
      fail(opened);
    }
    // If the channel has already failed, the new call fails synchronously and sets the stream to
    // null.
    return stream == opened;
  }

  private void drain() {
    Stream current = stream;
    if (current == null || current.call == null) {
      return;
    }
    while (!queue.isEmpty() && current.call.isReady()) {
      current.call.onNext(queue.remove());
    }
  }

  private synchronized void ready(Stream of) {
    if (stream == of) {
      drain();
    }
  }

  private synchronized void fail(Stream of) {
    if (stream == of) {
      stream = null;
      failed = true;
      failedNanos = nanoClock.getAsLong();
      queue.clear();
      rumours.clear();
    }
  }

  synchronized long unusedNanos(long now) {
    return now - usedNanos;
  }

  synchronized void close() {
    closed = true;
    queue.clear();
    if (stream != null && stream.call != null) {
      stream.call.cancel("this node no longer needs the gossip stream", null);
    }
    stream = null;
  }

  private final class Stream implements ClientResponseObserver<GossipFrame, GossipFrame> {
    private @Nullable ClientCallStreamObserver<GossipFrame> call;

    @Override
    public void beforeStart(ClientCallStreamObserver<GossipFrame> newCall) {
      call = newCall; // Called from open(), which holds the lock.
      newCall.setOnReadyHandler(() -> ready(this));
    }

    /// Ignores responses: gossip streams are one-way, and each node sends on its own stream.
    @Override
    public void onNext(GossipFrame frame) {}

    @Override
    public void onError(Throwable cause) {
      fail(this);
    }

    @Override
    public void onCompleted() {
      fail(this);
    }
  }
}
