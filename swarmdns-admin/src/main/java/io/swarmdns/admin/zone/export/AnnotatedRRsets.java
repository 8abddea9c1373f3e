package io.swarmdns.admin.zone.export;

import io.swarmdns.authority.settings.ManagedRRsets;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.ZoneAnnotations;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.CommentPairing;
import io.swarmdns.zone.store.DynamicMarks;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.NoteRule;
import io.swarmdns.zone.store.Ownership;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Reads a zone's RRsets in text form, together with their comments and disabled records. The
/// caller must hold a lease on the zone version. Not thread-safe.
///
/// [CommentPairing] determines the order of the records.
public final class AnnotatedRRsets {

  private final ZoneVersion zone;
  private final boolean isSignedHere;
  private final ManagedRRsets managed;
  private final NodeRRsets reader;

  public AnnotatedRRsets(ZoneVersion zone, GroupState state) {
    this.zone = zone;
    isSignedHere = state.ownsDnssecRecords(zone.id());
    managed = new ManagedRRsets(state.clusterSettings(), zone.id());
    reader = new NodeRRsets(zone.origin());
  }

  @FunctionalInterface
  public interface Visitor {
    /// Returns whether to continue with the next RRset.
    boolean visit(NotedRRset rrset) throws InterruptedException;

    /// Returns whether to visit the RRsets that an overlay hides, which have no records.
    default boolean includesHidden() {
      return false;
    }
  }

  /// Visits all RRsets in canonical order, except for the DNSSEC records that the cluster
  /// generates, and the records that it derives from POOL, STEER, ALIAS and LUA records.
  public void forEach(Visitor visitor) throws InterruptedException {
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
  public boolean visitOwner(DomainName owner, long node, Visitor visitor)
      throws InterruptedException {
    var all = new HashMap<>(zone.notes().at(owner));
    if (node != 0) {
      reader.read(node);
      for (int i = 0; i < reader.count(); i++) {
        if (!isSignedHere || !SigningPlan.isOurs(reader.type(i), owner.equals(zone.origin()))) {
          all.put(reader.type(i), reader.data(i));
        }
      }
    }
    var derived = new ArrayList<String>();
    for (int type : new TreeSet<>(all.keySet())) {
      var ownership = Ownership.of(zone, owner, type);
      if (ownership == Ownership.SOURCE_RECORD) {
        derived.addAll(CommentPairing.texts(type, all));
      }
      if (ownership.isDerived()) {
        all.remove(type);
      }
    }
    var types = new TreeSet<Integer>();
    all.keySet().stream()
        .filter(type ->
            !NoteRule.IN_ZONE_FILE.excludes(type)
                || NoteKind.DISABLED.has(type)
                || NoteKind.COMMENTS.has(type)
                || (NoteKind.OVERRIDE.has(type) && visitor.includesHidden()))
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
    var records = CommentPairing.texts(type, all);
    return NotedRRset.newBuilder()
        .setOwner(owner.toString())
        .setType(RecordTypes.name(type))
        .setTtlSeconds(all.getOrDefault(type, disabled).ttlSeconds())
        .addAllRecords(records)
        .addAllDisabled(
            CommentPairing.texts(NoteKind.DISABLED.on(type), all).stream()
                .filter(text -> !records.contains(text))
                .toList())
        .addAllComments(
            all.getOrDefault(NoteKind.COMMENTS.on(type), none).records().stream()
                .map(ZoneAnnotations::comment)
                .sorted(Comparator.comparingInt(RRsetComment::getPlace))
                .toList())
        .setManagedFor(managed.childOf(owner, type).map(ZoneId::toString).orElse(""))
        .setOverridden(all.containsKey(NoteKind.OVERRIDE.on(type)))
        .setByUpdate(
            Ownership.of(zone, owner, type) == Ownership.UPDATE_CLIENT
                || DynamicMarks.isDisabled(zone, owner, type));
  }
}
