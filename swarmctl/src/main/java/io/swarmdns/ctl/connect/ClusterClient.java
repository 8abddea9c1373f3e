package io.swarmdns.ctl.connect;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Calls the cluster through the first configured node that responds. Not thread-safe.
public final class ClusterClient implements AutoCloseable {
  /// A call to the admin service of a node.
  public interface Rpc<R> {
    R invoke(AdminBlockingV2Stub admin) throws StatusException, InterruptedException;
  }

  private final List<NodeClient> nodes;
  private final Duration timeout;
  private final DiagnosticList diagnostics = new DiagnosticList();

  /// Creates a client without opening a connection.
  ///
  /// @param endpoints at least one node; the nodes are tried in this order
  /// @param identity the identity file for TLS endpoints
  /// @param timeout how long to wait for a node's response
  public ClusterClient(List<Endpoint> endpoints, Optional<Path> identity, Duration timeout) {
    this.timeout = timeout;
    var link = new NodeConnector(identity, timeout);
    this.nodes = endpoints.stream().map(endpoint -> new NodeClient(endpoint, link)).toList();
  }

  public List<NodeClient> nodes() {
    return nodes;
  }

  public Duration timeout() {
    return timeout;
  }

  public DiagnosticList diagnostics() {
    return diagnostics;
  }

  /// Starts a retry or a wait that ends with the command's timeout.
  public Backoff backoff() {
    return new Backoff(timeout);
  }

  /// Makes an idempotent call. Tries the next node if a node is unreachable or stops responding.
  public <R> R call(Rpc<R> rpc) throws InterruptedException {
    return call(rpc, true);
  }

  /// Makes a call that must not be executed twice. Tries the next node only if the previous node
  /// certainly did not execute the request.
  public <R> R callOnce(Rpc<R> rpc) throws InterruptedException {
    return call(rpc, false);
  }

  private <R> R call(Rpc<R> rpc, boolean idempotent) throws InterruptedException {
    return onAnyNode(
        node ->
            rpc.invoke(node.admin().withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)),
        idempotent);
  }

  private interface NodeCall<R> {
    R invoke(NodeClient node) throws StatusException, InterruptedException;
  }

  /// Tries each node in turn. If no node succeeds and at least one reports that there is no leader,
  /// all nodes are tried again until the timeout expires.
  private <R> R onAnyNode(NodeCall<R> call, boolean idempotent) throws InterruptedException {
    var backoff = backoff();
    while (true) {
      var failures = new ArrayList<AdminCallFailure>();
      for (NodeClient node : nodes) {
        try {
          R reply = call.invoke(node);
          diagnostics.addFrom(reply);
          return reply;
        } catch (StatusException e) {
          AdminCallFailure failure = node.classifyFailure(e);
          if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
            throw failure.toFailure().withReason(CommandFailure.Reason.ABSENT);
          }
          throwIfFinal(failure, idempotent);
          failures.add(failure);
        }
      }
      if (failures.stream().noneMatch(failure -> failure.kind() == AdminCallFailure.Kind.NO_LEADER)
          || !backoff.hasTimeFor(Backoff.LEADER_SEARCH)) {
        throw unreachable(failures);
      }
      backoff.pause();
    }
  }

  private static void throwIfFinal(AdminCallFailure failure, boolean idempotent) {
    if (!failure.isRetryable()) {
      throw failure.toFailure();
    }
    if (!idempotent && failure.isOutcomeUnknown()) {
      throw CommandFailure.unreachable(
          "the request may or may not have been executed: " + failure.message());
    }
  }

  /// Opens a response stream. The nodes are tried in turn until one of them sends a message or
  /// completes the call without an error.
  public <T> ResponseIterator<T> stream(Rpc<? extends BlockingClientCall<?, T>> rpc)
      throws InterruptedException {
    return stream(rpc, timeout);
  }

  /// Opens a response stream with the given timeout between messages.
  public <T> ResponseIterator<T> stream(
      Rpc<? extends BlockingClientCall<?, T>> rpc, Duration idleTimeout)
      throws InterruptedException {
    return onAnyNode(
        node -> ResponseIterator.open(node, rpc.invoke(node.admin()), idleTimeout), true);
  }

  static CommandFailure unreachable(List<AdminCallFailure> failures) {
    if (failures.stream().allMatch(failure -> failure.kind() == AdminCallFailure.Kind.WRONG_NODE)) {
      return failures.getFirst().toFailure();
    }
    boolean isPermanent =
        failures.stream().allMatch(failure -> failure.kind() == AdminCallFailure.Kind.UNREACHABLE);
    return new CommandFailure(ExitCode.UNREACHABLE, lines(failures))
        .withReason(isPermanent ? CommandFailure.Reason.OTHER : CommandFailure.Reason.TRANSIENT);
  }

  private static List<String> lines(List<AdminCallFailure> failures) {
    var lines = new ArrayList<String>();
    var shown = AdminCallFailure.condense(failures);
    if (AdminCallFailure.isIdentityRejection(shown.getFirst().message())) {
      lines.add(shown.getFirst().message());
      shown = shown.subList(1, shown.size());
    } else {
      lines.add(
          failures.size() == 1 ? "cannot reach the cluster:" : "cannot reach any of the nodes:");
    }
    shown.forEach(failure -> lines.add("  " + failure.message()));
    return lines;
  }

  @Override
  public void close() {
    nodes.forEach(NodeClient::close);
  }
}
