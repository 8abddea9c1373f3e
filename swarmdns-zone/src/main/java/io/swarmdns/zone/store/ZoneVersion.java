package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Counted;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.VariantIndex;
import io.swarmdns.zone.usage.UsageKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The content of a zone at one SOA serial. Immutable; any number of threads can read it without
/// blocking.
///
/// The query path reads a version inside an epoch, and other readers hold a lease. A reader that
/// does neither risks that the version's off-heap memory is freed while it is being read.
public final class ZoneVersion extends Counted {
  /// The version number of the image layout, for code that stores images on disk.
  public static final int IMAGE_LAYOUT = ImageLayout.VERSION;

  /// The largest possible SOA EXPIRE value when read as unsigned: about 136 years.
  private static final int NEVER = -1;

  private final DomainName origin;
  private final byte[] originWire;
  private final int originLabels;
  private final ZoneImage image;
  private final @Nullable Edits edits;
  private final DenialChains chains;
  private final long apex;
  private final int serial;
  private final int negativeTtlSeconds;
  private final int expireSeconds; // unsigned
  private final int depth;
  private final int recordCount;
  private final boolean signed;
  private final @Nullable Nsec3Parameters nsec3Parameters;
  private volatile @Nullable ZoneDigest digest;
  private volatile UpdatedRRsets updated = UpdatedRRsets.NONE;
  private volatile ZoneNotes notes = ZoneNotes.NONE;
  private volatile boolean isPrivate; // derived from the notes
  private volatile @Nullable VariantIndex steered;
  private volatile @Nullable WithheldAnswers withheld;
  private @Nullable ZoneVersion substitute; // set before this version is published

  private ZoneVersion(ZoneImage image, @Nullable Edits edits) {
    this.image = image;
    this.edits = edits;
    chains =
        new DenialChains(
            image, edits == null ? DenialChains.Edited.nothing(image) : edits.chains());
    origin = image.origin();
    originWire = image.originWire();
    originLabels = origin.labelCount();
    apex = edits == null ? image.apex() : edits.apex();
    depth = edits == null ? image.depth() : edits.depth();
    recordCount = edits == null ? image.recordCount() : edits.recordCount();
    long soa = OwnerNode.rrset(apex, RrType.SOA);
    serial = soa == 0 ? 0 : Soa.serial(soa);
    negativeTtlSeconds = soa == 0 ? 0 : Soa.negativeTtlSeconds(soa);
    expireSeconds = soa == 0 ? NEVER : Soa.expireSeconds(soa);
    nsec3Parameters = Nsec3Parameters.of(apex);
    signed = soa != 0 && RRset.signatureCount(soa) > 0;
  }

  /// Creates a version that consists of an image without edits. Takes over the caller's reference
  /// to the image's region.
  static ZoneVersion of(ZoneImage image) {
    return new ZoneVersion(image, null);
  }

  /// Creates a version from a stored image that was read back and verified. Takes over the caller's
  /// reference to the region, unless this method throws.
  ///
  /// @throws IllegalArgumentException if the memory at `address` is not an image with the current
  ///   layout and the given length and origin
  public static ZoneVersion ofImage(Region region, long address, long length, ZoneId id) {
    return of(ZoneImage.at(region, address, length, id));
  }

  /// Returns the content of the base image, without edits and notes. The caller must release it.
  public ZoneVersion withoutEdits() {
    image.region().retain();
    return of(image);
  }

  /// Returns an object that is the same for all versions with this base image.
  public Object imageKey() {
    return image;
  }

  /// Returns the address of the base image. The caller must hold a lease while reading the image.
  public long imageAddress() {
    return image.address();
  }

  /// Returns the size of the base image in bytes.
  public long imageLength() {
    return image.length();
  }

  /// Creates a version that consists of this version's base image and the given edits. Takes over
  /// one reference to the edits' memory, and acquires a new reference to the image's memory.
  ZoneVersion with(Edits next) {
    var version = new ZoneVersion(image, next);
    image.region().retain();
    return version;
  }

  /// The edits made since the base image was built.
  ///
  /// @param chains the edits to the NSEC and NSEC3 chains
  /// @param memory the memory that holds the overlay's nodes
  /// @param begin the position in `memory` where the nodes of this version's own edit start
  /// @param end the position in `memory` where those nodes end
  /// @param bytes the number of bytes that `memory` has allocated
  /// @param apex the address of the apex node
  /// @param depth an upper bound on the number of labels that a name has below the apex
  record Edits(
      Overlay overlay,
      DenialChains.Edited chains,
      EditMemory memory,
      EditMemory.Mark begin,
      EditMemory.Mark end,
      long bytes,
      long apex,
      int depth,
      int recordCount) {}

  /// Releases the only reference to an edited version that will never be published. Also frees the
  /// nodes that this version's edit created, which would otherwise stay allocated in the memory
  /// shared with earlier versions. Only the committing thread may call this method.
  ///
  /// @throws IllegalStateException if versions derived from this one have not been discarded
  void discard() {
    if (edits != null) {
      edits.memory().rewind(edits.begin(), edits.end());
    }
    release();
  }

  public ZoneId id() {
    return image.id();
  }

  public DomainName origin() {
    return origin;
  }

  /// Returns the origin in wire format. The array is not a copy and must not be modified.
  byte[] originWire() {
    return originWire;
  }

  /// Returns whether the name's suffix that starts at `label` is this zone's origin.
  public boolean isOrigin(ParsedName name, int label) {
    return name.suffixEquals(label, originWire);
  }

  /// Writes the absolute name of a node to an address, and returns its length. May write up to
  /// seven further bytes.
  public int copyName(long node, long to) {
    int length = OwnerNode.nameLength(node);
    Memory.copyWords(OwnerNode.name(node), to, length);
    for (byte each : originWire) {
      Memory.putByte(to + length++, each);
    }
    return length;
  }

  /// See [UsageKeys#ofZone].
  public long usageHash(UsageKeys keys) {
    return keys.ofZone(originWire, id().view());
  }

  /// Returns the number of labels in the origin.
  public int originLabels() {
    return originLabels;
  }

  /// Returns the length of the origin in wire format, in bytes.
  public int originLength() {
    return originWire.length;
  }

  /// Returns the SOA serial (compared as in RFC 1982), or 0 if the zone has no SOA record.
  public int serial() {
    return serial;
  }

  /// Returns the TTL for negative answers: the smaller of the SOA record's TTL and its MINIMUM
  /// field (RFC 2308 §5).
  public int negativeTtlSeconds() {
    return negativeTtlSeconds;
  }

  /// Returns whether the zone is too old to be served, because the time since it was last confirmed
  /// to be current exceeds its SOA EXPIRE (RFC 1035 §3.3.13). Both values are unsigned.
  ///
  /// @param silentSeconds the time since the last confirmation; see [ZoneStore#silentSeconds()]
  public boolean hasExpired(int silentSeconds) {
    return Integer.compareUnsigned(expireSeconds, silentSeconds) < 0;
  }

  /// Returns the EXPIRE field of the SOA record.
  public long expireSeconds() {
    return Integer.toUnsignedLong(expireSeconds);
  }

  public int recordCount() {
    return recordCount;
  }

  /// Returns the digest of the zone's content, for comparison with other cluster nodes. The first
  /// call reads the whole zone, unless the digest is already known. An edit derives the new
  /// version's digest incrementally if the previous version's digest is known.
  public ZoneDigest digest() {
    var known = digest;
    if (known == null) {
      known = DigestSum.of(this);
      digest = known;
    }
    return known;
  }

  /// Returns the digest if it has already been computed, or null otherwise.
  public @Nullable ZoneDigest knownDigest() {
    return digest;
  }

  /// Caches a digest that the caller computed while reading or writing the whole zone.
  public void rememberDigest(ZoneDigest known) {
    digest = known;
  }

  /// Returns the RRsets that were last written by a DNS UPDATE.
  public UpdatedRRsets updated() {
    return updated;
  }

  /// Sets the RRsets that were last written by a DNS UPDATE. Must be called before the version is
  /// shared.
  public void rememberUpdated(UpdatedRRsets known) {
    updated = known;
  }

  public ZoneNotes notes() {
    return notes;
  }

  /// Returns whether the zone answers only requesters that have a query grant.
  public boolean isPrivate() {
    return isPrivate;
  }

  /// Returns whether the zone is an overlay of the default view's zone ([OverlayRules]).
  public boolean isOverlay() {
    return !id().isInDefaultView() && notes.at(origin).containsKey(OverlayRules.OVERLAY_MARK);
  }

  /// Returns the zone whose DNSSEC keys apply: the base zone for an overlay, otherwise this zone.
  public ZoneId keyOwner() {
    return isOverlay() ? ZoneId.of(origin) : id();
  }

  /// Sets the zone's notes. Must be called before the version is shared.
  public void rememberNotes(ZoneNotes known) {
    notes = known;
    isPrivate = known.at(origin).containsKey(NoteKind.PRIVATE.on(RrType.SOA));
  }

  /// Returns the variants of the steered RRsets, or null if the zone has none. The result is
  /// defined only after the version has been published.
  public @Nullable VariantIndex steered() {
    return steered;
  }

  /// Returns whether this published version has a steered RRset.
  public boolean hasSteering() {
    return steered != null;
  }

  /// Returns null if this published version answers every question.
  public @Nullable WithheldAnswers withheld() {
    return withheld;
  }

  void rememberWithheld(@Nullable WithheldAnswers known) {
    withheld = known;
  }

  /// Returns the IDs of the zones whose pools and drains apply: this zone, and the base zone of an
  /// overlay.
  public List<String> steeringScopes() {
    var owner = keyOwner();
    return owner.equals(id())
        ? List.of(owner.toString())
        : List.of(id().toString(), owner.toString());
  }

  void rememberSteered(@Nullable VariantIndex known) {
    steered = known;
    if (substitute != null) {
      substitute.steered = known;
    }
  }

  /// Returns the content for answers and transfers, which differs from this published version only
  /// during a [PendingSerial]. The result is valid as long as this version is.
  public ZoneVersion served() {
    return substitute == null ? this : substitute;
  }

  /// Takes over the caller's reference.
  void serveAs(ZoneVersion version) {
    if (substitute == null) {
      version.steered = steered;
      version.withheld = withheld;
      substitute = version;
    } else {
      version.release(); // This version has been published before.
    }
  }

  /// Copies the notes, their index and the [UpdatedRRsets] from a version with the same records.
  /// Must be called before this version is shared.
  public void inherit(ZoneVersion other) {
    updated = other.updated;
    notes = other.notes;
    isPrivate = other.isPrivate;
    steered = other.steered;
    withheld = other.withheld;
  }

  /// Returns an upper bound on the number of labels that a name has below the apex.
  public int depth() {
    return depth;
  }

  /// Returns whether the SOA record is signed. If so, responses to queries with the DO bit must
  /// include DNSSEC proofs.
  public boolean isSigned() {
    return signed;
  }

  /// Returns the zone's NSEC3 hash parameters, or null if the zone has no usable NSEC3PARAM record.
  public @Nullable Nsec3Parameters nsec3Parameters() {
    return nsec3Parameters;
  }

  /// Returns the address of the apex node.
  public long apex() {
    return apex;
  }

  /// Returns the node for the name's suffix that starts at `label`, or 0 if there is none. The name
  /// must be within this zone, and the zone's origin must start at `apexLabel`.
  public long find(ParsedName name, int label, int apexLabel) {
    int from = name.offset(label);
    return find(name.hash(label), name.lower() + from, name.offset(apexLabel) - from);
  }

  /// Returns the node for a name relative to the apex, or 0 if there is none. `hash` is the hash of
  /// the absolute name. Reads up to seven bytes past the end of the name.
  public long find(long hash, long relativeName, int length) {
    if (edits != null) {
      var edited = edits.overlay().find(hash, relativeName, length);
      if (edited != null) {
        long node = edited.node();
        // RFC 5155 §7.2.8: a name that owns only NSEC3 records is treated as nonexistent.
        return node == 0 || OwnerNode.has(node, OwnerNode.NSEC3_ONLY) ? 0 : node;
      }
    }
    return image.find(hash, relativeName, length);
  }

  /// Returns the address of the hash bucket that [#find] will read.
  public long bucketAddress(long hash) {
    return image.firstBucket(hash);
  }

  /// Prefetches the base image node that [#find] will probably return. Reads enough cache lines to
  /// cover a typical node.
  public long touchNode(long hash) {
    long node = image.candidate(hash);
    return node == 0
        ? 0
        : Memory.getLong(node)
            ^ Memory.getLong(node + 64)
            ^ Memory.getLong(node + 128)
            ^ Memory.getLong(node + ImageLayout.READ_AHEAD_BYTES - 8);
  }

  /// Returns whether this version has edits on top of its base image.
  public boolean isEdited() {
    return edits != null;
  }

  /// Returns the node that an RRset's target refers to, or 0 if the target is unresolved. Valid
  /// only if [#isEdited] is false.
  ///
  /// @param reference the node reference stored in the RRset, or 0 if there is none
  public long target(int reference) {
    return reference == 0 ? 0 : image.node(reference);
  }

  /// Returns the zone's NSEC and NSEC3 chains.
  public DenialChains chains() {
    return chains;
  }

  /// Returns a cursor over all nodes in canonical order.
  public NodeCursor nodes() {
    return new NodeCursor(image, edits == null ? null : edits.overlay());
  }

  /// Returns the number of names edited since the base image was built. Lookups must search these
  /// names in addition to the image.
  public int editedNames() {
    return edits == null ? 0 : edits.overlay().size();
  }

  /// Returns the memory in bytes that edits have allocated since the base image was built,
  /// including nodes that later edits replaced.
  public long editedBytes() {
    return edits == null ? 0 : edits.bytes();
  }

  @Nullable Edits edits() {
    return edits;
  }

  ZoneImage image() {
    return image;
  }

  @Override
  protected void free() {
    if (substitute != null) {
      substitute.release();
    }
    image.region().release();
    if (edits != null) {
      edits.memory().release();
    }
  }
}
