package io.swarmdns.authority.delegation;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.ManagedRRsets;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.Submissions;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.ManagedDelegation;
import io.swarmdns.proto.ManagedDelegation.Stage;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes a parent zone's records match one managed delegation. Blocks.
///
/// @param group the placement group of the parent zone
public record ParentUpdate(GroupContext group, ZoneId child, ManagedDelegation delegation) {
  static final String AUTHOR = "delegation";
  private static final List<Integer> ADDRESS_TYPES = List.of(RrType.A, RrType.AAAA);

  private static final List<Integer> DELEGATION_TYPES =
      List.of(RrType.NS, RrType.DS, RrType.NSEC, RrType.RRSIG);

  private ZoneId parent() {
    return ZoneId.parse(delegation.getParent());
  }

  private boolean isRemoval() {
    return delegation.getStage() == Stage.REMOVING;
  }

  /// Returns the parent zone's names at or below the child zone that have other data than a
  /// delegation needs.
  public List<DomainName> hiddenNames() {
    var names = new ArrayList<DomainName>();
    try (var lease = lease()) {
      var zone = lease.get();
      var hasher = group.store().hasher();
      var lookup = new OwnerLookup(hasher);
      var hosts =
          Stream.concat(wanted().stream(), obsolete(zone, lookup).stream())
              .map(RRsetChange::owner)
              .collect(Collectors.toSet());
      new OwnerLookup(hasher)
          .forEachAtOrBelow(
              zone,
              child.origin(),
              name -> {
                var types = new HashSet<>(DerivedData.rrsets(zone, name, lookup).keySet());
                types.removeAll(DELEGATION_TYPES);
                types.removeIf(type -> NoteKind.isNote(type) && !RrType.isPseudo(type));
                if (hosts.contains(name) && !name.equals(child.origin())) {
                  types.removeAll(ADDRESS_TYPES);
                }
                if (!types.isEmpty()) {
                  names.add(name);
                }
              });
    }
    return names;
  }

  private Lease<ZoneVersion> lease() {
    return group
        .store()
        .lease(parent())
        .orElseThrow(() ->
            new IllegalStateException("zone " + parent() + " has just been moved or deleted"));
  }

  /// Returns the changes that the parent zone needs.
  ///
  /// @throws IllegalStateException if the group does not have the parent zone
  public List<RRsetChange> changes() {
    try (var lease = lease()) {
      var zone = lease.get();
      var lookup = new OwnerLookup(group.store().hasher());
      var changes = new ArrayList<RRsetChange>();
      for (var wanted : wanted()) {
        addChange(zone, wanted, lookup, changes);
        // An inherited RRset, even an absent one, would follow the base zone instead of the child
        // zone.
        if (OverlayRules.isInherited(zone, wanted.owner(), wanted.type())) {
          changes.add(OverlayRules.overriding(zone, wanted.owner(), wanted.type()));
        }
      }
      for (var obsolete : obsolete(zone, lookup)) {
        if (!zone.isOverlay()) {
          addChange(zone, obsolete, lookup, changes);
        } else if (!OverlayRules.isInherited(zone, obsolete.owner(), obsolete.type())) {
          var mark = OverlayRules.overriding(zone, obsolete.owner(), obsolete.type());
          changes.add(new RRsetChange(mark.owner(), mark.type(), mark.before(), null));
        }
      }
      return changes;
    }
  }

  /// Whether a user has edited the records of a default delegation. They then differ both from the
  /// last written records and from the wanted ones.
  boolean isEditedDefault() {
    if (!delegation.getByDefault()) {
      return false;
    }
    var written = ZoneMessages.changes(delegation.getWritten().getRrsetsList());
    for (var change : changes()) {
      var last =
          written.stream()
              .filter(it -> it.owner().equals(change.owner()) && it.type() == change.type())
              .findFirst();
      // The first write replaces the glue that the parent zone already has.
      if ((last.isPresent() || change.type() == RrType.NS)
          && !isSame(change.type(), change.before(), last.map(RRsetChange::after).orElse(null))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isSame(int type, @Nullable RRsetData one, @Nullable RRsetData other) {
    return one == null ? other == null : other != null && one.isSame(type, other);
  }

  private static void addChange(
      ZoneVersion zone, RRsetChange wanted, OwnerLookup lookup, List<RRsetChange> changes) {
    var before = DerivedData.rrsets(zone, wanted.owner(), lookup).get(wanted.type());
    var after = wanted.after();
    if (!isSame(wanted.type(), before, after)) {
      changes.add(new RRsetChange(wanted.owner(), wanted.type(), before, after));
    }
  }

  private List<RRsetChange> wanted() {
    return isRemoval() ? List.of() : ZoneMessages.changes(delegation.getChild().getRrsetsList());
  }

  /// Returns the RRsets that no longer belong to the delegation. An overlay inherits them again.
  private List<RRsetChange> obsolete(ZoneVersion zone, OwnerLookup lookup) {
    var cut = child.origin();
    var obsolete = new ArrayList<RRsetChange>();
    if (isRemoval()) {
      obsolete.add(new RRsetChange(cut, RrType.NS, null, null));
      obsolete.add(new RRsetChange(cut, RrType.DS, null, null));
    }
    var former =
        new TreeSet<>(
            ManagedRRsets.hostsInside(cut, DerivedData.rrsets(zone, cut, lookup).get(RrType.NS)));
    wanted().stream()
        .filter(rrset -> rrset.type() == RrType.NS)
        .flatMap(rrset -> ManagedRRsets.hosts(rrset.after()))
        .forEach(former::remove);
    if (!former.isEmpty()) {
      removeHostsInUse(former, zone);
    }
    for (var host : former) {
      ADDRESS_TYPES.forEach(type -> obsolete.add(new RRsetChange(host, type, null, null)));
    }
    return obsolete;
  }

  /// The parent zone itself, or another child zone, may still need the glue. Reads the whole zone.
  private void removeHostsInUse(Set<DomainName> hosts, ZoneVersion zone) {
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      if (OwnerNode.rrset(node, RrType.NS) != 0
          && !NodeNames.absolute(node, zone.origin()).isAtOrBelow(child.origin())) {
        rrsets.read(node);
        ManagedRRsets.hosts(rrsets.ofType(RrType.NS)).forEach(hosts::remove);
      }
    }
  }

  /// Returns why the parent zone would reject the changes.
  public Optional<Refused> rejection(List<RRsetChange> changes, RandomGenerator random) {
    return changes.isEmpty()
        ? Optional.empty()
        : lockRejection(changes)
            .or(() -> group.preview().preview(request(changes, random), _ -> {}));
  }

  /// Of the guards, only locks apply, because the change of the child zone has already been judged.
  private Optional<Refused> lockRejection(List<RRsetChange> changes) {
    var protection = Protection.of(group.state().clusterSettings(), parent());
    return changes.stream()
        .map(change -> new UpdatedRRsets.Key(change.owner(), NoteKind.recordType(change.type())))
        .filter(change -> protection.isLocked(change.owner(), change.type()))
        .findFirst()
        .map(change ->
            ZoneMessages.refused(
                Refused.Kind.GUARDED,
                delegation.getParent(),
                Protection.lock(change.owner(), change.type()) + " is locked",
                "an owner can run: "
                    + ShellCommand.of(
                        "swarmctl record unlock",
                        parent(),
                        change.owner(),
                        RecordTypes.name(change.type()))));
  }

  /// Commits the changes, unless one of their RRsets has changed meanwhile.
  public EditOutcome submit(List<RRsetChange> changes, RandomGenerator random)
      throws InterruptedException {
    var locked = lockRejection(changes);
    return locked.isPresent()
        ? new EditOutcome.Rejected(locked.get())
        : Submissions.await(group.leader().submit(request(changes, random)));
  }

  private SubmitRequest request(List<RRsetChange> changes, RandomGenerator random) {
    var comment = (isRemoval() ? "deletion of " : "delegation of ") + child;
    return Submissions.request(AUTHOR, comment, parent(), ZoneEdit.newBuilder(), random)
        .setSource(Source.DELEGATION)
        .addAllTimedStep(ZoneMessages.message(changes).getChangesList())
        .build();
  }
}
