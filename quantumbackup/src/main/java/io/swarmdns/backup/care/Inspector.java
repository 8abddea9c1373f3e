package io.swarmdns.backup.care;

import io.swarmdns.backup.vault.ListedObject;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.security.DigestOutputStream;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Lists a vault and verifies its objects, without changing anything. It remembers each verdict for
/// as long as the listing shows the same attributes. Not thread-safe.
final class Inspector {
  private static final int BUFFER_BYTES = 256 << 10;

  private final OwnVault vault;
  private final SignerKeys signer;
  private final Pace pace;
  private final Map<ObjectName, Known> known = new HashMap<>();

  private record Known(ListedObject attributes, Verdict verdict) {}

  Inspector(OwnVault vault, SignerKeys signer, Pace pace) {
    this.vault = vault;
    this.signer = signer;
    this.pace = pace;
  }

  /// Reads every object.
  Findings readAll() throws IOException, InterruptedException {
    var listed = vault.listAll();
    listed.keySet().forEach(this::suspect);
    return inspect(listed);
  }

  /// Reads only the objects that have changed or were unreadable, and new signed objects. New packs
  /// are compared with the sizes in their restore points.
  Findings readChanges() throws IOException, InterruptedException {
    return inspect(vault.listAll());
  }

  /// Makes the next inspection read an object.
  void suspect(ObjectName name) {
    known.put(
        name,
        new Known(new ListedObject(0, 0, ""), new Verdict.Unreadable("it was not read", false)));
  }

  private Findings inspect(NavigableMap<ObjectName, ListedObject> listed)
      throws InterruptedException {
    known.keySet().retainAll(listed.keySet());
    var sizes = new HashMap<ObjectName, Long>();
    var verdicts = new TreeMap<ObjectName, Verdict>();

    // The descending order visits the restore points before their packs.
    for (var object : listed.descendingMap().entrySet()) {
      var name = object.getKey();
      var attributes = object.getValue();
      var verdict = verdict(name, attributes, sizes.getOrDefault(name, attributes.size()));
      if (verdict.isPresent()) {
        known.put(name, new Known(attributes, verdict.get()));
        verdicts.put(name, verdict.get());

        if (verdict.get() instanceof Verdict.Point point) {
          sizes.putAll(point.sizes());
        }
      }
    }
    return new Findings(vault, signer, verdicts, listed);
  }

  /// Returns an empty result if the object was deleted after the listing.
  private Optional<Verdict> verdict(ObjectName name, ListedObject attributes, long expectedSize)
      throws InterruptedException {
    var last = known.get(name);
    boolean hasExpectedSize = attributes.size() == expectedSize;
    if (last == null && name.hash().isPresent() && hasExpectedSize && !attributes.isArchived()) {
      return Optional.of(new Verdict.Data());
    }
    if (last != null && last.attributes.equals(attributes)) {
      // A pack can be listed before the restore point that reveals its size.
      boolean isRefuted = last.verdict.isIntact() && !hasExpectedSize;
      if (!isRefuted && !(last.verdict instanceof Verdict.Unreadable)) {
        return Optional.of(last.verdict);
      }
    }
    try {
      return Optional.of(read(name, attributes.size()));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      var archived =
          attributes.isArchived()
              ? "it is in the storage class " + attributes.storageClass() + ": "
              : "";
      boolean isWithheld = attributes.isArchived() || e instanceof AccessDeniedException;
      return Optional.of(new Verdict.Unreadable(archived + ExceptionText.of(e), !isWithheld));
    }
  }

  private Verdict read(ObjectName name, long size) throws IOException, InterruptedException {
    if (name.hash().isPresent()) {
      var sha256 = ObjectName.sha256();
      copy(name, size, new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
      boolean isIntact = name.hash().get().equals(HexFormat.of().formatHex(sha256.digest()));
      return isIntact ? new Verdict.Data() : new Verdict.Damaged();
    }
    if (size > ObjectName.OBJECT_BYTES_MAX) {
      throw new IOException("its size of " + size + " bytes exceeds the limit");
    }
    var bytes = new ByteArrayOutputStream((int) size);
    copy(name, size, bytes);
    return Verdict.of(name, bytes.toByteArray(), signer);
  }

  /// @throws IOException if the content differs from the listed size, as in an interrupted download
  private void copy(ObjectName name, long size, OutputStream out)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[(int) Math.min(size + 1, BUFFER_BYTES)];
    long total = 0;
    try (var in = vault.open(name)) {
      int count;
      do {
        count = in.readNBytes(buffer, 0, buffer.length);
        out.write(buffer, 0, count);
        total += count;
        pace.take(count);
      } while (count == buffer.length && total <= size);
    }
    if (total != size) {
      throw new IOException("the vault lists " + size + " bytes, but returned " + total);
    }
  }
}
