package io.swarmdns.admin.acme;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.check.ClusterRecords;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.proto.TlsCertificateRequest;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the orders that are due, on the leader of group 0, and deletes their challenges afterwards.
public final class CertificateJob {
  public static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(CertificateJob.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration RETRY = Duration.ofSeconds(10);

  private final AdminContext context;
  private final BindableService service;
  private final Duration timeout;
  private final RenewalWindow window;

  /// @param timeout for each response of the CA
  public CertificateJob(AdminContext context, BindableService service, Duration timeout) {
    this.context = context;
    this.service = service;
    this.timeout = timeout;
    window = new RenewalWindow(context.clock());
  }

  public void start() {
    context
        .timer()
        .repeatOn("certificate order", context.workers(), INTERVAL, INTERVAL, this::runOnce)
        .allow(TaskMonitor.LONG_STEP);
  }

  /// Does the work that is due. Blocks; not thread-safe.
  public void runOnce() {
    Context.ROOT.withValue(Caller.KEY, new Caller.LocalOwner()).run(this::runIfDue);
  }

  private void runIfDue() {
    var due =
        CertificateSetting.in(context.clusterSettings())
            .filter(state -> isDue(state) || hasOldChallenges(state) || window.needsUpdate(state))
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
        order(progress, new ClusterRecords(context, channel.stub()));
      } else if (window.needsUpdate(progress.state())) {
        updateWindow(progress);
      }
      if (hasOldChallenges(progress.state())) {
        records.delete(progress.state().getChallengesList());
        progress.save(ManagedCertificate.Builder::clearChallenges);
      }
    } catch (IOException | GeneralSecurityException | StatusRuntimeException e) {
      TaskMonitor.failRun(
          LOG, "cannot finish the certificate order, retrying: {}", ExceptionText.of(e));
      progress.sleep(RETRY);
    }
  }

  private AcmeSession connect(OrderProgress progress) throws IOException, GeneralSecurityException {
    return new AcmeSession(progress.state().getRequest(), timeout, context.clock());
  }

  private void updateWindow(OrderProgress progress) throws InterruptedException {
    window.pause();
    try (var ca = connect(progress)) {
      window.update(ca, progress, CertificateKeys.of(context.zoneKeys()));
    } catch (AcmeException | AcmeProtocolException | IOException | GeneralSecurityException e) {
      LOG.warn(
          "cannot read the CA's renewal window, so the renewal stays at {}: {}",
          Instant.ofEpochMilli(progress.state().getDueMillis()),
          ExceptionText.of(e));
    }
  }

  private void order(OrderProgress progress, ClusterRecords records)
      throws InterruptedException, IOException, GeneralSecurityException {
    // A leader that cannot commit must not use up the CA's limits.
    progress.save(UnaryOperator.identity());
    var ca = connect(progress);
    try {
      new ChallengeLocator(records, progress.state().getRequest()).check();
      new AcmeOrder(
              ca,
              progress,
              CertificateKeys.of(context.zoneKeys()),
              new OrderChallenges(progress, records),
              context.clock())
          .run();
      LOG.info("obtained a TLS certificate for {}", progress.state().getIssued().getNamesList());
    } catch (AcmeException | IOException | GeneralSecurityException | RuntimeException e) {
      if (CertificateSetting.in(context.clusterSettings()).isEmpty()) {
        new ChallengeRecords(context, records.admin()).delete(progress.state().getChallengesList());
      }
      var failure = new OrderFailure(e, ca.lastResponse());
      var next = failure.schedule(progress.state(), context.clock().millis());
      if (failure.isRefusal()) {
        caaObstacle(ca, records, next.getRequest())
            .ifPresent(text -> next.setFailure(next.getFailure() + "; " + text));
      }
      progress.save(_ -> next);
      LOG.warn(
          "cannot obtain the TLS certificate, retrying at {}: {}",
          Instant.ofEpochMilli(next.getDueMillis()),
          next.getFailure());
    } finally {
      ca.close();
    }
  }

  private static Optional<String> caaObstacle(
      AcmeSession ca, ClusterRecords records, TlsCertificateRequest request) {
    try {
      var check = new CaaCheck(records, ca.session().getMetadata().getCaaIdentities());
      return request.getNamesList().stream()
          .flatMap(name -> check.obstacle(name).stream())
          .findFirst();
    } catch (AcmeException | RuntimeException e) {
      return Optional.of("the CAA records were not checked: " + ExceptionText.of(e));
    }
  }
}
