package io.swarmdns.cluster.node;

import com.google.protobuf.TextFormat;
import io.swarmdns.gossip.identity.PrivateFiles;
import io.swarmdns.proto.RecoveryRecord;
import io.swarmdns.proto.RecoveryState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Stores the recoveries that led to this node's log, and the node's fence. They are kept outside
/// the log, because they decide with which nodes the log may communicate. Thread-safe.
final class RecoveryFile {
  private final Path file;
  private volatile RecoveryState state;
  private RecoveryState stored;

  RecoveryFile(ClusterFiles files) throws IOException {
    file = files.identity().path().resolve("recoveries");
    var content = RecoveryState.newBuilder();
    try {
      if (Files.exists(file)) {
        TextFormat.Parser.newBuilder()
            .setAllowUnknownFields(true)
            .build()
            .merge(Files.readString(file, StandardCharsets.ISO_8859_1), content);
      }
    } catch (TextFormat.ParseException e) {
      throw new IOException(
          file + " is damaged: restore it from a copy, or join the cluster again", e);
    }
    stored = content.build();
    state = stored;
  }

  RecoveryState state() {
    return state;
  }

  /// Returns the last recovery, or a record with an empty ID if there was none.
  RecoveryRecord last() {
    var all = state.getRecoveriesList();
    return all.isEmpty() ? RecoveryRecord.getDefaultInstance() : all.getLast();
  }

  void requireComplete() throws IOException {
    if (state.getIncomplete()) {
      throw new IOException(
          "cannot start, because swarmdnsd recover was interrupted: run it again");
    }
  }

  /// Returns whether a recovery has taken this log out of use.
  boolean suspends(LogLocation log, String peerId) {
    var now = state;
    return now.hasFence()
        || (log.group() == 0
            ? now.getObsoletePeerId().equals(peerId)
            : log.founding() < now.getFoundingsOrDefault(log.group(), 0));
  }

  /// Sets the fence, which takes effect even if it cannot be stored.
  synchronized void fence(RecoveryState.Fence.Builder fence) throws IOException {
    state = state.toBuilder().setFence(fence).build();
    write(state.toBuilder());
  }

  synchronized void write(RecoveryState.Builder content) throws IOException {
    var next = content.build();
    if (!next.equals(stored)) {
      PrivateFiles.write(file, TextFormat.printer().printToString(next));
    }
    stored = next;
    state = next;
  }
}
