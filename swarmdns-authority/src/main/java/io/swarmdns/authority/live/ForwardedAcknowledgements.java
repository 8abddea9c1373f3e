package io.swarmdns.authority.live;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.RequestAnswer;
import java.util.List;
import java.util.function.ObjLongConsumer;

/// Reports the edits that a holder acknowledges to the relay, before this node passes on the
/// acknowledgement. This node's later answers then come from a copy that has these edits.
///
/// @param group the placement group that the calls are for
/// @param relay receives the placement group and the log index of each edit
public record ForwardedAcknowledgements(int group, ObjLongConsumer<Integer> relay)
    implements ClientInterceptor {
  /// A trailer with the index in group 0 from which a zone counts as created or deleted.
  public static final Metadata.Key<String> PLACEMENT_INDEX =
      Metadata.Key.of("swarmdns-placement-index", Metadata.ASCII_STRING_MARSHALLER);

  /// Returns the commits that a response of the admin service reports.
  public static List<Committed> commitsIn(Object response) {
    return switch (response) {
      case EditProgress progress when progress.hasCommitted() -> List.of(progress.getCommitted());
      case BatchResult result ->
          result.getProgressList().stream().flatMap(each -> commitsIn(each).stream()).toList();
      default -> List.of();
    };
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(ClientCall.Listener<R> listener, Metadata headers) {
        super.start(observed(listener), headers);
      }
    };
  }

  private <R> ClientCall.Listener<R> observed(ClientCall.Listener<R> listener) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onMessage(R response) {
        if (response instanceof RequestAnswer answer && isAcknowledgement(answer)) {
          relay.accept(answer.getFence().getGroup(), answer.getFence().getLogIndex());
        }
        commitsIn(response).forEach(commit -> relay.accept(group, commit.getIndex()));
        super.onMessage(response);
      }

      @Override
      public void onClose(Status status, Metadata trailers) {
        var index = trailers.get(PLACEMENT_INDEX);
        if (index != null && index.matches("[0-9]{1,18}")) {
          relay.accept(0, Long.parseLong(index));
        }
        super.onClose(status, trailers);
      }
    };
  }

  /// Only the answer to an UPDATE has a fence. NOERROR is 0 in the last four bits of the flags.
  private static boolean isAcknowledgement(RequestAnswer answer) {
    var message = answer.getMessage();
    return answer.hasFence() && message.size() > 3 && (message.byteAt(3) & 0xf) == 0;
  }
}
