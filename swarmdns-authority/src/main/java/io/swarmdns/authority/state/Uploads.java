package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.UploadPart;
import io.swarmdns.system.ExceptionText;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Collects the parts of large zones that have arrived through the replicated log and are not
/// visible yet. The parts are stored on disk because they might not fit into the heap. After a
/// restart, the log replays them.
///
/// The handling of a part must depend only on the log entries, so that every node reaches the same
/// state. A node that cannot write or read a part must therefore not skip the part. Instead, an
/// exception stops the node's log, which is then reopened and replays the same entry. Modified only
/// by the thread that applies log entries; thread-safe.
final class Uploads {
  /// The maximum total size of all parts. The limit must be the same on every node, including nodes
  /// that run other versions.
  static final long BYTES_MAX = 2L << 30;

  /// An unfinished upload is discarded this long after its newest part, measured by the timestamps
  /// of log entries. No snapshot is taken while any parts are kept, so without this limit the log
  /// would grow forever if a sender failed.
  static final long RETENTION_MILLIS = 600_000;

  private final Map<ByteString, Upload> uploads = new HashMap<>();
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));
  private long bytes;

  /// The parts of one zone that have arrived so far.
  private static final class Upload {
    final SpoolFile file;
    int parts;
    long newestMillis;

    Upload(SpoolFile file, long newestMillis) {
      this.file = file;
      this.newestMillis = newestMillis;
    }
  }

  /// Sets the directory for new uploads. The default is the system's temporary directory.
  synchronized void setDirectory(Path place) {
    directory = place;
  }

  /// The directory in which upload parts are stored.
  synchronized Path directory() {
    return directory;
  }

  /// Discards uploads that have received no part within the retention period. Called with the
  /// timestamp of each log entry before the entry is applied, so that all nodes discard an upload
  /// at the same entry.
  synchronized void expire(long nowMillis) {
    if (uploads.isEmpty()) {
      return;
    }
    for (var upload : List.copyOf(uploads.entrySet())) {
      if (upload.getValue().newestMillis < nowMillis - RETENTION_MILLIS) {
        forget(upload.getKey());
      }
    }
  }

  /// Restarts the retention of uploads that are dated in the future.
  synchronized void limitTimes(long nowMillis) {
    for (var upload : uploads.values()) {
      upload.newestMillis = Math.min(upload.newestMillis, nowMillis);
    }
  }

  /// Stores one part of an upload, or discards the upload if the part is marked as abandoning it.
  /// The upload is also discarded if the part is out of order or exceeds the size limit. A
  /// changeset that refers to a discarded upload is rejected.
  ///
  /// @param timeMillis the timestamp of the part's log entry
  /// @throws UncheckedIOException if the part cannot be written; the call can be retried
  synchronized void append(UploadPart part, long timeMillis) {
    var id = part.getUploadId();
    if (part.getAbandoned()) {
      forget(id);
      return;
    }
    try {
      if (part.getNumber() == 0) {
        forget(id); // a new leader or a retry restarts the upload
        uploads.put(id, new Upload(SpoolFile.in(directory), timeMillis));
      }
      var upload = uploads.get(id);
      if (upload == null
          || upload.parts != part.getNumber()
          || bytes + part.getBytes().size() > BYTES_MAX) {
        forget(id);
        return;
      }
      upload.file.append(part.getBytes());
      upload.parts++;
      upload.newestMillis = timeMillis;
      bytes += part.getBytes().size();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot store a part of a large zone in " + directory + ": " + ExceptionText.of(e), e);
    }
  }

  /// Opens the data of an upload. The data remains available until [#forget] is called. A disk
  /// failure during reading throws [UncheckedIOException], so that callers can distinguish disk
  /// failures from invalid content.
  synchronized Optional<InputStream> open(ByteString id) {
    return Optional.ofNullable(uploads.get(id)).map(upload -> new Parts(upload.file.open()));
  }

  private static final class Parts extends FilterInputStream {
    Parts(InputStream in) {
      super(in);
    }

    @Override
    public int read() {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int offset, int length) {
      try {
        return in.read(to, offset, length);
      } catch (IOException e) {
        throw new UncheckedIOException(
            "cannot read the stored parts of a large zone: " + ExceptionText.of(e), e);
      }
    }
  }

  /// The number of bytes of an upload that have arrived.
  synchronized long bytes(ByteString id) {
    var upload = uploads.get(id);
    return upload == null ? 0 : upload.file.bytes();
  }

  /// The IDs of the uploads that are in progress or were interrupted.
  synchronized Set<ByteString> ids() {
    return Set.copyOf(uploads.keySet());
  }

  synchronized void forget(ByteString id) {
    var gone = uploads.remove(id);
    if (gone != null) {
      bytes -= gone.file.bytes();
      gone.file.close();
    }
  }

  synchronized void clear() {
    ids().forEach(this::forget);
  }

  /// Whether no upload is in progress.
  synchronized boolean isEmpty() {
    return uploads.isEmpty();
  }
}
