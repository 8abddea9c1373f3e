package io.swarmdns.gossip.log.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;

/// Asks other nodes for their votes in Ratis' place.
@FunctionalInterface
interface VoteRequester {
  RequestVoteReplyProto requestVote(RequestVoteRequestProto request, VoteRpc ballot)
      throws IOException;

  /// How a request gets to the node that it is for, and its answer back.
  @FunctionalInterface
  interface VoteRpc {
    RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException;
  }

  /// Makes it known to the server that gets these parameters.
  default void putInto(Parameters parameters) {
    parameters.put(VoteRequester.class.getName(), this, VoteRequester.class);
  }

  /// The same services, but that votes are asked for by the candidacy in the parameters.
  ///
  /// Ratis' own class of them is final, and the interface has a score of other methods.
  static GrpcServices of(Parameters parameters, GrpcServices services) {
    var candidacy = parameters.getNonNull(VoteRequester.class.getName(), VoteRequester.class);
    return (GrpcServices)
        Proxy.newProxyInstance(
            VoteRequester.class.getClassLoader(),
            new Class<?>[] {GrpcServices.class},
            (_, method, arguments) -> {
              if (method.getName().equals("requestVote")) {
                return candidacy.requestVote(
                    (RequestVoteRequestProto) arguments[0], services::requestVote);
              }
              try {
                return method.invoke(services, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
