package io.swarmdns.authority.leader;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.NewestRequest;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.RenewReply;
import io.swarmdns.proto.RenewRequest;
import io.swarmdns.proto.ReplyBatch;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitBatch;
import io.swarmdns.proto.SubmitReply;
import io.swarmdns.proto.SwarmProgress;
import io.swarmdns.proto.UploadRequest;
import java.util.Optional;
import java.util.function.IntFunction;

/// Routes each node-to-node call to the [PeerService] of its placement group. A request header
/// identifies the group; a call without the header is for group 0.
public final class PeerGroupDispatcher extends PeerGrpc.PeerImplBase {
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("swarmdns-group", Metadata.ASCII_STRING_MARSHALLER);
  private static final Context.Key<Integer> GROUP = Context.keyWithDefault("swarmdns-group", 0);

  private final IntFunction<Optional<PeerService>> groups;

  private PeerGroupDispatcher(IntFunction<Optional<PeerService>> groups) {
    this.groups = groups;
  }

  /// Creates the gRPC service for this node.
  ///
  /// @param groups returns this node's [PeerService] for a group number, or empty if the node does
  ///   not hold that group
  public static ServerServiceDefinition service(IntFunction<Optional<PeerService>> groups) {
    return ServerInterceptors.intercept(new PeerGroupDispatcher(groups), new HeaderInterceptor());
  }

  /// Returns a stub that addresses all calls to the given placement group.
  public static PeerGrpc.PeerStub forGroup(int group, PeerGrpc.PeerStub stub) {
    if (group == 0) {
      return stub;
    }
    var headers = new Metadata();
    headers.put(HEADER, Integer.toString(group));
    return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /// Copies the placement group number from the request header into the call's gRPC context.
  private static final class HeaderInterceptor implements ServerInterceptor {
    private static final int NONE = -1;

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      var text = headers.get(HEADER);
      try {
        return text == null
            ? next.startCall(call, headers)
            : Contexts.interceptCall(
                Context.current().withValue(GROUP, number(text)), call, headers, next);
      } catch (StatusRuntimeException e) {
        // A streaming call looks up its group here. gRPC would log the exception as an error.
        call.close(e.getStatus(), new Metadata());
        return new ServerCall.Listener<>() {};
      }
    }

    private static int number(String text) {
      return text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : NONE;
    }
  }

  private PeerService group() {
    int group = GROUP.get();
    return groups
        .apply(group)
        .orElseThrow(() ->
            GrpcError.of(
                Status.FAILED_PRECONDITION, "this node does not hold placement group " + group));
  }

  @Override
  public StreamObserver<SubmitBatch> submit(StreamObserver<ReplyBatch> observer) {
    return group().submit(observer);
  }

  @Override
  public StreamObserver<UploadRequest> upload(StreamObserver<SubmitReply> observer) {
    return group().upload(observer);
  }

  @Override
  public void changeSettings(SettingsChange change, StreamObserver<SubmitReply> observer) {
    group().changeSettings(change, observer);
  }

  @Override
  public StreamObserver<AppliedReport> progress(StreamObserver<SwarmProgress> observer) {
    return group().progress(observer);
  }

  @Override
  public void newest(NewestRequest request, StreamObserver<SubmitReply> observer) {
    group().newest(request, observer);
  }

  @Override
  public void renew(RenewRequest request, StreamObserver<RenewReply> observer) {
    group().renew(request, observer);
  }
}
