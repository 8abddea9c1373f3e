package io.swarmdns.cluster.backup.journal;

import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.node.ClusterContext;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Writes segments of a group's journal to this node's vault. Not thread-safe.
final class JournalSegmentWriter {
  private final ClusterContext context;
  private final GroupContext group;
  private final GroupJournal.Context tools;

  /// The name of the segment for which the last write failed, or null.
  private @Nullable ObjectName unfinished;

  JournalSegmentWriter(ClusterContext context, GroupContext group, GroupJournal.Context tools) {
    this.context = context;
    this.group = group;
    this.tools = tools;
  }

  /// Writes a segment.
  ///
  /// @return the segment, or empty if this node has no signing key; such a node leads only briefly
  Optional<JournalSegment> write(JournalSession session, CommittedEdits edits) throws IOException {
    var signer = BackupSigners.of(context.trust().identity());
    if (signer.isEmpty()) {
      return Optional.empty();
    }
    var epoch = tools.epochs().currentEpoch(context.state().settings(), signer.get());
    var header =
        edits
            .header(
                session.positionAt(edits.after()),
                group.state().lineage(),
                session.point().getPosition())
            .setGroup(group.number())
            .setTerm(session.term())
            .build();
    var name = Journal.name(header);
    if (name.equals(unfinished)) {
      tools.vault().delete(name); // left by a failed write, and never copied
    }
    unfinished = name;
    Journal.add(tools.vault(), epoch, header, edits.entries(), signer.get(), context.random());
    unfinished = null;
    long bytes = tools.vault().size(name);
    tools.bytes().add(bytes);
    return Optional.of(new JournalSegment(name, ObjectName.ofKey(epoch.id()), edits, bytes));
  }
}
