package io.swarmdns.admin.acme;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.proto.SettingsChange;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;

/// The state of one attempt, which is saved in the settings after each step. An attempt ends with a
/// [CancellationException] when this node no longer leads, or when anyone else has changed the
/// setting. Not thread-safe.
final class OrderProgress {
  private static final Duration POLL = Duration.ofMillis(250);

  private final AdminContext context;
  private ManagedCertificate state;

  OrderProgress(AdminContext context, ManagedCertificate state) {
    this.context = context;
    this.state = state;
  }

  ManagedCertificate state() {
    return state;
  }

  boolean isCurrent() {
    return context.log().leader().map(PeerIds::node).equals(Optional.of(context.node()))
        && CertificateSetting.in(context.clusterSettings()).equals(Optional.of(state));
  }

  void save(UnaryOperator<ManagedCertificate.Builder> step) throws InterruptedException {
    var next = step.apply(state.toBuilder()).build();
    context
        .settings()
        .change(
            "certificate renewal",
            _ -> {
              requireCurrent();
              return Optional.of(
                  SettingsChange.newBuilder()
                      .addExpected(CertificateSetting.of(state))
                      .addSet(CertificateSetting.of(next)));
            });
    state = next;
  }

  void sleep(Duration time) throws InterruptedException {
    for (var left = time; left.isPositive(); left = left.minus(POLL)) {
      context.sleeper().sleep(POLL);
      requireCurrent();
    }
  }

  private void requireCurrent() {
    if (!isCurrent()) {
      throw new CancellationException();
    }
  }
}
