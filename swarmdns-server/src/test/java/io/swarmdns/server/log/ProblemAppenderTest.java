package io.swarmdns.server.log;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.LoggerContext;
import io.swarmdns.system.ProblemMarkers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProblemAppenderTest {
  @Test
  void onlyDefectsAndMarkedLinesBecomeProblems() {
    var nanos = new AtomicLong();
    var appender = new ProblemAppender(nanos::get);
    appender.start();
    var log = new LoggerContext().getLogger("io.swarmdns.Example");
    log.addAppender(appender);
    log.warn("a client has failed", new IOException("reset"));
    assertEquals(List.of(), appender.warnings());
    log.error("cannot handle {}", "secret.test.", new IllegalStateException("secret.test."));
    assertRaised("internal-error", appender.warnings());
    assertEquals(
        "a software defect has caused a java.lang.IllegalStateException: cannot handle ...",
        appender.warnings().getFirst().message());
    log.error(ProblemMarkers.UNTIL_RESTART, "cannot open the socket");
    nanos.set(Duration.ofMinutes(15).toNanos());
    assertEquals(1, appender.warnings().size());
    assertRaised("degraded", appender.warnings());
  }
}
