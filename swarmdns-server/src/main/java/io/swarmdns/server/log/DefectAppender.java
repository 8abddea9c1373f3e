package io.swarmdns.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.cluster.status.NodeWarning;
import io.swarmdns.gossip.log.ratis.RatisLog;
import io.swarmdns.system.TaskMonitor;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Turns any unexpected exception that this process logs into a problem, so that a handler needs no
/// code to report a defect. Thread-safe.
public final class DefectAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
  /// A defect leaves no state from which its end could be derived. This time suffices for an alert.
  private static final Duration REPORTED_FOR = Duration.ofMinutes(15);

  /// These classes report their failures only if they last.
  private static final List<String> SELF_REPORTING =
      List.of(
          TaskMonitor.class.getName(),
          JobScheduler.class.getName(),
          RatisLog.class.getPackageName());

  private volatile @Nullable Defect last;

  private record Defect(String text, long nanos) {}

  @Override
  protected void append(ILoggingEvent event) {
    describe(event).ifPresent(text -> last = new Defect(text, System.nanoTime()));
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

  public Optional<NodeWarning> warning() {
    return Optional.ofNullable(last)
        .filter(defect -> System.nanoTime() - defect.nanos() < REPORTED_FOR.toNanos())
        .map(defect -> new NodeWarning(ProblemKind.INTERNAL_ERROR, defect.text()));
  }
}
