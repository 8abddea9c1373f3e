package io.swarmdns.authority.guard;

import com.google.protobuf.ByteString;
import io.swarmdns.zone.check.SpfRecord;
import io.swarmdns.zone.check.StoredZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Lists the names that the records of a zone need. Beyond the targets that a check follows, these
/// include names whose absence is no error. The caller keeps the version alive. Not thread-safe.
public final class Dependencies {
  /// The order and the preference precede the three strings of a NAPTR record (RFC 3403 §4.1).
  private static final int NAPTR_STRINGS_OFFSET = 4;

  private static final int NAPTR_STRINGS = 3;

  private final ZoneVersion zone;
  private final NodeRRsets reader;
  private final OwnerLookup lookup;

  public Dependencies(ZoneVersion zone, NameHash hasher) {
    this.zone = zone;
    reader = new NodeRRsets(zone.origin());
    lookup = new OwnerLookup(hasher);
  }

  /// Returns the name under which the DNAME records with this target are listed. Such a record can
  /// lead to any name below its target.
  public static Optional<DomainName> below(DomainName target) {
    return target.wireLength() + 2 > DomainName.LENGTH_MAX
        ? Optional.empty()
        : Optional.of(DomainName.parse("*." + (target.equals(DomainName.ROOT) ? "" : target)));
  }

  /// Returns the top of the names that the records of an owner can answer: the owner itself, or the
  /// parent of a wildcard.
  public static DomainName answeredTree(DomainName owner) {
    return owner.toString().startsWith("*.") ? owner.parent().orElseThrow() : owner;
  }

  /// Returns the records of a change whose targets the RRset did not have before. The hosts in
  /// pools are unknown here.
  public static List<RecordTarget> added(RRsetChange change) {
    var old = new HashSet<DomainName>();
    of(change, change.before()).forEach(record -> old.add(record.target()));
    return of(change, change.after()).stream().filter(it -> !old.contains(it.target())).toList();
  }

  /// Returns the records of one side of a change. The hosts in pools are unknown here.
  public static List<RecordTarget> of(RRsetChange change, @Nullable RRsetData data) {
    return data == null ? List.of() : of(change.owner(), change.type(), data.records());
  }

  private static List<RecordTarget> of(DomainName owner, int type, List<byte[]> records) {
    var all = new ArrayList<>(RecordTarget.all(owner, type, records));
    for (byte[] rdata : records) {
      var further =
          switch (type) {
            case RrType.TXT -> SpfRecord.optionalTargets(StoredZoneChecks.text(rdata));
            case RrType.DNAME -> below(DomainName.ofWire(rdata, 0, rdata.length)).stream();
            case RrType.NAPTR -> replacement(rdata).stream();
            default -> Optional.<DomainName>empty().stream();
          };
      further.forEach(
          target -> all.add(new RecordTarget(owner, type, target, ByteString.copyFrom(rdata))));
    }
    return all;
  }

  private static Optional<DomainName> replacement(byte[] naptr) {
    int at = NAPTR_STRINGS_OFFSET;
    for (int i = 0; i < NAPTR_STRINGS && at < naptr.length; i++) {
      at += 1 + (naptr[at] & 0xff);
    }
    return at + 1 < naptr.length && DomainName.end(naptr, at, naptr.length) == naptr.length
        ? Optional.of(DomainName.ofWire(naptr, at, naptr.length - at))
        : Optional.empty();
  }

  /// Visits the records of all names, including those that a delegation hides.
  public void forEach(Consumer<RecordTarget> visitor) {
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      visitNode(node, visitor);
    }
    SourceRecord.in(zone).forEach(source -> visitSource(source, visitor));
  }

  /// Like [#forEach], for one name.
  public List<RecordTarget> at(DomainName owner) {
    var found = new ArrayList<RecordTarget>();
    long node = lookup.find(zone, owner);
    if (node != 0) {
      visitNode(node, found::add);
    }
    SourceRecord.at(zone, owner).ifPresent(source -> visitSource(source, found::add));
    return found;
  }

  /// Whether a delegation or a DNAME record hides the records of a name.
  public boolean isOccluded(DomainName owner) {
    long node = lookup.find(zone, owner);
    return node != 0 && OwnerNode.isOccluded(node);
  }

  private void visitNode(long node, Consumer<RecordTarget> visitor) {
    reader.read(node);
    for (int i = 0; i < reader.count(); i++) {
      int type = reader.type(i);
      if (RecordTarget.hasTargets(type) || type == RrType.NAPTR) {
        of(NodeNames.absolute(node, zone.origin()), type, reader.data(i).records())
            .forEach(visitor);
      }
    }
  }

  private void visitSource(SourceRecord source, Consumer<RecordTarget> visitor) {
    RecordTarget.ofSource(zone, source).forEach(visitor);
  }
}
