package io.swarmdns.authority.submit;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.IgnorePatterns;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.timed.TimedImport;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.DynamicMarks;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.Ownership;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.TextBesideUpdates;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The RRsets of other writers, which an import leaves unchanged: the dynamic ones, those that
/// match an ignore pattern, and those of timed changes and managed delegations. Serves one attempt
/// of an import.
final class ForeignRRsets {
  private static final String HAS_TIMED_CHANGE =
      "this name has a timed change, which you can confirm or cancel";

  private final ImportHeader header;
  private final NameHash hasher;
  private final IgnorePatterns patterns;
  private final ManagedImport managed;
  private final Set<TextProblem> remarks = new LinkedHashSet<>();
  private List<RRsetChange> ignored = List.of();
  private Optional<TimedImport> timed = Optional.empty();

  /// A name at which an ALIAS, POOL, STEER or LUA record would replace the other party's records.
  private Optional<DomainName> displaced = Optional.empty();

  /// The changes in [#dynamic] for which the file has other data, or a disabled record.
  private List<RRsetChange> contradicted = List.of();

  /// The changes from the file's data to the data of the dynamic RRsets.
  private List<RRsetChange> dynamic = List.of();

  ForeignRRsets(ZoneId zone, ImportHeader header, Settings cluster, NameHash hasher) {
    this.header = header;
    this.hasher = hasher;
    managed = new ManagedImport(header, cluster, hasher);
    patterns =
        header.getStoredIgnore()
            ? IgnorePatterns.stored(cluster, zone)
            : new IgnorePatterns(zone.origin(), header.getIgnore().getPatternsList());
  }

  IgnorePatterns patterns() {
    return patterns;
  }

  /// Whether the file has no say about an RRset, not even about its inheritance in an overlay.
  boolean ignores(DomainName owner, int type) {
    return patterns.covers(owner, type) || managed.keeps(owner, type);
  }

  /// Like [#addTo] for a restored zone, which has its own dynamic RRsets and timed changes.
  ZoneVersion addToRestored(ZoneVersion content, ZoneVersion current) {
    return managed.addTo(content, current);
  }

  /// Rejects a file that contains an ignored RRset, whose later removal from the file would have no
  /// effect.
  Optional<Refused> rejection(ZoneVersion text) {
    return patterns.select(text, hasher).stream()
        .findFirst()
        .map(rrset ->
            Refusals.of(
                Refused.Kind.INVALID,
                text.id(),
                "the file contains "
                    + describe(rrset)
                    + ", which matches an ignore pattern of the zone",
                "remove the records from the file, or narrow the pattern"));
  }

  /// Adds the other writers' RRsets and the current notes to an imported zone, in exchange for the
  /// caller's reference.
  ZoneVersion addTo(ZoneVersion text, ZoneVersion current, ZoneAnnotations annotations) {
    ignored = patterns.select(current, hasher);
    var untimed = ignored.isEmpty() ? text : withIgnored(text, current);
    var complete = withTimed(untimed, current);
    var kept =
        header.getOverwriteDynamic()
            ? uncontested(complete, current, annotations)
            : DynamicMarks.all(current);
    var merged = TextBesideUpdates.of(complete, current, kept, hasher);
    dynamic = merged.left();
    contradicted =
        dynamic.stream()
            .filter(rrset ->
                rrset.type() != RrType.RRSIG
                    && (rrset.before() != null
                        || annotations.hasDisabled(rrset.owner(), rrset.type())))
            .toList();
    return managed.addTo(merged.version(), current);
  }

  private ZoneVersion withTimed(ZoneVersion text, ZoneVersion current) {
    var form = header.getEditedExport() ? TimedImport.Text.EDITED_EXPORT : TimedImport.Text.FILE;
    var decision = new TimedImport(text, form, current, patterns::covers, hasher);
    timed = Optional.of(decision);
    var changes = decision.changes();

    return changes.isEmpty() ? text : SavedZone.edited(text, changes, hasher);
  }

  private ZoneVersion withIgnored(ZoneVersion text, ZoneVersion current) {
    var lookup = new OwnerLookup(hasher);
    var authored = new ArrayList<UpdatedRRsets.Key>();
    for (var rrset : ignored) {
      authored.add(new UpdatedRRsets.Key(rrset.owner(), rrset.type()));
      DerivedData.authored(text, rrset.owner(), lookup)
          .keySet()
          .forEach(type -> authored.add(new UpdatedRRsets.Key(rrset.owner(), type)));
      TextBesideUpdates.keepFixedFamily(text, current, rrset.owner(), rrset.type());
    }
    var complete = SavedZone.edited(text, ignored, hasher);
    displaced =
        authored.stream()
            .filter(key -> Ownership.of(complete, key.owner(), key.type()).isDerived())
            .map(UpdatedRRsets.Key::owner)
            .findFirst();
    return complete;
  }

  /// Selects the dynamic RRsets that the file does not replace, disable or exclude with a CNAME
  /// record.
  private UpdatedRRsets uncontested(
      ZoneVersion text, ZoneVersion current, ZoneAnnotations annotations) {
    var lookup = new OwnerLookup(hasher);
    var kept = UpdatedRRsets.NONE;
    for (var key : DynamicMarks.all(current).all()) {
      var inFile = DerivedData.authored(text, key.owner(), lookup);
      var declared = inFile.get(key.type());
      var served = DerivedData.authored(current, key.owner(), lookup).get(key.type());
      boolean isExcluded =
          inFile.containsKey(RrType.CNAME)
              || (key.type() == RrType.CNAME && !inFile.isEmpty())
              || annotations.hasDisabled(key.owner(), key.type());
      if (declared == null ? !isExcluded : served != null && served.isSame(key.type(), declared)) {
        kept = kept.with(key.owner(), key.type());
      }
    }
    return kept;
  }

  /// Returns a rejection if the file conflicts with an added RRset, as a CNAME record can.
  Optional<Refused> conflict(ZoneVersion merged) {
    if (displaced.isPresent()) {
      return Optional.of(
          Refusals.of(
              Refused.Kind.INVALID,
              merged.id(),
              "the file conflicts with the ignored records of "
                  + displaced.get()
                  + ", because an ALIAS, POOL, STEER or LUA record replaces the addresses of its name",
              "remove the name from the file, or narrow the pattern"));
    }
    return conflict(
            merged,
            dynamic,
            "dynamic updates have written to this name, and only swarmctl apply --overwrite-dynamic replaces their records")
        .or(() -> conflict(merged, ignored, "this name has ignored records"))
        .or(() -> conflict(merged, managed.changes(), "this name has a managed delegation"))
        .or(() ->
            timed
                .flatMap(TimedImport::conflict)
                .map(error -> refusal(merged, error, HAS_TIMED_CHANGE)))
        .or(() ->
            conflict(merged, timed.map(TimedImport::changes).orElse(List.of()), HAS_TIMED_CHANGE));
  }

  private Optional<Refused> conflict(ZoneVersion merged, List<RRsetChange> added, String cause) {
    var names = added.stream().map(RRsetChange::owner).distinct().toList();
    return names.isEmpty()
        ? Optional.empty()
        : new ZoneChecks(hasher)
            .errorsAt(merged, names).stream()
                .findFirst()
                .map(error -> refusal(merged, error, cause));
  }

  private static Refused refusal(ZoneVersion merged, EditError error, String cause) {
    var remedy = error.advice().isEmpty() ? "see swarmctl record list" : error.advice();
    return ZoneMessages.refused(
        Refused.Kind.INVALID, merged.id(), error.withAdvice(cause + "; " + remedy));
  }

  /// The number of RRsets that stay although the file has other data for them.
  int unappliedCount() {
    var all = new HashSet<>(timed.map(TimedImport::unapplied).orElse(Set.of()));
    contradicted.forEach(rrset -> all.add(new UpdatedRRsets.Key(rrset.owner(), rrset.type())));
    all.addAll(managed.unapplied());
    return all.size();
  }

  int contradictedCount() {
    return contradicted.size();
  }

  int deferredCount() {
    return timed.map(TimedImport::deferredRRsets).orElse(0);
  }

  void addRemark(TextProblem remark) {
    remarks.add(remark);
  }

  List<TextProblem> warnings() {
    var warnings = new ArrayList<>(remarks);
    dynamicWarning().ifPresent(warnings::add);
    managed.warning().ifPresent(warnings::add);
    timed.ifPresent(it -> warnings.addAll(it.warnings()));
    return warnings;
  }

  private Optional<TextProblem> dynamicWarning() {

    var kept = header.getOmitsUpdates() ? contradicted : dynamic;
    if (kept.isEmpty()) {
      return Optional.empty();
    }
    var example = (contradicted.isEmpty() ? kept : contradicted).getFirst();
    var message =
        kept.size() == 1
            ? describe(example) + " was not changed by the import because dynamic updates wrote it"
            : "%d RRsets, such as %s, were not changed by the import because dynamic updates wrote them"
                .formatted(kept.size(), describe(example));
    return Optional.of(
        FindingCode.DYNAMIC_KEPT
            .about(example.owner(), NoteKind.recordType(example.type()), message)
            .setAdvice("to change such an RRset, use swarmctl record set or swarmctl record delete")
            .build());
  }

  private static String describe(RRsetChange rrset) {
    return rrset.owner() + " " + RecordTypes.name(NoteKind.recordType(rrset.type()));
  }
}
