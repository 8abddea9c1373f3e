package io.swarmdns.backup.vault;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.StoredObject;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The name of an object in a vault, which is also its relative path: `objects/HASH`, `keys/EPOCH`,
/// `points/GROUP/SEQUENCE`, `points/files-NODE/SEQUENCE` or
/// `journal/GROUP/TERM/AFTER-LAST[-SPAN-TIME]`. No other form is accepted, so an untrusted name
/// cannot refer to a path outside the vault.
public record ObjectName(String text) implements Comparable<ObjectName> {
  /// The size limit of a restore point.
  public static final int POINT_BYTES_MAX = 16 << 20;

  /// The size limit of any object.
  public static final int OBJECT_BYTES_MAX = 1 << 30;

  private static final Pattern VALID =
      Pattern.compile(
          "objects/[0-9a-f]{64}|keys/[0-9a-f]{32}|points/([0-9]{1,3}|files-[a-z0-9-]{1,63})/[0-9]{12}"
              + "|journal/[0-9]{1,3}/[0-9]{12}/[0-9]{15}-[0-9]{15}(-[0-9a-f]{16}-[0-9]{15})?");
  private static final Pattern START =
      Pattern.compile("|(objects|keys|points|journal)/[0-9a-z/-]*");
  static final String OBJECTS = "objects/";
  static final String KEYS = "keys/";
  public static final String POINTS = "points/";
  public static final String JOURNALS = "journal/";

  /// The prefixes of all names. An object refers only to later kinds, which are stored first, so a
  /// listing in this order never has a reference without its target.
  static final List<String> KINDS = List.of(JOURNALS, POINTS, KEYS, OBJECTS);

  private static final String FILES = "files-";
  private static final long SEQUENCE_MAX = 999_999_999_999L;

  public ObjectName {
    if (!VALID.matcher(text).matches()) {
      throw new IllegalArgumentException("invalid backup object name: " + text);
    }
  }

  /// Parses an object name. The result is empty if the text is not a valid name.
  public static Optional<ObjectName> parse(String text) {
    return VALID.matcher(text).matches() ? Optional.of(new ObjectName(text)) : Optional.empty();
  }

  /// Returns whether the text is acceptable as a name prefix. An accepted prefix cannot refer to a
  /// path outside the vault.
  public static boolean canStart(String text) {
    return START.matcher(text).matches();
  }

  /// Returns the name of an object that is identified by the SHA-256 hash of its content.
  public static ObjectName of(StoredObject object) {
    return ofHash(object.getHash());
  }

  static ObjectName ofHash(ByteString sha256) {
    return new ObjectName(OBJECTS + HexFormat.of().formatHex(sha256.toByteArray()));
  }

  /// Returns the name of the object that contains an epoch's wrapped keys.
  public static ObjectName ofKey(ByteString epoch) {
    return new ObjectName(KEYS + HexFormat.of().formatHex(epoch.toByteArray()));
  }

  /// Returns the name of a placement group's restore point.
  ///
  /// @param sequence the creation time in seconds since 1970; at least 1
  public static ObjectName ofPoint(int group, long sequence) {
    if (sequence < 1 || sequence > SEQUENCE_MAX) {
      throw new IllegalArgumentException("restore point number out of range: " + sequence);
    }
    return new ObjectName(POINTS + group + String.format("/%012d", sequence));
  }

  /// Returns the name of a restore point of a node's own files.
  ///
  /// @param sequence the creation time in seconds since 1970
  public static ObjectName ofFiles(String node, long sequence) {
    return new ObjectName(files(node) + String.format("%012d", sequence));
  }

  /// Returns the name prefix of the restore points of a node's files.
  public static String files(String node) {
    return POINTS + FILES + node + "/";
  }

  /// Returns whether this is the name of a restore point of a node's files.
  public boolean isOfFiles() {
    return text.startsWith(POINTS + FILES);
  }

  /// Returns the name prefix of a placement group's restore points.
  public static String points(int group) {
    return POINTS + group + "/";
  }

  /// Returns the name of a placement group's journal segment.
  ///
  /// @param term the term of the leader that saved the segment
  /// @param after the log index just before the segment's first index
  public static ObjectName ofJournal(int group, long term, long after, long last) {
    return new ObjectName(journal(group) + String.format("%012d/%015d-%015d", term, after, last));
  }

  /// Returns the name of a journal segment that ends at a position. Segments of different histories
  /// get different names.
  public static ObjectName ofJournal(int group, long term, long after, HistoryPosition last) {
    var unlinked = ofJournal(group, term, after, last.getIndex());
    return last.getSpan() == 0
        ? unlinked
        : new ObjectName(
            unlinked + String.format("-%016x-%015d", last.getSpan(), last.getTimeMillis()));
  }

  /// Returns the position at which this journal segment ends. The name of an unlinked segment
  /// provides only the index.
  public HistoryPosition position() {
    String[] fields = text.substring(text.lastIndexOf('/') + 1).split("-", -1);
    var position = HistoryPosition.newBuilder().setIndex(Long.parseLong(fields[1]));
    if (fields.length > 2) {
      position
          .setSpan(HexFormat.fromHexDigitsToLong(fields[2]))
          .setTimeMillis(Long.parseLong(fields[3]));
    }
    return position.build();
  }

  /// Returns the name prefix of a placement group's journal segments.
  public static String journal(int group) {
    return JOURNALS + group + "/";
  }

  /// The log indexes that a journal segment covers: those above `after`, up to and including
  /// `last`.
  public record Span(long after, long last) {}

  /// Returns the log indexes that this journal segment covers. The result is empty for other
  /// objects.
  public Optional<Span> span() {
    if (!text.startsWith(JOURNALS)) {
      return Optional.empty();
    }
    String[] ends = text.substring(text.lastIndexOf('/') + 1).split("-", -1);
    return Optional.of(new Span(Long.parseLong(ends[0]), Long.parseLong(ends[1])));
  }

  /// Returns the SHA-256 hash that the object's content must have. The result is empty if the name
  /// contains no hash.
  public Optional<String> hash() {
    return text.startsWith(OBJECTS)
        ? Optional.of(text.substring(OBJECTS.length()))
        : Optional.empty();
  }

  /// Verifies an object's content against the hash in this name, if the name contains one.
  ///
  /// @throws IOException if the hash does not match
  public void check(byte[] bytes) throws IOException {
    var expected = hash();
    if (expected.isPresent()
        && !expected.get().equals(HexFormat.of().formatHex(sha256().digest(bytes)))) {
      throw new DamagedObjectException(this);
    }
  }

  /// Returns a new digest for computing object hashes.
  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // the JDK always provides this algorithm
    }
  }

  /// Returns a restore point's number, which is its creation time in seconds since 1970, unless an
  /// earlier restore point has a higher number.
  public long sequence() {
    return Long.parseLong(text.substring(text.lastIndexOf('/') + 1));
  }

  /// Returns the owner of a restore point or journal segment: a placement group's number, or
  /// `files-NODE`.
  public String owner() {
    return text.split("/", -1)[1];
  }

  /// Returns the name prefix of all restore points that have the same owner as this one.
  public String siblings() {
    return text.substring(0, text.lastIndexOf('/') + 1);
  }

  public boolean isPoint() {
    return text.startsWith(POINTS);
  }

  @Override
  public int compareTo(ObjectName other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
