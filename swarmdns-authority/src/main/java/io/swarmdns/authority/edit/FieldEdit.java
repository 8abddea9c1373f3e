package io.swarmdns.authority.edit;

import io.swarmdns.authority.settings.ManagedRRsets;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneFields;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.DynamicMarks;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.TextRefused;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Applies [ZoneFields] to the RRsets of a zone. The caller holds a lease on the zone. Not
/// thread-safe.
public final class FieldEdit {
  /// No log entry can hold more changed RRsets.
  private static final int OPERATIONS_MAX = 20_000;

  /// Reading a larger zone would delay the other edits for too long.
  private static final int SCANNED_RECORDS_MAX = 100_000;

  /// The size of the SOA fields after the two names, of which MINIMUM is the last (RFC 1035
  /// §3.3.13).
  private static final int SOA_NUMBERS_BYTES = 20;

  private final ZoneVersion zone;
  private final ZoneFields fields;
  private final ManagedRRsets managed;
  private final DomainName contact;
  private int keptRRsets;

  public FieldEdit(ZoneVersion zone, ZoneFields fields, Settings cluster) throws ChangesetRefused {
    this.zone = zone;
    managed = new ManagedRRsets(cluster, zone.id());
    this.fields = fields;
    if (fields.equals(ZoneFields.getDefaultInstance())) {
      throw new ChangesetRefused(
          Refused.Kind.MALFORMED, zone.id(), "specify a TTL, a negative TTL or a contact");
    }
    if (fields.getTtlSeconds() < 0 || fields.getNegativeTtlSeconds() < 0) {
      throw new ChangesetRefused(
          Refused.Kind.MALFORMED,
          zone.id(),
          "a TTL must not exceed " + Integer.MAX_VALUE + " seconds");
    }
    try {
      contact =
          fields.hasContact()
              ? OwnerText.parse(
                  NameInput.forPrograms(zone.origin().toString()).mailbox(fields.getContact()),
                  zone.origin())
              : DomainName.ROOT;
    } catch (TextRefused | InvalidInputException e) {
      throw new ChangesetRefused(
          Refused.Kind.MALFORMED, zone.id(), "invalid contact: " + e.getMessage());
    }
  }

  /// Returns the change as operations. The leader computes them, so no other writer can interfere.
  public List<EditOperation> operations(OwnerLookup lookup) throws ChangesetRefused {
    var owners = new LinkedHashSet<>(List.of(zone.origin()));
    if (fields.hasTtlSeconds()) {
      requireAtMost(zone.recordCount(), SCANNED_RECORDS_MAX);
      var nodes = zone.nodes();
      for (long node = nodes.next(); node != 0; node = nodes.next()) {
        owners.add(NodeNames.absolute(node, zone.origin()));
      }
      owners.addAll(zone.notes().byOwner().keySet());
    }
    var changes = new ArrayList<RRsetChange>();
    for (var owner : owners) {
      var before = DerivedData.authored(zone, owner, lookup);
      var after = new TreeMap<>(before);
      change(owner, after);
      after.putAll(changedDisabled(owner));
      after.forEach((type, rrset) -> {
        if (!rrset.equals(before.get(type))) {
          changes.add(new RRsetChange(owner, type, before.get(type), rrset));
        }
      });
      requireAtMost(changes.size(), OPERATIONS_MAX);
    }
    changes.replaceAll(change ->
        change.type() == RrType.SOA
            ? Soa.withSerial(change, SerialArithmetic.next(zone.serial()))
            : change);
    return RequestTranslator.operations(changes);
  }

  private void requireAtMost(int count, int limit) throws ChangesetRefused {
    if (count > limit) {
      throw new ChangesetRefused(
          Refused.Kind.TOO_LARGE,
          zone.id(),
          "the zone is too large to set its TTLs in a changeset");
    }
  }

  /// Returns the notes with the disabled records of a name that get a new TTL.
  public Map<Integer, RRsetData> changedDisabled(DomainName owner) {
    var changed = new TreeMap<Integer, RRsetData>();
    zone.notes()
        .at(owner)
        .forEach((type, note) -> {
          if (fields.hasTtlSeconds()
              && NoteKind.DISABLED.has(type)
              && note.ttlSeconds() != fields.getTtlSeconds()
              && !keepsTtl(owner, NoteKind.recordType(type))) {
            changed.put(type, new RRsetData(fields.getTtlSeconds(), note.records()));
          }
        });
    return changed;
  }

  /// Returns how many of the RRsets that were seen so far keep another TTL.
  public int keptRRsets() {
    return keptRRsets;
  }

  private boolean keepsTtl(DomainName owner, int type) {
    return RrType.isPseudo(type)
        || DynamicMarks.has(zone, owner, type)
        || managed.contains(owner, type)
        || zone.notes().at(owner).containsKey(NoteKind.TIMED.on(type))
        || OverlayRules.isInherited(zone, owner, type);
  }

  /// Changes the authored RRsets of one name.
  public void change(DomainName owner, Map<Integer, RRsetData> rrsets) {
    if (fields.hasTtlSeconds()) {
      rrsets.replaceAll((type, rrset) -> withTtl(owner, type, rrset));
    }
    rrsets.computeIfPresent(RrType.SOA, (_, soa) -> withSoaFields(soa));
  }

  private RRsetData withTtl(DomainName owner, int type, RRsetData rrset) {
    if (rrset.ttlSeconds() == fields.getTtlSeconds()
        || NoteKind.RESTRICTED.has(type)
        || (zone.isSigned() && SigningPlan.isOurs(type, owner.equals(zone.origin())))) {
      return rrset;
    }
    if (keepsTtl(owner, type)) {
      keptRRsets++;
      return rrset;
    }
    return new RRsetData(fields.getTtlSeconds(), rrset.records());
  }

  private RRsetData withSoaFields(RRsetData soa) {
    byte[] old = soa.records().getFirst();
    int contactAt = DomainName.end(old, 0, old.length);
    int numbersAt = old.length - SOA_NUMBERS_BYTES;
    byte[] mailbox =
        fields.hasContact() ? contact.wire() : Arrays.copyOfRange(old, contactAt, numbersAt);
    byte[] data = new byte[contactAt + mailbox.length + SOA_NUMBERS_BYTES];
    var out =
        ByteBuffer.wrap(data)
            .put(old, 0, contactAt)
            .put(mailbox)
            .put(old, numbersAt, SOA_NUMBERS_BYTES);
    if (fields.hasNegativeTtlSeconds()) {
      out.putInt(data.length - Integer.BYTES, fields.getNegativeTtlSeconds());
    }
    // RFC 2308 §3: the SOA record's own TTL also limits the negative TTL.
    return new RRsetData(Math.max(soa.ttlSeconds(), fields.getNegativeTtlSeconds()), List.of(data));
  }
}
