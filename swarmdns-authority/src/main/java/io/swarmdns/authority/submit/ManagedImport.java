package io.swarmdns.authority.submit;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.ManagedRRsets;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Keeps the RRsets of managed delegations in an import or a restore. Other data for them is no
/// drift, because an export becomes outdated at the next key rollover. Serves one attempt.
final class ManagedImport {
  private final ImportHeader header;
  private final Settings cluster;
  private final NameHash hasher;

  /// The retained RRsets, with their child zones.
  private final Map<UpdatedRRsets.Key, ZoneId> kept = new LinkedHashMap<>();

  private final List<RRsetChange> changes = new ArrayList<>();

  /// The retained RRsets for which the file has other data.
  private final List<UpdatedRRsets.Key> differing = new ArrayList<>();

  ManagedImport(ImportHeader header, Settings cluster, NameHash hasher) {
    this.header = header;
    this.cluster = cluster;
    this.hasher = hasher;
  }

  /// Returns the child zones whose delegations the client will set to the given state.
  private static Set<ZoneId> planned(ImportHeader header) {
    return header.getPlannedDelegationsMap().entrySet().stream()
        .filter(Map.Entry::getValue)
        .flatMap(entry -> ZoneLocator.parseOrigin(entry.getKey()).stream())
        .collect(Collectors.toSet());
  }

  /// Replaces the file's data with the current data, in exchange for the caller's reference.
  ZoneVersion addTo(ZoneVersion text, ZoneVersion current) {
    if (text.isSigned() && cluster.signedZone(current.keyOwner()).isEmpty()) {
      return text; // A change would break the signatures of the external signer.
    }
    var lookup = new OwnerLookup(hasher);
    kept.putAll(new ManagedRRsets(cluster, current.id()).all());
    for (var child : planned(header)) {
      keepOmitted(child, text, current, lookup);
    }
    kept.keySet().forEach(key -> keep(key, text, current, lookup));
    return changes.isEmpty() ? text : SavedZone.edited(text, changes, hasher);
  }

  /// Prevents a gap in an existing delegation that the cluster is about to take over.
  private void keepOmitted(
      ZoneId child, ZoneVersion text, ZoneVersion current, OwnerLookup lookup) {
    var cut = child.origin();
    if (cut.equals(current.origin())
        || !cut.isAtOrBelow(current.origin())
        || new DelegationSettings(cluster).of(child).isPresent()) {
      return;
    }
    var keys = new ArrayList<UpdatedRRsets.Key>();
    keys.add(new UpdatedRRsets.Key(cut, RrType.NS));
    keys.add(new UpdatedRRsets.Key(cut, RrType.DS));
    for (var host : ManagedRRsets.hostsInside(cut, data(current, keys.getFirst(), lookup))) {
      keys.add(new UpdatedRRsets.Key(host, RrType.A));
      keys.add(new UpdatedRRsets.Key(host, RrType.AAAA));
    }
    keys.stream()
        .filter(key -> data(text, key, lookup) == null)
        .forEach(key -> kept.put(key, child));
  }

  private static @Nullable RRsetData data(
      ZoneVersion zone, UpdatedRRsets.Key key, OwnerLookup lookup) {
    return DerivedData.rrsets(zone, key.owner(), lookup).get(key.type());
  }

  private void keep(
      UpdatedRRsets.Key key, ZoneVersion text, ZoneVersion current, OwnerLookup lookup) {
    var inFile = data(text, key, lookup);
    var served = data(current, key, lookup);
    boolean isSame =
        inFile == null || served == null
            ? inFile == null && served == null
            : inFile.isSame(key.type(), served);
    if (!isSame && (inFile != null || header.getEditedExport())) {
      differing.add(key);
    }
    if (header.getZoneStream()) {
      int mark = NoteKind.OVERRIDE.on(key.type());
      change(
          key.owner(),
          mark,
          text.notes().at(key.owner()).get(mark),
          current.notes().at(key.owner()).get(mark));
    }
    // In the file of an overlay, an RRset is inherited by its absence.
    boolean isInherited =
        !header.getZoneStream() && OverlayRules.isInherited(current, key.owner(), key.type());
    change(key.owner(), key.type(), inFile, isInherited ? null : served);
  }

  private void change(
      DomainName owner, int type, @Nullable RRsetData from, @Nullable RRsetData to) {
    if (!Objects.equals(from, to)) {
      changes.add(new RRsetChange(owner, type, from, to));
    }
  }

  boolean keeps(DomainName owner, int type) {
    return kept.containsKey(new UpdatedRRsets.Key(owner, type));
  }

  /// Returns the changes from the file's data to the retained data.
  List<RRsetChange> changes() {
    return changes;
  }

  /// Only in an edited export is other data known to be the author's intent.
  List<UpdatedRRsets.Key> unapplied() {
    return header.getEditedExport() ? differing : List.of();
  }

  Optional<TextProblem> warning() {
    if (differing.isEmpty()) {
      return Optional.empty();
    }
    var first = differing.getFirst();
    var child = Objects.requireNonNull(kept.get(first));
    var type = RecordTypes.name(first.type());
    var more = differing.size() == 1 ? "" : " (and %d more)".formatted(differing.size() - 1);
    var message =
        "%s %s%s stays unchanged, because it is managed by the cluster and follows the child zone %s"
            .formatted(first.owner(), type, more, child);
    return Optional.of(
        FindingCode.DELEGATION_KEPT
            .about(first.owner(), first.type(), message)
            .setInformational(!header.getEditedExport())
            .setAdvice(ManagedRRsets.advice(child))
            .build());
  }
}
