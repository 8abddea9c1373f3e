package io.swarmdns.admin.acme;

import io.grpc.BindableService;
import io.grpc.Status;
import io.swarmdns.admin.check.ClusterRecords;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TlsCertificateRequest;
import io.swarmdns.proto.TlsCertificateStatus;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/// Handles `swarmctl certificate`. It only changes the setting; [CertificateJob] contacts the CA.
/// Blocks.
public record CertificateHandler(AdminContext context, BindableService service) {
  public TlsCertificateStatus request(Actor actor, TlsCertificateRequest request)
      throws InterruptedException, IOException {
    try (var channel = AdminChannel.ofCurrentCaller(service, context.workers())) {
      context.changeIfNeeded(
          actor,
          now -> {
            var state = CertificateSetting.in(now).orElse(ManagedCertificate.getDefaultInstance());
            var wanted = CertificateRequests.normalize(request, state.getRequest());
            new ChallengeLocator(new ClusterRecords(context, channel.stub()), wanted).check();
            return wanted.equals(state.getRequest()) && state.getFailures() == 0
                ? Optional.empty()
                : Optional.of(replace(now, state, wanted, request.getEabKey()));
          });
    }
    return get(actor);
  }

  private SettingsChange.Builder replace(
      Settings now, ManagedCertificate state, TlsCertificateRequest wanted, String bindingKey) {
    var change = CertificateSetting.unchangedSince(now);
    var keys = new CertificateKeys(context.zoneKeys(), context.zoneKeys().sealFor(now, change));
    if (!keys.areReadable()) {
      throw GrpcError.of(
          Status.FAILED_PRECONDITION,
          "only primary nodes can encrypt the certificate's keys; connect to a primary node");
    }
    var previous = state.getRequest();
    var next = state.toBuilder().setRequest(wanted);
    if (!wanted.getDirectory().equals(previous.getDirectory())
        || !wanted.getEabKeyId().equals(previous.getEabKeyId())) {
      next.clearAccountKey().clearAccountUrl().clearSealedEabKey();
    }
    if (!wanted.getEmail().equals(previous.getEmail())) {
      next.clearAccountUrl();
    }
    if (!wanted.equals(previous)) {
      next.clearLimitedUntilMillis();
    }
    if (!bindingKey.isEmpty()) {
      next.setSealedEabKey(keys.sealBinding(CertificateRequests.bindingKey(bindingKey)));
    }
    return change.addSet(dueNow(next));
  }

  /// Abandons an unfinished order, which the CA may never complete.
  private Setting dueNow(ManagedCertificate.Builder next) {
    long nowMillis = context.clock().millis();
    if (next.getLimitedUntilMillis() > nowMillis) {
      throw GrpcError.of(
          Status.FAILED_PRECONDITION,
          "the CA's rate limit lasts until "
              + Instant.ofEpochMilli(next.getLimitedUntilMillis())
              + "; the cluster retries then");
    }
    return CertificateSetting.of(
        next.setDueMillis(nowMillis)
            .clearFailure()
            .clearFailures()
            .clearRefusals()
            .clearOrderUrl()
            .build());
  }

  public TlsCertificateStatus renew(Actor actor) throws InterruptedException {
    context.change(
        actor,
        now -> CertificateSetting.unchangedSince(now).addSet(dueNow(existing(now).toBuilder())));
    return get(actor);
  }

  public Done remove(Actor actor) throws InterruptedException, IOException {
    try (var channel = AdminChannel.ofCurrentCaller(service, context.workers())) {
      new ChallengeRecords(context, channel.stub())
          .delete(existing(context.clusterSettings()).getChallengesList());
    }
    return context.change(
        actor,
        now ->
            SettingsChange.newBuilder().addRemove(CertificateSetting.of(existing(now)).getKey()));
  }

  private static ManagedCertificate existing(Settings now) {
    return CertificateSetting.in(now)
        .orElseThrow(() ->
            Arguments.notFound("no certificate was requested; see swarmctl certificate request"));
  }

  public TlsCertificateStatus get(Actor actor) {
    actor.requireAllZones();
    return CertificateSetting.in(context.clusterSettings())
        .map(state ->
            TlsCertificateStatus.newBuilder()
                .addAllNames(state.getRequest().getNamesList())
                .setDirectory(state.getRequest().getDirectory())
                .addAllIssuedNames(state.getIssued().getNamesList())
                .setExpiresMillis(state.getIssued().getExpiresMillis())
                .setDueMillis(state.getDueMillis())
                .setOrdering(state.getDueMillis() <= context.clock().millis())
                .setFailure(state.getFailure())
                .build())
        .orElse(TlsCertificateStatus.getDefaultInstance());
  }
}
