package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.SortKey;
import io.swarmdns.zone.store.Overlay.Entry;
import io.swarmdns.zone.store.ZoneVersion.Edits;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Builds the next version of a zone from a list of RRset changes. The editor adds a new node to
/// the overlay for every changed name, removes names that become empty and creates missing
/// ancestors. It also marks names below a zone cut or DNAME as occluded.
///
/// The work is proportional to the number of changed names, except that adding or removing a zone
/// cut or DNAME touches every name below it. An editor builds one version. Not thread-safe; runs
/// under the commit lock.
final class ZoneEditor {
  private static final int OCCLUDING = OwnerNode.CUT | OwnerNode.DNAME | OwnerNode.OCCLUDED;

  private final DomainName origin;
  private final ZoneImage image;
  private final EditMemory memory;
  private final NodeWriter writer;
  private final NodeReader reader;
  private final ParsedName name;
  private final Consumer<DomainName> touched;
  private Overlay overlay;
  private DenialChains.Edited chains;
  private int depth;
  private int recordCount;

  /// @param memory the memory for new nodes, which the resulting version will use
  private ZoneEditor(
      ZoneVersion base, EditMemory memory, Workbench workbench, Consumer<DomainName> touched) {
    this.touched = touched;
    origin = base.origin();
    image = base.image();
    var edits = base.edits();
    overlay = edits == null ? Overlay.EMPTY : edits.overlay();
    chains = edits == null ? DenialChains.Edited.nothing(image) : edits.chains();
    depth = base.depth();
    recordCount = base.recordCount();
    this.memory = memory;
    writer = workbench.writer();
    writer.origin(origin);
    reader = new NodeReader(origin);
    name = workbench.name();
  }

  /// Applies exactly the given changes to `base` and returns the new version. All other RRsets,
  /// including signatures, stay unchanged. All owner names must be within the zone, and all RDATA
  /// must be well-formed.
  ///
  /// @throws EditRefused if the result would exceed a size limit
  static ZoneVersion apply(ZoneVersion base, List<RRsetChange> changes, Workbench workbench) {
    return apply(base, changes, workbench, _ -> {});
  }

  /// Applies exactly the given changes to `base`, reports each affected name, and returns the new
  /// version.
  ///
  /// @param touched called with each name whose node is created, replaced or deleted, possibly more
  ///   than once per name
  static ZoneVersion apply(
      ZoneVersion base,
      List<RRsetChange> changes,
      Workbench workbench,
      Consumer<DomainName> touched) {
    var before = base.edits();
    var memory = before == null ? new EditMemory() : before.memory();
    if (before != null) {
      memory.retain();
    }
    return build(base, changes, workbench, touched, memory);
  }

  /// Like [#apply], but leaves the edit memory of `base` to its successors. The result is valid
  /// only as long as `base` is.
  static ZoneVersion branch(ZoneVersion base, List<RRsetChange> changes, Workbench workbench) {
    return build(base, changes, workbench, _ -> {}, new EditMemory());
  }

  private static ZoneVersion build(
      ZoneVersion base,
      List<RRsetChange> changes,
      Workbench workbench,
      Consumer<DomainName> touched,
      EditMemory memory) {
    var begin = memory.mark();
    try {
      var editor = new ZoneEditor(base, memory, workbench, touched);
      var notes = base.notes().after(changes);
      var next = base.with(editor.apply(NoteKind.without(changes), begin));
      next.rememberNotes(notes);
      next.rememberUpdated(base.updated().after(changes));
      var digest = base.knownDigest();
      if (digest != null) {
        next.rememberDigest(DigestSum.after(digest, changes));
      }
      return next;
    } catch (RuntimeException | Error e) {
      memory.rewind(begin);
      memory.release();
      throw e;
    }
  }

  private Edits apply(List<RRsetChange> changes, EditMemory.Mark begin) {
    Map<DomainName, List<RRsetChange>> byOwner = new LinkedHashMap<>();
    for (var change : changes) {
      byOwner.computeIfAbsent(change.owner(), _ -> new ArrayList<>()).add(change);
    }
    byOwner.forEach(this::rewrite);
    return new Edits(
        overlay,
        chains,
        memory,
        begin,
        memory.mark(),
        memory.bytes(),
        find(origin),
        depth,
        recordCount);
  }

  /// Builds a new node for a name from its changed RRsets and its remaining unchanged RRsets.
  private void rewrite(DomainName owner, List<RRsetChange> changes) {
    long before = find(owner);
    begin(writer, owner);
    int kept = before == 0 ? 0 : addKept(before, changes);
    int added = addNew(changes);
    int flagsBefore = before == 0 ? 0 : OwnerNode.flags(before);
    recordCount -= before == 0 ? 0 : records(before);
    if (kept + added > 0) {
      createParents(owner);
      place(owner, inheritedFlags(owner, before));
      recordCount += records(find(owner));
    } else {
      remove(owner, before);
    }
    updateRelatives(owner, flagsBefore);
  }

  private static int records(long node) {
    int records = 0;
    long rrset = OwnerNode.firstRRset(node);
    for (int left = OwnerNode.rrsetCount(node); left > 0; left--) {
      records += RRset.count(rrset) + RRset.signatureCount(rrset);
      rrset += RRset.size(rrset);
    }
    return records;
  }

  private void begin(NodeWriter node, DomainName owner) {
    node.begin(owner.wire(), 0, owner.wireLength() - origin.wireLength());
  }

  /// Passes the node's unchanged RRsets to the writer. Returns the number of records added.
  private int addKept(long node, List<RRsetChange> changes) {
    int[] count = {0};
    int strayTtl = NodeRRsets.strayTtlSeconds(node);
    reader.read(
        node,
        (type, ttl, rdata, length) -> {
          if (changes.stream().noneMatch(change -> change.type() == type)) {
            int ttlSeconds = type == RrType.RRSIG ? strayTtl : ttl;
            writer.add(type, ttlSeconds, Arrays.copyOf(rdata, length), 0, length);
            count[0]++;
          }
        });
    return count[0];
  }

  private int addNew(List<RRsetChange> changes) {
    int count = 0;
    for (var change : changes) {
      var after = change.after();
      if (after != null) {
        for (byte[] rdata : after.records()) {
          writer.add(change.type(), after.ttlSeconds(), rdata, 0, rdata.length);
          count++;
        }
      }
    }
    return count;
  }

  /// Stores the writer's current node as the new node for `owner`.
  private void place(DomainName owner, int inherited) {
    int size = writer.finish();
    if (writer.oversizedType() != 0) {
      throw new EditRefused(
          owner,
          writer.oversizedType(),
          "the "
              + RecordTypes.name(writer.oversizedType())
              + " RRset does not fit into a DNS message, or the name has more than 255 record types");
    }
    long node = memory.add(writer.bytes(), size);
    OwnerNode.setFlags(node, OwnerNode.flags(node) | inherited);
    put(owner, node);
  }

  private void put(DomainName owner, long node) {
    touched.accept(owner);
    parse(owner);
    byte[] relative = new byte[name.offset(apexLabel())];
    Memory.copyToArray(name.lower(), relative, 0, relative.length);
    var entry = new Entry(name.hash(0), relative, SortKey.of(relative), node);
    overlay = overlay.put(entry);
    chains = chains.put(entry, findInImage(relative.length));
    depth = Math.max(depth, apexLabel());
  }

  /// Returns the flags that depend on other nodes: whether an ancestor occludes the name, and
  /// whether the name has a wildcard child.
  private int inheritedFlags(DomainName owner, long before) {
    int wildcard = before == 0 ? 0 : OwnerNode.flags(before) & OwnerNode.WILDCARD_BELOW;
    return wildcard | (isOccludedByParent(owner) ? OwnerNode.OCCLUDED : 0);
  }

  private boolean isOccludedByParent(DomainName owner) {
    return !owner.equals(origin) && (OwnerNode.flags(find(parent(owner))) & OCCLUDING) != 0;
  }

  private static DomainName parent(DomainName name) {
    return name.parent().orElseThrow();
  }

  /// Creates an empty non-terminal for each missing ancestor of the name (RFC 8020).
  private void createParents(DomainName owner) {
    if (owner.equals(origin)) {
      return;
    }
    var parent = parent(owner);
    if (find(parent) != 0) {
      return;
    }
    createParents(parent);
    placeEmpty(parent, isOccludedByParent(parent) ? OwnerNode.OCCLUDED : 0);
    updateRelatives(parent, 0);
  }

  private void placeEmpty(DomainName owner, int inherited) {
    var empty = new NodeWriter(origin);
    begin(empty, owner);
    int size = empty.finish();
    long node = memory.add(empty.bytes(), size);
    OwnerNode.setFlags(node, OwnerNode.flags(node) | inherited);
    put(owner, node);
  }

  /// Handles a name that has lost its last record. If the name has descendants, it becomes an empty
  /// non-terminal. Otherwise it is deleted, together with any empty non-terminals above it that
  /// have no other descendants.
  private void remove(DomainName owner, long before) {
    if (before == 0) {
      return;
    }
    if (owner.equals(origin) || hasDescendants(owner)) {
      if (OwnerNode.rrsetCount(before) > 0) {
        placeEmpty(owner, inheritedFlags(owner, before));
      }
      return;
    }
    put(owner, 0);
    var parent = parent(owner);
    long above = find(parent);
    if (!parent.equals(origin) && OwnerNode.rrsetCount(above) == 0) {
      remove(parent, above);
      updateRelatives(parent, OwnerNode.flags(above));
    }
  }

  /// Returns whether the name has any descendants. Deleted names that an earlier search skipped are
  /// not visited again.
  private boolean hasDescendants(DomainName owner) {
    var below = descendants(owner);
    return below.isAny();
  }

  /// Updates the occlusion flags of a changed name's descendants and the wildcard flag of its
  /// parent.
  private void updateRelatives(DomainName owner, int flagsBefore) {
    long after = find(owner);
    int flags = after == 0 ? 0 : OwnerNode.flags(after);
    boolean hides = (flags & OCCLUDING) != 0;
    if (hides != ((flagsBefore & OCCLUDING) != 0)) {
      occlude(owner, hides);
    }
    boolean isWildcard = owner.wireLength() > 2 && owner.wire()[0] == 1 && owner.wire()[1] == '*';
    if (isWildcard && !owner.equals(origin)) {
      markWildcard(parent(owner), after != 0);
    }
  }

  /// Sets or clears the occlusion flag of every name below a zone cut or DNAME that was added or
  /// removed.
  private void occlude(DomainName owner, boolean hidden) {
    var names = new ArrayList<DomainName>();
    var below = descendants(owner);
    below.begin();
    for (long node = below.next(); node != 0; node = below.next()) {
      names.add(NodeNames.absolute(node, origin));
    }
    // Canonical order ensures that a parent's flag is updated before its children read it.
    for (var descendant : names) {
      boolean occluded = hidden || isOccludedByParent(descendant);
      setFlag(descendant, OwnerNode.OCCLUDED, occluded);
    }
  }

  private void markWildcard(DomainName parent, boolean exists) {
    if (find(parent) != 0) {
      setFlag(parent, OwnerNode.WILDCARD_BELOW, exists);
    }
  }

  /// Changes a flag in a copy of the node, because published nodes are immutable.
  private void setFlag(DomainName owner, int flag, boolean set) {
    long node = find(owner);
    if (OwnerNode.has(node, flag) == set) {
      return;
    }
    byte[] copy = new byte[OwnerNode.size(node)];
    Memory.copyToArray(node, copy, 0, copy.length);
    long changed = memory.add(copy, copy.length);
    int flags = OwnerNode.flags(node);
    OwnerNode.setFlags(changed, set ? flags | flag : flags & ~flag);
    clearTargetReferences(changed);
    put(owner, changed);
  }

  private static void clearTargetReferences(long node) {
    long rrset = OwnerNode.firstRRset(node);
    for (int left = OwnerNode.rrsetCount(node); left > 0; left--) {
      long target = RRset.targets(rrset);
      for (int i = RRset.targetCount(rrset); i > 0; i--, target += RRset.TARGET_BYTES) {
        Memory.putInt(target + 2, 0);
      }
      rrset += RRset.size(rrset);
    }
  }

  /// Returns the node for a name, including the effect of the changes applied so far, or 0 if the
  /// name does not exist. Also finds NSEC3 owner names.
  private long find(DomainName owner) {
    parse(owner);
    int length = name.offset(apexLabel());
    var entry = overlay.find(name.hash(0), name.lower(), length);
    if (entry != null) {
      return entry.node();
    }
    return findInImage(length);
  }

  /// Returns the base image's node for the most recently parsed name, or 0.
  private long findInImage(int length) {
    return image.findWithNsec3(name.hash(0), name.lower(), length);
  }

  private void parse(DomainName owner) {
    byte[] wire = owner.wire();
    name.set(wire, wire.length);
  }

  /// Returns the index of the label at which the zone's origin starts in the most recently parsed
  /// name.
  private int apexLabel() {
    return name.labelCount() - origin.labelCount();
  }

  private Descendants descendants(DomainName owner) {
    parse(owner);
    int length = name.offset(apexLabel());
    byte[] relative = new byte[length];
    Memory.copyToArray(name.lower(), relative, 0, length);
    return new Descendants(image, memory, overlay, SortKey.of(relative), findInImage(length));
  }
}
