package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.ZoneChange.Unsigning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;

/// Applies the [OverlayRules] to the draft of one change of an overlay zone. Runs under the commit
/// lock.
final class OverlayEdit {
  private final ZoneVersion base;
  private final ZoneVersion overlay;
  private final ZoneDraft draft;
  private final OwnerLookup lookup;

  /// The names whose content may depend on the operations applied so far.
  private final Set<DomainName> affected = new LinkedHashSet<>();

  /// The RRsets whose override marks the operations have decided.
  private final Set<UpdatedRRsets.Key> marked = new HashSet<>();

  /// The source records that the operations have changed.
  private final Set<UpdatedRRsets.Key> sources = new HashSet<>();

  private OverlayRules rules;

  OverlayEdit(ZoneVersion base, ZoneVersion overlay, ZoneDraft draft, OwnerLookup lookup) {
    this.base = base;
    this.overlay = overlay;
    this.draft = draft;
    this.lookup = lookup;
    rules = new OverlayRules(base, overlay.notes(), draft::after, lookup);
  }

  /// Returns whether the operation drops or restores an override.
  static boolean changesMark(EditOperation operation) {
    return NoteKind.OVERRIDE.has(type(operation));
  }

  static int type(EditOperation operation) {
    return switch (operation) {
      case EditOperation.SetRRset set -> set.type();
      case EditOperation.AddRecords add -> add.type();
      case EditOperation.RemoveRecords remove -> remove.type();
      case EditOperation.DeleteRRset delete -> delete.type();
      case EditOperation.DeleteName _, EditOperation.Derive _ -> RrType.ANY;
    };
  }

  /// Applies a client's edit, and marks the RRsets that it writes as overrides. Removes the
  /// inherited RRsets that now conflict, so that later checks do not reject the edit.
  void resolve(ZoneChange edit) {
    switch (edit) {
      case ZoneChange.Authored(var _, var operations) -> operations.forEach(it -> apply(edit, it));
      case ZoneChange.Dynamic(var _, var operations) -> {
        operations.forEach(it -> apply(edit, it));
        OrphanedDs.deletions(draft, operations).forEach(it -> apply(edit, it));
      }
      case ZoneChange.Update(var _, var operations, var unsigning)
          when unsigning != Unsigning.NOT_OURS ->
          (isFromHistory(edit) ? ofOverrides(operations) : operations)
              .forEach(it -> apply(edit, it));
      default ->
          throw new EditRefused(
              overlay.id()
                  + " is an overlay, which cannot follow a primary server; delete it first");
    }
    sources.stream()
        .filter(key -> hasOwn(draft.after(key.owner()), key.type()))
        .forEach(key -> dropInheritedAnswers(key.owner(), key.type()));
    rules = new OverlayRules(base, overlay.notes().after(draft.changes()), draft::after, lookup);
    List.copyOf(affected).forEach(this::addRelatives);
    affected.forEach(owner -> retain(owner, rules.at(owner).rrsets().keySet()));
    sources.forEach(key -> inheritFixedFamily(key.owner()));
  }

  /// A rollback restores an inherited ALIAS record without its mark. The overlay's own addresses
  /// would then count as derived, and be discarded.
  private void inheritFixedFamily(DomainName owner) {
    if (draft.get(owner, RrType.ALIAS) != null && !hasOwn(draft.after(owner), RrType.ALIAS)) {
      draft.put(owner, AliasFamilies.FIXED, rules.inBase(owner).get(AliasFamilies.FIXED));
    }
  }

  /// Selects the operations of a rollback that concern an override, now or in the restored version,
  /// or a timed change.
  private List<EditOperation> ofOverrides(List<EditOperation> operations) {
    var marks = new HashSet<UpdatedRRsets.Key>();
    operations.stream()
        .filter(EditOperation.SetRRset.class::isInstance)
        .forEach(it -> marks.add(new UpdatedRRsets.Key(it.owner(), type(it))));
    return operations.stream()
        .filter(it -> {
          int mark = NoteKind.OVERRIDE.on(type(it));
          return NoteKind.TIMED.has(type(it))
              || marks.contains(new UpdatedRRsets.Key(it.owner(), mark))
              || overlay.notes().at(it.owner()).containsKey(mark);
        })
        .toList();
  }

  private void apply(ZoneChange edit, EditOperation operation) {
    var owner = operation.owner();
    int type = type(operation);
    if (rules.isDnssec(owner, type)) {
      throw new EditRefused(
          owner,
          type,
          "an overlay cannot override DNSSEC records; manage DNSSEC in its base zone " + base.id());
    }
    if (type == AutomaticPtrs.SOURCES) {
      throw new EditRefused(
          "an overlay inherits the automatic PTR records of its base zone; to follow other zones in the view, use a separate reverse zone");
    }
    affected.add(owner);
    var before = new TreeMap<>(draft.after(owner));
    if (type == OverlayRules.ALL_OVERRIDES) {
      before.keySet().stream()
          .filter(NoteKind.OVERRIDE::has)
          .forEach(mark -> draft.put(owner, mark, null));
    } else if (edit instanceof ZoneChange.Dynamic) {
      IgnoredUpdates.applyUnlessIgnored(draft, operation);
    } else {
      EditResolver.apply(draft, operation);
    }
    if (!isFromHistory(edit)) {
      boolean pins = !(edit instanceof ZoneChange.Update);
      for (int written : writtenTypes(operation, before)) {
        boolean isNeeded =
            differsFromBase(owner, written) || pins && draft.get(owner, written) != null;
        draft.put(owner, NoteKind.OVERRIDE.on(written), isNeeded ? OverlayRules.MARK : null);
        marked.add(new UpdatedRRsets.Key(owner, written));
      }
    }
    if (RrType.isPseudo(type)) {
      sources.add(new UpdatedRRsets.Key(owner, type));
    }
  }

  /// Removes the inherited records that would otherwise count as derived from a new source record.
  private void dropInheritedAnswers(DomainName owner, int sourceType) {
    var data = Objects.requireNonNull(draft.get(owner, sourceType));
    var source = SourceRecord.of(owner, Map.of(sourceType, data)).orElseThrow();
    SourceRecord.DERIVED_TYPES.stream()
        .filter(type -> source.covers(type) && !hasOwn(draft.after(owner), type))
        .forEach(type -> draft.put(owner, type, null));
  }

  /// A rollback or an undo restores the override marks together with the RRsets.
  private static boolean isFromHistory(ZoneChange edit) {
    return edit instanceof ZoneChange.Update update && update.unsigning() == Unsigning.REFUSED;
  }

  /// Returns the types that an operation has changed, or has set to their present content.
  private Set<Integer> writtenTypes(EditOperation operation, Map<Integer, RRsetData> before) {
    var owner = operation.owner();
    var after = draft.after(owner);
    boolean sets =
        operation instanceof EditOperation.SetRRset
            || operation instanceof EditOperation.AddRecords;
    var all = new TreeSet<>(before.keySet());
    all.addAll(after.keySet());
    var written = new TreeSet<Integer>();
    for (int type : all) {
      if (rules.isInheritable(owner, type)
          && (sets && type == type(operation) && type != RrType.SOA
              || !OverlayRules.isSame(type, before.get(type), after.get(type)))) {
        written.add(NoteKind.recordType(type));
      }
    }
    return written;
  }

  /// Compares an RRset and its notes, other than derived notes, with those of the base zone.
  private boolean differsFromBase(DomainName owner, int recordType) {
    var offered = rules.inBase(owner);
    var types = new TreeSet<>(offered.keySet());
    types.addAll(draft.after(owner).keySet());
    return types.stream()
        .filter(type -> NoteKind.recordType(type) == recordType)
        .filter(type ->
            rules.isInheritable(owner, type)
                && !NoteKind.isDerived(type)
                && type != AliasFamilies.FIXED)
        .anyMatch(type -> !OverlayRules.isSame(type, offered.get(type), draft.get(owner, type)));
  }

  /// An override can conflict with a zone cut above it, and an own cut with the names below it.
  private void addRelatives(DomainName owner) {
    owner.upwards().takeWhile(name -> name.isAtOrBelow(base.origin())).forEach(affected::add);
    for (int type : List.of(RrType.NS, RrType.DNAME)) {
      boolean isCut = type == RrType.DNAME || !owner.equals(base.origin());
      if (isCut && hasOwn(draft.before(owner), type) != hasOwn(draft.after(owner), type)) {
        lookup.forEachAtOrBelow(base, owner, affected::add);
        affected.addAll(base.notes().namesAtOrBelow(owner));
      }
    }
  }

  private static boolean hasOwn(Map<Integer, RRsetData> rrsets, int type) {
    return rrsets.containsKey(type) && rrsets.containsKey(NoteKind.OVERRIDE.on(type));
  }

  private void retain(DomainName owner, Set<Integer> wanted) {
    for (int type : List.copyOf(draft.after(owner).keySet())) {
      if (rules.isInheritable(owner, type) && !wanted.contains(type)) {
        draft.put(owner, type, null);
      }
    }
  }

  /// Completes the edit that was passed to [#resolve].
  void finish(ZoneChange edit, IntUnaryOperator nextSerial) {
    // The notes of deleted records have been removed only now, so an override may hide nothing.
    for (var key : marked) {
      if (draft.get(key.owner(), key.type()) == null && !differsFromBase(key.owner(), key.type())) {
        draft.put(key.owner(), NoteKind.OVERRIDE.on(key.type()), null);
      }
    }
    rules = new OverlayRules(base, overlay.notes().after(draft.changes()), draft::after, lookup);
    inherit(affected);
    var data =
        draft.changes().stream()
            .filter(it -> !rules.isDnssec(it.owner(), it.type()) && !Soa.isOfSerialAlone(it))
            .toList();
    if (data.isEmpty() && isFromHistory(edit)) {
      throw new EditRefused(
          "nothing to revert: the overrides of %s would stay the same; revert an inherited change in the base zone %s"
              .formatted(overlay.id(), base.id()));
    }
    if (!data.isEmpty()) {
      draft.raiseSerial(now -> now == overlay.serial() ? nextSerial.applyAsInt(now) : now);
    }
  }

  /// Gives the names the content that the rules require. Keeps the serial.
  void inherit(Collection<DomainName> owners) {
    for (var owner : owners) {
      var wanted = rules.at(owner).rrsets();
      retain(owner, wanted.keySet());
      wanted.forEach((type, data) -> {
        if (!OverlayRules.isSame(type, draft.get(owner, type), data)) {
          var soa = type == RrType.SOA ? draft.get(owner, type) : null;
          draft.put(owner, type, soa == null ? data : Soa.withSerial(data, Soa.serial(soa)));
        }
      });
      if (overlay.isSigned() && base.isSigned()) {
        copySignatures(owner);
      }
    }
  }

  /// Copies the base zone's keys, and its signatures of identical RRsets. The signer later replaces
  /// any signature that is not fresh.
  private void copySignatures(DomainName owner) {
    var offered = rules.inBase(owner);
    if (owner.equals(base.origin())) {
      OverlayRules.KEY_TYPES.forEach(type -> draft.put(owner, type, offered.get(type)));
    }
    var signatures = new ArrayList<byte[]>();
    var copied = new TreeSet<Integer>();
    for (byte[] signature : signaturesIn(offered)) {
      int type = RRsetData.covered(signature);
      var data = draft.get(owner, type);
      if (type != RrType.SOA && data != null && data.equals(offered.get(type))) {
        signatures.add(signature);
        copied.add(type);
      }
    }
    if (!copied.isEmpty()) {
      signaturesIn(draft.after(owner)).stream()
          .filter(signature -> !copied.contains(RRsetData.covered(signature)))
          .forEach(signatures::add);
      draft.put(owner, RrType.RRSIG, RRsetData.of(RrType.RRSIG, 0, signatures));
    }
    for (int type : SourceRecord.DERIVED_TYPES) {
      var plan = offered.get(NoteKind.PLAN.on(type));
      if (plan != null && plan.equals(draft.get(owner, NoteKind.PLAN.on(type)))) {
        int note = NoteKind.VARIANT_SIGNATURES.on(type);
        draft.put(owner, note, offered.get(note));
      }
    }
  }

  private static List<byte[]> signaturesIn(Map<Integer, RRsetData> rrsets) {
    var signatures = rrsets.get(RrType.RRSIG);
    return signatures == null ? List.of() : signatures.records();
  }
}
