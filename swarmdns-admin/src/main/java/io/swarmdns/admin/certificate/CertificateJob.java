package io.swarmdns.admin.certificate;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.gossip.channel.Caller;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import org.shredzone.acme4j.exception.AcmeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the orders that are due, on the leader of group 0, and deletes their challenges afterwards.
public record CertificateJob(AdminContext context, BindableService service) {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateJob.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration RETRY = Duration.ofSeconds(10);

  public void start() {
    context
        .timer()
        .repeatOn(
            "certificate order",
            context.workers(),
            INTERVAL,
            INTERVAL,
            Context.ROOT.withValue(Caller.KEY, new Caller.LocalOwner()).wrap(this::runIfDue)::run)
        .allow(TaskMonitor.LONG_STEP);
  }

  private void runIfDue() {
    var due =
        CertificateSetting.in(context.clusterSettings())
            .filter(state -> isDue(state) || hasOldChallenges(state))
            .map(state -> new OrderProgress(context, state))
            .filter(OrderProgress::isCurrent);
    if (due.isPresent() && CertificateKeys.of(context.zoneKeys()).areReadable()) {
      try {
        run(due.get());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } catch (CancellationException _) {
        LOG.info("the certificate order was interrupted by a new request or a new leader");
      }
    }
  }

  private boolean isDue(ManagedCertificate state) {
    return state.getDueMillis() <= context.clock().millis();
  }

  private static boolean hasOldChallenges(ManagedCertificate state) {
    return state.getOrderUrl().isEmpty() && state.getChallengesCount() > 0;
  }

  private void run(OrderProgress progress) throws InterruptedException {
    try (var channel = AdminChannel.ofCurrentCaller(service, context.workers())) {
      var records = new ChallengeRecords(context, channel.stub());
      if (isDue(progress.state())) {
        order(progress, records);
      }
      if (hasOldChallenges(progress.state())) {
        records.delete(progress.state().getChallengesList());
        progress.save(ManagedCertificate.Builder::clearChallenges);
      }
    } catch (IOException | StatusRuntimeException e) {
      TaskMonitor.failRun(
          LOG, "cannot finish the certificate order, retrying: {}", ExceptionText.of(e));
      progress.sleep(RETRY);
    }
  }

  private void order(OrderProgress progress, ChallengeRecords records)
      throws InterruptedException, IOException {
    // A leader that cannot commit must not use up the CA's limits.
    progress.save(UnaryOperator.identity());
    try {
      new AcmeOrder(progress, CertificateKeys.of(context.zoneKeys()), records, context.clock())
          .run();
      LOG.info("obtained a TLS certificate for {}", progress.state().getIssued().getNamesList());
    } catch (AcmeException | IOException | GeneralSecurityException | RuntimeException e) {
      if (CertificateSetting.in(context.clusterSettings()).isEmpty()) {
        records.delete(progress.state().getChallengesList());
      }
      progress.save(next -> OrderRetries.after(e, next, context.clock().millis()));
      LOG.warn(
          "cannot obtain the TLS certificate, retrying at {}: {}",
          Instant.ofEpochMilli(progress.state().getDueMillis()),
          progress.state().getFailure());
    }
  }
}
