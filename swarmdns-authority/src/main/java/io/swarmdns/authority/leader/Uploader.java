package io.swarmdns.authority.leader;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.edit.ZoneCompletion;
import io.swarmdns.authority.edit.ZoneEditRequest;
import io.swarmdns.authority.memory.MemoryAdmission;
import io.swarmdns.authority.memory.MemoryLimitException;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.SpoolFile;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.UploadPart;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/// Runs on the leader, and commits whole zones after their [ZoneCompletion]. A zone that is too
/// large for one log entry is appended in parts, followed by a changeset that makes the whole zone
/// visible atomically. Limits are checked before the first part is appended, because the other
/// nodes cannot reject data that is in the log.
public final class Uploader {
  /// The maximum size of a zone stream, about 50 million records. Every node accepts this size,
  /// including nodes that run the first release.
  static final long BYTES_MAX = 2L << 30;

  /// The number of copies of a zone that are temporarily on disk during an upload: the received
  /// file, the log entries, the collected parts and the next snapshot.
  static final int COPIES_ON_DISK = 4;

  /// The maximum size of an upload part. A log entry is copied several times during replication,
  /// and each copy must stay below half a G1 heap region, because G1 allocates whole regions for
  /// larger arrays. A region is 1 MiB if the heap is smaller than 4 GiB.
  static final int PART_BYTES = 240 << 10;

  /// The maximum number of parts of one upload that are in flight at a time.
  private static final int PARTS_MAX = 8;

  /// The maximum total size of concurrent uploads. A zone above this size is uploaded while no
  /// other upload runs. Each upload needs as much memory as serving the zone does, and temporarily
  /// twice as much.
  private static final int CONCURRENT_MIB = 512;

  /// A zone that needs this many times more memory than a log entry holds is not measured.
  private static final int IMAGE_FACTOR_MAX = 8;

  private final Editor editor;
  private final ChangesetParser parser;
  private final GroupState state;
  private final NameHash hasher;
  private final Executor workers;
  private final MemoryAdmission memory;
  private final SettingsBarrier barrier;
  private final Semaphore memoryPermits = new Semaphore(CONCURRENT_MIB, true);
  private final Map<ByteString, CompletableFuture<EditOutcome>> inFlight =
      new ConcurrentHashMap<>();

  /// Creates an uploader.
  ///
  /// @param state the state of the editor's placement group
  /// @param hasher the name hash of the zone store that serves the zones
  /// @param workers runs the uploads, each of which blocks its thread and can take minutes
  public Uploader(
      Editor editor,
      ChangesetParser parser,
      GroupState state,
      NameHash hasher,
      Executor workers,
      MemoryAdmission memory) {
    this.editor = editor;
    this.parser = parser;
    this.state = state;
    this.hasher = hasher;
    this.workers = workers;
    this.memory = memory;
    barrier = new SettingsBarrier(state);
  }

  SettingsBarrier barrier() {
    return barrier;
  }

  MemoryAdmission memory() {
    return memory;
  }

  /// The executor for blocking tasks.
  Executor workers() {
    return workers;
  }

  /// Creates a spool file for a zone that is being uploaded.
  SpoolFile newFile() throws IOException {
    return SpoolFile.in(state.uploadDirectory());
  }

  /// Returns a rejection if the zone exceeds the size limit or the leader's free disk space. Called
  /// before any part of the zone is appended to the log.
  ///
  /// @param bytes the size of the zone stream
  Optional<EditOutcome> rejection(long bytes) {
    if (bytes > BYTES_MAX) {
      return refused(
          Refused.Kind.TOO_LARGE,
          "the zone exceeds the replicated log's limit of "
              + mebibytes(BYTES_MAX)
              + " MiB per zone (about 50 million records)",
          "delegate some of its names to a separate zone");
    }
    var directory = state.uploadDirectory().toFile();
    if (directory.exists()) { // otherwise the first part creates it
      long free = directory.getUsableSpace();
      if (free < COPIES_ON_DISK * bytes) {
        return refused(
            Refused.Kind.DISK_FULL,
            "the zone temporarily needs "
                + mebibytes(COPIES_ON_DISK * bytes)
                + " MiB of disk space on each node, but the leader has only "
                + mebibytes(free)
                + " MiB free",
            "free up disk space on the leader");
      }
    }
    return Optional.empty();
  }

  private static int mebibytes(long bytes) {
    return Math.toIntExact((bytes + (1 << 20) - 1) >> 20);
  }

  private static Optional<EditOutcome> refused(Refused.Kind kind, String problem, String advice) {
    return Optional.of(EditOutcome.rejected(kind, problem, advice));
  }

  /// Uploads a zone. A retry of a request that is still in progress gets the same outcome.
  ///
  /// @param header a request that creates or replaces one zone, without the zone's content
  /// @param stream the zone's canonical stream, which must stay open until the outcome is known
  /// @param zone the same zone, if already built, which saves about half of the total time; the
  ///   caller must retain it until this method returns
  CompletableFuture<EditOutcome> upload(
      SubmitRequest header, SpoolFile stream, Optional<ZoneVersion> zone) {
    return start(header, Optional.of(stream), zone);
  }

  private CompletableFuture<EditOutcome> start(
      SubmitRequest header, Optional<SpoolFile> stream, Optional<ZoneVersion> zone) {
    var request = header.getChangeset().getRequestId();
    var outcome = new CompletableFuture<EditOutcome>();
    var before = inFlight.putIfAbsent(request, outcome);
    if (before != null) {
      return before;
    }
    zone.ifPresent(ZoneVersion::retain);
    var _ =
        CompletableFuture.supplyAsync(() -> uploadWithPermit(header, stream, zone), workers)
            .exceptionallyCompose(failure -> {
              abandon(request);
              return editor.reject(request, failure);
            })
            .whenComplete((result, failure) -> {
              zone.ifPresent(ZoneVersion::release);
              inFlight.remove(request);
              if (failure == null) {
                outcome.complete(result);
              } else {
                outcome.completeExceptionally(failure);
              }
            });
    return outcome;
  }

  /// Submits an edit that arrived in one request.
  CompletableFuture<EditOutcome> submit(SubmitRequest request) throws ChangesetRefused {
    boolean hasStream = !request.getStream().isEmpty();
    if (hasStream && !request.getBulk()) {
      return start(request, Optional.empty(), Optional.empty());
    }
    EditRequest edit;
    try {
      edit =
          hasStream
              ? parser.parseUpload(request, () -> zone(request.getStream().newInput()))
              : parser.parse(request);
    } catch (IOException e) {
      return CompletableFuture.completedFuture(unreadable(e));
    }
    var completion = new ZoneCompletion(state, request);
    if (edit.zones().size() > 1 || !(edit.zones().getFirst() instanceof ZoneEditRequest.FullZone)) {
      return editor.submit(completion.complete(edit));
    }
    // Bulk edits share a log entry only if they are submitted on the current thread.
    var received = retained(version(edit));
    try {
      if (!completion.isSlow(received)) {
        edit = completion.complete(edit);
        if ((hasStream && received.equals(version(edit))) || fitsInOneEntry(version(edit))) {
          return editor.submit(edit);
        }
      }
      edit.release();
      return start(request, Optional.empty(), Optional.of(received));
    } finally {
      received.release();
    }
  }

  private boolean fitsInOneEntry(ZoneVersion zone) {
    int bytesMax = state.thresholds().inlineBytes();
    if (zone.imageLength() + zone.notes().bytes() > (long) IMAGE_FACTOR_MAX * bytesMax) {
      return false;
    }
    try (var stream = ByteString.newOutput()) {
      CanonicalZoneWriter.write(zone, stream);
      return stream.size() <= bytesMax;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ZoneVersion version(EditRequest upload) {
    return ((ZoneEditRequest.FullZone) upload.zones().getFirst()).version();
  }

  private ZoneVersion zone(InputStream stream) throws IOException {
    return CanonicalZoneReader.read(stream, hasher, BYTES_MAX);
  }

  private static ZoneVersion retained(ZoneVersion zone) {
    zone.retain();
    return zone;
  }

  private static EditOutcome unreadable(IOException cause) {
    return new EditOutcome.Unknown(
        "the leader cannot read the uploaded zone: " + ExceptionText.of(cause));
  }

  private EditOutcome uploadWithPermit(
      SubmitRequest header, Optional<SpoolFile> stream, Optional<ZoneVersion> zone) {
    long bytes = stream.map(SpoolFile::bytes).orElse(0L);
    var rejection =
        stream.flatMap(_ ->
            rejection(bytes)
                .or(() ->
                    barrier
                        .await(header)
                        .join()
                        .filter(_ ->
                            editor.isLeader()
                                && !editor.isKnown(header.getChangeset().getRequestId()))));
    if (rejection.isPresent()) {
      return rejection.get();
    }
    // A zone that arrived in one request is small, and does not wait for large uploads.
    int taken = Math.min(mebibytes(bytes), CONCURRENT_MIB);
    if (taken > 0) {
      memoryPermits.acquireUninterruptibly(taken);
    }
    try {
      return editor.isLeader()
          ? uploadNow(header, stream, zone)
          : new EditOutcome.NotLeader(Optional.empty());
    } catch (MemoryLimitException e) {
      return new EditOutcome.Rejected(e.refused(header.getChangeset().getZones(0).getOrigin()));
    } finally {
      memoryPermits.release(taken);
    }
  }

  private EditOutcome uploadNow(
      SubmitRequest header, Optional<SpoolFile> stream, Optional<ZoneVersion> zone) {
    EditRequest received;
    EditRequest edit;
    try {
      received =
          parser.parseUpload(
              header,
              () ->
                  zone.isPresent()
                      ? retained(zone.get())
                      : MemoryMonitor.INSTANCE.build(() ->
                          zone(
                              stream
                                  .map(SpoolFile::open)
                                  .orElseGet(header.getStream()::newInput))));
      edit =
          MemoryMonitor.INSTANCE.build(() -> new ZoneCompletion(state, header).complete(received));
    } catch (ChangesetRefused e) {
      return new EditOutcome.Rejected(e.refused());
    } catch (IOException e) {
      return unreadable(e);
    }
    if (stream.isEmpty() && fitsInOneEntry(version(edit))) {
      return editor.submit(edit).join();
    }
    try (var reservation = reserveMemory(header, edit)) {
      var outcome = commit(stream.filter(_ -> version(edit).equals(version(received))), edit);
      if (outcome instanceof EditOutcome.Committed(long index, _, _)) {
        reservation.committedAt(index);
      }
      return outcome;
    }
  }

  /// Releases the edit if it is rejected.
  private MemoryAdmission.Reservation reserveMemory(SubmitRequest header, EditRequest edit) {
    var zone = version(edit);
    // A retry of a committed request must get its earlier outcome.
    long bytes = editor.isKnown(header.getChangeset().getRequestId()) ? 0 : zone.imageLength();
    try {
      return memory.reserve(bytes, state.imageBytes(zone.id()), header.getNode());
    } catch (MemoryLimitException e) {
      edit.release();
      throw e;
    }
  }

  /// @param stream the stream of the completed zone, if it exists already
  private EditOutcome commit(Optional<SpoolFile> stream, EditRequest edit) {
    var request = edit.requestId();
    Optional<EditOutcome> failed;
    try {
      abandonStale();
      failed =
          editor
              .tooOld(edit)
              .or(() ->
                  stream.isPresent()
                      ? sendParts(request, stream.get().open())
                      : sendParts(request, version(edit)));
    } catch (RuntimeException | Error e) {
      edit.release();
      throw e;
    }
    failed.ifPresent(_ -> edit.release());

    var outcome = failed.orElseGet(() -> editor.submit(edit.uploaded()).join());
    if (!(outcome instanceof EditOutcome.Committed)) {
      // Discard the uploaded parts. Otherwise every node would keep them, and could not take a
      // snapshot until they expire.
      abandon(request);
    }
    return outcome;
  }

  private void abandon(ByteString upload) {
    var _ = editor.submit(UploadPart.newBuilder().setUploadId(upload).setAbandoned(true).build());
  }

  /// Discards the incomplete uploads that previous leaders started. Their parts occupy disk space
  /// that a new upload might need, and are useless, because clients restart an upload from the
  /// beginning on a new leader.
  private void abandonStale() {
    for (var upload : state.uploads()) {
      if (!inFlight.containsKey(upload)) {
        abandon(upload);
      }
    }
  }

  private Optional<EditOutcome> sendParts(ByteString upload, ZoneVersion zone) {
    try (var file = newFile()) {
      try (var out = file.sink()) {
        CanonicalZoneWriter.write(zone, out);
      }
      return sendParts(upload, file.open());
    } catch (IOException e) {
      return Optional.of(unreadable(e));
    }
  }

  /// Appends a whole stream to the log in parts. Returns the first failure, or empty on success.
  private Optional<EditOutcome> sendParts(ByteString upload, InputStream stream) {
    int size = Math.min(editor.partBytesMax(), PART_BYTES);
    var sent = new ArrayDeque<CompletableFuture<EditOutcome>>();
    int number = 0;
    try {
      for (byte[] part = part(stream, size); part.length > 0; part = part(stream, size)) {
        if (sent.size() == PARTS_MAX) {
          var failed = failure(sent.removeFirst());
          if (failed.isPresent()) {
            return failed;
          }
        }
        sent.addLast(
            editor.submit(
                UploadPart.newBuilder()
                    .setUploadId(upload)
                    .setNumber(number++)
                    .setBytes(UnsafeByteOperations.unsafeWrap(part))
                    .build()));
      }
    } catch (IOException e) {
      return Optional.of(unreadable(e));
    }
    return sent.stream().map(Uploader::failure).flatMap(Optional::stream).findFirst();
  }

  /// Reads the next part, which is shorter than `size` at the end of the stream.
  /// `InputStream.readNBytes(int)` would allocate twice as much memory.
  private static byte[] part(InputStream stream, int size) throws IOException {
    byte[] part = new byte[size];
    int read = stream.readNBytes(part, 0, size);
    return read == size ? part : Arrays.copyOf(part, read);
  }

  private static Optional<EditOutcome> failure(CompletableFuture<EditOutcome> part) {
    var outcome = part.join();
    return outcome instanceof EditOutcome.Committed ? Optional.empty() : Optional.of(outcome);
  }
}
