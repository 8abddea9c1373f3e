package io.swarmdns.server.dnstap;

import io.swarmdns.server.config.DnstapSection;
import io.swarmdns.server.querylog.RotatingFile;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.LoggerFactory;

/// The thread that writes the frames of all event loops to the sink, and reconnects after a
/// failure. Only this thread ever waits for the sink.
final class DnstapWriter {
  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(DnstapWriter.class));
  private static final Duration BUSY_PAUSE = Duration.ofMillis(2);
  private static final Duration IDLE_PAUSE = Duration.ofMillis(10);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final long HANDSHAKE_TIMEOUT_SECONDS = 5;
  private static final Duration STOP_TIMEOUT = Duration.ofMillis(200);

  private final DnstapSection settings;
  private final LongAdder written;
  private final LongAdder failed;
  private final TaskMonitor monitor = new TaskMonitor("dnstap");
  private final List<FrameRing> rings = new CopyOnWriteArrayList<>();
  private final ByteBuffer frames = ByteBuffer.allocateDirect(FrameRing.CAPACITY_BYTES);
  private final Thread thread = Thread.ofPlatform().daemon().name("dnstap").unstarted(this::run);
  private volatile boolean isStopping;
  private volatile long clockOffsetNanos = clockOffsetNanos();

  DnstapWriter(DnstapSection settings, LongAdder written, LongAdder failed) {
    this.settings = settings;
    this.written = written;
    this.failed = failed;
  }

  void start() {
    thread.start();
  }

  /// Returns a target for one more event loop.
  EventLoopTap.Target newTarget(String node) {
    var ring = new FrameRing();
    rings.add(ring);
    // Reading the precise wall clock would allocate.
    return new EventLoopTap.Target(
        settings,
        new DnstapEncoder(settings.identity().isEmpty() ? node : settings.identity()),
        ring,
        () -> System.nanoTime() + clockOffsetNanos);
  }

  private static long clockOffsetNanos() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - System.nanoTime();
  }

  /// Ends the stream in good order if the sink is responsive. Otherwise the interrupt closes the
  /// channel.
  void stop() {
    isStopping = true;
    LockSupport.unpark(thread);
    try {
      thread.join(STOP_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }

  private void run() {
    var sink = settings.sink().orElseThrow();
    var step = "a write to " + sink;
    while (!isStopping) {
      monitor.begin(step);
      try (var channel = open(sink)) {
        start(channel, sink);
        copy(channel, step);
        FrameStream.stop(channel);
      } catch (IOException e) {
        if (!isStopping) {
          monitor.failed(sink + ": " + ExceptionText.of(e));
          LOG.warn("dnstap to {} failed, retrying every second: {}", sink, ExceptionText.of(e));
          LockSupport.parkNanos(RETRY_PAUSE.toNanos());
          discard();
        }
      }
    }
    discard();
  }

  private ByteChannel open(DnstapSection.Sink sink) throws IOException {
    return switch (sink) {
      case DnstapSection.Collector(var address) ->
          address instanceof UnixDomainSocketAddress
              ? SocketChannel.open(StandardProtocolFamily.UNIX)
              : SocketChannel.open();
      case DnstapSection.LogFile(var path) ->
          new RotatingFile(path, settings.fileSizeMaxBytes(), settings.filesKept()).openEmpty();
    };
  }

  private static void start(ByteChannel channel, DnstapSection.Sink sink) throws IOException {
    var handshake =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(false, HANDSHAKE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    var _ =
        handshake.thenAccept(isInTime -> {
          try {
            if (!isInTime) {
              channel.close();
            }
          } catch (IOException _) {
            // The writer thread reports the failed handshake.
          }
        });
    try {
      if (channel instanceof SocketChannel socket
          && sink instanceof DnstapSection.Collector(var address)) {
        socket.connect(address);
      }
      FrameStream.start(channel);
    } catch (AsynchronousCloseException e) {
      throw new IOException("no response within " + HANDSHAKE_TIMEOUT_SECONDS + " s", e);
    } finally {
      handshake.complete(true);
    }
  }

  /// Returns when the writer stops, or the file is full.
  private void copy(ByteChannel channel, String step) throws IOException {
    long room = channel instanceof SocketChannel ? Long.MAX_VALUE : settings.fileSizeMaxBytes();
    while (true) {
      monitor.begin(step);
      boolean isLast = isStopping;
      long before = room;
      for (var ring : rings) {
        int count = ring.drainTo(frames);
        room -= frames.remaining();
        try {
          FrameStream.write(channel, frames);
        } finally {
          (frames.hasRemaining() ? failed : written).add(count);
        }
      }
      monitor.end();
      if (isLast || room <= 0) {
        return;
      }
      clockOffsetNanos = clockOffsetNanos();
      LockSupport.parkNanos((room == before ? IDLE_PAUSE : BUSY_PAUSE).toNanos());
    }
  }

  private void discard() {
    rings.forEach(ring -> failed.add(ring.drainTo(frames)));
  }

  Optional<TaskFailure> failure() {
    return monitor.failure();
  }
}
