package io.swarmdns.cluster.request;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.RequestAnswer;
import io.swarmdns.proto.RequestsGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Sends an UPDATE to one holder after another, and keeps the earlier calls open. The UPDATE must
/// have a fence, which makes its copies harmless.
///
/// @param delay the time after which the next holder gets a copy, unless a call fails earlier
/// @param timeout the time after which all calls are abandoned
record HedgedUpdate(Duration delay, Duration timeout) {
  /// Returns the first answer other than SERVFAIL. A SERVFAIL is returned only when no other holder
  /// can still succeed. Blocks.
  ///
  /// @param query supplies each copy, with the budget that is left at that time
  /// @return empty if no holder has answered
  Optional<RequestAnswer> send(List<Channel> holders, Supplier<RelayedQuery> query)
      throws InterruptedException {
    var deadline = Deadline.after(timeout.toNanos(), TimeUnit.NANOSECONDS);
    var results = new LinkedBlockingQueue<Optional<RequestAnswer>>();
    var calls = new ArrayList<ClientCall<RelayedQuery, RequestAnswer>>();
    var servfail = Optional.<RequestAnswer>empty();
    int finished = 0;
    try {
      while (finished < holders.size() && !deadline.isExpired()) {
        if (calls.size() < holders.size()) {
          calls.add(start(holders.get(calls.size()), query.get(), deadline, results));
        }
        long waitNanos = deadline.timeRemaining(TimeUnit.NANOSECONDS);
        if (calls.size() < holders.size()) {
          waitNanos = Math.min(waitNanos, delay.toNanos());
        }
        var result = results.poll(waitNanos, TimeUnit.NANOSECONDS);
        if (result == null) {
          continue;
        }
        finished++;
        if (result.isPresent()) {
          if (!DnsRequest.isServfail(result.get().getMessage().toByteArray())) {
            return result;
          }
          servfail = result;
        }
      }
      return servfail;
    } finally {
      calls.forEach(call -> call.cancel("the UPDATE needs no further answer", null));
    }
  }

  /// Starts a call that adds exactly one element to `results`, which is empty if the call fails.
  private static ClientCall<RelayedQuery, RequestAnswer> start(
      Channel holder,
      RelayedQuery query,
      Deadline deadline,
      BlockingQueue<Optional<RequestAnswer>> results) {
    var call =
        holder.newCall(RequestsGrpc.getAnswerMethod(), CallOptions.DEFAULT.withDeadline(deadline));
    call.start(
        new ClientCall.Listener<>() {
          private boolean answered;

          @Override
          public void onMessage(RequestAnswer answer) {
            answered = true;
            results.add(Optional.of(answer));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            if (!answered) {
              results.add(Optional.empty());
            }
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(query);
    call.halfClose();
    return call;
  }
}
