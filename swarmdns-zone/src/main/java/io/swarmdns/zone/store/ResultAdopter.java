package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Refusal.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Turns the results that the leader has computed into [ZoneStep]s. Runs under the commit lock.
record ResultAdopter(Proposer proposer, Proposer.Newest newest) {
  /// Like [Proposer#propose], but for results that another cluster node has computed. Checks only
  /// that the results are well-formed and consistent with the local zone content.
  @Nullable Refusal adopt(List<ZoneResult> results, List<ZoneStep> steps) {
    Set<ZoneId> seen = new HashSet<>();
    for (var result : results) {
      var refusal =
          seen.add(result.zone()) ? adopt(result, steps) : Proposer.duplicateZone(result.zone());
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  private @Nullable Refusal adopt(ZoneResult result, List<ZoneStep> steps) {
    var base = newest.of(result.zone());
    var refusal = predecessorRefusal(result, base);
    if (refusal != null) {
      return refusal;
    }
    return switch (result) {
      case ZoneResult.Edited edited -> adopt(edited, Objects.requireNonNull(base), steps);
      case ZoneResult.Replaced replaced -> {
        var foreign = proposer.place(base, replaced.version(), steps);
        yield foreign == null ? successorRefusal(result, replaced.version()) : foreign;
      }
      case ZoneResult.Removed _ -> {
        steps.add(ZoneStep.remove(Objects.requireNonNull(base)));
        yield null;
      }
    };
  }

  private @Nullable Refusal adopt(
      ZoneResult.Edited edited, ZoneVersion base, List<ZoneStep> steps) {
    var zone = edited.zone();
    var refusal = EditChecks.changes(zone, edited.changes(), edited.successor().serial());
    if (refusal != null) {
      return refusal;
    }
    var draft = proposer.draft(base);
    for (var change : edited.changes()) {
      var here = draft.get(change.owner(), change.type());
      var before = change.before();
      if (here == null ? before != null : before == null || !here.isSame(change.type(), before)) {
        return Refusal.of(
            Kind.PREDECESSOR,
            zone,
            change.owner()
                + " type "
                + change.type()
                + ": the local RRset differs from the RRset that the change is based on");
      }
    }
    refusal = proposer.make(base, edited.changes(), steps);
    return refusal == null
        ? successorRefusal(edited, Objects.requireNonNull(steps.getLast().next()))
        : refusal;
  }

  private static @Nullable Refusal predecessorRefusal(
      ZoneResult result, @Nullable ZoneVersion base) {
    var wanted = result.predecessor();
    var here = base == null ? null : VersionStamp.of(base);
    return Objects.equals(wanted, here)
        ? null
        : Refusal.of(
            Kind.PREDECESSOR,
            result.zone(),
            "zone "
                + result.zone().origin()
                + " has "
                + text(here)
                + " on this node, but the change is based on "
                + text(wanted));
  }

  private static @Nullable Refusal successorRefusal(ZoneResult result, ZoneVersion next) {
    var wanted = result.successor();
    var here = VersionStamp.of(next);
    return here.equals(wanted)
        ? null
        : Refusal.of(
            Kind.SUCCESSOR,
            result.zone(),
            "after the change, zone "
                + result.zone().origin()
                + " would have "
                + text(here)
                + ", but "
                + text(wanted)
                + " was expected");
  }

  private static String text(@Nullable VersionStamp stamp) {
    return stamp == null ? "no content" : stamp.toString();
  }

  /// Returns the zone versions contained in the results. The store takes over one reference to each
  /// version.
  static List<ZoneVersion> ownedVersionsOf(List<ZoneResult> results) {
    List<ZoneVersion> given = new ArrayList<>();
    for (var result : results) {
      if (result instanceof ZoneResult.Replaced replaced) {
        given.add(replaced.version());
      }
    }
    return given;
  }
}
