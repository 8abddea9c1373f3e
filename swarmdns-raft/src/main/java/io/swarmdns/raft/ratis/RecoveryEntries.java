package io.swarmdns.raft.ratis;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Appends the entries of a recovery to a closed log. The entries get a new term, because a
/// surviving non-voting member may have other entries at the same indexes.
final class RecoveryEntries {
  /// The client ID that marks the last entry of a recovery.
  private static final ByteString LAST = ClientId.valueOf(new UUID(0, 1)).toByteString();

  private RecoveryEntries() {}

  /// Whether the log ends with the entries of a recovery, and no election has followed.
  static boolean arePresent(LogDirectory directory) throws IOException {
    var segments = SegmentFile.all(directory.current());
    if (segments.isEmpty()) {
      return false;
    }
    var isMarked = new AtomicBoolean();
    var content =
        segments
            .getLast()
            .read(
                entry -> isMarked.set(entry.getStateMachineLogEntry().getClientId().equals(LAST)));
    return isMarked.get() && content.lastTerm() == MetaFile.term(directory.meta());
  }

  /// @param found the result of validating the log
  static void append(LogDirectory directory, LogValidator.Result found, List<byte[]> entries)
      throws IOException {
    if (entries.isEmpty()) {
      return;
    }
    long stored = Math.max(MetaFile.term(directory.meta()), MetaFile.term(directory.hardState()));
    long term = Math.max(found.lastTerm(), stored) + 1;
    MetaFile.write(directory.meta(), term);
    long lastIndex = found.lastIndex() + entries.size();
    long index = found.lastIndex();
    for (byte[] data : entries) {
      index++;
      var content =
          StateMachineLogEntryProto.newBuilder()
              .setClientId(index == lastIndex ? LAST : ClientId.randomId().toByteString())
              .setCallId(index)
              .setLogData(ByteString.copyFrom(data));
      var entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
      appendSegment(directory, entry.setStateMachineLogEntry(content).build());
    }
  }

  /// Writes each entry to its own segment, so that no segment exceeds the size limit.
  private static void appendSegment(LogDirectory directory, LogEntryProto entry)
      throws IOException {
    for (var earlier : SegmentFile.all(directory.current())) {
      earlier.finish();
    }
    try (var segment = new SegmentFileWriter(directory.current(), entry.getIndex())) {
      segment.append(entry);
      segment.sync();
    }
  }
}
