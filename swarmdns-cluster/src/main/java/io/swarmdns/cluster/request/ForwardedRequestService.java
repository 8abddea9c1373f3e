package io.swarmdns.cluster.request;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.cluster.request.DnsRequestHandler.Outcome;
import io.swarmdns.gossip.channel.Caller;
import io.swarmdns.gossip.channel.ResponseStream;
import io.swarmdns.gossip.identity.CertifiedSubject;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.RequestAnswer;
import io.swarmdns.proto.RequestsGrpc;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.zone.answer.Batch.Transport;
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
    var message = message(query, client(query, node));
    Thread.ofVirtual().name("request of " + node).start(() -> answer(message, responses));
  }

  private static ClientMessage message(RelayedQuery query, ClientAddress client) {
    byte[] bytes = query.getMessage().toByteArray();
    return query.getNonce() == 0 // older versions send no nonce
        ? new ClientMessage(bytes, client)
        : new ClientMessage(bytes, client, query.getNonce());
  }

  /// Returns the client address to use for ACL checks. An address that a backup node or witness
  /// reports is not trusted, because root on that node could claim any address and transfer any
  /// zone. Such an address is replaced with `::`, which matches no grant, so only TSIG can
  /// authorize the request.
  private ClientAddress client(RelayedQuery query, String node) {
    boolean isBelieved = !NodePermissions.isRestricted(settings.get(), node);
    return new ClientAddress(
        Transport.valueOf(query.getWay().name()),
        isBelieved ? query.getClientHigh() : 0,
        isBelieved ? query.getClientLow() : 0,
        query.getClientPort(),
        query.getRegion());
  }

  private void answer(ClientMessage request, ResponseStream<RequestAnswer> responses) {
    try {
      var end =
          handler
              .get()
              .handle(
                  request,
                  message -> {
                    responses.sendBlocking(
                        RequestAnswer.newBuilder()
                            .setMessage(UnsafeByteOperations.unsafeWrap(message))
                            .build());
                    return true;
                  });
      if (end == Outcome.FAILED) {
        responses.fail(Status.UNAVAILABLE);
      } else {
        responses.complete();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      responses.fail(Status.CANCELLED);
    } catch (RuntimeException e) {
      responses.fail(Status.fromThrowable(e));
    }
  }
}
