package io.swarmdns.admin.node;

import io.grpc.Status;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.gossip.channel.GrpcError;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.Revocation;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Takes nodes out of service, and out of the swarm. What follows from that (who votes, who leads)
/// the leader decides from the settings.
///
/// @param state the settings as they are
public record NodeHandler(
    SettingsWriter settings,
    NodeTable nodes,
    NodeRemovalCheck removalCheck,
    Supplier<Settings> state,
    InstantSource clock) {

  public Done drain(Actor actor, NodeRequest request) throws InterruptedException {
    settings.change(
        actor.author(),
        now -> {
          var seen = node(now, request.getNode());
          if (seen.getNode().getDraining()) {
            return Optional.empty();
          }
          if (!request.getForce() && isLastPrimary(now, request.getNode())) {
            throw Arguments.failedPrecondition(
                request.getNode()
                    + " is the last primary in service: without it nobody takes edits. Add one, or"
                    + " use --force");
          }
          return Optional.of(
              SettingsChange.newBuilder()
                  .addExpected(seen)
                  .addSet(seen.toBuilder().setNode(seen.getNode().toBuilder().setDraining(true))));
        });
    return Done.newBuilder()
        .setNeeded(removalCheck.drainBlocker(request.getNode(), state.get()).orElse(""))
        .build();
  }

  public Done undrain(Actor actor, NodeRequest request) throws InterruptedException {
    settings.change(
        actor.author(),
        now -> {
          var seen = node(now, request.getNode());
          return seen.getNode().getDraining()
              ? Optional.of(
                  SettingsChange.newBuilder()
                      .addExpected(seen)
                      .addSet(seen.toBuilder().setNode(seen.getNode().toBuilder().clearDraining())))
              : Optional.empty();
        });
    return Done.getDefaultInstance();
  }

  public Done remove(Actor actor, NodeRequest request) throws InterruptedException {
    var node = state.get().nodes().get(request.getNode());
    var advice = new ArrayList<>(quorumAdvice(request.getNode(), state.get()));
    settings.change(
        actor.author(),
        now -> {
          var seen = node(now, request.getNode());
          requireOtherVoter(request.getNode());
          if (!request.getForce()) {
            requireRemovable(now, request.getNode());
          }
          return Optional.of(removalChange(now, seen, "the node was removed", clock));
        });
    boolean signs = !state.get().all(Kind.SIGNED_ZONE).isEmpty();
    if (node != null && node.getRole() == Role.PRIMARY) {
      advice.add(primaryRemovalAdvice(request.getNode(), signs));
    }
    return Done.newBuilder().setAdvice(String.join(". ", advice)).build();
  }

  private List<String> quorumAdvice(String name, Settings now) {
    return removalCheck.groupsLosingQuorum(name, now).stream()
        .map(quorum ->
            "Placement group "
                + quorum.group()
                + " has no quorum without "
                + name
                + "; recover it with: "
                + quorum.recoveryCommand(name))
        .toList();
  }

  /// A node that learns of its removal deletes the key itself.
  private static String primaryRemovalAdvice(String name, boolean signs) {
    return name
        + " had the key that issues the swarm's certificates. If somebody may have it from there,"
        + " make a new one: swarmctl issuer replace"
        + (signs
            ? ". It had the private keys of all signed zones, too: replace those then with swarmctl"
                + " dnssec roll ZONE; swarmctl dnssec status ZONE reminds you"
            : "");
  }

  private static Setting node(Settings now, String name) {
    return now.get(Kind.NODE, name)
        .orElseThrow(() ->
            GrpcError.of(
                Status.NOT_FOUND,
                "no node " + Arguments.printable(name) + "; see swarmctl node list"));
  }

  private static boolean isLastPrimary(Settings now, String name) {
    var enrolled = now.nodes();
    EnrolledNode node = enrolled.get(name);
    return node != null
        && node.getRole() == Role.PRIMARY
        && enrolled.entrySet().stream()
            .filter(other -> !other.getKey().equals(name))
            .noneMatch(other ->
                other.getValue().getRole() == Role.PRIMARY && !other.getValue().getDraining());
  }

  /// Without any vote there would be no swarm, not even one that this can be taken back in.
  private void requireOtherVoter(String name) {
    if (removalCheck.isOnlyVoter(name)) {
      throw Arguments.failedPrecondition(
          name
              + " is the only node that votes: without it no edit can be made any more, this included. Let another node join and get a vote first: see swarmctl node list");
    }
  }

  private void requireRemovable(Settings now, String name) {
    var needed = removalCheck.blocker(name, now);
    if (nodes.isAlive(name)) {
      throw Arguments.failedPrecondition(name + " is alive. " + removalAdvice(now, name, needed));
    }
    if (isLastPrimary(now, name)) {
      throw Arguments.failedPrecondition(
          name + " is the last primary in service. Add one, or use --force");
    }
    needed.ifPresent(why -> {
      var groups = quorumAdvice(name, now);
      throw Arguments.failedPrecondition(
          name
              + " does not run, and "
              + why
              + ". Start it again, or others that have stopped; then drain it (swarmctl node drain "
              + name
              + "), which says when it may be stopped. If it is lost for good: "
              + (groups.isEmpty()
                  ? "swarmdnsd recover"
                  : "use --force. " + String.join(". ", groups)));
    });
  }

  private static String removalAdvice(Settings now, String name, Optional<String> needed) {
    var node = now.nodes().get(name);
    if (node == null || !node.getDraining()) {
      return "Drain it (swarmctl node drain " + name + ") and stop it first, or use --force";
    }
    return needed
        .map(why -> "It is draining, but must not be stopped yet: " + why)
        .orElse("It is drained: stop it first, or use --force");
  }

  /// Removes a node and revokes its certificates.
  public static SettingsChange.Builder removalChange(
      Settings now, Setting seen, String reason, InstantSource clock) {
    var enrolment = HexFormat.of().formatHex(seen.getNode().getEnrolment().toByteArray());
    var change = SettingsChange.newBuilder().addExpected(seen).addRemove(seen.getKey());
    return enrolment.isEmpty()
        ? change
        : change.addSet(
            markZoneKeysExposed(
                now, seen, revocation(enrolment, seen.getKey().getName(), reason, clock)));
  }

  private static Setting markZoneKeysExposed(Settings now, Setting node, Setting revocation) {
    boolean had =
        node.getNode().getRole() == Role.PRIMARY
            && now.featureLevel() >= FeatureLevel.EXTERNAL_KEYS
            && !now.all(Kind.SIGNED_ZONE).isEmpty();
    return had
        ? revocation.toBuilder()
            .setRevocation(revocation.getRevocation().toBuilder().setHadZoneKeys(true))
            .build()
        : revocation;
  }

  /// Refuses all certificates of an enrolment from now on.
  public static Setting revocation(
      String enrolment, String subject, String reason, InstantSource clock) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.REVOCATION, enrolment))
        .setRevocation(
            Revocation.newBuilder()
                .setSubject(subject)
                .setReason(reason)
                .setRevokedMillis(clock.millis()))
        .build();
  }
}
