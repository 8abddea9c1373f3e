package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes a [ZoneDigest] incrementally by adding and subtracting the hashes of RRsets.
///
/// The hash input for an RRset is: u8 owner length, the absolute owner name in lower case, u16
/// type, u32 TTL, u32 record count, and then, for each record in canonical order, the u16 RDATA
/// length and the canonical RDATA ([CanonicalRdata]). Numbers are in network byte order. See also
/// docs/formats/zone-stream.md.
///
/// Not thread-safe. The buffer has a fixed size, regardless of the size of the RRset.
public final class DigestSum {
  /// Small, because each edit creates instances. The longest owner name and its RRset header must
  /// fit.
  private static final int BUFFER_BYTES = 512;

  /// Cloning avoids the reflection of a lookup, which costs as much as hashing a small zone.
  private static final MessageDigest PROTOTYPE = lookUpSha256();

  private final MessageDigest sha256;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int buffered;
  private boolean begun;
  private long high;
  private long second;
  private long third;
  private long low;

  /// Starts with the digest of an empty zone.
  public DigestSum() {
    this(new ZoneDigest(0, 0, 0, 0));
  }

  DigestSum(ZoneDigest begin) {
    try {
      sha256 = (MessageDigest) PROTOTYPE.clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("the SHA-256 implementation cannot be cloned", e);
    }
    high = begin.bits255To192();
    second = begin.bits191To128();
    third = begin.bits127To64();
    low = begin.bits63To0();
  }

  /// Computes the digest of a zone version by reading all its RRsets.
  static ZoneDigest of(ZoneVersion version) {
    var sum = new DigestSum();
    var rrsets = new NodeRRsets(version.origin());
    var nodes = version.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      rrsets.read(node);
      for (int i = 0; i < rrsets.count(); i++) {
        sum.add(rrsets, i);
      }
    }
    sum.add(version.notes());
    return sum.digest();
  }

  /// Adds the notes that affect answers ([NoteKind#affectsAnswers]) to the digest.
  public void add(ZoneNotes notes) {
    for (var name : notes.byOwner().entrySet()) {
      name.getValue()
          .forEach((type, data) -> {
            hash(name.getKey(), type, data);
            add();
          });
    }
  }

  /// Returns the digest that a zone with the digest `before` has after the changes are applied.
  public static ZoneDigest after(ZoneDigest before, List<RRsetChange> changes) {
    var sum = new DigestSum(before);
    for (var change : changes) {
      sum.hash(change.owner(), change.type(), change.before());
      sum.subtract();
      sum.hash(change.owner(), change.type(), change.after());
      sum.add();
    }
    return sum.digest();
  }

  /// Adds the node's RRset at index `rrset` to the digest.
  public void add(NodeRRsets rrsets, int rrset) {
    begin(
        rrsets.owner(),
        rrsets.ownerLength(),
        rrsets.type(rrset),
        rrsets.ttlSeconds(rrset),
        rrsets.recordCount(rrset));
    for (int i = 0; i < rrsets.recordCount(rrset); i++) {
      record(rrsets.folded(), rrsets.at(rrset, i), rrsets.length(rrset, i));
    }
    add();
  }

  private void hash(DomainName owner, int type, @Nullable RRsetData data) {
    if (data == null || NoteKind.isNote(type) && !NoteKind.affectsAnswers(type)) {
      return;
    }
    begin(owner.wire(), owner.wireLength(), type, data.ttlSeconds(), data.records().size());
    for (byte[] record : data.records()) {
      record(CanonicalRdata.folded(type, record), 0, record.length);
    }
  }

  /// Starts hashing an RRset. The caller must then call [#record] once per record, and finally
  /// [#add].
  ///
  /// @param owner holds the absolute owner name in lower case, starting at index 0
  public void begin(byte[] owner, int ownerLength, int type, int ttlSeconds, int records) {
    begun = true;
    buffer[buffered++] = (byte) ownerLength;
    System.arraycopy(owner, 0, buffer, buffered, ownerLength);
    buffered += ownerLength;
    if (NoteKind.isNote(type)) { // The type of a note has 32 bits.
      NetworkOrder.putShort(buffer, buffered, type >>> 16);
      buffered += 2;
    }
    NetworkOrder.putShort(buffer, buffered, type);
    NetworkOrder.putInt(buffer, buffered + 2, ttlSeconds);
    NetworkOrder.putInt(buffer, buffered + 6, records);
    buffered += 10;
  }

  /// Hashes the RDATA of one record, which must be in canonical form.
  public void record(byte[] folded, int from, int length) {
    if (BUFFER_BYTES - buffered < 2) {
      flush();
    }
    NetworkOrder.putShort(buffer, buffered, length);
    buffered += 2;
    if (length > BUFFER_BYTES - buffered) {
      flush();
    }
    if (length > BUFFER_BYTES) {
      sha256.update(folded, from, length);
    } else {
      System.arraycopy(folded, from, buffer, buffered, length);
      buffered += length;
    }
  }

  private void flush() {
    sha256.update(buffer, 0, buffered);
    buffered = 0;
  }

  private ByteBuffer finish() {
    flush();
    begun = false;
    return ByteBuffer.wrap(sha256.digest());
  }

  /// Adds the RRset that was started with [#begin] to the digest.
  public void add() {
    if (!begun) {
      return;
    }
    var hash = finish();
    long a = hash.getLong();
    long b = hash.getLong();
    long c = hash.getLong();
    long d = hash.getLong();
    add(a, b, c, d);
  }

  private void subtract() {
    if (!begun) {
      return;
    }
    var hash = finish();
    long a = ~hash.getLong();
    long b = ~hash.getLong();
    long c = ~hash.getLong();
    long d = ~hash.getLong();
    add(a, b, c, d);
    add(0, 0, 0, 1); // subtract by adding the two's complement
  }

  private void add(long a, long b, long c, long d) {
    low += d;
    int carry = isBelow(low, d);
    long sum = c + carry;
    int next = isBelow(sum, c);
    third += sum;
    carry = next + isBelow(third, sum);
    sum = b + carry;
    next = isBelow(sum, b);
    second += sum;
    carry = next + isBelow(second, sum);
    high += a + carry;
  }

  private static int isBelow(long a, long b) {
    return Long.compareUnsigned(a, b) < 0 ? 1 : 0;
  }

  /// Returns the digest of the RRsets added so far.
  public ZoneDigest digest() {
    return new ZoneDigest(high, second, third, low);
  }

  private static MessageDigest lookUpSha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the Java runtime does not provide SHA-256", e);
    }
  }
}
