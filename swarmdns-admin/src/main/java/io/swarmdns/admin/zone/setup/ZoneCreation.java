package io.swarmdns.admin.zone.setup;

import io.grpc.BindableService;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.delegation.ChildSides;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.dnssec.operator.DefaultSigningCheck;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ChildSide;
import io.swarmdns.proto.DelegationChange;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.ManagedDelegation;
import io.swarmdns.proto.ManagedDelegation.Stage;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneProtection;
import io.swarmdns.proto.ZoneSetup;
import io.swarmdns.proto.ZoneSetup.Delegation;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Judges the [ZoneSetup] of new zones with the caller's permissions, before anything is committed,
/// and turns it into the settings that precede the zones. Each instance serves one request. Blocks.
public final class ZoneCreation {

  private final AdminContext context;
  private final BindableService service;
  private final Actor actor;
  private final Set<TextProblem> findings = new LinkedHashSet<>();

  /// The facts about a new zone's records on which its settings depend.
  ///
  /// @param side has no RRsets if the records are not known yet
  public record Content(ChildSide side, boolean isPrivate, boolean hasOwnDnssec) {

    public static Content of(ZoneVersion zone, NameHash hasher) {
      return new Content(
          ChildSides.ofNewZone(zone, hasher),
          zone.isPrivate(),
          DefaultSigningCheck.hasOwnDnssec(zone));
    }
  }

  public ZoneCreation(AdminContext context, BindableService service, Actor actor) {
    this.context = context;
    this.service = service;
    this.actor = actor;
  }

  /// Whether an edit creates a zone with settings that this class must judge.
  public static boolean concerns(ZoneEdit edit) {
    var setup = edit.getSetup();
    return setup.getSign() || setup.getProtect() || setup.getDelegation() != Delegation.NONE;
  }

  /// Returns the warnings and the remarks of the judgements so far.
  public List<TextProblem> findings() {
    return List.copyOf(findings);
  }

  /// Returns the request with the settings of its new zones.
  ///
  /// @param contents lacks the zones that the request cannot create
  /// @throws StatusRuntimeException if a requested setting is not permitted or not possible
  public SubmitRequest complete(SubmitRequest request, Map<ZoneId, Content> contents) {
    var completed = request.toBuilder();
    for (var edit : request.getChangeset().getZonesList()) {
      var zone = Arguments.zone(edit.getOrigin());
      var content = contents.get(zone);
      if (concerns(edit) && content != null && !context.locator().isKnown(zone)) {
        var stated =
            new Content(content.side, content.isPrivate || edit.getPrivate(), content.hasOwnDnssec);
        completed.addAllNewZoneSettings(settings(zone, edit.getSetup(), stated));
      }
    }
    return completed.build();
  }

  /// Returns the author of an import, which reports the findings to the import's tracker.
  public ZoneImport.Author author(Wait wait, ImportTracker tracker) {
    return new ZoneImport.Author() {
      @Override
      public SubmitRequest.Builder submission(Changeset changeset) {
        return actor.submission(changeset, wait);
      }

      @Override
      public SubmitRequest creation(SubmitRequest request, ZoneVersion zone) {
        if (!concerns(request.getChangeset().getZones(0))) {
          return request;
        }
        var completed =
            complete(request, Map.of(zone.id(), Content.of(zone, context.store().hasher())));
        tracker.addZoneWarnings(findings());
        return completed;
      }
    };
  }

  /// Returns the settings of a new secondary zone.
  public List<Setting> ofSecondary(FollowPrimariesRequest request) {
    var setup = request.getSetup();
    if (setup.getSign()) {
      throw Arguments.invalid("a secondary zone can be signed only after its first transfer");
    }
    var zone = Arguments.zone(request.getOrigin());
    var content = new Content(ChildSide.getDefaultInstance(), request.getPrivate(), false);
    return request.getMustBeNew() && !context.locator().isKnown(zone)
        ? settings(zone, setup, content)
        : List.of();
  }

  private List<Setting> settings(ZoneId zone, ZoneSetup setup, Content content) {
    // A reader can only preview, and previews the request of an owner.
    if ((setup.getSign() || setup.getProtect()) && actor.level() != Level.READER) {
      actor.require(Level.OWNER);
    }
    if (setup.getSign()) {
      requireSignable(zone, content);
    }
    var settings = new ArrayList<Setting>();
    if (setup.getProtect()) {
      settings.add(
          SettingsChanges.setting(Kind.ZONE_PROTECTION, zone.toString())
              .setZoneProtection(ZoneProtection.newBuilder().setProtect(true))
              .build());
    }
    var delegation =
        switch (setup.getDelegation()) {
          case REQUIRED -> Optional.of(delegation(zone, content));
          case IF_NEEDED -> defaultDelegation(zone, content);
          case NONE, UNRECOGNIZED -> Optional.<ManagedDelegation.Builder>empty();
        };
    delegation.ifPresent(it ->
        settings.add(
            Setting.newBuilder().setKey(DelegationSettings.key(zone)).setDelegation(it).build()));
    return settings;
  }

  private void requireSignable(ZoneId zone, Content content) {
    var obstacle =
        content.hasOwnDnssec
            ? Optional.of(
                "it has the DNSSEC records of another signer; create it without --sign, and run swarmctl dnssec import")
            : new DefaultSigningCheck(context.clusterSettings(), parents(zone, content))
                .obstacle(zone, "");
    if (obstacle.isPresent()) {
      throw Arguments.failedPrecondition("cannot sign " + zone + ": " + obstacle.get());
    }
  }

  private ParentZones parents(ZoneId zone, Content content) {
    return context.parents().assuming(zone, content.isPrivate);
  }

  /// The node that holds the parent zone previews the change of that zone.
  private ManagedDelegation.Builder delegation(ZoneId zone, Content content) {
    var request =
        DelegationChange.newBuilder()
            .setOrigin(zone.toString())
            .setDelegate(true)
            .setDryRun(true)
            .setPlannedPrivate(content.isPrivate)
            .addAllPlannedRrsets(content.side.getRrsetsList());
    try (var channel = AdminChannel.ofCurrentCaller(service, context.workers())) {
      var reply = channel.stub().changeDelegation(request.build());
      findings.addAll(reply.getDiagnosticsList());
      return ManagedDelegation.newBuilder()
          .setParent(reply.getParent())
          .setStage(Stage.RESUMING)
          .setAwaitsCreation(true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<ManagedDelegation.Builder> defaultDelegation(ZoneId zone, Content content) {
    var parents = parents(zone, content);
    boolean isEligible =
        !content.isPrivate
            && zone.isInDefaultView()
            && content.side.getRrsetsCount() > 0
            && context.clusterSettings().supports(Feature.HARM_GUARDS);
    try {
      if (isEligible && parents.needsDelegation(zone)) {
        var delegation = delegation(zone, content).setByDefault(true);
        var message =
            "the signed zone %s delegates %s by default; to maintain the records yourself, run: %s"
                .formatted(
                    delegation.getParent(),
                    zone,
                    ShellCommand.of("swarmctl zone set", zone, "--no-delegate"));
        findings.add(
            FindingCode.DELEGATED_BY_DEFAULT.about(zone, message).setInformational(true).build());
        return Optional.of(delegation);
      }
    } catch (StatusRuntimeException | IllegalStateException _) {
      // The zone is created without a delegation, which is a warning now and a problem later.
    }
    parents
        .missingDelegation(zone)
        .map(ProblemMessages::toFinding)
        .filter(ZoneVisibility.ofCaller(context)::shows)
        .ifPresent(findings::add);
    return Optional.empty();
  }
}
