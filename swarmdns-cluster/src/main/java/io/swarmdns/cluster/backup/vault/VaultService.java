package io.swarmdns.cluster.backup.vault;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.NotTheSameException;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.VaultFullException;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.Kept;
import io.swarmdns.proto.ObjectNames;
import io.swarmdns.proto.ObjectPiece;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.VaultGrpc;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives other nodes access to this node's backup vault, on the peer port. Nodes can store, list
/// and read objects, but cannot change or delete them. Calls run on threads that may block.
/// Thread-safe.
public final class VaultService extends VaultGrpc.VaultImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(VaultService.class);

  /// The maximum number of concurrent uploads: enough for the journals of all groups and several
  /// backups.
  private static final int INCOMING_MAX = 100;

  /// The maximum number of object names in one message.
  static final int NAMES_MAX = 10_000;

  /// The size limit of an uploaded object. A pack of backup data is only slightly larger than 32
  /// MiB, but an object that lists very many zones can be larger.
  private static final long OBJECT_BYTES_MAX = 1L << 30;

  /// How far a backup point's time may be ahead of this node's clock. A point with a future time
  /// would count as the newest backup until that time.
  public static final Duration CLOCK_SKEW_MAX = Duration.ofHours(1);

  /// The size limit for verifying the signature of a received object. Larger journal segments are
  /// stored without verification.
  private static final int SIGNED_BYTES_MAX = 32 << 20;

  private final DirectoryVault vault;
  private final Supplier<Optional<SignerKeys>> signer;
  private final Predicate<String> isRestricted;
  private final InstantSource clock;
  private final Semaphore incoming = new Semaphore(INCOMING_MAX);

  /// @param signer supplies the keys that verify received backups, or empty until the cluster has
  ///   published these keys
  /// @param isRestricted tests whether the named node may only upload backups of its own files
  public VaultService(
      DirectoryVault vault,
      Supplier<Optional<SignerKeys>> signer,
      Predicate<String> isRestricted,
      InstantSource clock) {
    this.vault = vault;
    this.signer = signer;
    this.isRestricted = isRestricted;
    this.clock = clock;
  }

  private static void requireNode() {
    if (Caller.currentNode().isEmpty()) {
      throw GrpcError.of(
          Status.PERMISSION_DENIED, "only cluster nodes may access this backup vault");
    }
  }

  @Override
  public void lack(ObjectNames request, StreamObserver<ObjectNames> observer) {
    try {
      requireNode();
      if (request.getNamesCount() > NAMES_MAX) {
        throw GrpcError.of(
            Status.INVALID_ARGUMENT,
            "too many object names in one request: the limit is " + NAMES_MAX);
      }
      var lacking = ObjectNames.newBuilder();
      for (String name : request.getNamesList()) {
        var object = ObjectName.parse(name);
        if (object.isEmpty() || !vault.has(object.get())) {
          lacking.addNames(name);
        }
      }
      observer.onNext(lacking.build());
      observer.onCompleted();
    } catch (UncheckedIOException e) {
      LOG.warn("cannot check which backup objects this node has: {}", ExceptionText.of(e));
      observer.onError(
          GrpcError.of(
              Status.INTERNAL,
              "cannot check which backup objects the vault has; see the log of the node that holds the vault"));
    } catch (RuntimeException e) {
      observer.onError(e);
    }
  }

  @Override
  public void list(io.swarmdns.proto.ObjectName request, StreamObserver<ObjectNames> observer) {
    try {
      requireNode();
      if (!ObjectName.canStart(request.getName())) {
        throw GrpcError.of(Status.INVALID_ARGUMENT, "invalid prefix for backup object names");
      }
      var names = vault.list(request.getName());
      for (int from = 0; from < names.size(); from += NAMES_MAX) {
        var some = names.subList(from, Math.min(names.size(), from + NAMES_MAX));
        observer.onNext(
            ObjectNames.newBuilder()
                .addAllNames(some.stream().map(ObjectName::text).toList())
                .build());
      }
      observer.onCompleted();
    } catch (IOException e) {
      LOG.warn("cannot list the backups on this node: {}", ExceptionText.of(e));
      observer.onError(
          GrpcError.of(
              Status.INTERNAL,
              "cannot list the backups in the vault; see the log of the node that holds the vault"));
    } catch (RuntimeException e) {
      observer.onError(e);
    }
  }

  @Override
  public void give(io.swarmdns.proto.ObjectName request, StreamObserver<ObjectPiece> observer) {
    try {
      requireNode();
      var name =
          ObjectName.parse(request.getName())
              .orElseThrow(
                  () -> GrpcError.of(Status.INVALID_ARGUMENT, "invalid backup object name"));
      VaultObjectSender.send(
          (ServerCallStreamObserver<ObjectPiece>) observer, name, vault.open(name));
    } catch (NoSuchFileException e) {
      observer.onError(
          GrpcError.of(
              Status.NOT_FOUND,
              "backup object " + request.getName() + " is not in this node's vault"));
    } catch (IOException e) {
      LOG.warn("cannot read backup object {}: {}", request.getName(), ExceptionText.of(e));
      observer.onError(
          GrpcError.of(Status.INTERNAL, "cannot read backup object " + request.getName()));
    } catch (RuntimeException e) {
      observer.onError(e);
    }
  }

  /// Prevents restricted (non-primary) nodes from uploading backup points and journal segments,
  /// except for the backups of their own files. Only leaders back up zones, and leaders are primary
  /// nodes.
  private void requireOwnObject(ObjectName name) {
    var node = Caller.currentNode().orElseThrow().name();
    if (name.hash().isEmpty()
        && !name.text().startsWith(ObjectName.files(node))
        && isRestricted.test(node)) {
      throw GrpcError.of(
          Status.PERMISSION_DENIED,
          "node "
              + node
              + " may not store "
              + name
              + ": only primary nodes may store backups other than those of their own files");
    }
  }

  /// Rejects a backup point that is older than the newest stored point. Otherwise a sender could
  /// present an old state as the newest backup, and undo later changes.
  private void requireNewest(ObjectName point) throws IOException {
    var newest = vault.list(point.siblings());
    if (!newest.isEmpty() && newest.getLast().compareTo(point) > 0) {
      throw GrpcError.of(
          Status.FAILED_PRECONDITION,
          "backup rejected: the vault already has the newer backup " + newest.getLast());
    }
  }

  /// In a point of an earlier release, the sequence number is also the date. Newer points are
  /// accepted with any date, because their order and age do not depend on it.
  private void requireNotInFuture(ObjectName point, DirectoryVault.Draft written)
      throws IOException {
    if (point.sequence() > clock.instant().plus(CLOCK_SKEW_MAX).getEpochSecond()
        && StoredContents.dates(written.content()).equals(PointDates.NONE)) {
      throw GrpcError.of(
          Status.FAILED_PRECONDITION,
          "backup " + point + " is dated in the future; check the clocks of the nodes");
    }
  }

  @Override
  public StreamObserver<ObjectPiece> keep(StreamObserver<Kept> observer) {
    return new ObjectReceiver(observer);
  }

  /// Receives an uploaded object. gRPC never calls the methods concurrently.
  private final class ObjectReceiver implements StreamObserver<ObjectPiece> {
    private final StreamObserver<Kept> observer;
    private DirectoryVault.@Nullable Draft draft;
    private @Nullable ObjectName name;
    private boolean ended;

    ObjectReceiver(StreamObserver<Kept> observer) {
      this.observer = observer;
    }

    @Override
    public void onNext(ObjectPiece piece) {
      if (ended) {
        return;
      }
      try {
        write(piece);
      } catch (IOException | RuntimeException e) {
        fail(e);
      }
    }

    private void write(ObjectPiece piece) throws IOException {
      var to = draft == null ? begin(piece) : draft;
      if (to.size() + piece.getBytes().size() > OBJECT_BYTES_MAX) {
        throw GrpcError.of(
            Status.INVALID_ARGUMENT,
            "the backup object exceeds the size limit of " + OBJECT_BYTES_MAX + " bytes");
      }
      piece.getBytes().writeTo(to);
    }

    private DirectoryVault.Draft begin(ObjectPiece piece) throws IOException {
      requireNode();
      name =
          ObjectName.parse(piece.getName())
              .orElseThrow(
                  () -> GrpcError.of(Status.INVALID_ARGUMENT, "invalid backup object name"));
      requireOwnObject(name);
      if (name.isPoint()) {
        requireNewest(name);
      }
      if (!incoming.tryAcquire()) {
        throw GrpcError.of(
            Status.RESOURCE_EXHAUSTED,
            "too many concurrent uploads of backup objects; retry later");
      }
      try {
        var begun = vault.draft();
        draft = begun;
        return begun;
      } finally {
        if (draft == null) {
          incoming.release();
        }
      }
    }

    @Override
    public void onCompleted() {
      if (ended) {
        return;
      }
      try {
        if (draft == null || name == null) {
          throw GrpcError.of(Status.INVALID_ARGUMENT, "the upload contained no backup object");
        }
        requireSigned(draft, name);
        if (name.isPoint()) {
          requireNotInFuture(name, draft);
        }
        boolean first = draft.keepAs(name); // on disk now, from this or an earlier upload
        end();
        observer.onNext(Kept.newBuilder().setFirst(first).build());
        observer.onCompleted();
      } catch (IOException | RuntimeException e) {
        fail(e);
      }
    }

    /// Verifies the signature of a backup point or journal segment. A forged point could otherwise
    /// displace a genuine point, which retention would then delete.
    private void requireSigned(DirectoryVault.Draft written, ObjectName as) throws IOException {
      var keys = signer.get();
      if (as.hash().isEmpty() && keys.isPresent() && written.size() <= SIGNED_BYTES_MAX) {
        byte[] content = written.content(); // A disk error here is no fault of the sender.
        try {
          StoredContents.check(as, content, keys.get());
        } catch (IOException e) {
          throw GrpcError.of(
              Status.INVALID_ARGUMENT,
              "backup object " + as + " failed verification: " + ExceptionText.of(e));
        }
      } else if (as.isPoint() && written.size() > SIGNED_BYTES_MAX) {
        throw GrpcError.of(
            Status.INVALID_ARGUMENT,
            "the backup point exceeds the size limit of " + SIGNED_BYTES_MAX + " bytes");
      }
    }

    private void fail(Exception failure) {
      end();
      if (failure instanceof IOException || failure instanceof UncheckedIOException) {
        LOG.warn("cannot store a backup object from another node: {}", ExceptionText.of(failure));
        var status =
            switch (failure) {
              case VaultFullException _ -> Status.RESOURCE_EXHAUSTED;
              case NotTheSameException _ -> Status.ALREADY_EXISTS;
              default -> Status.INTERNAL;
            };
        observer.onError(GrpcError.of(status, ExceptionText.of(failure)));
      } else {
        observer.onError(failure);
      }
    }

    @Override
    public void onError(Throwable failure) {
      end();
    }

    private void end() {
      if (!ended && draft != null) {
        incoming.release();
        try {
          draft.close();
        } catch (IOException e) {
          LOG.warn("cannot remove the temporary file of a backup upload: {}", ExceptionText.of(e));
        }
      }
      ended = true;
    }
  }
}
