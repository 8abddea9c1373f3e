package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides which RRsets are dynamic after one edit ([DynamicMarks]). Call the methods in the order
/// of their declaration, after the operations have been applied to the draft.
final class DynamicMarkEdit {
  private final ZoneVersion base;
  private final ZoneDraft draft;
  private final ZoneChange edit;

  /// Whether an RRset is dynamic afterwards. Any other written RRset is dynamic only in an UPDATE.
  private final Map<UpdatedRRsets.Key, Boolean> marks = new HashMap<>();

  DynamicMarkEdit(ZoneVersion base, ZoneDraft draft, ZoneChange edit) {
    this.base = base;
    this.draft = draft;
    this.edit = edit;
    if (edit instanceof ZoneChange.KeepingDynamic(_, var decided)) {
      marks.putAll(decided);
    }
  }

  /// Keeps the marks of RRsets that are only disabled, enabled or given a new TTL, and removes the
  /// notes that no longer mark a disabled RRset.
  void keepMarks(List<EditOperation> operations) {
    boolean keeps = edit instanceof ZoneChange.KeepingDynamic(ZoneChange.Authored _, _);
    if (base.notes().isEmpty() && (!keeps || base.updated().isEmpty())) {
      return;
    }
    var owners = new HashSet<DomainName>();
    for (var operation : operations) {
      owners.add(operation.owner());
      int type = NoteKind.recordType(OverlayEdit.type(operation));
      if (keeps
          && !OverlayEdit.changesMark(operation)
          && DynamicMarks.has(base, operation.owner(), type)) {
        keepMark(operation.owner(), type);
      }
    }
    owners.forEach(this::removeUnusedNotes);
  }

  private void keepMark(DomainName owner, int type) {
    var before = Content.of(owner, draft.before(owner), type);
    var after = Content.of(owner, draft.after(owner), type);
    if (!before.allRecords().equals(after.allRecords())) {
      draft.replace(owner, NoteKind.DYNAMIC.on(type), null);
    } else if (after.isDisabled()) {
      draft.replace(owner, NoteKind.DYNAMIC.on(type), DynamicMarks.NOTE);
    } else if (!before.equals(after)) { // A write that changes nothing is a takeover.
      marks.putIfAbsent(new UpdatedRRsets.Key(owner, type), true);
    }
  }

  /// The authored records of an RRset.
  private record Content(@Nullable RRsetData enabled, @Nullable RRsetData disabled) {
    static Content of(DomainName owner, Map<Integer, RRsetData> rrsets, int type) {
      boolean isDerived = Ownership.of(owner, rrsets, type).isDerived();
      return new Content(
          isDerived ? null : rrsets.get(type), rrsets.get(NoteKind.DISABLED.on(type)));
    }

    boolean isDisabled() {
      return enabled == null && disabled != null;
    }

    Set<ByteBuffer> allRecords() {
      var all = new HashSet<ByteBuffer>();
      for (var part : new RRsetData[] {enabled, disabled}) {
        if (part != null) {
          part.records().forEach(record -> all.add(ByteBuffer.wrap(record)));
        }
      }
      return all;
    }
  }

  private void removeUnusedNotes(DomainName owner) {
    for (int note : List.copyOf(draft.after(owner).keySet())) {
      int type = NoteKind.recordType(note);
      if (NoteKind.DYNAMIC.has(note)
          && (isInherited(owner, type)
              || !Content.of(owner, draft.after(owner), type).isDisabled())) {
        draft.replace(owner, note, null);
      }
    }
  }

  private boolean isInherited(DomainName owner, int type) {
    return base.isOverlay() && draft.get(owner, NoteKind.OVERRIDE.on(type)) == null;
  }

  /// Lists each RRset whose mark must change, because only a listed RRset changes its mark, and the
  /// data may be the same as before.
  ///
  /// @param operations the operations whose writes take over an RRset
  void listTakeovers(List<EditOperation> operations) {
    for (var operation : operations) {
      if (operation instanceof EditOperation.SetRRset
          || operation instanceof EditOperation.AddRecords) {
        listIfMarkChanges(operation.owner(), OverlayEdit.type(operation));
      }
    }
    if (edit instanceof ZoneChange.KeepingDynamic(ZoneChange.Update _, var restored)) {
      restored.forEach((key, isDynamic) -> {
        if (base.updated().contains(key.owner(), key.type()) != isDynamic
            && !isInherited(key.owner(), key.type())) {
          listIfMarkChanges(key.owner(), key.type());
        }
      });
    }
  }

  private void listIfMarkChanges(DomainName owner, int type) {
    if (UpdatedRRsets.tracks(type)
        && base.updated().contains(owner, type) != isDynamic(owner, type)
        && !Ownership.of(base, owner, type).isDerived()) {
      draft.rewrite(owner, type);
    }
  }

  private boolean isDynamic(DomainName owner, int type) {
    return edit instanceof ZoneChange.Dynamic
        || marks.getOrDefault(new UpdatedRRsets.Key(owner, type), false);
  }

  /// Marks the changes after which their RRsets are dynamic.
  List<RRsetChange> marked(List<RRsetChange> changes) {
    if (marks.isEmpty() && !(edit instanceof ZoneChange.Dynamic)) {
      return changes;
    }
    return changes.stream()
        .map(change -> isDynamic(change.owner(), change.type()) ? change.updated() : change)
        .toList();
  }
}
