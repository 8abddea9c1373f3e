package io.swarmdns.admin.access;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.gossip.channel.GrpcError;
import io.swarmdns.gossip.identity.ClusterId;
import io.swarmdns.gossip.identity.HostPort;
import io.swarmdns.gossip.identity.JoinToken;
import io.swarmdns.proto.CreateTokenReply;
import io.swarmdns.proto.CreateTokenRequest;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ListTokensReply;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TokenInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Tokens to join with. The swarm keeps hashes of their secrets; a secret is in one answer, once.
public record JoinTokenHandler(AdminContext context, SettingsWriter settings, NodeTable nodes) {
  private static final Duration VALIDITY_DEFAULT = Duration.ofHours(1);
  private static final Duration VALIDITY_MAX = Duration.ofDays(7);

  /// Tokens kept at most.
  private static final int COUNT_MAX = 1_000;

  /// How long a token is kept for people to see after it has expired.
  private static final Duration RETENTION = Duration.ofDays(7);

  /// Old tokens that go with one new.
  private static final int PURGED_MAX = 100;

  public CreateTokenReply create(Actor actor, CreateTokenRequest request)
      throws InterruptedException {
    var role = role(request.getRole());
    long expires = context.clock().millis() + validity(request.getValidSeconds()).toMillis();
    if (!request.getNode().isEmpty()) {
      Arguments.name(request.getNode());
    }
    if (nodes.isStandalone(context.node())) {
      throw NodeTable.standaloneFailure();
    }
    var addresses = addresses();
    if (addresses.isEmpty()) {
      throw GrpcError.of(
          Status.FAILED_PRECONDITION,
          "no primary is known to be alive that the new node could join at: see swarmctl"
              + " status");
    }
    var token =
        JoinToken.create(
            ClusterId.fingerprint(context.rootCertificate()), addresses, context.random());
    var id = TokenEnrolment.id(token.secretHash());
    var kept =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.TOKEN, id))
            .setToken(
                io.swarmdns.proto.JoinToken.newBuilder()
                    .setSecretHash(ByteString.copyFrom(token.secretHash()))
                    .setRole(role)
                    .setNode(request.getNode())
                    .setExpiresMillis(expires)
                    .setCreatedBy(actor.author()))
            .build();
    settings.change(actor.author(), now -> Optional.of(createChange(now, kept)));
    return CreateTokenReply.newBuilder()
        .setToken(token.text())
        .setId(id)
        .setExpiresMillis(expires)
        .setWarning(
            addresses.stream().allMatch(HostPort::isLoopback)
                ? "machines other than this one cannot join: the swarm's nodes say that they are"
                    + " reached at "
                    + addresses.getFirst().host()
                    + "; set swarm.address and restart them first"
                : "")
        .build();
  }

  private SettingsChange.Builder createChange(Settings now, Setting token) {
    var node = token.getToken().getNode();
    if (now.nodes().containsKey(node)) {
      throw GrpcError.of(
          Status.ALREADY_EXISTS,
          "a node " + node + " is in the swarm: remove it first, or name another");
    }
    var all = now.all(Kind.TOKEN);
    long longAgo = context.clock().millis() - RETENTION.toMillis();
    var old =
        all.stream()
            .filter(other -> other.getToken().getExpiresMillis() < longAgo)
            .limit(PURGED_MAX)
            .toList();
    if (all.size() - old.size() >= COUNT_MAX) {
      throw GrpcError.of(Status.RESOURCE_EXHAUSTED, COUNT_MAX + " tokens are there: revoke some");
    }
    var change = SettingsChange.newBuilder().addSet(token).addAbsent(token.getKey());
    old.forEach(other -> change.addRemove(other.getKey()).addExpected(other));
    return change;
  }

  private static Role role(Role asked) {
    return switch (asked) {
      case ROLE_UNSPECIFIED -> Role.PRIMARY;
      case PRIMARY, BACKUP, WITNESS -> asked;
      case UNRECOGNIZED -> throw Arguments.invalid("a node is a primary, a backup or a witness");
    };
  }

  private static Duration validity(int seconds) {
    if (seconds < 0 || seconds > VALIDITY_MAX.toSeconds()) {
      throw Arguments.invalid(
          "valid for "
              + Integer.toUnsignedString(seconds)
              + " s; at most "
              + VALIDITY_MAX.toSeconds()
              + ", a week");
    }
    return seconds == 0 ? VALIDITY_DEFAULT : Duration.ofSeconds(seconds);
  }

  /// Control ports of living primaries, which can issue certificates: this one first, because it is
  /// known to work.
  private List<HostPort> addresses() {
    var addresses = new ArrayList<HostPort>();
    nodes.alive(context.state().settings(), Role.PRIMARY).stream()
        .sorted(Comparator.comparing(state -> !state.metadata().getName().equals(context.node())))
        .map(state -> state.metadata())
        .map(node -> NodeTable.address(node.getSwarmHost(), node.getControlPort()))
        .flatMap(Optional::stream)
        .limit(JoinToken.ADDRESSES_MAX)
        .forEach(addresses::add);
    return addresses;
  }

  public ListTokensReply list() {
    var reply = ListTokensReply.newBuilder();
    Collection<Setting> tokens = context.state().settings().all(Kind.TOKEN);
    for (var setting : tokens) {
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

  public Done revoke(Actor actor, String id) throws InterruptedException {
    settings.change(
        actor.author(),
        now -> {
          var token =
              now.get(Kind.TOKEN, id)
                  .orElseThrow(() ->
                      GrpcError.of(
                          Status.NOT_FOUND,
                          "no token " + Arguments.printable(id) + "; see swarmctl token list"));
          return Optional.of(
              SettingsChange.newBuilder().addExpected(token).addRemove(token.getKey()));
        });
    return Done.getDefaultInstance();
  }
}
