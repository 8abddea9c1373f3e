package io.swarmdns.cluster.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.replica.HolderChannels;
import io.swarmdns.cluster.request.DnsRequestHandler.Outcome;
import io.swarmdns.peer.channel.GatedCall;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.RequestAnswer;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.UpdateFence;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RequestForwarderTest {
  private static final ZoneId ZONE = ZoneId.parse("a.");
  private static final String UPDATE = "000028000001000000000000016100" + "00060001";
  private static final String NOTIFY = "000020000001000000000000016100" + "00060001";
  private static final String QUERY = "000000000001000000000000016100" + "00010001";
  private static final String AXFR = "000000000001000000000000016100" + "00fc0001";
  private static final long FIRST_FENCE = 5;
  private static final Duration SHORT = Duration.ofMillis(20);
  private static final Duration DEADLINE = Duration.ofSeconds(1);
  private static final Duration LONG = Duration.ofMinutes(2);

  private final List<Integer> rcodes = new ArrayList<>();
  private Settings settings = Settings.EMPTY;

  /// Ends each call with a status after its answers. Without a status, only the deadline ends the
  /// call.
  private static final class Holder extends Channel {
    private final @Nullable Status status;
    private final List<RequestAnswer> answers;
    final List<RelayedQuery> received = new ArrayList<>();
    boolean reportsFence = true;
    final List<@Nullable Deadline> deadlines = new ArrayList<>();

    Holder(@Nullable Status status, RequestAnswer... answers) {
      this.status = status;
      this.answers = List.of(answers);
    }

    @Override
    public String authority() {
      return "holder";
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
      var deadline = options.getDeadline();
      deadlines.add(deadline);
      Executor executor = Objects.requireNonNullElse(options.getExecutor(), Runnable::run);
      return new ClientCall<>() {
        private ClientCall.@Nullable Listener<R> started;

        @Override
        public void start(ClientCall.Listener<R> listener, Metadata headers) {
          started = listener;
        }

        private void respond(
            ClientCall.Listener<R> listener, List<RequestAnswer> answers, @Nullable Status status) {
          var headers = new Metadata();
          if (status == null) {
            long nanos = Objects.requireNonNull(deadline).timeRemaining(TimeUnit.NANOSECONDS);
            CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, executor)
                .execute(() -> listener.onClose(Status.DEADLINE_EXCEEDED, headers));
            return;
          }
          for (var answer : answers) {
            executor.execute(
                () -> listener.onMessage(method.parseResponse(answer.toByteString().newInput())));
          }
          executor.execute(() -> listener.onClose(status, headers));
        }

        @Override
        public void sendMessage(Q message) {
          var listener = Objects.requireNonNull(started);
          var query = (RelayedQuery) message;
          if (query.getMessage().isEmpty() && reportsFence) {
            respond(listener, List.of(fence(FIRST_FENCE)), Status.OK);
          } else {
            received.add(query);
            respond(listener, answers, status);
          }
        }

        @Override
        public void request(int count) {}

        @Override
        public void halfClose() {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}
      };
    }
  }

  /// Returns an answer without a DNS message.
  private static RequestAnswer fence(long index) {
    var fence = UpdateFence.newBuilder().setGroup(1).setLogIndex(index);
    return RequestAnswer.newBuilder().setFence(fence).build();
  }

  private static Holder silent() {
    return new Holder(null);
  }

  private static Holder answering(int rcode) {
    byte[] response = new byte[12];
    response[3] = (byte) rcode;
    return new Holder(
        Status.OK,
        fence(FIRST_FENCE).toBuilder().setMessage(ByteString.copyFrom(response)).build());
  }

  private void set(Setting.Builder setting) {
    settings = settings.with(SettingsChange.newBuilder().addSet(setting).build());
  }

  @SuppressWarnings("NullAway") // The tests choose the holders, so no routes are needed.
  private RequestForwarder forwarder(Duration hedge, Duration timeout) {
    return new RequestForwarder(
        new ServedZones(new ZoneStore(new NameHash(1), ZoneValidator.NONE)),
        new HolderChannels(List::of, (_, _) -> silent(), null),
        () -> settings,
        new RequestForwarder.Timeouts(hedge, timeout, timeout));
  }

  private Optional<Outcome> forward(RequestForwarder forwarder, String hex, Channel... holders)
      throws InterruptedException {
    var message =
        new ClientMessage(
            HexFormat.of().parseHex(hex),
            new ClientAddress(Transport.TCP, 0, 1, 4000, "", 0, 0, Optional.empty()));
    return forwarder.forward(
        ZONE, 1, List.of(holders), message, response -> rcodes.add((int) response[3]));
  }

  @Test
  void theNextHolderGetsTheSameUpdateWhileTheFirstIsSilent() throws InterruptedException {
    var first = silent();
    var second = answering(Rcode.NXDOMAIN);
    assertEquals(
        Optional.of(Outcome.ANSWERED), forward(forwarder(SHORT, LONG), UPDATE, first, second));
    assertEquals(List.of(Rcode.NXDOMAIN), rcodes);
    assertEquals(first.received.getFirst().getNonce(), second.received.getFirst().getNonce());
  }

  @Test
  void aBrokenCallOrAServfailLeadsToTheNextHolderAtOnce() throws InterruptedException {
    var unused = silent();
    forward(
        forwarder(LONG, LONG),
        UPDATE,
        new Holder(Status.UNAVAILABLE),
        answering(Rcode.SERVFAIL),
        answering(Rcode.NOERROR),
        unused);
    assertEquals(List.of(Rcode.NOERROR), rcodes);
    assertEquals(List.of(), unused.received);
  }

  @Test
  void anUpdateEndsAtItsDeadline() throws InterruptedException {
    assertEquals(
        Optional.of(Outcome.RESULT_UNKNOWN),
        forward(forwarder(SHORT, DEADLINE), UPDATE, silent(), silent()));
  }

  @Test
  void theFenceAndTheUpdateShareOneDeadline() throws InterruptedException {
    var first = new Holder(Status.UNAVAILABLE);
    first.reportsFence = false;
    forward(forwarder(LONG, LONG), UPDATE, first, answering(Rcode.NOERROR));
    assertEquals(2, first.deadlines.size());
    assertEquals(first.deadlines.getFirst(), first.deadlines.getLast());
  }

  @Test
  void aRepeatedUpdateHasTheFenceThatTheHolderHasReported() throws InterruptedException {
    var holder = new Holder(Status.OK, fence(70));
    var forwarder = forwarder(LONG, LONG);
    assertEquals(Optional.of(Outcome.MOVING), forward(forwarder, UPDATE, holder));
    forward(forwarder, UPDATE, holder);
    assertEquals(
        List.of(FIRST_FENCE, 70L),
        holder.received.stream().map(query -> query.getFence().getLogIndex()).toList());
  }

  @Test
  void theNextHolderReportsTheFenceWhileTheFirstIsSilent() throws InterruptedException {
    var first = silent();
    first.reportsFence = false;
    var second = answering(Rcode.NOERROR);
    forward(forwarder(SHORT, LONG), UPDATE, first, second);
    assertEquals(List.of(Rcode.NOERROR), rcodes);
    assertEquals(FIRST_FENCE, second.received.getFirst().getFence().getLogIndex());
  }

  /// The leader may have applied the first copy, and then forgotten its outcome.
  @Test
  void theFenceIsNotRenewedAfterACallThatMayHaveBeenApplied() throws InterruptedException {
    var broken = new Holder(Status.UNAVAILABLE);
    assertEquals(
        Optional.of(Outcome.RESULT_UNKNOWN),
        forward(forwarder(LONG, LONG), UPDATE, broken, new Holder(Status.OK, fence(70))));
  }

  @Test
  void aRefusalDoesNotCountWhileAnotherHolderMayApplyItsCopy() throws InterruptedException {
    assertEquals(
        Optional.of(Outcome.RESULT_UNKNOWN),
        forward(forwarder(SHORT, DEADLINE), UPDATE, silent(), answering(Rcode.NOTAUTH)));
    assertEquals(List.of(), rcodes);
  }

  @Test
  void aRefusalCountsIfNoOtherHolderHasACopy() throws InterruptedException {
    var gated =
        GatedCall.onChannel(silent(), () -> CompletableFuture.completedFuture(Status.UNAVAILABLE));
    var unused = silent();
    forward(forwarder(LONG, LONG), UPDATE, gated, answering(Rcode.REFUSED), unused);
    assertEquals(List.of(Rcode.REFUSED), rcodes);
    assertEquals(List.of(), unused.received);
  }

  private void assertNotSentAgain() throws InterruptedException {
    var first = silent();
    var second = answering(Rcode.NOERROR);
    assertEquals(Optional.empty(), forward(forwarder(Duration.ZERO, SHORT), UPDATE, first, second));
    assertFalse(first.received.getFirst().hasFence());
    assertEquals(List.of(), second.received);
  }

  private void makeSecondaryZone() {
    set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PRIMARY_SOURCE, ZONE.toString()))
            .setPrimarySource(PrimarySource.getDefaultInstance()));
  }

  @Test
  void anUpdateOfASecondaryZoneIsNotSentAgain() throws InterruptedException {
    makeSecondaryZone();
    assertNotSentAgain();
  }

  @Test
  void aMoveIsAwaitedAfterACallThatWasNeverSent() throws InterruptedException {
    makeSecondaryZone();
    var gated =
        GatedCall.onChannel(silent(), () -> CompletableFuture.completedFuture(Status.UNAVAILABLE));
    assertEquals(
        Optional.of(Outcome.MOVING),
        forward(forwarder(LONG, LONG), UPDATE, gated, new Holder(Status.ABORTED)));
  }

  @Test
  void aMoveIsNotAwaitedAfterACallThatMayHaveBeenApplied() throws InterruptedException {
    makeSecondaryZone();
    var second = answering(Rcode.SERVFAIL);
    forward(forwarder(LONG, LONG), UPDATE, new Holder(Status.UNAVAILABLE), second);
    assertFalse(second.received.getFirst().getRepeatsIfMoving());
  }

  @Test
  void aQueryOrANotifyGoesToTheNextHolderAfterItsDeadline() throws InterruptedException {
    for (var request : List.of(QUERY, NOTIFY)) {
      var first = silent();
      assertEquals(
          Optional.of(Outcome.ANSWERED),
          forward(forwarder(LONG, SHORT), request, first, answering(Rcode.NOERROR)));
      assertNotNull(first.deadlines.getFirst());
    }
  }

  @Test
  void aTransferHasNoDeadline() throws InterruptedException {
    var holder = answering(Rcode.NOERROR);
    forward(forwarder(SHORT, SHORT), AXFR, holder);
    assertNull(holder.deadlines.getFirst());
  }
}
