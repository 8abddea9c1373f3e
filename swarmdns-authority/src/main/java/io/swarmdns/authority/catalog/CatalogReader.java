package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Broken;
import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.authority.catalog.CatalogContent.Valid;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Parses one version of a catalog zone. The caller must hold a lease on the version. Not
/// thread-safe.
public final class CatalogReader {
  static final List<String> VERSION_OWNER = List.of("version");

  /// The label under which all member nodes are located.
  static final String ZONES_LABEL = "zones";

  private static final String VERSION = "2";

  private final ZoneVersion zone;
  private final NodeRRsets node;
  private final Map<ZoneId, Member> members = new HashMap<>();
  private boolean hasVersion;

  /// The most recently read member. In canonical order, the member's properties come directly after
  /// the member node.
  private Optional<Member> last = Optional.empty();

  /// Signals a broken catalog, of which no part may be used.
  private static final class BrokenCatalogException extends Exception {
    private static final long serialVersionUID = 1;

    BrokenCatalogException(String reason) {
      super(reason);
    }
  }

  private CatalogReader(ZoneVersion zone) {
    this.zone = zone;
    node = new NodeRRsets(zone.origin());
  }

  static CatalogContent read(ZoneVersion zone) {
    try {
      return new CatalogReader(zone).read();
    } catch (BrokenCatalogException e) {
      return new Broken(String.valueOf(e.getMessage()));
    }
  }

  /// Returns the member zones of a catalog.
  public static Set<ZoneId> memberZones(ZoneVersion catalog) throws TransferFailed {
    return switch (read(catalog)) {
      case Valid(var members) -> members.keySet();
      case Broken(var reason) -> throw new TransferFailed(reason);
    };
  }

  /// Reads only the given members, without checking the catalog's schema version.
  ///
  /// @param ids the unique labels of the member nodes
  static CatalogContent read(ZoneVersion zone, OwnerLookup lookup, Set<String> ids) {
    var reader = new CatalogReader(zone);
    try {
      for (var id : ids) {
        for (var owner : List.of(List.of(ZONES_LABEL, id), group(id), coo(id))) {
          long node = lookup.find(zone, name(owner, zone.origin()));
          if (node != 0 && OwnerNode.rrsetCount(node) > 0) {
            reader.read(owner, node);
          }
        }
      }
      return new Valid(reader.members);
    } catch (BrokenCatalogException e) {
      return new Broken(String.valueOf(e.getMessage()));
    }
  }

  private static List<String> group(String id) {
    return List.of(ZONES_LABEL, id, "group");
  }

  private static List<String> coo(String id) {
    return List.of(ZONES_LABEL, id, "coo");
  }

  /// The inverse of [#labels].
  static DomainName name(List<String> labels, DomainName origin) {
    var wire = new ByteArrayOutputStream();
    for (var label : labels.reversed()) {
      wire.write(label.length());
      wire.writeBytes(label.getBytes(StandardCharsets.ISO_8859_1));
    }
    wire.writeBytes(origin.wire());
    return DomainName.ofWire(wire.toByteArray(), 0, wire.size());
  }

  private CatalogContent read() throws BrokenCatalogException {
    var nodes = zone.nodes();
    for (long next = nodes.next(); next != 0; next = nodes.next()) {
      if (OwnerNode.rrsetCount(next) > 0) {
        read(labels(OwnerNode.nameBytes(next)), next);
      }
    }
    return hasVersion
        ? new Valid(members)
        : new Broken("the zone is not a catalog: it has no TXT record at version." + zone.origin());
  }

  /// Returns the labels of an owner name relative to the origin, from right to left.
  static List<String> labels(DomainName owner, DomainName origin) {
    return labels(Arrays.copyOf(owner.wire(), owner.wireLength() - origin.wireLength()));
  }

  private static List<String> labels(byte[] name) {
    var labels = new ArrayList<String>();
    for (int at = 0; at < name.length && name[at] != 0; at += 1 + (name[at] & 0xff)) {
      labels.add(new String(name, at + 1, name[at] & 0xff, StandardCharsets.ISO_8859_1));
    }
    return labels.reversed();
  }

  private void read(List<String> owner, long at) throws BrokenCatalogException {
    if (owner.equals(VERSION_OWNER)) {
      node.read(at);
      version();
    } else if (owner.size() == 2 && owner.getFirst().equals(ZONES_LABEL)) {
      node.read(at);
      member(owner.get(1));
    } else if (owner.size() == 3 && owner.getFirst().equals(ZONES_LABEL)) {
      node.read(at);
      property(owner.get(1), owner.get(2));
    } // RFC 9432 §3: records at any other name are ignored.
  }

  private void version() throws BrokenCatalogException {
    var texts = texts();
    if (!texts.equals(List.of(VERSION))) {
      throw new BrokenCatalogException(
          "version."
              + zone.origin()
              + " must have exactly one TXT record with the value \"2\", but has "
              + (texts.isEmpty() ? "none" : "\"" + String.join("\" and \"", texts) + "\""));
    }
    hasVersion = true;
  }

  private void member(String id) throws BrokenCatalogException {
    last = name(id).map(target -> new Member(target, id, List.of(), Optional.empty()));
    if (last.isPresent()) {
      put(last.get());
    }
  }

  private void put(Member member) throws BrokenCatalogException {
    var before = members.put(member.zone(), member);
    if (before != null && !before.id().equals(member.id())) {
      throw new BrokenCatalogException(
          "member zone "
              + member.zone()
              + " is listed twice, under the labels "
              + before.id()
              + " and "
              + member.id());
    }
  }

  private void property(String id, String property) throws BrokenCatalogException {
    var member = last.filter(entry -> entry.id().equals(id));
    if (member.isEmpty()) {
      return;
    }
    var entry = member.get();
    switch (property) {
      case "group" -> last = Optional.of(new Member(entry.zone(), id, texts(), entry.newOwner()));
      case "coo" -> last = Optional.of(new Member(entry.zone(), id, entry.groups(), name(id)));
      default -> {} // RFC 9432 §3: unknown properties are ignored.
    }
    put(last.orElseThrow());
  }

  /// Returns the target of the current node's single PTR record; empty if the node has no PTR
  /// record.
  private Optional<ZoneId> name(String id) throws BrokenCatalogException {
    var names = node.ofType(RrType.PTR);
    if (names == null) {
      return Optional.empty();
    }
    if (names.records().size() > 1) {
      throw new BrokenCatalogException(
          "the member with label " + id + " has a PTR RRset with more than one record");
    }
    byte[] data = names.records().getFirst();
    return Optional.of(zone.id().withOrigin(DomainName.ofWire(data, 0, data.length)));
  }

  /// Returns the current node's TXT records, with the character strings of each record
  /// concatenated.
  private List<String> texts() {
    var texts = node.ofType(RrType.TXT);
    return texts == null ? List.of() : texts.records().stream().map(CatalogReader::text).toList();
  }

  private static String text(byte[] data) {
    var text = new StringBuilder();
    for (int at = 0; at < data.length; at += 1 + (data[at] & 0xff)) {
      text.append(new String(data, at + 1, data[at] & 0xff, StandardCharsets.UTF_8));
    }
    return text.toString();
  }
}
