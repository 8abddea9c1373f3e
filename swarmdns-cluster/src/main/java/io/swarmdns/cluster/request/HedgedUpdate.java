package io.swarmdns.cluster.request;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import io.swarmdns.peer.channel.GatedCall;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.RequestAnswer;
import io.swarmdns.proto.RequestsGrpc;
import io.swarmdns.proto.UpdateFence;
import io.swarmdns.zone.name.Rcode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/// Sends a request to one holder after another, and keeps the earlier calls open. An UPDATE must
/// have a fence, which makes its copies harmless.
///
/// @param delay the time after which the next holder gets a copy, unless a call ends earlier
/// @param deadline ends all calls, including those for the fence
record HedgedUpdate(Duration delay, Deadline deadline) {
  /// The result of one copy, or of all copies together.
  sealed interface Result {
    /// The log has recorded this outcome, so every other copy gets the same one.
    record Recorded(RequestAnswer answer) implements Result {}

    /// The UPDATE was refused without a record, or must be repeated. Another copy could succeed.
    record NotApplied(RequestAnswer answer) implements Result {}

    /// The UPDATE may have been applied, or may still be applied.
    ///
    /// @param servfail a holder's response, if there is one
    record Unknown(Optional<RequestAnswer> servfail) implements Result {}

    /// No holder has received the UPDATE.
    record NotSent() implements Result {}
  }

  /// Returns a current fence from the first holder that answers. Blocks.
  Optional<UpdateFence> requestFence(List<Channel> holders, int group) throws InterruptedException {
    var query =
        RelayedQuery.newBuilder().setFence(UpdateFence.newBuilder().setGroup(group)).build();
    return send(holders, () -> query, Result.Recorded::new) instanceof Result.Recorded(var answer)
        ? Optional.of(answer.getFence())
        : Optional.empty();
  }

  /// Returns the first recorded outcome. An UPDATE counts as not applied only if no copy is
  /// unaccounted for. Blocks.
  ///
  /// @param query supplies each copy, with the budget that is left at that time
  Result send(List<Channel> holders, Supplier<RelayedQuery> query) throws InterruptedException {
    return send(holders, query, HedgedUpdate::classify);
  }

  private static Result classify(RequestAnswer answer) {
    if (answer.getMessage().isEmpty()) {
      return new Result.NotApplied(answer);
    }
    return switch (DnsRequest.rcode(answer.getMessage().toByteArray())) {
      case Rcode.NOERROR, Rcode.NXDOMAIN, Rcode.YXDOMAIN, Rcode.NXRRSET, Rcode.YXRRSET ->
          new Result.Recorded(answer);
      case Rcode.SERVFAIL -> new Result.Unknown(Optional.of(answer));
      default -> new Result.NotApplied(answer);
    };
  }

  private Result send(
      List<Channel> holders, Supplier<RelayedQuery> query, Function<RequestAnswer, Result> classify)
      throws InterruptedException {
    var arriving = new LinkedBlockingQueue<Result>();
    var calls = new ArrayList<ClientCall<RelayedQuery, RequestAnswer>>();
    Result combined = new Result.NotSent();
    int finished = 0;
    try {
      while (finished < holders.size() && !deadline.isExpired()) {
        if (calls.size() < holders.size()) {
          calls.add(start(holders.get(calls.size()), query.get(), classify, arriving));
        }
        long waitNanos = deadline.timeRemaining(TimeUnit.NANOSECONDS);
        if (calls.size() < holders.size()) {
          waitNanos = Math.min(waitNanos, delay.toNanos());
        }
        var result = arriving.poll(waitNanos, TimeUnit.NANOSECONDS);
        if (result == null) {
          continue;
        }
        finished++;
        combined = combine(combined, result);
        if (combined instanceof Result.Recorded
            || (combined instanceof Result.NotApplied && finished == calls.size())) {
          return combined;
        }
      }
      return finished == calls.size()
          ? combined
          : combine(combined, new Result.Unknown(Optional.empty()));
    } finally {
      calls.forEach(call -> call.cancel("the UPDATE needs no further answer", null));
    }
  }

  private static Result combine(Result earlier, Result next) {
    return switch (next) {
      case Result.Recorded _ -> next;
      case Result.Unknown(var servfail) ->
          servfail.isEmpty() && earlier instanceof Result.Unknown ? earlier : next;
      case Result.NotApplied _ -> earlier instanceof Result.NotSent ? next : earlier;
      case Result.NotSent _ -> earlier;
    };
  }

  /// Starts a call that adds exactly one element to `results`.
  private ClientCall<RelayedQuery, RequestAnswer> start(
      Channel holder,
      RelayedQuery query,
      Function<RequestAnswer, Result> classify,
      BlockingQueue<Result> results) {
    var call =
        holder.newCall(RequestsGrpc.getAnswerMethod(), CallOptions.DEFAULT.withDeadline(deadline));
    call.start(
        new ClientCall.Listener<>() {
          private boolean answered;

          @Override
          public void onMessage(RequestAnswer answer) {
            answered = true;
            results.add(classify.apply(answer));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            if (!answered) {
              results.add(
                  GatedCall.wasNotSent(status)
                      ? new Result.NotSent()
                      : new Result.Unknown(Optional.empty()));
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
