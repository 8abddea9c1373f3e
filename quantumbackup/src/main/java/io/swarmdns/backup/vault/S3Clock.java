package io.swarmdns.backup.vault;

import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/// The time of an S3 store, from the `Date` header of its last response (RFC 9110 §6.6.1). A lock
/// in compliance mode cannot be shortened, so its end must not depend on the local clock.
/// Thread-safe.
final class S3Clock implements ExecutionInterceptor, InstantSource {
  private volatile InstantSource store = InstantSource.system();

  @Override
  public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes attributes) {
    context.httpResponse().firstMatchingHeader("Date").ifPresent(this::set);
  }

  private void set(String header) {
    try {
      var date = DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from);
      long receivedNanos = System.nanoTime();
      store = () -> date.plusNanos(System.nanoTime() - receivedNanos);
    } catch (DateTimeParseException _) {
      // The previous time stays in use.
    }
  }

  @Override
  public Instant instant() {
    return store.instant();
  }
}
