package io.swarmdns.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.raft.ratis.RatisLog;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.system.TaskMonitor;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/// Turns unexpected exceptions in the log, and lines with [ProblemMarkers], into problems. A
/// handler therefore needs no code to report a defect. Thread-safe.
public final class ProblemAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
  /// A logged failure leaves no state from which its end could be derived. This time suffices for
  /// an alert.
  private static final Duration REPORTED_FOR = Duration.ofMinutes(15);

  /// These classes report their failures only if they last.
  private static final List<String> SELF_REPORTING =
      List.of(
          TaskMonitor.class.getName(),
          JobScheduler.class.getName(),
          RatisLog.class.getPackageName());

  /// Has at most one entry for each logging class and lifetime.
  private final Map<String, Entry> entries = new ConcurrentSkipListMap<>();

  private final LongSupplier nanoTime;

  private record Entry(Problem warning, OptionalLong endNanos) {}

  public ProblemAppender(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  @Override
  protected void append(ILoggingEvent event) {
    var markers = Objects.requireNonNullElse(event.getMarkerList(), List.of());
    var logger = event.getLoggerName();
    var end = OptionalLong.of(nanoTime.getAsLong() + REPORTED_FOR.toNanos());
    if (markers.contains(ProblemMarkers.UNTIL_RESTART)) {
      entries.put(
          logger + " until restart",
          new Entry(
              new Problem(ProblemKind.DEGRADED, event.getFormattedMessage()),
              OptionalLong.empty()));
    } else if (markers.contains(ProblemMarkers.RECURRING)) {
      var advice =
          "Correct the cause; the problem ends %d minutes after the last failure"
              .formatted(REPORTED_FOR.toMinutes());
      entries.put(
          logger,
          new Entry(new Problem(ProblemKind.DEGRADED, event.getFormattedMessage(), advice), end));
    } else {
      describe(event)
          .ifPresent(text ->
              entries.put(logger, new Entry(new Problem(ProblemKind.INTERNAL_ERROR, text), end)));
    }
  }

  /// Omits the arguments and the exception's message, which may contain private data.
  private static Optional<String> describe(ILoggingEvent event) {
    var logger = event.getLoggerName();
    if (!(event.getThrowableProxy() instanceof ThrowableProxy proxy)
        || !isDefect(proxy.getThrowable())
        || !event.getLevel().isGreaterOrEqual(Level.WARN)
        || SELF_REPORTING.stream().anyMatch(logger::startsWith)) {
      return Optional.empty();
    }
    return Optional.of(
        "a software defect has caused a %s: %s"
            .formatted(proxy.getClassName(), event.getMessage().replace("{}", "...")));
  }

  private static boolean isDefect(Throwable failure) {
    return switch (failure) {
      case UncheckedIOException _,
          StatusRuntimeException _,
          RejectedExecutionException _,
          CancellationException _ ->
          false;
      case CompletionException wrapper when wrapper.getCause() != null ->
          isDefect(wrapper.getCause());
      default -> failure instanceof RuntimeException || failure instanceof Error;
    };
  }

  /// Starts receiving log events. Repeat this after [Logging#configure], which removes all
  /// appenders.
  public void attach() {
    start();
    product().addAppender(this);
  }

  public void detach() {
    product().detachAppender(this);
  }

  private static Logger product() {
    return (Logger) LoggerFactory.getLogger("io.swarmdns");
  }

  public List<Problem> warnings() {
    entries
        .values()
        .removeIf(entry ->
            entry.endNanos().isPresent()
                && nanoTime.getAsLong() - entry.endNanos().getAsLong() >= 0);
    return entries.values().stream().map(Entry::warning).toList();
  }
}
