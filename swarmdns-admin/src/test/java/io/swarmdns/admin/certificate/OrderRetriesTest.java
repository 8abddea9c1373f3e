package io.swarmdns.admin.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.ManagedCertificate;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.toolbox.JSON;

final class OrderRetriesTest {
  @Test
  void rejectedOrdersStayBelowFiveInAnHour() {
    var state = ManagedCertificate.newBuilder().setOrderUrl("order");
    while (state.getDueMillis() < Duration.ofHours(1).toMillis()) {
      state =
          OrderRetries.after(
              new AcmeOrder.InvalidOrderException("no TXT record"), state, state.getDueMillis());
    }
    assertEquals(3, state.getFailures());
    assertEquals("", state.getOrderUrl());
  }

  @Test
  void anOutageKeepsTheOrderAndIsRetriedHourly() {
    var state =
        OrderRetries.after(
            new IOException("timeout"),
            ManagedCertificate.newBuilder().setOrderUrl("order").setFailures(99),
            0);
    assertEquals("order", state.getOrderUrl());
    assertEquals(Duration.ofHours(1).toMillis(), state.getDueMillis());
  }

  @Test
  void aRateLimitIsObserved() throws Exception {
    var end = Instant.EPOCH.plus(Duration.ofDays(3));
    var problem =
        new Problem(
            JSON.parse("{\"type\":\"urn:ietf:params:acme:error:rateLimited\"}"),
            URI.create("https://ca.test/").toURL());
    assertEquals(
        end.toEpochMilli(),
        OrderRetries.after(
                new AcmeRateLimitedException(problem, end, List.of()),
                ManagedCertificate.newBuilder(),
                0)
            .getDueMillis());
  }
}
