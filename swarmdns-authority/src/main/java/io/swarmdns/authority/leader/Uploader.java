package io.swarmdns.authority.leader;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.edit.OverlayRequests;
import io.swarmdns.authority.edit.PrivacyRules;
import io.swarmdns.authority.edit.ZoneEditRequest;
import io.swarmdns.authority.memory.MemoryAdmission;
import io.swarmdns.authority.memory.MemoryGuard;
import io.swarmdns.authority.memory.MemoryLimitException;
import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.SpoolFile;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.UploadPart;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/// Runs on the leader, and appends zones that are too large for one log entry to the replicated
/// log. A zone is appended in parts, followed by a changeset that makes the whole zone visible
/// atomically. Limits are checked before the first part is appended, because the other nodes cannot
/// reject data that is in the log.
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

  private final Editor editor;
  private final ChangesetParser parser;
  private final GroupState state;
  private final NameHash hasher;
  private final Executor workers;
  private final MemoryAdmission memory;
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
              + " MiB per zone (about 50 million records): delegate"
              + " some of its names to a separate zone");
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
                + " MiB free: free up disk space on the leader");
      }
    }
    return Optional.empty();
  }

  private static int mebibytes(long bytes) {
    return Math.toIntExact((bytes + (1 << 20) - 1) >> 20);
  }

  private static Optional<EditOutcome> refused(Refused.Kind kind, String problem) {
    return Optional.of(EditOutcome.rejected(kind, problem));
  }

  /// Uploads a zone. A retry of a request that is still in progress gets the same outcome.
  ///
  /// @param header a request that creates or replaces one zone, without the zone's content
  /// @param stream the zone's canonical stream, which must stay open until the outcome is known
  /// @param zone the same zone, if already built, which saves about half of the total time; the
  ///   caller must retain it until this method returns
  CompletableFuture<EditOutcome> upload(
      SubmitRequest header, SpoolFile stream, Optional<ZoneVersion> zone) {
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

  /// Submits an edit that contains the whole stream of one zone and is small enough for one log
  /// entry.
  CompletableFuture<EditOutcome> submitInline(SubmitRequest request) {
    if (mayGrow(request)) {
      return uploadInParts(request);
    }
    Executor executor = request.getBulk() ? Runnable::run : workers;
    return CompletableFuture.completedFuture(request)
        .thenComposeAsync(this::readAndSubmit, executor);
  }

  private CompletableFuture<EditOutcome> readAndSubmit(SubmitRequest request) {
    try {
      var unsigned =
          parser.parseUpload(request, () -> zone(request.getStream().newInput()), ByteString.EMPTY);
      var edit = signIfNeeded(request, unsigned);
      if (needsNoSigning(request) || !hasDerivedData(version(edit))) {
        return editor.submit(edit);
      }
      edit.release();
      return uploadInParts(request);
    } catch (ChangesetRefused e) {
      return CompletableFuture.completedFuture(new EditOutcome.Rejected(e.refused()));
    } catch (IOException e) {
      return CompletableFuture.completedFuture(unreadable(e));
    }
  }

  private static boolean hasDerivedData(ZoneVersion zone) {
    return SourceRecord.anyIn(zone) || !AutomaticPtrs.sources(zone).isEmpty();
  }

  private static ZoneVersion version(EditRequest upload) {
    return ((ZoneEditRequest.FullZone) upload.zones().getFirst()).version();
  }

  /// Whether the leader signs the zone, or may complete it from a base zone.
  private boolean mayGrow(SubmitRequest request) {
    if (needsNoSigning(request) || request.getChangeset().getZonesCount() != 1) {
      return false;
    }
    try {
      var zone = ZoneId.parse(request.getChangeset().getZones(0).getOrigin());
      return state.isSignedHere(zone) || !zone.isInDefaultView();
    } catch (IllegalArgumentException e) {
      return false; // the parser rejects the invalid name later
    }
  }

  /// Creates an overlay, which is as large as its base zone. Takes ownership of the edit's version.
  CompletableFuture<EditOutcome> uploadOverlay(SubmitRequest request, EditRequest edit) {
    try (var stream = ByteString.newOutput()) {
      CanonicalZoneWriter.write(version(edit), stream);
      return uploadInParts(request.toBuilder().setStream(stream.toByteString()).build());
    } catch (IOException e) {
      return CompletableFuture.completedFuture(unreadable(e));
    } finally {
      edit.release();
    }
  }

  /// Submits a zone that arrived in a single request as a multi-part upload, because the leader
  /// adds signatures or derived data. These are several times as large as the zone's own records,
  /// so the result might not fit into one log entry.
  private CompletableFuture<EditOutcome> uploadInParts(SubmitRequest request) {
    try {
      var file = newFile();
      file.append(request.getStream());
      return upload(request.toBuilder().clearStream().build(), file, Optional.empty())
          .whenComplete((_, _) -> file.close());
    } catch (IOException e) {
      return CompletableFuture.completedFuture(unreadable(e));
    }
  }

  private ZoneVersion zone(InputStream stream) throws IOException {
    return CanonicalZoneReader.read(stream, hasher, BYTES_MAX);
  }

  private static ZoneVersion retained(ZoneVersion zone) {
    zone.retain();
    return zone;
  }

  /// Whether the zone must be stored unchanged, because it comes from another placement group or
  /// from the signer.
  private static boolean needsNoSigning(SubmitRequest request) {
    return !request.getMove().isEmpty() || request.hasSigning();
  }

  /// Returns a copy of the edit in which each complete zone has the privacy and the derived data of
  /// the zone that it replaces, and is signed if the cluster has signing enabled for that zone.
  ///
  /// @throws IllegalStateException if this node has no access to the signing keys
  /// @throws ChangesetRefused if a new zone would not get the keys that its sender expects
  EditRequest signIfNeeded(SubmitRequest request, EditRequest edit) throws ChangesetRefused {
    if (needsNoSigning(request)) {
      return edit;
    }
    for (var change : edit.zones()) {
      if (change instanceof ZoneEditRequest.FullZone && hasUnexpectedKeys(request, change.zone())) {
        edit.release();
        throw new ChangesetRefused(
            Refused.Kind.MOVING,
            change.zone(),
            "the DNSSEC keys of a deleted zone of this name are being reassigned: retry in a moment");
      }
    }
    var reach = edit.scope().all() ? Reach.ANY : Reach.PUBLIC_ONLY;
    var carried =
        new PrivacyRules(state)
            .markWholeZones(request, edit)
            .withVersions(text -> AutomaticChanges.carryOver(state, request, text, reach));
    var completed =
        new OverlayRequests(state).complete(request, carried).withVersions(state::signed);
    if (request.getFromBackup()
        && completed.zones().getFirst() instanceof ZoneEditRequest.FullZone whole
        && !whole.version().isSigned()
        && state.isSignedHere(whole.version().keyOwner())) {
      completed.release();
      throw new ChangesetRefused(
          Refused.Kind.INVALID,
          whole.zone(),
          "the restored zone cannot be signed, because the HSM failed; see swarmctl status");
    }
    return completed;
  }

  /// The sender assigns or detaches a deleted zone's keys in the log of group 0 before it creates
  /// the zone, but this node might not have applied that entry yet. Older nodes omit that step.
  private boolean hasUnexpectedKeys(SubmitRequest request, ZoneId zone) {
    var keys = state.deletedZoneKeys(zone);
    return state.featureLevel() >= FeatureLevel.DNSSEC_SAFETY
        && !state.has(zone)
        && !keys.belongToSecondaryZone()
        && keys.areAssigned() != request.getRestoresKeys();
  }

  private static EditOutcome unreadable(IOException cause) {
    return new EditOutcome.Unknown(
        "the leader cannot read the uploaded zone: " + ExceptionText.of(cause));
  }

  private EditOutcome uploadWithPermit(
      SubmitRequest header, SpoolFile stream, Optional<ZoneVersion> zone) {
    var rejection = rejection(stream.bytes());
    if (rejection.isPresent()) {
      return rejection.get();
    }
    int taken = Math.clamp(mebibytes(stream.bytes()), 1, CONCURRENT_MIB);
    memoryPermits.acquireUninterruptibly(taken);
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
      SubmitRequest header, SpoolFile stream, Optional<ZoneVersion> zone) {
    var request = header.getChangeset().getRequestId();
    EditRequest edit;
    try {
      var unsigned =
          parser.parseUpload(
              header,
              () ->
                  zone.isPresent()
                      ? retained(zone.get())
                      : MemoryGuard.INSTANCE.build(() -> zone(stream.open())),
              request);
      edit = MemoryGuard.INSTANCE.build(() -> signIfNeeded(header, unsigned));
    } catch (ChangesetRefused e) {
      return new EditOutcome.Rejected(e.refused());
    } catch (IOException e) {
      return unreadable(e);
    }
    try (var reservation = reserveMemory(header, edit)) {
      var outcome = commit(header, stream, edit);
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

  private EditOutcome commit(SubmitRequest header, SpoolFile stream, EditRequest edit) {
    var request = header.getChangeset().getRequestId();
    Optional<EditOutcome> failed;
    try {
      abandonStale();
      failed = editor.tooOld(edit).or(() -> sendParts(header, stream, edit));
    } catch (RuntimeException | Error e) {
      edit.release();
      throw e;
    }
    failed.ifPresent(_ -> edit.release());
    // Clear the creation time to skip the age check, because sending the parts might have taken
    // longer than the retention time of request outcomes.
    var outcome = failed.orElseGet(() -> editor.submit(edit.createdAt(0)).join());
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

  /// Appends a zone to the log in parts. If the leader may have added signatures or other data, the
  /// resulting version is appended instead of the received stream.
  private Optional<EditOutcome> sendParts(
      SubmitRequest header, SpoolFile stream, EditRequest edit) {
    var upload = header.getChangeset().getRequestId();
    var zone = version(edit);
    boolean isCompleted =
        state.isSignedHere(zone.id())
            || hasDerivedData(zone)
            || zone.isPrivate()
            || zone.isOverlay();
    if (!isCompleted || needsNoSigning(header)) {
      return sendParts(upload, stream.open());
    }
    try (var signed = newFile()) {
      try (var out = signed.sink()) {
        CanonicalZoneWriter.write(zone, out);
      }
      return sendParts(upload, signed.open());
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
