package io.swarmdns.admin.zone.imports;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Receives the zone file of one import, writes it to a temporary file, and starts processing when
/// the upload is complete. gRPC delivers messages one at a time, each after the previous one has
/// been written, so a client cannot send faster than the disk can write.
final class ImportRequestStream implements StreamObserver<ImportRequest> {
  /// The maximum time between two messages of an upload.
  private static final long IDLE_TIMEOUT_MILLIS = 60_000;

  private static final long TICK_MILLIS = 500;

  /// Progress is sent at least this often, even if unchanged, because swarmctl considers a node
  /// dead after 8 seconds without a message.
  private static final int KEEPALIVE_TICKS = 4;

  private final Actor actor;
  private final CallExecutor calls;
  private final ResponseStream<?> responses;
  private final ImportFile.Spool spool;
  private final Semaphore permits;
  private final LongFunction<Limiter> limiters;
  private final Callbacks callbacks;
  private final ImportTracker tracker = new ImportTracker();
  private final ScheduledFuture<?> ticker;
  private volatile long lastMessageNanos = System.nanoTime();
  private volatile boolean complete;
  private @Nullable ImportHeader header;
  private @Nullable ImportFile text;
  private ImportProgress lastProgress = ImportProgress.getDefaultInstance();
  private int ticksSinceProgress;
  private boolean released;

  /// The steps that differ between an import and its dry run.
  interface Callbacks {
    /// Called once the header has been accepted.
    default void begin(ImportHeader header) {}

    /// Processes the zone file after the upload is complete.
    void run(ImportHeader header, ZoneId zone, ImportFile text, ImportTracker tracker)
        throws Exception;

    /// Ends the call with a rejection.
    void reject(Refused refused);

    /// Reports progress to the client. Called at most twice per second.
    default void progress(ImportProgress progress) {}
  }

  /// @param spool the directory for the temporary file
  /// @param permits limits concurrent imports; the caller has acquired one permit, which this
  ///   stream releases
  /// @param limiters selects the queue for a complete upload by its size in bytes
  ImportRequestStream(
      Actor actor,
      CallExecutor calls,
      ResponseStream<?> responses,
      ImportFile.Spool spool,
      Semaphore permits,
      LongFunction<Limiter> limiters,
      ScheduledExecutorService timer,
      Callbacks callbacks) {
    this.actor = actor;
    this.calls = calls;
    this.responses = responses;
    this.spool = spool;
    this.permits = permits;
    this.limiters = limiters;
    this.callbacks = callbacks;
    ticker =
        timer.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    responses.onCancel(this::onCancel);
  }

  private void onCancel() {
    if (!complete) {
      release();
    }
  }

  private void tick() {
    if (!complete
        && System.nanoTime() - lastMessageNanos
            > TimeUnit.MILLISECONDS.toNanos(IDLE_TIMEOUT_MILLIS)) {
      responses.fail(
          Status.DEADLINE_EXCEEDED.withDescription(
              "the upload of the zone file timed out: no data arrived for "
                  + IDLE_TIMEOUT_MILLIS
                  + " ms"));
      release();
    }
    var now = tracker.message();
    if (!now.equals(lastProgress) || ++ticksSinceProgress >= KEEPALIVE_TICKS) {
      ticksSinceProgress = 0;
      lastProgress = now;
      if (responses.isReady()) {
        callbacks.progress(now);
      }
    }
  }

  @Override
  public synchronized void onNext(ImportRequest request) {
    lastMessageNanos = System.nanoTime();
    if (released || responses.isClosed()) {
      return;
    }
    try {
      switch (request.getPartCase()) {
        case HEADER -> begin(request.getHeader());
        case TEXT -> append(request.getText());
        case PART_NOT_SET ->
            throw Arguments.invalid(
                "an import message must contain either the header or zone file text");
      }
    } catch (ImportFile.DiskFullException e) {
      refuse(Refused.Kind.DISK_FULL, String.valueOf(e.getMessage()), "");
    } catch (IOException | RuntimeException e) {
      responses.fail(CallExecutor.status(e));
      release();
    }
  }

  private void begin(ImportHeader first) throws IOException {
    if (header != null) {
      throw Arguments.invalid("the import contains more than one header");
    }
    var zone = Arguments.zone(first);
    actor.requireZone(zone);
    var _ = Arguments.ignorePatterns(zone, first.getIgnore().getPatternsList());
    callbacks.begin(first);
    text = ImportFile.create(spool);
    header = first;
  }

  private void append(ByteString piece) throws IOException {
    if (text == null) {
      throw Arguments.invalid("the import must start with a header");
    }
    if (text.bytes() + piece.size() > ImportFile.BYTES_MAX) {
      refuse(
          Refused.Kind.TOO_LARGE,
          "the zone file is larger than " + (ImportFile.BYTES_MAX >> 20) + " MiB",
          "split the zone by delegating some of its names to separate zones");
      return;
    }
    text.append(piece);
    tracker.received(text.bytes());
  }

  private void refuse(Refused.Kind kind, String reason, String advice) {
    var zone = header == null ? ZoneId.of(DomainName.ROOT) : Arguments.zone(header.getOrigin());
    callbacks.reject(Refusals.of(kind, zone, reason, advice));
    release();
  }

  @Override
  public synchronized void onError(Throwable failure) {
    if (!complete) {
      release();
    }
  }

  @Override
  public synchronized void onCompleted() {
    if (released || responses.isClosed()) {
      release();
      return;
    }
    var first = header;
    var whole = text;
    if (first == null || whole == null) {
      responses.fail(Status.INVALID_ARGUMENT.withDescription("the import contains no header"));
      release();
      return;
    }
    complete = true;
    var limiter =
        limiters.apply(GeneratedZoneText.isRequested(first) ? Long.MAX_VALUE : whole.bytes());
    limiter.submit(Context.current().wrap(() -> run(first, whole, limiter)));
  }

  /// Processes the upload once the limiter has admitted it.
  private void run(ImportHeader first, ImportFile whole, Limiter limiter) {
    // Skip the import if the client disconnected while it was queued; the client can retry.
    boolean isStarted =
        !responses.isClosed()
            && calls.run(
                responses,
                () -> {
                  try {
                    callbacks.run(first, Arguments.zone(first.getOrigin()), whole, tracker);
                  } finally {
                    release();
                    limiter.release();
                  }
                });
    if (!isStarted) {
      release();
      limiter.release();
    }
  }

  private synchronized void release() {
    if (released) {
      return;
    }
    released = true;
    ticker.cancel(false);
    if (text != null) {
      text.close();
    }
    permits.release();
  }

  /// Limits the number of imports that are processed concurrently. The others wait in the order in
  /// which their uploads completed. Thread-safe.
  static final class Limiter {
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private int permits;

    /// @param concurrency the maximum number of imports that are processed concurrently
    Limiter(int concurrency) {
      permits = concurrency;
    }

    /// Runs the work now, or as soon as a permit is free. The work must not block, and must lead to
    /// exactly one call of [#release].
    void submit(Runnable work) {
      synchronized (this) {
        if (permits == 0) {
          waiting.addLast(work);
          return;
        }
        permits--;
      }
      work.run();
    }

    /// Releases the permit of a finished import, and starts the next waiting import, if any.
    void release() {
      Runnable next;
      synchronized (this) {
        next = waiting.pollFirst();
        if (next == null) {
          permits++;
          return;
        }
      }
      next.run();
    }
  }
}
