package io.swarmdns.zone.steer;

import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/// Interns the parts of large steering plans. A part is a list of rules or of pools, preceded by
/// its SHA-256 hash as an ID.
///
/// A zone stores each part once, and its names refer to the ID. Every holder of a part keeps the
/// interned array, so a reference can be resolved for as long as its zone is in memory, and all
/// zones share one copy. Thread-safe.
public final class PlanParts {
  static final int ID_BYTES = 32;

  /// Keeps the key of a part's entry in [#BY_ID] reachable. Arrays are compared by identity.
  @SuppressWarnings("ArrayAsKeyOfSetOrMap")
  private static final Map<byte[], ByteBuffer> IDS = new WeakHashMap<>();

  private static final Map<ByteBuffer, WeakReference<byte[]>> BY_ID = new WeakHashMap<>();
  private static final Map<ByteBuffer, WeakReference<RuleList>> DECODED = new WeakHashMap<>();

  private PlanParts() {}

  static byte[] of(byte[] content) {
    return intern(
        ByteBuffer.allocate(ID_BYTES + content.length)
            .put(PlanCodec.sha256(content))
            .put(content)
            .array());
  }

  public static ByteBuffer id(byte[] part) {
    return ByteBuffer.wrap(Arrays.copyOf(part, ID_BYTES));
  }

  static byte[] content(byte[] part) {
    return Arrays.copyOfRange(part, ID_BYTES, part.length);
  }

  /// Returns the shared array with this content.
  ///
  /// @throws IllegalArgumentException if the part does not match its ID
  public static synchronized byte[] intern(byte[] part) {
    var id = id(part);
    byte[] known = find(BY_ID, id);
    if (known != null && Arrays.equals(known, part)) {
      return known;
    }
    if (part.length < ID_BYTES || !id.equals(ByteBuffer.wrap(PlanCodec.sha256(content(part))))) {
      throw new IllegalArgumentException("a part of a steering plan does not match its hash");
    }
    IDS.put(part, id);
    BY_ID.remove(id); // `put` would keep the old key, to which nothing refers.
    BY_ID.put(id, new WeakReference<>(part));
    return part;
  }

  /// @throws IllegalArgumentException if nothing holds the part
  public static synchronized byte[] get(ByteBuffer id) {
    byte[] part = find(BY_ID, id);
    if (part == null) {
      throw new IllegalArgumentException("a part of a stored steering plan is missing");
    }
    return part;
  }

  static synchronized RuleList rules(ByteBuffer id) {
    byte[] part = get(id);
    var rules = find(DECODED, id);
    if (rules == null) {
      rules = PlanCodec.decodeRules(content(part));
      DECODED.put(Objects.requireNonNull(IDS.get(part)), new WeakReference<>(rules));
    }
    return rules;
  }

  private static <T> @Nullable T find(Map<ByteBuffer, WeakReference<T>> map, ByteBuffer id) {
    var reference = map.get(id);
    return reference == null ? null : reference.get();
  }
}
