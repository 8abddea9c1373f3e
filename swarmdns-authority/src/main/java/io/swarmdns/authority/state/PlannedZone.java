package io.swarmdns.authority.state;

import io.swarmdns.zone.canonical.AuthoredDiff;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.Ownership;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One zone before and after a request. The versions are built on first use, and are valid until
/// the [PlannedZones] are closed. Not thread-safe.
public final class PlannedZone {
  /// A larger change is not checked for mistakes.
  public static final int CHANGES_MAX = 20_000;

  private final ZoneId id;
  private final Kind kind;
  private final Optional<List<RRsetChange>> edit;
  private final Supplier<Versions> loader;
  private final NameHash hasher;
  private @Nullable Versions versions;
  private @Nullable List<RRsetChange> changes;

  public enum Kind {
    CREATED,
    CHANGED,
    /// An overlay that changes only because its base zone does.
    INHERITED,
    DELETED
  }

  public enum Side {
    BEFORE,
    AFTER
  }

  /// A version is null if the zone does not exist on that side, or is unavailable.
  public record Versions(@Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    public static final Versions UNAVAILABLE = new Versions(null, null);
  }

  /// @param edit empty if the changes follow from a comparison of the versions
  PlannedZone(
      ZoneId id,
      Kind kind,
      Optional<List<RRsetChange>> edit,
      Supplier<Versions> loader,
      NameHash hasher) {
    this.id = id;
    this.kind = kind;
    this.edit = edit;
    this.loader = loader;
    this.hasher = hasher;
  }

  public ZoneId id() {
    return id;
  }

  public Kind kind() {
    return kind;
  }

  /// Returns all changes of an incremental edit, including notes and derived data.
  public Optional<List<RRsetChange>> edit() {
    return edit;
  }

  public boolean exists(Side side) {
    return kind != (side == Side.BEFORE ? Kind.CREATED : Kind.DELETED);
  }

  public Optional<ZoneVersion> version(Side side) {
    if (!exists(side)) {
      return Optional.empty();
    }
    if (versions == null) {
      versions = loader.get();
    }
    return Optional.ofNullable(side == Side.BEFORE ? versions.before() : versions.after());
  }

  /// Returns the changes as a zone file would show them, without DNSSEC records. The list is
  /// incomplete if the change [is too large][#isTooLarge].
  public List<RRsetChange> changes() {
    if (changes == null) {
      var found = new ArrayList<RRsetChange>();
      Predicate<RRsetChange> collector =
          change -> {
            if (isAuthored(change)) {
              found.add(change);
            }
            return found.size() <= CHANGES_MAX;
          };
      if (edit.isPresent()) {
        var _ = DerivedData.authored(edit.get()).stream().allMatch(collector);
      } else {
        compareVersions(collector);
      }
      changes = found;
    }
    return changes;
  }

  public boolean isTooLarge() {
    return changes().size() > CHANGES_MAX;
  }

  private boolean isAuthored(RRsetChange change) {
    int type = change.type();
    return (!NoteKind.isNote(type) || RrType.isPseudo(type))
        && !SigningPlan.isOurs(change, id.origin())
        && !Soa.isOfSerialAlone(change)
        && !Objects.equals(change.before(), change.after());
  }

  private void compareVersions(Predicate<RRsetChange> visitor) {
    var before = version(Side.BEFORE);
    var after = version(Side.AFTER);
    if (before.isPresent() && after.isPresent()) {
      AuthoredDiff.each(before.get(), after.get(), hasher, visitor);
    } else if (kind == Kind.CREATED && after.isPresent()) {
      visitAsAdditions(after.get(), visitor);
    } else if (kind == Kind.DELETED && before.isPresent()) {
      visitAsAdditions(before.get(), change -> visitor.test(change.inverted()));
    }
  }

  private void visitAsAdditions(ZoneVersion zone, Predicate<RRsetChange> visitor) {
    for (var source : SourceRecord.in(zone)) {
      if (!visitor.test(new RRsetChange(source.owner(), source.type(), null, source.data()))) {
        return;
      }
    }
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      var owner = NodeNames.absolute(node, zone.origin());
      rrsets.read(node);
      for (int i = 0; i < rrsets.count(); i++) {
        if (!Ownership.of(zone, owner, rrsets.type(i)).isDerived()
            && !visitor.test(new RRsetChange(owner, rrsets.type(i), null, rrsets.data(i)))) {
          return;
        }
      }
    }
  }
}
