package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.vault.ObjectName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/// Draws damage to the stored objects of a cluster.
record ModelDamage(Random random, ModelClock clock) {
  private static final List<Form> FORMS = List.of(Form.values());
  private static final List<String> KINDS =
      List.of("points/0", "points/", "journal/", "keys/", "objects/");

  /// The headers of an object decide how the rest is parsed, so half of the damage is there.
  private static final int HEADER_BYTES = 64;

  private enum Form {
    MISSING,
    TRUNCATED,
    EMPTIED,
    FLIPPED,
    /// Flipped without a change of the modification time.
    DECAYED
  }

  /// Damages one object in a vault, and sometimes all its other copies too.
  ///
  /// @return a description
  String apply(ModelVault vault) throws IOException {
    String kind = KINDS.get(random.nextInt(KINDS.size()));
    var names = new ArrayList<>(vault.intactObjects());
    names.removeIf(name -> !name.text().startsWith(kind));
    if (names.isEmpty()) {
      return "no damage";
    }
    var name = random.nextInt(3) == 0 ? names.getLast() : names.get(random.nextInt(names.size()));
    var description = new StringBuilder(name.text());
    for (var copy : random.nextInt(3) == 0 ? vault.cluster.vaults : List.of(vault)) {
      if (copy.intactObjects().contains(name)) {
        description.append(", ").append(apply(copy, name)).append(" in ").append(copy);
      }
    }
    return description.toString();
  }

  private String apply(ModelVault vault, ObjectName name) throws IOException {
    var store = vault.store;
    String key = vault.prefix() + name;
    byte[] bytes = Objects.requireNonNull(vault.cluster.originals.get(name)).toByteArray();
    int offset =
        random.nextInt(random.nextBoolean() ? bytes.length : Math.min(bytes.length, HEADER_BYTES));
    int bit = random.nextInt(Byte.SIZE);
    var form = FORMS.get(random.nextInt(FORMS.size()));
    switch (form) {
      case MISSING -> store.remove(key);
      case TRUNCATED -> store.write(key, Arrays.copyOf(bytes, offset), clock.instant());
      case EMPTIED -> store.write(key, new byte[0], clock.instant());
      case FLIPPED, DECAYED -> {
        bytes[offset] ^= (byte) (1 << bit);
        store.write(key, bytes, form == Form.DECAYED ? store.modified(key) : clock.instant());
      }
    }
    return "%s (byte %d, bit %d)".formatted(form, offset, bit);
  }
}
