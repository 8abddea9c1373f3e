package io.swarmdns.authority.guard;

import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GuardServices.ExaminedNames;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneResult;
import java.util.List;

/// Decides whether a judgement is outdated, because other requests have changed a zone since. The
/// changes of unrelated names, such as DHCP leases, outdate nothing.
///
/// @param own the proposal that is being judged
public record ConcurrentChanges(GroupContents state, Proposal own, ExaminedNames examined) {
  /// Returns the names on which the judgement of an edit depends directly.
  public static ExaminedNames namesOf(List<RRsetChange> changes) {
    var names = ExaminedNames.empty();
    for (var change : DerivedData.authored(changes)) {
      Dependencies.added(change).forEach(record -> names.lookedUp().add(record.target()));
      if (change.after() == null || Suspects.mayCauseError(change)) {
        names.referencedTrees().add(Dependencies.answeredTree(change.owner()));
      }
    }
    return names;
  }

  /// Whether a committed or proposed change after the given serial affects the examined names. A
  /// change whose content is unknown does.
  public boolean outdate(ZoneId zone, int serial) {
    // A proposal that is published between these two steps is seen twice, rather than never.
    for (var result : state.store.otherPendingResults(own, zone)) {
      if (!(result instanceof ZoneResult.Edited edited) || affect(zone, edited.changes())) {
        return true;
      }
    }
    var published = state.store.current().get(zone);
    return published == null || committedAffect(zone, serial, published.current().serial());
  }

  /// Whether a change of another zone affects the examined names. The content of a whole zone is
  /// not known.
  public boolean outdate(ZoneResult other) {
    if (other instanceof ZoneResult.Edited edited) {
      return affect(other.zone(), edited.changes());
    }
    boolean mayAddReferences = other.predecessor() != null && other.successor() != null;
    return isLookedUp(other.zone().origin()) || (mayAddReferences && hasSearchedReferences());
  }

  private boolean hasSearchedReferences() {
    return !examined.referenced().isEmpty() || !examined.referencedTrees().isEmpty();
  }

  /// Whether a name at or below the given one was read.
  private boolean isLookedUp(DomainName top) {
    var first = examined.lookedUp().ceiling(top);
    return first != null && first.isAtOrBelow(top);
  }

  private boolean committedAffect(ZoneId zone, int since, int publishedSerial) {
    int serial = publishedSerial;
    for (var step : state.history(zone).orElse(List.of())) {
      if (serial == since) {
        break;
      }
      // The history records a change shortly after it is published.
      if (step.getAfter().getSerial() != serial
          || !step.hasChanges()
          || affect(zone, ZoneMessages.changes(AutomaticChanges.authored(step)))) {
        return true;
      }
      serial = step.getBefore().getSerial();
    }
    return serial != since;
  }

  private boolean affect(ZoneId zone, List<RRsetChange> changes) {
    return DerivedData.authored(changes).stream()
        .filter(change -> ImpactAnalysis.isAuthored(change, zone.origin()))
        .anyMatch(change -> addsReference(change) || altersLookup(zone.origin(), change));
  }

  private boolean addsReference(RRsetChange change) {
    if (change.after() != null && RrType.isPseudo(change.type()) && change.type() != RrType.ALIAS) {
      // The hosts of a pool are not part of the change.
      return hasSearchedReferences();
    }
    return Dependencies.added(change).stream()
        .map(RecordTarget::target)
        .anyMatch(target ->
            examined.referenced().contains(target)
                || target.upwards().anyMatch(examined.referencedTrees()::contains));
  }

  private boolean altersLookup(DomainName origin, RRsetChange change) {
    if (change.before() != null && change.after() != null && !Suspects.mayCauseError(change)) {
      return false; // For example, other addresses cause no error.
    }
    var owner = change.owner();
    if (owner.equals(origin)) {
      return examined.lookedUp().contains(origin);
    }
    var top = Dependencies.answeredTree(owner);
    // A name also decides whether its ancestors exist.
    return isLookedUp(top)
        || top.upwards()
            .takeWhile(name -> !name.equals(origin))
            .anyMatch(examined.lookedUp()::contains);
  }
}
