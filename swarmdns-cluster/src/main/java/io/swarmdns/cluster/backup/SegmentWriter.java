package io.swarmdns.cluster.backup;

import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.cluster.node.SwarmParts;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Makes segments of a group's journal, in this node's vault. Not thread-safe.
final class SegmentWriter {
  private final SwarmParts parts;
  private final int group;
  private final GroupJournal.Tools tools;

  /// What was not finished.
  private @Nullable ObjectName begun;

  SegmentWriter(SwarmParts parts, int group, GroupJournal.Tools tools) {
    this.parts = parts;
    this.group = group;
    this.tools = tools;
  }

  /// Makes one.
  ///
  /// @param term of this node's leadership
  /// @return empty when this node has no key to sign with: then it leads for a moment only
  Optional<SavedSegment> write(long term, CommittedEdits edits) throws IOException {
    var signer = BackupSigners.of(parts.trust().identity());
    if (signer.isEmpty()) {
      return Optional.empty();
    }
    var epoch = tools.epochs().now(parts.state().settings(), signer.get());
    var range = new Journal.Range(group, term, edits.after(), edits.last());
    var name = ObjectName.ofJournal(group, term, range.after(), range.last());
    if (name.equals(begun)) {
      tools.vault().delete(name); // that failed at its very end, and was given to nobody
    }
    begun = name;
    Journal.add(tools.vault(), epoch, range, edits.entries(), signer.get(), parts.random());
    begun = null;
    long bytes = tools.vault().size(name);
    tools.bytes().add(bytes);
    return Optional.of(new SavedSegment(name, ObjectName.ofKey(epoch.id()), edits, bytes));
  }
}
