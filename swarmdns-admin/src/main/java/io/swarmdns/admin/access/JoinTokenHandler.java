package io.swarmdns.admin.access;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.ExpiredJoinTokens;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.enrolment.JoinToken;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.CreateTokenReply;
import io.swarmdns.proto.CreateTokenRequest;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ListTokensReply;
import io.swarmdns.proto.RevokeTokenRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TokenInfo;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Creates, lists and revokes join tokens. The cluster stores only the hash of a token's secret;
/// the secret itself is returned once, when the token is created.
public record JoinTokenHandler(AdminContext context) {
  private static final Duration VALIDITY_DEFAULT = Duration.ofHours(1);
  private static final Duration VALIDITY_MAX = Duration.ofDays(7);

  /// The maximum number of stored tokens.
  private static final int COUNT_MAX = 1_000;

  /// The maximum number of expired tokens that are deleted when a new token is created.
  private static final int PURGED_MAX = 100;

  public CreateTokenReply create(Actor actor, CreateTokenRequest request)
      throws InterruptedException {
    var role = role(request.getRole());
    long expires = context.clock().millis() + validity(request.getValidSeconds()).toMillis();
    if (!request.getNode().isEmpty()) {
      Arguments.name(request.getNode());
    }
    if (context.nodes().isStandalone(context.node())) {
      throw NodeTable.standaloneFailure();
    }
    var addresses = addresses();
    if (addresses.isEmpty()) {
      throw Arguments.failedPrecondition(
          "cannot create a join token: no running primary node is known"
              + " that the new node could contact; see swarmctl status");
    }
    var token =
        JoinToken.create(
            ClusterId.fingerprint(context.rootCertificate()), addresses, context.random());
    var id = TokenEnrolment.id(token.secretHash());
    var kept =
        SettingsChanges.setting(Kind.TOKEN, id)
            .setToken(
                io.swarmdns.proto.JoinToken.newBuilder()
                    .setSecretHash(ByteString.copyFrom(token.secretHash()))
                    .setRole(role)
                    .setNode(request.getNode())
                    .setExpiresMillis(expires)
                    .setCreatedBy(actor.author()));
    context.change(actor, now -> createChange(now, kept));
    var reply =
        CreateTokenReply.newBuilder().setToken(token.text()).setId(id).setExpiresMillis(expires);
    if (addresses.stream().allMatch(HostPort::isLoopback)) {
      reply.addDiagnostics(
          FindingCode.SETTINGS.of(
              "other machines cannot join with this token, because the primary nodes advertise the loopback address %s; set swarm.address on these nodes and restart them first"
                  .formatted(addresses.getFirst().host())));
    }
    return reply.build();
  }

  private SettingsChange.Builder createChange(Settings now, Setting.Builder token) {
    var node = token.getToken().getNode();
    if (now.nodes().containsKey(node)) {
      throw Arguments.alreadyExists(
          "node "
              + node
              + " is already a member of the cluster; remove it first, or choose another name");
    }
    var all = now.all(Kind.TOKEN);
    var old =
        context.clock().trustedTime().stream()
            .flatMap(time -> ExpiredJoinTokens.deletable(now, time).stream())
            .limit(PURGED_MAX)
            .toList();
    if (all.size() - old.size() >= COUNT_MAX) {
      throw Arguments.exhausted(
          "the limit of "
              + COUNT_MAX
              + " join tokens has been reached; revoke an unused token first");
    }
    var change = SettingsChanges.create(token);
    old.forEach(other -> change.addRemove(other.getKey()).addExpected(other));
    return change;
  }

  private static Role role(Role asked) {
    return switch (asked) {
      case ROLE_UNSPECIFIED -> Role.PRIMARY;
      case PRIMARY, BACKUP, WITNESS -> asked;
      case UNRECOGNIZED ->
          throw Arguments.invalid("unknown node role; use primary, backup or witness");
    };
  }

  private static Duration validity(int seconds) {
    if (seconds < 0 || seconds > VALIDITY_MAX.toSeconds()) {
      throw Arguments.invalid(
          "a token validity of "
              + Integer.toUnsignedString(seconds)
              + " s is too long; the limit is "
              + VALIDITY_MAX.toSeconds()
              + " s (one week)");
    }
    return seconds == 0 ? VALIDITY_DEFAULT : Duration.ofSeconds(seconds);
  }

  /// Returns the control addresses of the live primary nodes, which can issue certificates. This
  /// node comes first, because it is known to be working.
  private List<HostPort> addresses() {
    return context.nodes().alive(context.clusterSettings(), Role.PRIMARY).stream()
        .sorted(Comparator.comparing(node -> !node.getName().equals(context.node())))
        .map(node -> NodeTable.address(node.getSwarmHost(), node.getControlPort()))
        .flatMap(Optional::stream)
        .limit(JoinToken.ADDRESSES_MAX)
        .toList();
  }

  public ListTokensReply list() {
    var reply = ListTokensReply.newBuilder();
    for (var setting : context.clusterSettings().all(Kind.TOKEN)) {
      var token = setting.getToken();
      reply.addTokens(
          TokenInfo.newBuilder()
              .setId(setting.getKey().getName())
              .setRole(token.getRole())
              .setNode(token.getNode())
              .setExpiresMillis(token.getExpiresMillis())
              .setCreatedBy(token.getCreatedBy())
              .setUsedByNode(token.getUsedByNode()));
    }
    return reply.build();
  }

  public Done revoke(Actor actor, RevokeTokenRequest request) throws InterruptedException {
    var id = request.getId();
    return context.change(
        actor,
        now ->
            SettingsChanges.remove(
                Arguments.existing(now, Kind.TOKEN, id, "join token", "token list")));
  }
}
