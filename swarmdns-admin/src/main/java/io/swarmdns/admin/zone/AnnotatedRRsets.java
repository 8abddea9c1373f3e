package io.swarmdns.admin.zone;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Reads a zone's RRsets in text form, together with their comments and disabled records. The
/// caller must hold a lease on the zone version. Not thread-safe.
///
/// The records of an RRset are sorted by their text, as in PowerDNS. Clients merge the enabled and
/// the disabled records in that order, and pair the nth record with the nth comment.
final class AnnotatedRRsets {

  /// The record types whose data ends in hexadecimal digits, which PowerDNS clients expect in lower
  /// case.
  private static final Set<String> HEX_TYPES =
      Set.of("DS", "CDS", "TLSA", "SMIMEA", "SSHFP", "ZONEMD");

  private final ZoneVersion zone;
  private final boolean isSignedHere;
  private final NodeRRsets reader;

  AnnotatedRRsets(ZoneVersion zone, GroupState state) {
    this.zone = zone;
    isSignedHere = state.ownsDnssecRecords(zone.id());
    reader = new NodeRRsets(zone.origin());
  }

  @FunctionalInterface
  interface Visitor {
    /// Returns whether to continue with the next RRset.
    boolean visit(NotedRRset rrset) throws InterruptedException;
  }

  /// Visits all RRsets in canonical order, except for the DNSSEC records that the cluster
  /// generates, and the records that it derives from POOL, STEER, ALIAS and LUA records.
  void forEach(Visitor visitor) throws InterruptedException {
    var noted = new ArrayDeque<>(zone.notes().byOwner().keySet());
    var nodes = zone.nodes();
    long node = nodes.next();
    boolean isWanted = true;
    while (isWanted && (node != 0 || !noted.isEmpty())) {
      var owner = node == 0 ? null : NodeNames.absolute(node, zone.origin());
      if (owner == null || !noted.isEmpty() && noted.getFirst().compareTo(owner) < 0) {
        isWanted = visitOwner(noted.removeFirst(), 0, visitor);
      } else {
        if (owner.equals(noted.peekFirst())) {
          noted.removeFirst();
        }
        isWanted = visitOwner(owner, node, visitor);
        node = nodes.next();
      }
    }
  }

  /// Visits the RRsets of one owner name.
  ///
  /// @param node the name's node in the zone, or 0 if it has none
  boolean visitOwner(DomainName owner, long node, Visitor visitor) throws InterruptedException {
    var all = new HashMap<>(zone.notes().at(owner));
    if (node != 0) {
      reader.read(node);
      for (int i = 0; i < reader.count(); i++) {
        if (!isSignedHere || !SigningPlan.isOurs(reader.type(i), owner.equals(zone.origin()))) {
          all.put(reader.type(i), reader.data(i));
        }
      }
    }
    if (all.remove(AutomaticPtrs.MARK) != null) {
      all.remove(RrType.PTR);
    }
    var derived = new ArrayList<String>();
    for (int type : SourceRecord.DERIVED_TYPES) {
      var data = SourceRecord.isDerived(zone, owner, type) ? all.remove(type) : null;
      if (data != null) {
        derived.addAll(texts(type, data, Map.of()));
      }
    }
    var types = new TreeSet<Integer>();
    all.keySet().stream()
        .filter(type -> !NoteKind.SPELLING.has(type) && !NoteKind.isDerived(type))
        .filter(type -> !NoteKind.OVERRIDE.has(type)) // A hidden RRset has only this mark.
        .map(NoteKind::recordType)
        .forEach(types::add);
    for (int type : types) {
      var rrset = rrset(owner, type, all).addAllServed(RrType.isPseudo(type) ? derived : List.of());
      if (!visitor.visit(rrset.build())) {
        return false;
      }
    }
    return true;
  }

  private NotedRRset.Builder rrset(DomainName owner, int type, Map<Integer, RRsetData> all) {
    var none = new RRsetData(0, List.of());
    var disabled = all.getOrDefault(NoteKind.DISABLED.on(type), none);
    var spelled = spellings(type, all.getOrDefault(NoteKind.SPELLING.on(type), none));
    var records = texts(type, all.getOrDefault(type, none), spelled);
    return NotedRRset.newBuilder()
        .setOwner(owner.toString())
        .setType(RecordTypes.name(type))
        .setTtlSeconds(all.getOrDefault(type, disabled).ttlSeconds())
        .addAllRecords(records)
        .addAllDisabled(
            texts(type, disabled, spelled).stream()
                .filter(text -> !records.contains(text))
                .toList())
        .addAllComments(
            all.getOrDefault(NoteKind.COMMENTS.on(type), none).records().stream()
                .map(AnnotatedRRsets::comment)
                .sorted(Comparator.comparingInt(RRsetComment::getPlace))
                .toList())
        .setByUpdate(zone.updated().contains(owner, type));
  }

  private static List<String> texts(int type, RRsetData data, Map<String, String> spelled) {
    boolean isHexadecimal = HEX_TYPES.contains(RecordTypes.name(type));
    return data.records().stream()
        .map(record -> RdataText.of(type, record))
        .map(text ->
            isHexadecimal ? text.toLowerCase(Locale.ROOT) : spelled.getOrDefault(text, text))
        .sorted()
        .toList();
  }

  /// Maps the standard text form of each record to the text that the API client originally sent.
  /// Entries for deleted records are harmless, because they are never looked up.
  private static Map<String, String> spellings(int type, RRsetData kept) {
    var spelled = new HashMap<String, String>();
    for (byte[] bytes : kept.records()) {
      var text = new String(bytes, StandardCharsets.UTF_8);
      try {
        spelled.put(RdataText.of(type, RecordTexts.parse(type, text, DomainName.ROOT)), text);
      } catch (TextRefused _) {
        // Ignore an unparsable spelling; the record is shown in its standard form.
      }
    }
    return spelled;
  }

  static RRsetComment comment(byte[] kept) {
    try {
      return RRsetComment.parseFrom(kept);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a stored RRset comment is corrupt", e);
    }
  }
}
