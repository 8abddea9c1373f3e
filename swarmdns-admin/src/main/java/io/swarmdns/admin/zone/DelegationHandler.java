package io.swarmdns.admin.zone;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.authority.delegation.ChildSides;
import io.swarmdns.authority.delegation.DelegationRules;
import io.swarmdns.authority.delegation.ParentUpdate;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.ChildSide;
import io.swarmdns.proto.DelegationChange;
import io.swarmdns.proto.DelegationReply;
import io.swarmdns.proto.ManagedDelegation;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneBranch;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Starts or ends the maintenance of a delegation. A start runs on a node that holds the parent
/// zone, and writes the first records itself, so that the caller learns of a rejection. Blocks.
public record DelegationHandler(AdminContext context) {
  /// The leader's job can win the race for the same change.
  private static final int ATTEMPTS_MAX = 3;

  private static final Set<Integer> PLANNED_TYPES =
      Set.of(RrType.NS, RrType.DS, RrType.A, RrType.AAAA);

  /// Returns the placement group that must handle a request.
  public int group(DelegationChange request) {
    return ZoneLocator.parseOrigin(request.getOrigin())
        .filter(_ -> request.getDelegate())
        .flatMap(child -> parents(request, child).enclosing(child))
        .map(parent -> context.locator().groupOf(parent).orElse(0))
        .orElse(0);
  }

  private ParentZones parents(DelegationChange request, ZoneId child) {
    var stored = context.parents();
    return request.hasPlannedPrivate()
        ? stored.assuming(child, request.getPlannedPrivate())
        : stored;
  }

  public DelegationReply change(Actor actor, DelegationChange request) throws InterruptedException {
    var child = actor.requireZone(request.getOrigin());
    if (request.hasPlannedPrivate() && !(request.getDryRun() && request.getDelegate())) {
      throw Arguments.invalid("the field 'planned_private' requires 'dry_run' and 'delegate'");
    }
    if (request.getPlannedRrsetsCount() > 0 && !request.hasPlannedPrivate()) {
      throw Arguments.invalid("the field 'planned_rrsets' requires 'planned_private'");
    }
    return request.getDelegate() ? start(actor, child, request) : end(actor, child, request);
  }

  private void requireParent(Actor actor, ZoneId parent) {
    if (!actor.scope().allows(parent, context.parents().isPrivate())) {
      throw Arguments.denied(
          "%s is not allowed to change the parent zone %s, which a managed delegation requires"
              .formatted(actor.author(), parent));
    }
  }

  private DelegationReply start(Actor actor, ZoneId child, DelegationChange request)
      throws InterruptedException {
    if (!request.hasPlannedPrivate()) {
      requireExisting(child);
    }
    var parents = parents(request, child);
    var parent =
        parents
            .enclosing(child)
            .orElseThrow(() ->
                refusal(
                    child,
                    "it has no parent zone in this cluster; add its NS records at the registrar, or at the operator of the parent zone"));
    requireParent(actor, parent);
    var former =
        new DelegationSettings(context.clusterSettings())
            .of(child)
            .map(ManagedDelegation::getParent);
    if (former.isPresent() && !former.get().equals(parent.toString())) {
      throw refusal(child, DelegationRules.newParent(parent, child));
    }
    var obstacle = new DelegationRules(parents).obstacle(parent, child);
    if (obstacle.isPresent()) {
      throw refusal(child, obstacle.get());
    }
    var reply = DelegationReply.newBuilder().setParent(parent.toString());
    if (request.hasPlannedPrivate() && request.getPlannedRrsetsCount() == 0) {
      return reply.setChanged(true).build();
    }
    var delegation =
        ManagedDelegation.newBuilder()
            .setParent(parent.toString())
            .setChild(request.hasPlannedPrivate() ? plannedChild(child, request) : readChild(child))
            .build();
    var group =
        parents
            .sides()
            .heldGroup()
            .apply(parent)
            .orElseThrow(() -> unavailable("zone " + parent + " has just moved"));
    var update = new ParentUpdate(group, child, delegation);
    var changes = update.changes();
    var refused = update.rejection(changes, context.random());
    // A precondition fails only if the job has just made the same change.
    if (refused.isPresent() && refused.get().getKind() != Refused.Kind.PRECONDITION) {
      throw refusal(child, Refusals.text(refused.get()));
    }
    reply.setChanged(
        request.hasPlannedPrivate() || !isManagedIn(context.clusterSettings(), child, parent));
    if (!request.getDryRun()) {
      store(actor, child, delegation, replacedDsTtlSeconds(changes));
      commit(group, child);
    }
    changes.stream()
        .filter(change -> !NoteKind.isNote(change.type()))
        .forEach(change -> addLines(change, reply));
    hiddenWarning(parent, update.hiddenNames())
        .ifPresent(warning -> reply.addDiagnostics(FindingCode.SETTINGS.of(warning)));
    return reply
        .addAllDiagnostics(FindingCode.SETTINGS.ofEach(warnings(child, delegation)))
        .build();
  }

  private void requireExisting(ZoneId child) {
    if (context.locator().groupOf(child).isEmpty()) {
      throw context.locator().isKnown(child)
          ? refusal(child, "it has not been transferred yet")
          : ZoneNotFound.failure(context.locator(), child);
    }
  }

  private static ChildSide plannedChild(ZoneId child, DelegationChange request) {
    var rrsets = request.getPlannedRrsetsList();
    if (!rrsets.stream().allMatch(rrset -> PLANNED_TYPES.contains(rrset.getType()))) {
      throw Arguments.invalid(
          "the field 'planned_rrsets' allows only the types NS, DS, A and AAAA");
    }
    try {
      ZoneBranch.requireWellFormed(child, ZoneMessages.changes(rrsets));
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid("the field 'planned_rrsets' is invalid: " + e.getMessage());
    }
    return ChildSide.newBuilder().addAllRrsets(rrsets).build();
  }

  private ChildSide readChild(ZoneId child) {
    ChildSide side;
    try {
      side = new ChildSides(context.parents()).read(child);
    } catch (IllegalStateException e) {
      throw unavailable(String.valueOf(e.getMessage()));
    }
    if (side.getRrsetsCount() == 0) {
      throw refusal(
          child,
          "it has no name servers of its own; add its NS records, or for an overlay, delegate the base zone");
    }
    return side;
  }

  private static boolean isManagedIn(Settings now, ZoneId child, ZoneId parent) {
    return new DelegationSettings(now)
        .of(child)
        .filter(it -> it.getParent().equals(parent.toString()))
        .isPresent();
  }

  private void store(
      Actor actor, ZoneId child, ManagedDelegation delegation, int replacedDsTtlSeconds)
      throws InterruptedException {
    var parent = ZoneId.parse(delegation.getParent());
    context.changeIfNeeded(
        actor,
        now -> {
          requireExisting(child);
          requireExisting(parent);
          if (isManagedIn(now, child, parent)) {
            return now.get(Kind.DELEGATION, child)
                .filter(setting -> setting.getDelegation().getByDefault())
                .map(DelegationHandler::asRequested);
          }
          var change =
              SettingsChanges.put(
                  now,
                  Setting.newBuilder()
                      .setKey(DelegationSettings.key(child))
                      .setDelegation(delegation));
          // Resolvers may cache the replaced DS RRset, which no lookup will find any more.
          now.get(Kind.SIGNED_ZONE, child)
              .filter(keys -> keys.getSignedZone().getParentTtlSeconds() < replacedDsTtlSeconds)
              .ifPresent(keys ->
                  change
                      .addExpected(keys)
                      .addSetBuilder()
                      .mergeFrom(keys)
                      .getSignedZoneBuilder()
                      .setParentTtlSeconds(replacedDsTtlSeconds));
          return Optional.of(change);
        });
  }

  private static SettingsChange.Builder asRequested(Setting byDefault) {
    var requested = byDefault.getDelegation().toBuilder().clearByDefault().clearWritten();
    return SettingsChanges.replace(byDefault, byDefault.toBuilder().setDelegation(requested));
  }

  /// Returns 0 if the changes replace no DS RRset.
  private static int replacedDsTtlSeconds(List<RRsetChange> changes) {
    for (var change : changes) {
      var before = change.before();
      if (change.type() == RrType.DS && before != null) {
        return before.ttlSeconds();
      }
    }
    return 0;
  }

  /// Applies the stored setting, which the child's leader may already have updated.
  private void commit(GroupContext group, ZoneId child) throws InterruptedException {
    var failure = "";
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      var update =
          new DelegationSettings(context.clusterSettings())
              .of(child)
              .map(it -> new ParentUpdate(group, child, it));
      var changes = update.map(ParentUpdate::changes).orElse(List.of());
      if (changes.isEmpty()) {
        return;
      }
      var outcome = update.orElseThrow().submit(changes, context.random());
      group.catchUp();
      if (outcome instanceof EditOutcome.Committed) {
        return;
      }
      failure = outcome.text();
    }
    throw unavailable(
        "the delegation is now managed, but the parent zone has not been changed yet: " + failure);
  }

  private static void addLines(RRsetChange change, DelegationReply.Builder reply) {
    var before = lines(change, change.before());
    var after = lines(change, change.after());
    before.stream().filter(line -> !after.contains(line)).forEach(reply::addRemoved);
    after.stream().filter(line -> !before.contains(line)).forEach(reply::addAdded);
  }

  private static List<String> lines(RRsetChange change, @Nullable RRsetData data) {
    return data == null
        ? List.of()
        : data.records().stream()
            .map(rdata ->
                "%s %d IN %s %s"
                    .formatted(
                        change.owner(),
                        data.ttlSeconds(),
                        RecordTypes.name(change.type()),
                        RdataText.of(change.type(), rdata)))
            .toList();
  }

  private static Optional<String> hiddenWarning(ZoneId parent, List<DomainName> names) {
    return names.stream()
        .findFirst()
        .map(first ->
            "the child zone hides the records of %s in %s, such as %s; add those that you need to the child zone, and delete them from the parent zone"
                .formatted(Plural.of(names.size(), "name"), parent, first));
  }

  private static List<String> warnings(ZoneId child, ManagedDelegation delegation) {
    var side = delegation.getChild();
    if (side.getRrsetsList().stream().anyMatch(rrset -> rrset.getType() == RrType.DS)) {
      return List.of();
    }
    return List.of(
        side.getEndangeredCount() > 0
            ? "the first DS record is withheld, because validating resolvers would then reject other zones; see "
                + ShellCommand.of("swarmctl dnssec status", child)
            : "the DS records of %s stay as they are, because its keys are managed manually, or another signer may need some of the records"
                .formatted(child));
  }

  /// Also works for a missing zone, whose records could not be removed.
  private DelegationReply end(Actor actor, ZoneId child, DelegationChange request)
      throws InterruptedException {
    var setting = context.clusterSettings().get(Kind.DELEGATION, child);
    if (setting.isEmpty()) {
      if (!context.locator().isKnown(child)) {
        throw ZoneNotFound.failure(context.locator(), child);
      }
      return DelegationReply.getDefaultInstance();
    }
    var parent = setting.get().getDelegation().getParent();
    requireParent(actor, ZoneId.parse(parent));
    if (!request.getDryRun()) {
      context.changeIfNeeded(
          actor, now -> now.get(Kind.DELEGATION, child).map(SettingsChanges::remove));
    }
    return DelegationReply.newBuilder().setParent(parent).setChanged(true).build();
  }

  private static StatusRuntimeException refusal(ZoneId child, String reason) {
    return Arguments.failedPrecondition("cannot delegate " + child + ": " + reason);
  }

  private static StatusRuntimeException unavailable(String reason) {
    return GrpcError.of(Status.UNAVAILABLE, reason + "; repeat the request");
  }
}
