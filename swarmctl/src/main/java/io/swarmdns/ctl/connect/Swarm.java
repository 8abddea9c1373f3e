package io.swarmdns.ctl.connect;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.outcome.Failure;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The swarm, by whichever of the named nodes answers. Not for several threads.
public final class Swarm implements AutoCloseable {
  /// Something asked of a node.
  public interface Question<R> {
    R ask(AdminBlockingV2Stub admin) throws StatusException, InterruptedException;
  }

  /// An upper bound on the time that a node searches for a leader before it refuses a change.
  private static final Duration LEADER_SEARCH = Duration.ofMillis(2_500);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  private final List<AskedNode> nodes;
  private final Duration timeout;

  /// Connects to nobody yet.
  ///
  /// @param endpoints at least one; asked in this order
  /// @param identity for endpoints over TLS
  /// @param timeout how long a node may take to answer
  public Swarm(List<Endpoint> endpoints, Optional<Path> identity, Duration timeout) {
    this.timeout = timeout;
    var link = new Link(identity, timeout);
    this.nodes = endpoints.stream().map(endpoint -> new AskedNode(endpoint, link)).toList();
  }

  public List<AskedNode> nodes() {
    return nodes;
  }

  public Duration timeout() {
    return timeout;
  }

  /// Asks what may be asked twice: the next node is asked when one cannot be reached or falls
  /// silent.
  public <R> R ask(Question<R> question) throws InterruptedException {
    return ask(question, true);
  }

  /// Asks for something that must not be done twice: the next node is asked only when this one has
  /// surely not heard of it.
  public <R> R askOnce(Question<R> question) throws InterruptedException {
    return ask(question, false);
  }

  /// Repeats the round over all nodes within the timeout while a node reports that it has no
  /// leader.
  private <R> R ask(Question<R> question, boolean repeatable) throws InterruptedException {
    long startNanos = System.nanoTime();
    while (true) {
      var failures = new ArrayList<CallFailure>();
      for (AskedNode node : nodes) {
        try {
          return question.ask(
              node.admin().withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusException e) {
          CallFailure failure = node.judge(e);
          refuse(failure, repeatable);
          failures.add(failure);
        }
      }
      var remaining = timeout.minusNanos(System.nanoTime() - startNanos);
      if (failures.stream().noneMatch(failure -> failure.kind() == CallFailure.Kind.NO_LEADER)
          || remaining.compareTo(LEADER_SEARCH) < 0) {
        throw nobody(failures);
      }
      Thread.sleep(RETRY_PAUSE);
    }
  }

  private static void refuse(CallFailure failure, boolean repeatable) {
    if (!failure.worthAnother()) {
      throw failure.toFailure();
    }
    if (!repeatable && failure.mayHaveBeenDone()) {
      throw Failure.unreachable("it is not known whether this was done: " + failure.message());
    }
  }

  /// Opens a stream of messages at the first node that sends one, or ends without any.
  public <T> Incoming<T> stream(Question<? extends BlockingClientCall<?, T>> question)
      throws InterruptedException {
    return stream(question, timeout);
  }

  /// The same, with nodes that may be silent for longer.
  public <T> Incoming<T> stream(
      Question<? extends BlockingClientCall<?, T>> question, Duration silenceMax)
      throws InterruptedException {
    var failures = new ArrayList<CallFailure>();
    for (AskedNode node : nodes) {
      try {
        return Incoming.open(node, question.ask(node.admin()), silenceMax);
      } catch (StatusException e) {
        CallFailure failure = node.judge(e);
        refuse(failure, true);
        failures.add(failure);
      }
    }
    throw nobody(failures);
  }

  private static Failure nobody(List<CallFailure> failures) {
    if (failures.stream().allMatch(failure -> failure.kind() == CallFailure.Kind.WRONG_NODE)) {
      return failures.getFirst().toFailure();
    }
    var lines = new ArrayList<String>();
    lines.add(failures.size() == 1 ? "cannot reach the swarm:" : "cannot reach any of the nodes:");
    failures.forEach(failure -> lines.add("  " + failure.message()));
    return new Failure(ExitCode.UNREACHABLE, lines);
  }

  @Override
  public void close() {
    nodes.forEach(AskedNode::close);
  }
}
