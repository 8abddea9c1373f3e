package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.Overlay.Entry;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The NSEC (RFC 4034 §4) and NSEC3 (RFC 5155 §3) chains of a zone version. A search combines the
/// base image's indexes with the edits made since the image was built.
///
/// Both chains are circular: the last name precedes the first. Immutable. The query path searches
/// the NSEC3 chain through a reusable [Nsec3Search].
public final class DenialChains {
  static final byte[] AFTER_ALL = {(byte) 0xff};
  private static final AtomicLong IDS = new AtomicLong();

  private final long id = IDS.incrementAndGet();
  private final NsecIndex nsec;
  private final Nsec3Index nsec3;
  private final Edited edited;

  DenialChains(ZoneImage image, Edited edited) {
    nsec = image.nsec();
    nsec3 = image.nsec3();
    this.edited = edited;
  }

  /// Returns the owner name of the NSEC3 record for a hash (RFC 5155 §3).
  public static DomainName nsec3Owner(DomainName origin, byte[] hash) {
    byte[] text = Nsec3Index.sortKey(hash); // ends with a zero byte
    byte[] apex = origin.wire();
    byte[] wire = new byte[text.length + apex.length];
    wire[0] = (byte) (text.length - 1);
    System.arraycopy(text, 0, wire, 1, text.length - 1);
    System.arraycopy(apex, 0, wire, text.length, apex.length);
    return DomainName.ofWire(wire, 0, wire.length);
  }

  /// Decodes the hash from the owner name of a node that has an NSEC3 record.
  public static byte[] nsec3Hash(long node) {
    byte[] hash = new byte[Nsec3Index.HASH_BYTES];
    Nsec3Index.decode(OwnerNode.name(node), hash);
    return hash;
  }

  /// The edits made to the NSEC and NSEC3 chains since the base image was built. Immutable.
  ///
  /// @param parameters the parameters of the NSEC3 chain that is indexed in the base image
  record Edited(ChainEdits nsec, ChainEdits nsec3, @Nullable Nsec3Parameters parameters) {
    private static final Edited NOTHING_UNSIGNED =
        new Edited(ChainEdits.NONE, ChainEdits.NONE, null);

    /// Returns the initial state, without edits, for a base image.
    static Edited nothing(ZoneImage image) {
      var parameters = Nsec3Parameters.of(image.apex());
      return parameters == null
          ? NOTHING_UNSIGNED
          : new Edited(ChainEdits.NONE, ChainEdits.NONE, parameters);
    }

    /// Returns a copy that includes one more edited name.
    ///
    /// @param base the name's node in the base image, or 0 if there is none
    Edited put(Entry entry, long base) {
      return new Edited(
          nsec.put(entry, isNsec(entry.node()), isNsec(base)),
          nsec3.put(entry, isNsec3(entry.node()), isNsec3(base)),
          parameters);
    }

    private static boolean isNsec(long node) {
      return node != 0
          && OwnerNode.has(node, OwnerNode.NSEC)
          && !OwnerNode.has(node, OwnerNode.OCCLUDED);
    }

    private boolean isNsec3(long node) {
      return node != 0
          && parameters != null
          && Nsec3Index.isOwner(node)
          && parameters.isLink(node)
          && Nsec3Index.decode(OwnerNode.name(node), new byte[Nsec3Index.HASH_BYTES]);
    }
  }

  /// Returns the last node with an NSEC record at or before a name (RFC 4035 §3.1.3.2), or 0 if the
  /// zone has no NSEC chain.
  ///
  /// @param key holds the name's sort key, relative to the apex, in its first `keyLength` bytes
  /// @param scratch a work buffer of [SortKey#LENGTH_MAX] bytes
  public long nsecAtOrBefore(byte[] key, int keyLength, byte[] scratch) {
    long node = nsecFloor(key, keyLength, scratch);
    return node != 0 ? node : nsecFloor(AFTER_ALL, AFTER_ALL.length, scratch);
  }

  private long nsecFloor(byte[] key, int keyLength, byte[] scratch) {
    int position = nsec.floor(key, keyLength, scratch);
    return edited.nsec.floor(nsec, position, key, keyLength, scratch);
  }

  /// Returns the node of the NSEC3 record that matches the hash exactly, or 0 if there is none.
  public long nsec3Matching(byte[] hash) {
    return search(hash).matching();
  }

  /// Returns the node of the NSEC3 record that covers or matches the hash, or 0 if the zone has no
  /// NSEC3 chain.
  public long nsec3Covering(byte[] hash) {
    return search(hash).covering();
  }

  private Nsec3Search search(byte[] hash) {
    var search = new Nsec3Search();
    System.arraycopy(hash, 0, search.hash(), 0, Nsec3Index.HASH_BYTES);
    search.run(this);
    return search;
  }

  /// Returns a positive number that no other instance has. A cache can use it as a key without
  /// keeping an old zone version reachable.
  public long id() {
    return id;
  }

  Nsec3Index nsec3() {
    return nsec3;
  }

  ChainEdits nsec3Edits() {
    return edited.nsec3;
  }
}
