package io.swarmdns.admin.zone.export;

import io.swarmdns.admin.zone.edit.ZoneContent;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayFile;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.text.ExportComments;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;

/// Writes the [ExportComments] of an overlay.
///
/// @param marks the override marks at the exported serial
record OverlayExport(
    ZoneContent content, ZoneNotes marks, ExportComments.Form form, OwnerLookup lookup) {
  /// @param back the changes that lead to the exported serial
  static OverlayExport of(
      ZoneContent content, List<RRsetChange> back, ExportComments.Form form, OwnerLookup lookup) {
    var marks = content.version().notes().filter(NoteKind.OVERRIDE::has);
    for (var change : back) {
      if (NoteKind.OVERRIDE.has(change.type())) {
        marks = marks.with(change.owner(), change.type(), change.after());
      }
    }
    return new OverlayExport(content, marks, form, lookup);
  }

  private boolean isInherited(DomainName owner, int type) {
    return !marks.at(owner).containsKey(NoteKind.OVERRIDE.on(NoteKind.recordType(type)));
  }

  /// Returns whether the file omits an RRset or note.
  boolean omits(DomainName owner, int type) {
    return form == ExportComments.Form.DIFFERENCES && isInherited(owner, type);
  }

  /// Lists the overrides. A file of differences lists only the hidden RRsets, so deleting records
  /// there ends their override.
  void writeOverrides(ZoneTextWriter writer) throws IOException {
    for (var name : marks.byOwner().entrySet()) {
      var types = new HashSet<Integer>();
      content.visitOwner(name.getKey(), lookup, (_, rrsets) -> types.addAll(rrsets.keySet()));
      for (int mark : name.getValue().keySet()) {
        int type = NoteKind.recordType(mark);
        var own = new ExportComments.OwnRRset(name.getKey(), type, !types.contains(type));
        if (own.isHidden() || form == ExportComments.Form.OVERLAY) {
          writer.comment(own.comment());
        }
      }
    }
  }

  void writeInherited(ZoneTextWriter writer) throws IOException {
    if (form == ExportComments.Form.DIFFERENCES) {
      return;
    }
    writer.comment(
        "Keep the following lines: an import needs them to recognize the inherited records.");
    content.forEach((owner, rrsets) -> {
      for (var rrset : rrsets.entrySet()) {
        int type = rrset.getKey();
        if (isInherited(owner, type)
            && !NoteKind.RESTRICTED.has(type)
            && !SigningPlan.isOurs(type, owner.equals(content.origin()))) {
          writer.comment(OverlayFile.inheritedComment(owner, type, rrset.getValue()));
        }
      }
    });
  }
}
