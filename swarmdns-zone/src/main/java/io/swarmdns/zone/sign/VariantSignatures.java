package io.swarmdns.zone.sign;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.SteeredRRset.SignedVariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Signs every possible answer of a steered name in advance, so that the answering nodes need no
/// keys.
record VariantSignatures(NameSignatures signatures) {
  /// Returns the edits that give each variant at a name exactly the signatures that it must have.
  ///
  /// @param mayReuse tests whether the existing signatures of a variant may be kept until due
  List<RRsetEdit> edits(
      DomainName owner, Map<Integer, RRsetData> notes, Predicate<List<byte[]>> mayReuse) {
    var edits = new ArrayList<RRsetEdit>();
    for (int type : SourceRecord.DERIVED_TYPES) {
      int note = NoteKind.VARIANT_SIGNATURES.on(type);
      var steered = SteeredRRset.read(notes, type);
      if (steered != null) {
        var signed = new ArrayList<SignedVariant>();
        for (var variant : steered.signedVariants(notes)) {
          List<byte[]> old = mayReuse.test(variant.signatures()) ? variant.signatures() : List.of();
          signed.add(sign(owner, type, variant.rrset(), old));
        }
        edits.add(new RRsetEdit(owner, note, 0, SteeredRRset.signatureRecords(signed)));
      } else if (notes.containsKey(note)) {
        edits.add(RRsetEdit.delete(owner, note));
      }
    }
    return edits;
  }

  private SignedVariant sign(DomainName owner, int type, RRsetData rrset, List<byte[]> old) {
    return new SignedVariant(
        rrset,
        signatures.plan().zoneSigners().stream()
            .map(key -> signatures.signature(owner, type, rrset, key, old))
            .toList());
  }
}
