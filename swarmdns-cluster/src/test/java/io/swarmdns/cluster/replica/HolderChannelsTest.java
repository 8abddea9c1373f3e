package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.gossip.membership.Member;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.ListGroupsRequest;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.routing.relay.PeerRoute;
import io.swarmdns.routing.relay.PeerRoutes;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HolderChannelsTest {
  private static final HostPort ADDRESS = new HostPort("127.0.0.1", 7531);

  private final Map<String, Integer> replyMillis = new HashMap<>();
  private final List<String> called = new CopyOnWriteArrayList<>();
  private List<Member> alive = List.of(current("far"), current("near"));
  private String lagging = "";
  private final HolderChannels holders =
      new HolderChannels(() -> alive, (name, _) -> new RecordingChannel(name), new DelayedRoutes());

  private final class DelayedRoutes implements PeerRoutes {
    @Override
    public List<PeerRoute> ranking() {
      return Stream.of("unconfirmed", "near", "far")
          .map(name ->
              new PeerRoute(
                  name,
                  ADDRESS,
                  Set.of(1),
                  name.equals("unconfirmed") ? Set.of() : Set.of(1),
                  name.equals(lagging) ? Set.of(1) : Set.of()))
          .toList();
    }

    @Override
    public void acknowledged(int group, long edit) {}

    @Override
    public CompletableFuture<?> probe(String peer) {
      var reply = new CompletableFuture<String>();
      var millis = replyMillis.get(peer);
      return millis == null ? reply : reply.completeOnTimeout(peer, millis, TimeUnit.MILLISECONDS);
    }
  }

  /// Fails each call with a status that ends the search for a holder.
  private final class RecordingChannel extends Channel {
    private final String name;

    RecordingChannel(String name) {
      this.name = name;
    }

    @Override
    public String authority() {
      return name;
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
      return new ClientCall<>() {
        @Override
        public void start(ClientCall.Listener<R> listener, Metadata headers) {
          called.add(name);
          Objects.requireNonNull(options.getExecutor())
              .execute(() -> listener.onClose(Status.UNIMPLEMENTED, headers));
        }

        @Override
        public void request(int count) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Q message) {}
      };
    }
  }

  private static Member current(String name) {
    var metadata =
        NodeMetadata.newBuilder().addGroups(GroupPart.newBuilder().setGroup(1).setReady(true));
    return new Member(name, "00", 1, ADDRESS, metadata.build(), Instant.EPOCH);
  }

  private List<String> recipientsOfOneRequest() {
    for (var channel : holders.forDnsRequest(1)) {
      var stub = AdminGrpc.newBlockingStub(channel);
      var failure =
          assertThrows(
              StatusRuntimeException.class,
              () -> stub.listGroups(ListGroupsRequest.getDefaultInstance()));
      if (failure.getStatus().getCode() != Status.Code.UNAVAILABLE) {
        break;
      }
    }
    return called;
  }

  @Test
  void theRouterOrdersTheCurrentHolders() {
    replyMillis.put("near", 0);
    assertEquals(List.of("near"), recipientsOfOneRequest());
  }

  @Test
  void aSilentHolderNeverReceivesTheRequest() {
    replyMillis.put("far", 0);
    assertEquals(List.of("far"), recipientsOfOneRequest());
  }

  @Test
  void aShortPauseDoesNotLeadToAnUnconfirmedHolder() {
    replyMillis.putAll(Map.of("near", 400, "unconfirmed", 0));
    assertEquals(List.of("near"), recipientsOfOneRequest());
  }

  @Test
  void aLaggingHolderComesLast() {
    lagging = "near";
    for (var channels : List.of(holders.peerPorts(1), holders.controlPorts(1))) {
      assertEquals(List.of("far", "near"), channels.stream().map(Channel::authority).toList());
    }
  }

  @Test
  void aShortPauseDoesNotLeadToALaggingHolder() {
    lagging = "near";
    replyMillis.putAll(Map.of("far", 400, "near", 0));
    assertEquals(List.of("far"), recipientsOfOneRequest());
  }

  @Test
  void aLinkedHolderComesFirstAlthoughGossipReportsItsDeath() {
    alive = List.of(current("unlinked"), current("far"));
    assertEquals(
        List.of("near", "far", "unlinked"),
        holders.controlPorts(1).stream().map(Channel::authority).toList());
  }
}
