package io.swarmdns.authority.leader;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SettingsOrder;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.NewestRequest;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.RenewReply;
import io.swarmdns.proto.RenewRequest;
import io.swarmdns.proto.ReplyBatch;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitBatch;
import io.swarmdns.proto.SubmitReply;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.SwarmProgress;
import io.swarmdns.proto.UploadRequest;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Handles calls from other nodes on the peer port. The service accepts edits when this node is the
/// leader, receives progress reports, and renews node certificates if this node has the issuing
/// key. Callers are already authenticated as nodes; [NodePermissions] decides which changes each
/// caller is allowed to make.
public final class PeerService extends PeerGrpc.PeerImplBase {

  private final Editor editor;
  private final Uploader uploader;
  private final ReplicatedLog log;
  private final ProgressExchange progress;
  private final Supplier<Settings> settings;
  private final Executor sender;
  private final Supplier<Optional<ClusterCa>> authority;
  private final CommitBroadcaster broadcaster;
  private final BulkEditQueue bulkQueue;

  /// Creates the service for one placement group.
  ///
  /// @param authority supplies the cluster's CA; empty if this node does not have the issuing key
  /// @param sender runs the tasks that send replies; these tasks do not block
  public PeerService(
      Editor editor,
      Uploader uploader,
      ReplicatedLog log,
      ProgressExchange progress,
      Supplier<Settings> settings,
      Supplier<Optional<ClusterCa>> authority,
      Executor sender) {
    this.editor = editor;
    this.uploader = uploader;
    this.log = log;
    this.progress = progress;
    this.settings = settings;
    this.authority = authority;
    this.sender = sender;
    broadcaster = new CommitBroadcaster(log);
    bulkQueue = new BulkEditQueue(this::edit, editor::runSerially);
  }

  @Override
  public StreamObserver<SubmitBatch> submit(StreamObserver<ReplyBatch> observer) {
    var caller = Caller.currentNode();
    return new SubmitRequestStream(
        (ServerCallStreamObserver<ReplyBatch>) observer,
        request -> editor.awaitTakeover().thenCompose(_ -> submitForwarded(caller, request)),
        sender);
  }

  private CompletableFuture<EditOutcome> submitForwarded(
      Optional<CertifiedSubject> caller, SubmitRequest request) {
    return rejection(caller, request)
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> {
          var outcome = submit(withReceiver(caller, request));
          return request.getLive() ? outcome : withBroadcast(outcome); // See #prepare.
        });
  }

  /// Sends the commit index without waiting for the next heartbeat, because a follower applies an
  /// edit before it acknowledges the edit.
  private CompletableFuture<EditOutcome> withBroadcast(CompletableFuture<EditOutcome> outcome) {
    var _ = outcome.thenRun(broadcaster::request);
    return outcome;
  }

  /// Returns the outcome for a forwarded request that this node does not accept, or empty if the
  /// request is accepted.
  private Optional<EditOutcome> rejection(
      Optional<CertifiedSubject> caller, SubmitRequest request) {
    if (!editor.isLeader()) {
      return Optional.of(notLeader());
    }
    return ownsFile(caller, request)
        ? NodePermissions.rejection(settings.get(), name(caller), request)
            .map(EditOutcome.Rejected::new)
        : Optional.of(
            EditOutcome.rejected(
                Refused.Kind.NOT_ALLOWED, "a node may submit changes only for its own zone files"));
  }

  /// Checks that a request that comes from a zone file was sent by the node that has the file.
  private static boolean ownsFile(Optional<CertifiedSubject> caller, SubmitRequest request) {
    return request.getFileAt().isEmpty()
        || caller.map(CertifiedSubject::name).equals(Optional.of(request.getFileAt()));
  }

  /// Records in a forwarded request its author and the node that received it from the client. That
  /// node is normally the caller. A caller that is a primary node is trusted to name a different
  /// node.
  private SubmitRequest withReceiver(Optional<CertifiedSubject> caller, SubmitRequest request) {
    var by = name(caller);
    boolean isTrusted =
        !request.getNode().isEmpty() && !NodePermissions.isRestricted(settings.get(), by);
    var node = isTrusted ? request.getNode() : by;
    var author = author(by, request.getAuthor());
    return request.getNode().equals(node) && request.getAuthor().equals(author)
        ? request
        : request.toBuilder().setNode(node).setAuthor(author).build();
  }

  /// Returns the author to record for a request. Only primary nodes are trusted to name the author.
  private String author(String node, String claimed) {
    return NodePermissions.isRestricted(settings.get(), node)
        ? NodePermissions.author(node, claimed)
        : claimed;
  }

  private static String name(Optional<CertifiedSubject> caller) {
    return caller.map(CertifiedSubject::name).orElse("");
  }

  /// Submits an edit that comes from this node or from another node.
  CompletableFuture<EditOutcome> submit(SubmitRequest request) {
    if (request.getLive()) {
      progress.markUrgent();
    }
    return uploader
        .barrier()
        .await(request)
        .thenCompose(refused ->
            refused.isEmpty()
                    || !editor.isLeader()
                    || editor.isKnown(request.getChangeset().getRequestId())
                ? bulkQueue.submit(request)
                : CompletableFuture.completedFuture(refused.get()));
  }

  /// Prepares and submits an edit. Never throws, because an exception would close the stream that
  /// also carries other edits.
  private CompletableFuture<EditOutcome> edit(SubmitRequest request) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(this::prepare)
        .exceptionallyCompose(
            failure -> editor.reject(request.getChangeset().getRequestId(), failure));
  }

  private CompletableFuture<EditOutcome> prepare(SubmitRequest request) {
    if (!editor.isLeader()) {
      return CompletableFuture.completedFuture(notLeader());
    }
    var full =
        HeapCheck.INSTANCE
            .rejection(request, progress::fullVoter)
            .or(() -> uploader.memory().rejection(request));
    if (full.isPresent() && !editor.isKnown(request.getChangeset().getRequestId())) {
      return CompletableFuture.completedFuture(new EditOutcome.Rejected(full.get()));
    }
    try {
      var outcome = uploader.submit(request);
      return request.getLive() ? withBroadcast(outcome) : outcome;
    } catch (ChangesetRefused e) {
      return CompletableFuture.completedFuture(new EditOutcome.Rejected(e.refused()));
    }
  }

  private EditOutcome notLeader() {
    return new EditOutcome.NotLeader(log.leader());
  }

  private static void reply(
      CompletableFuture<EditOutcome> outcome, StreamObserver<SubmitReply> observer) {
    var _ =
        SubmitReplies.orUnknown(outcome).thenAccept(result -> SubmitReplies.send(result, observer));
  }

  @Override
  public void changeSettings(SettingsChange change, StreamObserver<SubmitReply> observer) {
    var node = name(Caller.currentNode());
    var refused = NodePermissions.rejection(settings.get(), node, change);
    var author = author(node, change.getAuthor());
    reply(
        refused.isPresent() && editor.isLeader()
            ? CompletableFuture.completedFuture(new EditOutcome.Rejected(refused.get()))
            : withBroadcast(change(change.toBuilder().setNode(node).setAuthor(author).build())),
        observer);
  }

  @Override
  public void newest(NewestRequest request, StreamObserver<SubmitReply> observer) {
    reply(newest(), observer);
  }

  /// Returns the commit index after confirming leadership with a majority. This is Raft's read
  /// index (Ongaro 2014, §6.4).
  CompletableFuture<EditOutcome> newest() {
    var before = log.status();
    if (!editor.isLeader() || !before.isLeader()) {
      return CompletableFuture.completedFuture(notLeader());
    }
    // If this node was deposed and elected again meanwhile, the index lacks the other leader's
    // entries.
    return log.broadcastCommit()
        .handle((_, failure) ->
            failure == null && log.status().term() == before.term()
                ? new EditOutcome.Committed(before.committedIndex(), List.of(), false)
                : new EditOutcome.NotLeader(Optional.empty()));
  }

  /// Submits a settings change that comes from this node or from another node.
  CompletableFuture<EditOutcome> change(SettingsChange change) {
    if (!editor.isLeader()) {
      return CompletableFuture.completedFuture(notLeader());
    }
    var outcome = editor.submit(change);
    if (Settings.keys(change).anyMatch(SettingsOrder::concernsEdits)) {
      var _ = outcome.thenRun(broadcaster::request); // The leaders of other groups may wait for it.
    }
    return outcome;
  }

  @Override
  public StreamObserver<UploadRequest> upload(StreamObserver<SubmitReply> observer) {
    var caller = Caller.currentNode();
    return new UploadRequestStream(
        (ServerCallStreamObserver<SubmitReply>) observer,
        uploader,
        header -> withReceiver(caller, header),
        header -> rejection(caller, header));
  }

  @Override
  public StreamObserver<AppliedReport> progress(StreamObserver<SwarmProgress> observer) {
    var node = Caller.currentNode();
    if (node.isEmpty()) {
      throw GrpcError.of(
          Status.PERMISSION_DENIED, "only cluster nodes may report replication progress");
    }
    return progress.serve(node.get().name(), (ServerCallStreamObserver<SwarmProgress>) observer);
  }

  @Override
  public void renew(RenewRequest request, StreamObserver<RenewReply> observer) {
    try {
      var subject =
          Caller.currentNode()
              .orElseThrow(() ->
                  new GeneralSecurityException(
                      "cannot renew the certificate: the caller is not a cluster node"));
      observer.onNext(renewCertificate(subject, request));
      observer.onCompleted();
    } catch (GeneralSecurityException | IOException e) {
      observer.onError(GrpcError.of(Status.FAILED_PRECONDITION, ExceptionText.of(e)));
    }
  }

  private RenewReply renewCertificate(CertifiedSubject subject, RenewRequest request)
      throws GeneralSecurityException, IOException {
    if (!settings.get().nodes().containsKey(subject.name())) {
      throw new GeneralSecurityException(
          "cannot renew the certificate: node " + subject.name() + " is not enrolled");
    }
    var issuer =
        authority
            .get()
            .orElseThrow(() ->
                new GeneralSecurityException(
                    "cannot renew the certificate: this node does not have the issuing key"));
    var chain = issuer.certify(subject, request.getSigningRequest().toByteArray());
    return RenewReply.newBuilder().addAllCertificateChain(Certificates.encoded(chain)).build();
  }
}
