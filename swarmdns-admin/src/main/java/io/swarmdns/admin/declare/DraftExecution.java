package io.swarmdns.admin.declare;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.declare.Draft.Phase;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/// Commits a draft. Most settings change before the zone files are imported, so that a new zone is
/// protected from its start. Changes that are safe only with the new zones come last. Blocks.
final class DraftExecution {
  private final Draft draft;

  /// The zones that take requests away from more public zones, once they are created or published.
  private final Set<String> shadowing;

  private final Map<DomainName, List<ZoneId>> shadowsBelow = new HashMap<>();
  private final List<SettingsChange> first;
  private final List<SettingsChange> last;

  DraftExecution(Draft draft) {
    this.draft = draft;
    shadowing =
        draft.newZones.entrySet().stream()
            .filter(zone -> zone.getValue() || !zone.getKey().isInDefaultView())
            .map(zone -> zone.getKey().toString())
            .collect(Collectors.toCollection(HashSet::new));
    draft.calls.stream()
        .filter(call -> call.phase() == Phase.PUBLISH)
        .forEach(call -> shadowing.add(call.subject()));
    var before = new ArrayList<SettingDifference>();
    var after = new ArrayList<SettingDifference>();
    for (var id : shadowing) {
      var zone = ZoneId.parse(id);
      zone.origin()
          .upwards()
          .forEach(name -> shadowsBelow.computeIfAbsent(name, _ -> new ArrayList<>()).add(zone));
    }
    for (var change : differences()) {
      var interim = interim(change);
      if (!interim.equals(change.before())) {
        before.add(new SettingDifference(change.key(), change.before(), interim));
      }
      if (!interim.equals(change.after())) {
        after.add(new SettingDifference(change.key(), interim, change.after()));
      }
    }
    first = SettingsBatches.of(draft.context, before);
    last = SettingsBatches.of(draft.context, after);
  }

  /// Includes the unchanged grants if other clients can now use them.
  private Set<SettingDifference> differences() {
    var all = new LinkedHashSet<>(draft.differences());
    boolean hasViews = !draft.before.views().isEmpty();
    if (all.stream()
        .anyMatch(each ->
            (each.kind() == Kind.VIEW && hasViews) || each.before().getGrant().getException())) {
      draft.before.all(Kind.GRANT).stream()
          .filter(grant -> draft.isDeclared(grant.getKey()))
          .forEach(grant -> all.add(new SettingDifference(grant.getKey(), grant, grant)));
    }
    if (all.stream().anyMatch(this::exposesGrants)) {
      requireDeclaredGrants();
    }
    return all;
  }

  /// Clients gain no public zone through an additional reference, or through a view that is added
  /// at the end.
  private boolean exposesGrants(SettingDifference change) {
    if (change.kind() != Kind.VIEW) {
      return change.isRemoval() && change.before().getGrant().getException();
    }
    var before = change.before().getView();
    var after = change.after().getView();
    if (change.isCreation()) {
      return draft.before.views().stream()
          .anyMatch(view -> view.getPosition() >= after.getPosition());
    }
    return !after.getReferencesList().containsAll(before.getReferencesList())
        || !before.toBuilder()
            .clearReferences()
            .addAllReferences(after.getReferencesList())
            .build()
            .equals(after);
  }

  /// An undeclared grant cannot be withheld, because a repeated run could not restore it.
  private void requireDeclaredGrants() {
    for (var grant : draft.now().all(Kind.GRANT)) {
      if (!draft.isDeclared(grant.getKey()) && fallsThrough(grant.getGrant(), this::isMorePublic)) {
        throw Arguments.failedPrecondition(
            ("grant %s could let requests for a new internal zone reach a public zone while the views or grants change;"
                    + " declare that grant too, or create the zones in a separate run")
                .formatted(grant.getKey().getName()));
      }
    }
  }

  /// Whether the clients of a new zone see the granted zone too, and that zone has a wider
  /// audience.
  private boolean isMorePublic(ZoneId granted, ZoneId created) {
    if (granted.view().equals(created.view())) {
      return draft.newZones.getOrDefault(created, false) && !draft.now().isPrivate(granted);
    }
    var view = ViewSettings.views(draft.now()).named(created.view());
    return granted.isInDefaultView() && view != null && view.serves(granted);
  }

  /// Returns the state of a setting while the zones are being changed.
  private Setting interim(SettingDifference change) {
    if (change.kind() == Kind.SIGNING_POLICY && change.isRemoval()) {
      return change.before();
    }
    return fallsThrough(change.after().getGrant(), (_, _) -> true)
        ? SettingDifference.ABSENT
        : change.after();
  }

  /// Whether an UPDATE or a transfer request for a zone that does not exist yet could reach a more
  /// public zone.
  ///
  /// @param applies selects pairs of a granted zone and a new zone
  private boolean fallsThrough(Grant grant, BiPredicate<ZoneId, ZoneId> applies) {
    boolean updates = grant.getVerbsList().contains(Grant.Verb.UPDATE);
    boolean transfers = grant.getVerbsList().contains(Grant.Verb.TRANSFER);
    return !grant.getException()
        && (updates || transfers)
        && ZoneSelection.parse(grant.getZonesList(), grant.getIncludePrivate()).zones().stream()
            .anyMatch(granted ->
                shadowsBelow.getOrDefault(granted.origin(), List.of()).stream()
                    .filter(zone -> applies.test(granted, zone))
                    .anyMatch(zone ->
                        updates
                            ? !zone.equals(granted)
                            : granted.isInDefaultView() && !zone.isInDefaultView()));
  }

  void run(AdminBlockingStub admin) throws InterruptedException {
    commit(first);
    call(admin, Phase.BEFORE_IMPORTS);
    if (draft.precedesImports()) {
      return;
    }
    call(admin, Phase.CREATE);
    // The failure of a public secondary zone affects nothing else.
    long harmless =
        draft.reply.getFailuresList().stream()
            .filter(failure -> !shadowing.contains(failure.getSubject()))
            .count();
    call(admin, Phase.CONFIGURE);
    if (draft.reply.getFailuresCount() == harmless) {
      call(admin, Phase.PUBLISH);
    }
    if (draft.reply.getFailuresCount() == harmless) {
      commit(last);
      call(admin, Phase.CLEAN_UP);
    } else if (!last.isEmpty()
        || draft.calls.stream().anyMatch(call -> call.phase().compareTo(Phase.PUBLISH) >= 0)) {
      draft
          .reply
          .addFailuresBuilder()
          .setSubject("the remaining changes")
          .setMessage(
              "not attempted, because they may depend on the failed ones; update and transfer grants may be missing until the run succeeds");
    }
  }

  private void commit(List<SettingsChange> batches) throws InterruptedException {
    for (var batch : batches) {
      draft.context.change(draft.actor, _ -> batch.toBuilder());
    }
  }

  private void call(AdminBlockingStub admin, Phase phase) {
    // Sorting puts a base zone before its overlays.
    var calls = draft.calls.stream().filter(call -> call.phase() == phase);
    for (var call :
        (phase == Phase.PUBLISH ? calls.sorted(Comparator.comparing(Draft.Call::subject)) : calls)
            .toList()) {
      try {
        draft.reply.addAllResultWarnings(call.action().apply(admin));
      } catch (StatusRuntimeException e) {
        if (Context.current().isCancelled() || e.getStatus().getCode() == Status.Code.UNAVAILABLE) {
          throw e;
        }
        draft
            .reply
            .addFailuresBuilder()
            .setSubject(call.subject())
            .setMessage(String.valueOf(e.getStatus().getDescription()));
      }
    }
  }
}
