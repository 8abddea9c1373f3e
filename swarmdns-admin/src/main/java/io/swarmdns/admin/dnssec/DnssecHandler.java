package io.swarmdns.admin.dnssec;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.authority.dnssec.DnssecOperations;
import io.swarmdns.authority.dnssec.DnssecOperations.KeyRole;
import io.swarmdns.authority.dnssec.KnownDs;
import io.swarmdns.authority.dnssec.hsm.HsmException;
import io.swarmdns.authority.dnssec.operator.SigningPolicyCheck;
import io.swarmdns.authority.dnssec.operator.SigningPolicyLimits;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.SettingReferences;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.EndSigningRequest;
import io.swarmdns.proto.ListSigningPoliciesReply;
import io.swarmdns.proto.ListSigningReply;
import io.swarmdns.proto.RollKeysRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningPolicySetting;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Optional;

/// Handles the admin calls for zones that the cluster signs. A call only stores the desired state
/// in the settings; the leader of the zone's placement group then signs the zone and performs the
/// rollovers.
public record DnssecHandler(AdminContext context, DnssecOperations zones, HsmReport hsm) {
  private static final int POLICY_NAME_MAX = 100;
  static final int WARNINGS_MAX = 20;
  private static final String EMERGENCY_WARNING =
      "the new keys are used at once, without waiting for caches or name servers;"
          + " resolvers that have cached the old DNSKEY RRset reject the zone until its TTL has passed";

  public DnssecHandler(AdminContext context) {
    this(
        context,
        new DnssecOperations(context.settings(), context.zoneKeys()),
        new HsmReport(context));
  }

  static StatusRuntimeException hsmFailure(HsmException reason) {
    return Arguments.failedPrecondition(
        "%s; alternatively, send the request to another primary node that can reach the HSM"
            .formatted(reason.getMessage()));
  }

  Lease<ZoneVersion> requireLease(ZoneId zone) {
    return lease(zone).orElseThrow(() -> ZoneNotFound.failure(context.locator(), zone));
  }

  Optional<Lease<ZoneVersion>> lease(ZoneId zone) {
    return localGroup(zone).flatMap(group -> group.store().lease(zone));
  }

  /// Returns the placement group of a zone; empty if this node does not hold the group.
  Optional<GroupContext> localGroup(ZoneId zone) {
    var number = context.locator().groupOf(zone);
    return number.isPresent() ? context.groups().apply(number.getAsInt()) : Optional.empty();
  }

  public ZoneSigning endSigning(Actor actor, EndSigningRequest request)
      throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    boolean awaitsKeys = context.clusterSettings().get(Kind.PENDING_SIGNING, zone).isPresent();
    boolean isSigned = zones.unsign(actor.author(), zone, request.getAtOnce());
    return awaitsKeys && !isSigned
        ? ZoneSigning.newBuilder().setOrigin(zone.toString()).build()
        : showIfSigned(zone, isSigned);
  }

  public ZoneSigning rollKeys(Actor actor, RollKeysRequest request) throws InterruptedException {
    var id = actor.requireZone(request.getOrigin());
    if (request.getKeep()) {
      return showIfSigned(id, zones.keepExposedKeys(actor.author(), id));
    }
    requireOnlineKsk(id, request);
    var which =
        switch (request.getWhich()) {
          case ALL, UNRECOGNIZED -> KeyRole.ALL;
          case ZONE -> KeyRole.ZSK;
          case ENTRY -> KeyRole.KSK;
        };
    var before = context.clusterSettings().signedZone(id);
    try {
      var signing =
          showIfSigned(id, zones.roll(actor.author(), id, which, request.getAtOnce())).toBuilder();
      before.flatMap(zone -> rolloverWarning(id, zone, which)).ifPresent(signing::addDiagnostics);
      return request.getAtOnce()
          ? signing.addDiagnostics(FindingCode.DNSSEC.of(EMERGENCY_WARNING)).build()
          : signing.build();
    } catch (HsmException e) {
      throw hsmFailure(e);
    }
  }

  /// Returns a warning if the rollover that has started is not the requested one.
  private Optional<TextProblem> rolloverWarning(ZoneId id, SignedZone before, KeyRole which) {
    if (before.hasOffline()) {
      return Optional.empty(); // The new keys were generated in advance.
    }
    var cluster = context.clusterSettings();
    var oldKeys = before.getKeysList().stream().map(SigningKey::getPublicKey).toList();
    boolean hasNewKey =
        cluster.signedZone(id).stream()
            .flatMap(zone -> zone.getKeysList().stream())
            .anyMatch(key -> !oldKeys.contains(key.getPublicKey()));

    if (!hasNewKey) {
      return Optional.of(
          FindingCode.ROLLOVER_NOT_STARTED.of(
              before.getEnding()
                  ? "no rollover was started, because the zone is being unsigned"
                  : "no rollover was started, because a new key is still being introduced; see swarmctl dnssec keys "
                      + ShellCommand.word(id)));
    }
    return which == KeyRole.ALL || cluster.signingPolicy(before).getTwoKeys()
        ? Optional.empty()
        : Optional.of(
            FindingCode.COMBINED_KEY.of(
                "the zone has one combined key (CSK), so that key is replaced and the parent zone will need a new DS record"));
  }

  private void requireOnlineKsk(ZoneId zone, RollKeysRequest request) {
    if (request.getWhich() != RollKeysRequest.Which.ZONE
        && context.clusterSettings().signedZone(zone).filter(SignedZone::hasOffline).isPresent()) {
      throw Arguments.failedPrecondition(
          "cannot roll over the KSK, because it is kept offline; introduce a new KSK with"
              + " the next signing request (swarmctl dnssec sign-request --new-key, or swarmctl"
              + " dnssec request --online), or use --zsk to roll over only the ZSK");
    }
  }

  public ZoneSigning confirmDs(Actor actor, ZoneRequest request) throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    var signing = show(zone);
    if (signing.getDelegationCount() == 0 && !signing.getEnding()) {
      throw Arguments.failedPrecondition(
          "it is too early for a DS record in the parent zone, because resolvers may"
              + " still have cached unsigned answers; see swarmctl dnssec status "
              + ShellCommand.word(zone));
    }
    var warnings = requireConfirmable(zone);
    return showIfSigned(zone, zones.confirmDs(actor.author(), zone)).toBuilder()
        .addAllDiagnostics(FindingCode.DNSSEC.ofEach(warnings))
        .build();
  }

  /// Refuses a confirmation that the parent zone contradicts, because the cluster would then remove
  /// keys or signatures that resolvers still need.
  ///
  /// @return a warning for each server of the parent zone that could not be queried
  private List<String> requireConfirmable(ZoneId zone) throws InterruptedException {
    var cluster = context.clusterSettings();
    var signed = cluster.signedZone(zone).orElseThrow(() -> notSignedFailure(zone));
    var lookup =
        context
            .parents()
            .changedDs(new KnownDs(zone, signed), cluster.signingPolicy(signed).getParentsList());
    if (lookup.lag().isPresent()) {
      throw Arguments.failedPrecondition(
          "cannot confirm the DS records: %s; repair or remove these servers"
              .formatted(lookup.lag().get().text()));
    }
    for (var answer : lookup.answers()) {
      var reason = new KnownDs(zone, signed).contradiction(answer.records());
      if (reason.isPresent()) {
        throw Arguments.failedPrecondition(
            "cannot confirm the DS records: %s; compare them with swarmctl dnssec ds %s"
                .formatted(reason.get(), ShellCommand.word(zone)));
      }
    }
    return lookup.warnings();
  }

  ZoneSigning showIfSigned(ZoneId zone, boolean isSigned) {
    if (!isSigned) {
      throw notSignedFailure(zone);
    }
    return show(zone);
  }

  /// Returns the DNSSEC status of a zone. On request, the status also shows which keys the zone's
  /// name servers serve during a rollover.
  public ZoneSigning status(ZoneRequest request, DnskeyCheck nameServers)
      throws InterruptedException {
    var id = Arguments.zone(request.getOrigin());
    var signing = show(id);
    var lease = request.getNameServers() ? lease(id) : Optional.<Lease<ZoneVersion>>empty();
    if (lease.isEmpty()) {
      return signing;
    }
    try (var zone = lease.get()) {
      var history = localGroup(id).flatMap(group -> group.state().history(id));
      return signing.toBuilder()
          .addAllServers(nameServers.duringRollover(zone.get(), history.orElse(List.of())))
          .build();
    }
  }

  ZoneSigning show(ZoneId id) {
    try (var zone = lease(id).orElse(null)) {
      return new SigningStatusReader(context)
              .read(id, Optional.ofNullable(zone).map(Lease::get))
              .map(hsm::withHsmStatus)
              .orElseThrow(() -> notSignedFailure(id))
              .toBuilder()
              .addAllDiagnostics(
                  FindingCode.DNSSEC.ofEach(
                      context.parents().missingDelegations(id).limit(WARNINGS_MAX).toList()))
              .addAllDiagnostics(new ViewWarnings(context).ofUnsignedTwins(id))
              .build();
    }
  }

  /// Rejects a DNSSEC command for an overlay, which uses the keys of its base zone.
  void rejectOverlay(ZoneId zone) {
    if (localGroup(zone).filter(group -> group.state().isOverlay(zone)).isPresent()) {
      throw Arguments.failedPrecondition(
          "%s is an overlay, which is signed with the keys of its base zone; run this command for %s, without --view"
              .formatted(zone, zone.origin()));
    }
  }

  private StatusRuntimeException notSignedFailure(ZoneId zone) {
    rejectOverlay(zone);
    if (context.locator().groupOf(zone).isEmpty()) {
      return ZoneNotFound.failure(context.locator(), zone);
    }
    return Arguments.notFound(
        "the cluster does not sign "
            + zone
            + "; enable signing with: swarmctl zone sign "
            + ShellCommand.word(zone));
  }

  /// Returns the status of all zones that the cluster signs, without the validity of their
  /// signatures.
  public ListSigningReply list() {
    var reply = ListSigningReply.newBuilder();
    var reader = new SigningStatusReader(context);
    var isVisible = ZoneVisibility.ofCaller(context);
    for (var setting : context.clusterSettings().all(Kind.SIGNED_ZONE)) {
      var zone = ZoneId.parse(setting.getKey().getName());
      boolean isDeleted = context.locator().groupOf(zone).isEmpty();
      if (!isDeleted && isVisible.test(zone)) {
        reader.read(zone, Optional.empty()).map(hsm::withHsmStatus).ifPresent(reply::addZones);
      }
    }
    return reply.build();
  }

  public Done setPolicy(Actor actor, SigningPolicySetting request) throws InterruptedException {
    return context.change(actor, now -> policyChange(now, request));
  }

  /// Validates a policy, and returns the change that sets or deletes it.
  public SettingsChange.Builder policyChange(Settings now, SigningPolicySetting request) {
    var wanted = request.getPolicy();
    var name = request.getName();
    if (name.isEmpty() || name.length() > POLICY_NAME_MAX) {
      throw Arguments.invalid(
          "the name of a DNSSEC policy must have 1 to " + POLICY_NAME_MAX + " characters");
    }
    var key = Settings.key(Kind.SIGNING_POLICY, name);
    var change = SettingsChange.newBuilder();
    if (request.hasPolicy()) {
      var invalid = SigningPolicyLimits.problem(wanted);
      if (invalid.isPresent()) {
        throw Arguments.invalid("invalid policy " + name + ": " + invalid.get());
      }
      var problem = SigningPolicyCheck.problemOfChange(now, name, wanted);
      if (problem.isPresent()) {
        throw Arguments.failedPrecondition(problem.get());
      }
      change.addSet(Setting.newBuilder().setKey(key).setSigningPolicy(wanted));
    } else {
      var users = new SettingReferences(now).usersOf(key);
      if (!users.isEmpty()) {
        throw Arguments.failedPrecondition(
            "cannot delete the DNSSEC policy %s, because new zones get it from %s; choose another policy there first"
                .formatted(name, String.join(", ", users)));
      }
      change.addRemove(key).setRemovesOnlyUnused(true);
    }
    return change;
  }

  public ListSigningPoliciesReply listPolicies() {
    var reply = ListSigningPoliciesReply.newBuilder();
    for (var setting : context.clusterSettings().all(Kind.SIGNING_POLICY)) {
      var name = setting.getKey().getName();
      reply.addPoliciesBuilder().setName(name).setPolicy(setting.getSigningPolicy());
    }
    return reply.build();
  }
}
