package io.swarmdns.admin.rpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.leader.SettingsBarrier;
import io.swarmdns.authority.live.ForwardedAcknowledgements;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.CertifiedSubject.Kind;
import io.swarmdns.proto.Committed;
import io.swarmdns.zone.name.ZoneId;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads the headers of a call that another node has forwarded. The headers identify the original
/// caller and the placement group, so the service can treat the call as if the caller had connected
/// directly.
///
/// The headers are accepted only from nodes, and only for operations that are marked as
/// forwardable. Trusting the headers gives a primary node no additional power, because a primary
/// node can change zones anyway. [NodeRoleInterceptor] restricts the calls that witnesses and
/// backup nodes forward, using [#forwardedBy].
public record ForwardedCallInterceptor(
    OperationTable operations, SettingsBarrier barrier, Supplier<Settings> settings)
    implements ServerInterceptor {
  private static final Metadata.Key<String> CALLER = header("swarmdns-caller");
  private static final Metadata.Key<String> GROUP = header("swarmdns-group");
  private static final Metadata.Key<String> SETTINGS = header("swarmdns-settings-index");
  private static final Metadata.Key<byte[]> COMMENT =
      Metadata.Key.of("swarmdns-comment-bin", Metadata.BINARY_BYTE_MARSHALLER);
  private static final String LOCAL_OWNER = "local";
  private static final String KEY_HOLDER = "key ";
  private static final int GROUP_DIGITS_MAX = 3;

  /// The placement group that the current call refers to; unset until the call has been routed.
  private static final Context.Key<Integer> TARGET_GROUP = Context.key("swarmdns-about-group");

  /// The node that forwarded the current call; unset if the client is connected to this node.
  private static final Context.Key<String> FORWARDED_BY = Context.key("swarmdns-through-node");

  private static Metadata.Key<String> header(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  /// Returns the placement group that the current call refers to; empty if the call is not tied to
  /// one group.
  public static OptionalInt group() {
    var group = TARGET_GROUP.get();
    return group == null ? OptionalInt.empty() : OptionalInt.of(group);
  }

  /// Returns the node that forwarded the current call; empty if the call was not forwarded.
  public static Optional<String> forwardedBy() {
    return Optional.ofNullable(FORWARDED_BY.get());
  }

  /// Returns a copy of the current gRPC context in which calls refer to the given placement group.
  public static Context withGroup(int group) {
    return Context.current().withValue(TARGET_GROUP, group);
  }

  /// Returns the headers for forwarding a call; empty if other nodes would not accept calls from
  /// this caller.
  static Optional<Metadata> headers(Caller caller, int group, long settingsIndex) {
    return encode(caller)
        .map(text -> {
          var headers = new Metadata();
          headers.put(CALLER, text);
          headers.put(GROUP, Integer.toString(group));
          headers.put(SETTINGS, Long.toString(settingsIndex));
          if (!SettingsWriter.COMMENT.get().isEmpty()) {
            headers.put(COMMENT, SettingsWriter.COMMENT.get().getBytes(StandardCharsets.UTF_8));
          }
          return headers;
        });
  }

  private static Optional<String> encode(Caller caller) {
    return switch (caller) {
      case Caller.LocalOwner _ -> Optional.of(LOCAL_OWNER);
      case Caller.Certified(var subject) ->
          Optional.of(subject)
              .filter(person -> person.kind() == Kind.ADMIN)
              .map(CertifiedSubject::uri);
      case Caller.KeyHolder(var name) -> Optional.of(KEY_HOLDER + name);
      case Caller.Anonymous _ -> Optional.empty();
    };
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var caller = headers.get(CALLER);
    if (caller == null) {
      return next.startCall(call, headers);
    }
    try {
      if (!operations.get(call.getMethodDescriptor()).isForwardable()) {
        throw Arguments.denied("this operation cannot be forwarded between nodes");
      }
      var node =
          Caller.currentNode()
              .orElseThrow(() ->
                  Arguments.denied(
                      "only cluster nodes may forward calls on behalf of other callers"));
      var context =
          withGroup(parseGroup(headers.get(GROUP)))
              .withValue(Caller.KEY, parseCaller(caller, node))
              .withValue(FORWARDED_BY, node.name());
      var comment = headers.get(COMMENT);
      if (comment != null) {
        context =
            context.withValue(SettingsWriter.COMMENT, new String(comment, StandardCharsets.UTF_8));
      }
      return Contexts.interceptCall(
          context, afterSettings(reportingPlacement(call), headers.get(SETTINGS)), headers, next);
    } catch (StatusRuntimeException e) {
      call.close(e.getStatus(), new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }

  /// Delays the call's messages until this node has the settings that the forwarding node had.
  private <Q, R> ServerCall<Q, R> afterSettings(ServerCall<Q, R> call, @Nullable String index) {
    var applied =
        barrier.await(index != null && index.matches("[0-9]{1,18}") ? Long.parseLong(index) : 0);
    return new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
      @Override
      public void request(int count) {
        var _ = applied.thenRun(() -> call.request(count));
      }
    };
  }

  /// Adds the trailer [ForwardedAcknowledgements#PLACEMENT_INDEX] if the call may have created or
  /// deleted a zone.
  private <Q, R> ServerCall<Q, R> reportingPlacement(ServerCall<Q, R> call) {
    var before = settings.get();
    return new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
      private volatile boolean mayHavePlaced;

      @Override
      public void sendMessage(R response) {
        for (var commit : ForwardedAcknowledgements.commitsIn(response)) {
          if (commit.getRepeated() || hasNewPlacement(commit, before)) {
            mayHavePlaced = true;
          }
        }
        call.sendMessage(response);
      }

      @Override
      public void close(Status status, Metadata trailers) {
        if (mayHavePlaced) {
          long index = settings.get().order().applied();
          trailers.put(ForwardedAcknowledgements.PLACEMENT_INDEX, Long.toString(index));
        }
        call.close(status, trailers);
      }
    };
  }

  private boolean hasNewPlacement(Committed commit, Settings before) {
    var now = settings.get();
    return commit.getZonesList().stream()
        .map(zone -> ZoneId.parse(zone.getOrigin()))
        .anyMatch(zone -> !now.placedZone(zone).equals(before.placedZone(zone)));
  }

  private static int parseGroup(@Nullable String text) {
    if (text == null || !text.matches("[0-9]{1," + GROUP_DIGITS_MAX + "}")) {
      throw Arguments.denied("the forwarded call does not specify a valid placement group");
    }
    return Integer.parseInt(text);
  }

  private static Caller parseCaller(String text, CertifiedSubject node) {
    if (text.startsWith(KEY_HOLDER)) {
      return new Caller.KeyHolder(text.substring(KEY_HOLDER.length()));
    }
    if (text.equals(LOCAL_OWNER)) {
      return new Caller.LocalOwner();
    }
    try {
      var subject = CertifiedSubject.ofUri(text);
      if (subject.kind() == Kind.ADMIN && subject.cluster().equals(node.cluster())) {
        return new Caller.Certified(subject);
      }
    } catch (CertificateParsingException e) {
      // Reject a malformed subject in the same way as a subject from another cluster.
    }
    throw Arguments.denied("a node may forward calls only for administrators of its own cluster");
  }
}
