package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.SpoolFile;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Buffers a zone's canonical stream for submission to a leader. A small zone is buffered in
/// memory, and a larger zone in a spool file.
final class SpooledZone implements AutoCloseable {

  private final ByteArrayOutputStream small = new ByteArrayOutputStream();
  private @Nullable SpoolFile large;

  /// The zone version, kept so that the leader need not rebuild it from the stream if this node is
  /// the leader. Empty if the version has an overlay of edits, because such a version is tied to
  /// its zone store.
  private final Optional<ZoneVersion> built;

  private SpooledZone(ZoneVersion version) {
    built = Optional.of(version).filter(zone -> !zone.isEdited());
  }

  /// Serializes a zone version.
  ///
  /// @param version the version, on which the caller must hold a lease until this object is closed
  static SpooledZone of(ZoneVersion version, GroupContents state) throws IOException {
    var stream = new SpooledZone(version);
    try {
      CanonicalZoneWriter.write(version, stream.new Output(state));
      return stream;
    } catch (IOException | RuntimeException e) {
      stream.close();
      throw e;
    }
  }

  private final class Output extends OutputStream {
    private final GroupContents state;

    Output(GroupContents state) {
      this.state = state;
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
      var file = large;
      if (file == null && small.size() + length <= state.thresholds().inlineBytes()) {
        small.write(from, offset, length);
        return;
      }
      if (file == null) {
        file = SpoolFile.in(state.uploadDirectory());
        large = file;
        file.append(ByteString.copyFrom(small.toByteArray()));
        small.reset();
      }
      file.append(UnsafeByteOperations.unsafeWrap(from, offset, length));
    }
  }

  /// Whether the zone is small enough to be sent inline with its edit.
  boolean isSmall() {
    return large == null;
  }

  long bytes() {
    var file = large;
    return file == null ? small.size() : file.bytes();
  }

  /// Sends the zone to the leader, and blocks until the outcome is known.
  ///
  /// @param edit a request that creates or replaces one zone, without the zone's content
  EditOutcome submit(SubmitRequest.Builder edit, LeaderClient leader) throws InterruptedException {
    var file = large;
    return file == null
        ? Submissions.await(
            leader.submit(edit.setStream(ByteString.copyFrom(small.toByteArray())).build()))
        : Submissions.awaitUpload(leader.upload(edit.build(), file, built));
  }

  @Override
  public void close() {
    var file = large;
    if (file != null) {
      file.close();
    }
  }
}
