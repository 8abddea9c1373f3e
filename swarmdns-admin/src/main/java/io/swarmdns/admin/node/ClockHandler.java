package io.swarmdns.admin.node;

import io.grpc.Status;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.peer.identity.ClockSkew;
import io.swarmdns.proto.ConfirmClockReply;
import io.swarmdns.proto.ConfirmClockRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/// Records an operator's confirmation of the time. Every node whose clock agrees then ends its
/// doubt.
public record ClockHandler(AdminContext context, Supplier<ClockSkew> skew) {
  private static final Duration DIFFERENCE_MAX = Duration.ofMinutes(10);

  public ConfirmClockReply confirm(Actor actor, ConfirmClockRequest request)
      throws InterruptedException {
    var clocks = skew.get();
    if (clocks.agreementOf(context.node()) != ClockSkew.Agreement.AGREES) {
      throw Arguments.failedPrecondition(
          "the time was not confirmed: "
              + clocks.warning().orElseThrow()
              + "; correct the clock first");
    }
    long nowMillis = context.clock().millis();
    var claimed = Instant.ofEpochMilli(request.getTimeMillis());
    if (Duration.between(claimed, Instant.ofEpochMilli(nowMillis)).abs().compareTo(DIFFERENCE_MAX)
        > 0) {
      throw Arguments.failedPrecondition(
          "the time was not confirmed: it is %s on %s, but %s according to the client; correct the wrong clock"
              .formatted(Instant.ofEpochMilli(nowMillis), context.node(), claimed));
    }
    var before = current(context.clusterSettings());
    if (!request.getDryRun()) {
      context.change(actor, now -> current(now).confirm(nowMillis).store(now));
    }
    return ConfirmClockReply.newBuilder()
        .setTimeMillis(nowMillis)
        .setCountedMillis(
            before.confirm(nowMillis).state().getRetentionMillis()
                - before.state().getRetentionMillis())
        .build();
  }

  private static RetentionTime current(Settings now) {
    return RetentionTime.of(now)
        .orElseThrow(() ->
            GrpcError.of(
                Status.UNAVAILABLE, "the leader has not recorded the time yet; try again"));
  }
}
