package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.gossip.channel.Outlet;
import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.submit.ImportStage;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.DomainName;
import java.io.IOException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Takes the text of one import as it arrives, puts it into a file, and hands it on when it is
/// complete. gRPC hands over the next message when the one before is written, so that a client is
/// not faster than the disk. Messages come one after the other.
final class ImportInlet implements StreamObserver<ImportRequest> {
  /// How long a client may send nothing in the middle of a text.
  private static final long SILENT_MAX_MILLIS = 60_000;

  private static final long TICK_MILLIS = 500;

  /// With no news a client would take us for dead: swarmctl does after 8 seconds.
  private static final int TICKS_WITHOUT_NEWS_MAX = 4;

  private final CallExecutor calls;
  private final Outlet<?> outlet;
  private final ImportText.Spool spool;
  private final Semaphore places;
  private final LongFunction<ImportTurns> turns;
  private final Ends ends;
  private final ImportStage stage = new ImportStage();
  private final ScheduledFuture<?> ticking;
  private volatile long lastNanos = System.nanoTime();
  private volatile boolean complete;
  private @Nullable ImportHeader header;
  private @Nullable ImportText text;
  private ImportProgress told = ImportProgress.getDefaultInstance();
  private int ticksWithoutNews;
  private boolean released;

  /// What is special about an import and a plan.
  interface Ends {
    /// Whether the header may be; throws a status when not.
    void check(ImportHeader header, DomainName origin);

    /// The text is complete.
    void run(ImportHeader header, DomainName origin, ImportText text, ImportStage stage)
        throws Exception;

    /// Ends the call with a refusal.
    void refuse(Refused refused);

    /// Tells how far it is, about twice a second.
    void progress(ImportProgress progress);
  }

  /// @param spool for the text
  /// @param places of texts; one has been taken for this, and is given back
  /// @param turns where a text of so many bytes waits once it is complete
  ImportInlet(
      CallExecutor calls,
      Outlet<?> outlet,
      ImportText.Spool spool,
      Semaphore places,
      LongFunction<ImportTurns> turns,
      ScheduledExecutorService timer,
      Ends ends) {
    this.calls = calls;
    this.outlet = outlet;
    this.spool = spool;
    this.places = places;
    this.turns = turns;
    this.ends = ends;
    ticking =
        timer.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    outlet.whenGone(this::goneBeforeComplete);
  }

  private void goneBeforeComplete() {
    if (!complete) {
      release();
    }
  }

  private void tick() {
    if (!complete
        && System.nanoTime() - lastNanos > TimeUnit.MILLISECONDS.toNanos(SILENT_MAX_MILLIS)) {
      outlet.fail(
          Status.DEADLINE_EXCEEDED.withDescription(
              "nothing of the text came for " + SILENT_MAX_MILLIS + " ms"));
      release();
    }
    var now = stage.message();
    if (!now.equals(told) || ++ticksWithoutNews >= TICKS_WITHOUT_NEWS_MAX) {
      ticksWithoutNews = 0;
      told = now;
      if (outlet.isReady()) {
        ends.progress(now);
      }
    }
  }

  @Override
  public synchronized void onNext(ImportRequest request) {
    lastNanos = System.nanoTime();
    if (released || outlet.isOver()) {
      return;
    }
    try {
      switch (request.getPartCase()) {
        case HEADER -> begin(request.getHeader());
        case TEXT -> append(request.getText());
        case PART_NOT_SET -> throw Arguments.invalid("a message that is neither header nor text");
      }
    } catch (ImportText.NoRoom e) {
      refuse(Refused.Kind.DISK_FULL, String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException e) {
      outlet.fail(CallExecutor.status(e));
      release();
    }
  }

  private void begin(ImportHeader first) throws IOException {
    if (header != null) {
      throw Arguments.invalid("a second header");
    }
    ends.check(first, Arguments.origin(first));
    text = ImportText.create(spool);
    header = first;
  }

  private void append(ByteString piece) throws IOException {
    if (text == null) {
      throw Arguments.invalid("text before the header");
    }
    if (text.bytes() + piece.size() > ImportText.BYTES_MAX) {
      refuse(
          Refused.Kind.TOO_LARGE,
          "a text of more than "
              + (ImportText.BYTES_MAX >> 20)
              + " MiB: delegate a part of its names to a zone of their own");
      return;
    }
    text.append(piece);
    stage.received(text.bytes());
  }

  private void refuse(Refused.Kind kind, String why) {
    var origin = header == null ? DomainName.ROOT : Arguments.origin(header.getOrigin());
    ends.refuse(Refusals.of(kind, origin, why, ""));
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
    if (released || outlet.isOver()) {
      release();
      return;
    }
    var first = header;
    var whole = text;
    if (first == null || whole == null) {
      outlet.fail(Status.INVALID_ARGUMENT.withDescription("no header"));
      release();
      return;
    }
    complete = true;
    var turn = turns.apply(whole.bytes());
    turn.take(Context.current().wrap(() -> run(first, whole, turn)));
  }

  /// It is this text's turn.
  private void run(ImportHeader first, ImportText whole, ImportTurns turn) {
    // Who has gone while it waited asks again, if it matters.
    boolean takenOn =
        !outlet.isOver()
            && calls.run(
                outlet,
                () -> {
                  try {
                    ends.run(first, Arguments.origin(first.getOrigin()), whole, stage);
                  } finally {
                    release();
                    turn.done();
                  }
                });
    if (!takenOn) {
      release();
      turn.done();
    }
  }

  private synchronized void release() {
    if (released) {
      return;
    }
    released = true;
    ticking.cancel(false);
    if (text != null) {
      text.close();
    }
    places.release();
  }
}
