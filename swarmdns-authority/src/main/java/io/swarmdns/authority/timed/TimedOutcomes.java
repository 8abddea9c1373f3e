package io.swarmdns.authority.timed;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Computes the data that the running timed changes of a zone will leave behind. The caller must
/// hold a lease on the version. Not thread-safe.
public final class TimedOutcomes {
  private final ZoneVersion zone;
  private final OwnerLookup lookup;
  private final TimedSteps steps;

  public TimedOutcomes(ZoneVersion zone, NameHash hasher) {
    this.zone = zone;
    lookup = new OwnerLookup(hasher);
    steps = new TimedSteps(zone, hasher);
  }

  /// Returns a running change of an RRset, if the running changes will together leave the given
  /// data behind.
  public Optional<TimedChange> leadingTo(UpdatedRRsets.Key key, @Nullable RRsetData data) {
    var running =
        TimedNotes.parts(zone.notes(), key).stream()
            .filter(it -> !it.isStopped() && steps.conflict(it).isEmpty())
            .toList();
    if (running.isEmpty()) {
      return Optional.empty();
    }
    var first = running.getFirst().rrsets().getFirst();
    var outcome = steps.current(first);
    for (var change : running) {
      var rrset = change.rrsets().getFirst();
      outcome =
          change.isTemporary()
              ? rrset.transition(outcome, rrset.after(), rrset.before())
              : rrset.transition(outcome, rrset.before(), rrset.after());
    }
    return first.isSame(outcome, data) && !first.isSame(steps.current(first), data)
        ? Optional.of(running.getFirst())
        : Optional.empty();
  }

  /// Returns a running change whose revert will take all addresses and aliases from a name.
  public Optional<TimedChange> reverting(DomainName name) {
    var parts = TimedNotes.parts(zone.notes(), new UpdatedRRsets.Key(name, RrType.ANY));
    if (parts.isEmpty()) {
      return Optional.empty();
    }
    var rrsets = new TreeMap<>(DerivedData.authored(zone, name, lookup));
    Optional<TimedChange> last = Optional.empty();
    for (var part : parts) {
      var rrset = part.rrsets().getFirst();
      if (TimedRRset.isHostType(rrset.type())
          && part.isTemporary()
          && part.isStarted()
          && !part.isStopped()
          && steps.conflict(part).isEmpty()) {
        rrsets.compute(
            rrset.type(), (_, data) -> rrset.transition(data, rrset.after(), rrset.before()));
        last = last.filter(it -> it.dueMillis() > part.dueMillis()).or(() -> Optional.of(part));
      }
    }
    return last.filter(_ -> rrsets.keySet().stream().noneMatch(TimedRRset::isHostType));
  }
}
