package io.swarmdns.raft.ratis;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupManagementRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;

/// The gRPC methods of the log port. Except for [#REQUEST_HEARTBEAT], they are wire-compatible with
/// the `ratis-grpc` module, which the tests use as an independent client.
///
/// The other methods of that module are deliberately missing. With the client and admin methods, a
/// node could append unvalidated entries or change the membership.
final class RaftMethods {
  static final String RAFT_SERVICE = "ratis.grpc.RaftServerProtocolService";
  static final String ADMIN_SERVICE = "ratis.grpc.AdminProtocolService";
  static final String LEADER_SERVICE = "swarmdns.v1.RaftLeader";

  /// The trailer that carries the class name of a failure.
  static final Metadata.Key<String> EXCEPTION_TYPE =
      Metadata.Key.of("exception-type", Metadata.ASCII_STRING_MARSHALLER);

  static final MethodDescriptor<RequestVoteRequestProto, RequestVoteReplyProto> VOTE =
      method(
          MethodType.UNARY,
          RAFT_SERVICE + "/requestVote",
          RequestVoteRequestProto.parser(),
          RequestVoteReplyProto.parser());

  static final MethodDescriptor<StartLeaderElectionRequestProto, StartLeaderElectionReplyProto>
      START_ELECTION =
          method(
              MethodType.UNARY,
              RAFT_SERVICE + "/startLeaderElection",
              StartLeaderElectionRequestProto.parser(),
              StartLeaderElectionReplyProto.parser());

  static final MethodDescriptor<AppendEntriesRequestProto, AppendEntriesReplyProto> APPEND =
      method(
          MethodType.BIDI_STREAMING,
          RAFT_SERVICE + "/appendEntries",
          AppendEntriesRequestProto.parser(),
          AppendEntriesReplyProto.parser());

  static final MethodDescriptor<InstallSnapshotRequestProto, InstallSnapshotReplyProto> SNAPSHOT =
      method(
          MethodType.BIDI_STREAMING,
          RAFT_SERVICE + "/installSnapshot",
          InstallSnapshotRequestProto.parser(),
          InstallSnapshotReplyProto.parser());

  static final MethodDescriptor<GroupManagementRequestProto, RaftClientReplyProto> JOIN_OR_LEAVE =
      method(
          MethodType.UNARY,
          ADMIN_SERVICE + "/groupManagement",
          GroupManagementRequestProto.parser(),
          RaftClientReplyProto.parser());

  /// A follower's request for a heartbeat; see [LeaderMonitor].
  static final MethodDescriptor<RaftRpcRequestProto, AppendEntriesRequestProto> REQUEST_HEARTBEAT =
      method(
          MethodType.UNARY,
          LEADER_SERVICE + "/RequestHeartbeat",
          RaftRpcRequestProto.parser(),
          AppendEntriesRequestProto.parser());

  private RaftMethods() {}

  private static <Q extends MessageLite, R extends MessageLite> MethodDescriptor<Q, R> method(
      MethodType type, String name, Parser<Q> request, Parser<R> response) {
    return MethodDescriptor.newBuilder(
            new ShadedMarshaller<>(request), new ShadedMarshaller<>(response))
        .setType(type)
        .setFullMethodName(name)
        .build();
  }

  /// Encodes the messages of Ratis, which use a shaded copy of protobuf.
  private record ShadedMarshaller<T extends MessageLite>(Parser<T> parser)
      implements MethodDescriptor.Marshaller<T> {
    @Override
    public InputStream stream(T message) {
      return new ByteArrayInputStream(message.toByteArray());
    }

    @Override
    public T parse(InputStream stream) {
      try {
        return parser.parseFrom(stream);
      } catch (IOException e) {
        throw Status.INTERNAL
            .withDescription("malformed Raft message")
            .withCause(e)
            .asRuntimeException();
      }
    }
  }
}
