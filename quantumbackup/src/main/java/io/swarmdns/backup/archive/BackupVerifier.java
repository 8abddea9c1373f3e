package io.swarmdns.backup.archive;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.Plural;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// Reads every backup in some vaults with a recipient's key, for `swarmctl backup verify`. Of the
/// objects that were encrypted for other recipients, only the presence, the signatures and the
/// hashes are verified. Not thread-safe.
public final class BackupVerifier {
  private static final int OBJECT_BYTES_MAX = Integer.MAX_VALUE - 9;

  private final Consumer<Result> results;
  private final Set<String> problems = new LinkedHashSet<>();
  private final List<String> notices = new ArrayList<>();
  private boolean hasFault;
  private int decrypted;
  private int undecryptedBackups;
  private int undecryptedSegments;
  private int fileBackups;

  /// The content of a backup that was decrypted.
  ///
  /// @param bytes the uncompressed size
  public record Content(long zones, long bytes) {}

  /// The result for one backup of a placement group.
  ///
  /// @param content empty if the backup was not decrypted
  /// @param fault empty if the backup and its journal are intact
  /// @param editsMillis the time of the last journal entry after this backup; 0 if there is no such
  ///   entry, or if the placement group has a newer backup
  public record Result(
      BackupPoint point, Optional<Content> content, Optional<String> fault, long editsMillis) {}

  /// @param problems the failures that are not the fault of a [Result]
  /// @param notices remarks that are no failures
  public record Report(boolean isGood, List<String> problems, List<String> notices) {}

  @FunctionalInterface
  private interface Opener {
    ArchiveReader open() throws IOException;
  }

  private BackupVerifier(Consumer<Result> results) {
    this.results = results;
  }

  /// Verifies the backups of all trusted clusters.
  ///
  /// @param results receives the result for each backup of a placement group
  /// @throws IOException if no cluster is trusted, or a vault cannot be listed
  public static Report verify(SavedClusters clusters, Consumer<Result> results) throws IOException {
    var verifier = new BackupVerifier(results);
    for (var cluster : clusters.trusted()) {
      verifier.verifyGroups(cluster);
      verifier.verifyKeysAndFiles(cluster);
    }
    verifier.problems.addAll(clusters.damage());
    verifier.notices.addAll(clusters.unprovenHeirs());
    verifier.notices.addAll(clusters.notices());
    return verifier.report();
  }

  private Report report() {
    if (fileBackups > 0) {
      notices.add("also verified " + Plural.of(fileBackups, "backup") + " of the nodes' files");
    }
    if (undecryptedBackups + undecryptedSegments > 0) {
      notices.add(
          "this key cannot decrypt %s and %s, so only their signatures and hashes were verified"
              .formatted(
                  Plural.of(undecryptedBackups, "backup"),
                  Plural.of(undecryptedSegments, "journal segment")));
    }
    if (decrypted == 0 && undecryptedBackups > 0) {
      problems.add(
          "this key decrypts none of the backups, because they were encrypted for other recipients");
    }
    return new Report(!hasFault && problems.isEmpty(), List.copyOf(problems), List.copyOf(notices));
  }

  private void verifyGroups(SavedClusters.Cluster cluster) throws IOException {
    var vault = cluster.vault();
    var signer = cluster.identity().signer();
    var keys = EpochKeys.of(vault, cluster.identity());
    var refused = new ArrayList<String>();
    var points = Points.signedBy(signer, vault, refused);
    var histories = GroupHistory.read(vault, signer, List.of(), refused);
    problems.addAll(refused);
    histories.values().forEach(history -> notices.addAll(history.warnings()));
    verifySegments(vault, signer, keys, histories.keySet());
    var absent = new TreeSet<Integer>();
    for (var point : points) {
      absent.addAll(point.getGroupsList());
      var result = verify(vault, point, () -> Points.open(vault, point, keys));
      var history = histories.get(point.getGroup());
      if (history != null && history.points().indexOf(point) == 0) {
        result = withJournal(result, history, keys);
      }
      hasFault |= result.fault.isPresent();
      results.accept(result);
    }
    absent.removeAll(histories.keySet());
    if (points.isEmpty()) {
      problems.add("cluster " + cluster.id() + " has no intact restore point in these vaults");
    } else if (!absent.isEmpty()) {
      notices.add(
          "these vaults contain no backups of placement groups "
              + absent
              + "; check other nodes or vaults");
    }
  }

  private Result verify(Vault vault, BackupPoint point, Opener opener) {
    try {
      return new Result(point, read(vault, point, opener), Optional.empty(), 0);
    } catch (IOException e) {
      return new Result(point, Optional.empty(), Optional.of(ExceptionText.of(e)), 0);
    }
  }

  private Optional<Content> read(Vault vault, BackupPoint point, Opener opener) throws IOException {
    try (var archive = opener.open()) {
      long bytes = archive.openAll().transferTo(OutputStream.nullOutputStream());
      if (bytes != archive.size()) {
        throw new IOException("too short");
      }
      decrypted++;
      long zones =
          archive.streams().stream().filter(stream -> stream.getName().startsWith("zone ")).count();
      return Optional.of(new Content(zones, bytes));
    } catch (OtherRecipientsException _) {
      var objects = new ArrayList<>(point.getPacksList());
      objects.add(point.getContents());
      for (var object : objects) {
        var _ = vault.read(ObjectName.of(object), OBJECT_BYTES_MAX); // The vault checks the hash.
      }
      undecryptedBackups++;
      return Optional.empty();
    }
  }

  /// Verifies every segment, including the redundant ones and those of other branches.
  private void verifySegments(Vault vault, SignerKeys signer, EpochKeys keys, Set<Integer> groups)
      throws IOException {
    var all = new JournalReader(vault, vault.list(ObjectName.JOURNALS), signer);
    for (var name : all.segments()) {
      try {
        var segment = all.verify(name);
        if (segment.isEmpty()) {
          continue;
        }
        if (!groups.contains(segment.get().getGroup())) {
          problems.add(
              "placement group " + name.owner() + " has a journal, but no intact restore point");
        }
        var _ = Journal.decrypt(segment.get(), keys);
      } catch (OtherRecipientsException _) {
        undecryptedSegments++;
      } catch (IOException e) {
        problems.add(name + ": " + ExceptionText.of(e));
      }
    }
  }

  /// Follows the journal from a group's newest backup to its end.
  private Result withJournal(Result backup, GroupHistory history, EpochKeys keys)
      throws IOException {
    var last = new AtomicReference<>(JournalEntry.getDefaultInstance());
    var refused = new ArrayList<String>();
    var journal = history.journal();
    long reached = journal.follow(backup.point, keys, last::set, refused);
    problems.addAll(refused);
    var fault = backup.fault;
    long millis = last.get().getTimeMillis();
    if (journal.newestIndex(reached) > reached) {
      fault = fault.or(() -> Optional.of("later edits are missing"));
    } else if (reached > Math.max(backup.point.getIndex(), last.get().getIndex())) {
      millis = Math.max(millis, history.branch().tip().getTimeMillis());
    }
    return new Result(backup.point, backup.content, fault, millis);
  }

  private void verifyKeysAndFiles(SavedClusters.Cluster cluster) throws IOException {
    var vault = cluster.vault();
    var signer = cluster.identity().signer();
    for (var name : vault.list(StoredKey.PREFIX)) {
      try {
        byte[] bytes = vault.read(name, ObjectName.POINT_BYTES_MAX);
        if (!ObjectOwner.isForeign(name, bytes, signer)) {
          var _ = Epoch.check(name, bytes, signer);
        }
      } catch (IOException | IllegalArgumentException e) {
        problems.add(name + ": " + ExceptionText.of(e));
      }
    }
    for (var name : vault.list(ObjectName.POINTS).stream().filter(ObjectName::isOfFiles).toList()) {
      try {
        var point = FilePoints.read(vault, name, signer);
        if (point.isPresent()) {
          var _ =
              read(
                  vault,
                  point.get(),
                  () -> FilePoints.open(vault, point.get(), cluster.identity()));
          fileBackups++;
        }
      } catch (IOException e) {
        problems.add(name + ": " + ExceptionText.of(e));
      }
    }
  }
}
