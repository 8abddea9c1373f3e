package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.List;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;

/// The dynamic RRsets of a zone, which were last written by a DNS UPDATE (RFC 2136), a DynDNS
/// client or an ACME client. That client owns these RRsets, so reloading the zone file leaves them
/// unchanged. An RRset is removed from this set when it is deleted, or when another writer sets its
/// records ([DynamicMarks]). Immutable.
///
/// @param all the owner name and type of each such RRset
public record UpdatedRRsets(PSet<Key> all) {
  public static final UpdatedRRsets NONE = new UpdatedRRsets(HashTreePSet.empty());

  /// Identifies an RRset within a zone.
  public record Key(DomainName owner, int type) {}

  public boolean isEmpty() {
    return all.isEmpty();
  }

  public boolean contains(DomainName owner, int type) {
    return !all.isEmpty() && all.contains(new Key(owner, type));
  }

  /// Returns a copy that also contains the given RRset.
  public UpdatedRRsets with(DomainName owner, int type) {
    return new UpdatedRRsets(all.plus(new Key(owner, type)));
  }

  /// Returns the set that results from applying the changes to the zone.
  public UpdatedRRsets after(List<RRsetChange> changes) {
    var now = all;
    for (var change : changes) {
      if (tracks(change.type())) {
        var key = new Key(change.owner(), change.type());
        now = change.byUpdate() && change.after() != null ? now.plus(key) : now.minus(key);
      }
    }
    return new UpdatedRRsets(now);
  }

  /// Every edit changes the SOA record. Signatures and notes belong to the RRset that they cover.
  public static boolean tracks(int type) {
    return type != RrType.SOA && type != RrType.RRSIG && !NoteKind.isNote(type);
  }
}
