package io.swarmdns.cluster.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.RelayGrpc;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.proto.RelayedQueries;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WitnessRelayFilterTest {
  private static final String ID = "0".repeat(32);

  private final List<String> events = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"PRIMARY, started", "BACKUP, started", "WITNESS, PERMISSION_DENIED"})
  void onlyNodesThatAnswerQueriesMayRelayThem(Role role, String expected) throws Exception {
    var node =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.NODE, "n2"))
            .setNode(EnrolledNode.newBuilder().setRole(role));
    var guard = new WitnessRelayFilter(() -> Settings.of(List.of(node.build())));
    var caller =
        new Caller.Certified(new CertifiedSubject(ID, CertifiedSubject.Kind.NODE, "n2", ID));

    var _ =
        Context.current()
            .withValue(Caller.KEY, caller)
            .call(() ->
                guard.interceptCall(
                    new RecordingCall(),
                    new Metadata(),
                    (_, _) -> {
                      events.add("started");
                      return new ServerCall.Listener<RelayedQueries>() {};
                    }));
    assertEquals(List.of(expected), events);
  }

  private final class RecordingCall extends ServerCall<RelayedQueries, RelayedAnswers> {
    @Override
    public void request(int messages) {}

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(RelayedAnswers message) {}

    @Override
    public void close(Status status, Metadata trailers) {
      events.add(status.getCode().name());
    }

    @Override
    public boolean isCancelled() {
      return false;
    }

    @Override
    public MethodDescriptor<RelayedQueries, RelayedAnswers> getMethodDescriptor() {
      return RelayGrpc.getExchangeMethod();
    }
  }
}
