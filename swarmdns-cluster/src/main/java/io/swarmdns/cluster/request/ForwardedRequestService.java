package io.swarmdns.cluster.request;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.live.ResponseBudget;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.RequestAnswer;
import io.swarmdns.proto.RequestsGrpc;
import io.swarmdns.proto.ResponseOptions;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.store.Zone;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// Handles the DNS requests that other nodes forward on behalf of their clients.
public final class ForwardedRequestService extends RequestsGrpc.RequestsImplBase {
  private final Supplier<Settings> settings;
  private final Supplier<DnsRequestHandler> handler;

  public ForwardedRequestService(Supplier<Settings> settings, Supplier<DnsRequestHandler> handler) {
    this.settings = settings;
    this.handler = handler;
  }

  @Override
  public void answer(RelayedQuery query, StreamObserver<RequestAnswer> observer) {
    var responses = new ResponseStream<>(observer);
    var node = Caller.currentNode().map(CertifiedSubject::name).orElse("");
    if (node.isEmpty()) {
      responses.fail(
          Status.PERMISSION_DENIED.withDescription("only cluster nodes may forward DNS requests"));
      return;
    }
    Thread.ofVirtual().name("request of " + node).start(() -> answer(query, node, responses));
  }

  private static ClientMessage message(RelayedQuery query, ClientAddress client) {
    return new ClientMessage(
        query.getMessage().toByteArray(),
        client,
        query.getNonce(),
        ResponseBudget.remaining(Duration.ofMillis(query.getBudgetMillis())),
        query.getRepeatsIfMoving(),
        Optional.of(query.getFence()).filter(_ -> query.hasFence()));
  }

  /// Returns the request with the addresses to use for views and ACL checks. Addresses that a
  /// backup node or witness reports are not trusted, because root on that node could claim any
  /// address and transfer any zone. They are replaced with `::`, so only TSIG can authorize the
  /// request. If that selects another zone, the call fails, because an UPDATE for a view must not
  /// change the public zone.
  private ClientMessage trusted(RelayedQuery query, String node) {
    var transport = Transport.valueOf(query.getWay().name());
    int port = query.getClientPort();
    Optional<ResponseOptions> options =
        query.hasOptions() ? Optional.of(query.getOptions()) : Optional.empty();
    var reported =
        message(
            query,
            new ClientAddress(
                transport,
                query.getClientHigh(),
                query.getClientLow(),
                port,
                query.getRegion(),
                query.getLocalHigh(),
                query.getLocalLow(),
                options));
    if (!NodePermissions.isRestricted(settings.get(), node)) {
      return reported;
    }
    var anonymous =
        message(query, new ClientAddress(transport, 0, 0, port, query.getRegion(), 0, 0, options));
    if (!handler
        .get()
        .route(reported)
        .map(Zone::id)
        .equals(handler.get().route(anonymous).map(Zone::id))) {
      throw Status.UNAVAILABLE
          .withDescription("the zone depends on the client's address")
          .asRuntimeException();
    }
    return anonymous;
  }

  private RequestAnswer.Builder newAnswer(RelayedQuery query) {
    var answer = RequestAnswer.newBuilder();
    return query.hasFence()
        ? answer.setFence(handler.get().updates().renewed(query.getFence()))
        : answer;
  }

  private void answer(RelayedQuery query, String node, ResponseStream<RequestAnswer> responses) {
    try {
      if (query.hasFence() && query.getMessage().isEmpty()) {
        responses.complete(newAnswer(query).build());
        return;
      }
      // The sender must serve a committed UPDATE, which this node's copy may still lack.
      var commit = RequestAnswer.newBuilder();
      var end =
          handler
              .get()
              .handle(
                  trusted(query, node),
                  commit::setFence,
                  message -> {
                    var answer = commit.hasFence() ? commit : newAnswer(query);
                    responses.sendBlocking(
                        answer.setMessage(UnsafeByteOperations.unsafeWrap(message)).build());
                    return true;
                  });
      switch (end) {
        case ANSWERED, UNANSWERED -> responses.complete();
        case MALFORMED, FAILED, RESULT_UNKNOWN -> responses.fail(Status.UNAVAILABLE);
        case MOVING -> {
          if (query.hasFence()) {
            responses.complete(newAnswer(query).build());
          } else {
            responses.fail(Status.ABORTED);
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      responses.fail(Status.CANCELLED);
    } catch (RuntimeException e) {
      responses.fail(Status.fromThrowable(e));
    }
  }
}
