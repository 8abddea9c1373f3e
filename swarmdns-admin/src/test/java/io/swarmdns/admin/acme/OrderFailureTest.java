package io.swarmdns.admin.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.acme.AcmeSession.Response;
import io.swarmdns.proto.ManagedCertificate;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OrderFailureTest {
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final OrderFailure REFUSAL =
      new OrderFailure(new AcmeOrder.InvalidOrderException("no TXT record"), Response.NONE);
  private static final OrderFailure OUTAGE =
      new OrderFailure(new IOException("timeout"), Response.NONE);
  private static final OrderFailure LIMIT =
      new OrderFailure(new IOException("HTTP 429"), new Response(429, Duration.ofDays(3)));

  private final ManagedCertificate.Builder state =
      ManagedCertificate.newBuilder().setOrderUrl("order");

  private ManagedCertificate repeatUntil(long millis, OrderFailure failure) {
    var next = state.build();
    while (next.getDueMillis() < millis) {
      next = failure.schedule(next, next.getDueMillis()).build();
    }
    return next;
  }

  @Test
  void rejectedOrdersStayBelowFiveInAnHour() {
    assertEquals(3, repeatUntil(HOUR, REFUSAL).getFailures());
    assertEquals("", repeatUntil(1, REFUSAL).getOrderUrl());
  }

  @Test
  void anOutageIsRetriedHourlyAndDoesNotLengthenTheDelayAfterARefusal() {
    state.setFailures(99);
    assertEquals(HOUR, repeatUntil(1, OUTAGE).getDueMillis());
    assertEquals(HOUR / 4, repeatUntil(1, REFUSAL).getDueMillis());
  }

  @Test
  void onlyALongOutageAbandonsTheOrder() {
    assertEquals("order", repeatUntil(HOUR / 60, OUTAGE).getOrderUrl());
    assertEquals("", repeatUntil(HOUR, OUTAGE).getOrderUrl());
  }

  @Test
  void aRateLimitIsObserved() {
    assertEquals(72 * HOUR, repeatUntil(1, LIMIT).getDueMillis());
  }

  @Test
  void theLastRetryComesInTheMinutesBeforeTheExpiry() {
    state.getIssuedBuilder().setExpiresMillis(8 * HOUR);
    for (var failure : List.of(REFUSAL, OUTAGE, LIMIT)) {
      assertTrue(repeatUntil(8 * HOUR - HOUR / 30, failure).getDueMillis() < 8 * HOUR);
    }
  }
}
