package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.NodeRoleInterceptor;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.Revocation;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.ShellCommand;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Drains, undrains and removes nodes. These calls only change the settings; the leader then
/// reassigns votes and leadership accordingly.
public record NodeHandler(
    AdminContext context, NodeRemovalCheck removalCheck, NodeRoleInterceptor roles) {

  public NodeHandler(AdminContext context, GroupHandlerRegistry groups, NodeRoleInterceptor roles) {
    this(
        context,
        new NodeRemovalCheck(
            () -> groups.all().stream().map(GroupHandlers::group).toList(), context.nodes()),
        roles);
  }

  public Done drain(Actor actor, NodeRequest request) throws InterruptedException {
    var name = request.getNode();
    roles.requireMayChange(name);
    context.changeIfNeeded(
        actor,
        now -> {
          var seen = Arguments.node(now, name);
          if (seen.getNode().getDraining()) {
            return Optional.empty();
          }
          if (!request.getForce() && isLastPrimary(now, name)) {
            throw Arguments.failedPrecondition(
                "cannot drain "
                    + name
                    + ": it is the last primary node in service, and zones cannot be"
                    + " changed without one. Add another primary node, or use --force");
          }
          return Optional.of(replace(seen, seen.getNode().toBuilder().setDraining(true)));
        });
    var settings = context.clusterSettings();
    var done = Done.newBuilder().setNeeded("");
    removalCheck
        .drainBlocker(name, settings)
        .ifPresent(reason ->
            done.setNeeded(reason)
                .addDiagnostics(FindingCode.SETTINGS.of(drainRemedy(name, settings))));
    return done.build();
  }

  private static String drainRemedy(String node, Settings settings) {
    boolean holdsOnlyCopy =
        settings.copies() == 1
            && settings.groups().values().stream()
                .anyMatch(group -> group.getNodesList().contains(node));
    return (holdsOnlyCopy
            ? "Copy its groups to another primary node with swarmctl group spread "
                + ShellCommand.word(settings.placedGroups())
                + " --copies 2"
            : "Start or undrain the other nodes, or add a primary node")
        + ", and repeat the command; or run swarmctl node undrain "
        + ShellCommand.word(node);
  }

  public Done undrain(Actor actor, NodeRequest request) throws InterruptedException {
    roles.requireMayChange(request.getNode());
    return context.changeIfNeeded(
        actor,
        now ->
            Optional.of(Arguments.node(now, request.getNode()))
                .filter(seen -> seen.getNode().getDraining())
                .map(seen -> replace(seen, seen.getNode().toBuilder().clearDraining())));
  }

  private static SettingsChange.Builder replace(Setting seen, EnrolledNode.Builder node) {
    return SettingsChanges.replace(seen, seen.toBuilder().setNode(node));
  }

  public Done remove(Actor actor, NodeRequest request) throws InterruptedException {
    var node = context.clusterSettings().nodes().get(request.getNode());
    var advice = new ArrayList<>(quorumAdvice(request.getNode(), context.clusterSettings()));
    context.change(
        actor,
        now -> {
          var seen = Arguments.node(now, request.getNode());
          requireOtherVoter(request.getNode());
          if (!request.getForce()) {
            requireRemovable(now, request.getNode());
          }
          return removalChange(now, seen, "the node was removed", context.clock());
        });
    boolean signs = hasZoneKeys(context.clusterSettings());
    if (node != null && node.getRole() == Role.PRIMARY) {
      advice.add(primaryRemovalAdvice(request.getNode(), signs));
    }
    return advice.isEmpty()
        ? Done.getDefaultInstance()
        : Done.newBuilder()
            .addDiagnostics(FindingCode.SETTINGS.of(String.join(". ", advice)))
            .build();
  }

  private List<String> quorumAdvice(String name, Settings now) {
    return removalCheck.groupsLosingQuorum(name, now).stream()
        .map(quorum ->
            "Placement group "
                + quorum.group()
                + " has no quorum without "
                + name
                + "; recover the group with: "
                + quorum.recoveryCommand(name))
        .toList();
  }

  /// Builds the warning that a removed primary node held private keys. The node deletes its copy of
  /// the issuing key, but only if it learns of its removal.
  private static String primaryRemovalAdvice(String name, boolean signs) {
    return name
        + " held the key that issues the cluster's certificates. If that key may"
        + " be compromised, replace it with: swarmctl issuer replace --root-key FILE"
        + (signs
            ? ". The node also held the private DNSSEC keys of all signed zones. If they may be"
                + " compromised, roll them over with: swarmctl dnssec roll ZONE. Until then, swarmctl"
                + " dnssec status ZONE shows a reminder"
            : "");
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

  /// Rejects the removal of the only voter. Without a voter the cluster could commit nothing, not
  /// even a change that reverses the removal.
  private void requireOtherVoter(String name) {
    if (removalCheck.isOnlyVoter(name)) {
      throw Arguments.failedPrecondition(
          "cannot remove "
              + name
              + ": it is the only voter, and the cluster cannot commit any"
              + " change without it. Add another node first, and wait until"
              + " swarmctl node list shows that node as a voter");
    }
  }

  private void requireRemovable(Settings now, String name) {
    var needed = removalCheck.blocker(name, now);
    if (context.nodes().isAlive(name)) {
      throw Arguments.failedPrecondition(
          "cannot remove "
              + name
              + ", because it is still running, or stopped only seconds ago. "
              + removalAdvice(now, name, needed));
    }
    if (isLastPrimary(now, name)) {
      throw Arguments.failedPrecondition(
          "cannot remove "
              + name
              + ": it is the last primary node in service. Add another primary node, or use --force");
    }
    needed.ifPresent(why -> {
      var groups = quorumAdvice(name, now);
      throw Arguments.failedPrecondition(
          "cannot remove the stopped node "
              + name
              + ", because "
              + why
              + ". Restart this node or other stopped nodes, then run swarmctl node drain "
              + ShellCommand.word(name)
              + ", which reports when the node can be stopped. If the node is permanently lost, "
              + (groups.isEmpty()
                  ? "see swarmdnsd recover --help"
                  : "use --force. " + String.join(". ", groups)));
    });
  }

  private static String removalAdvice(Settings now, String name, Optional<String> needed) {
    var node = now.nodes().get(name);
    if (node == null || !node.getDraining()) {
      return "Drain the node (swarmctl node drain "
          + ShellCommand.word(name)
          + ") and stop it first, or use --force";
    }
    return needed
        .map(why -> "The node is draining, but must not be stopped yet: " + why)
        .orElse("The node is already drained; stop it first, or use --force");
  }

  /// Returns a settings change that removes a node and revokes its certificates.
  public static SettingsChange.Builder removalChange(
      Settings now, Setting seen, String reason, InstantSource clock) {
    var enrolment = HexFormat.of().formatHex(seen.getNode().getEnrolment().toByteArray());
    var change = SettingsChanges.remove(seen);
    if (enrolment.isEmpty()) {
      return change;
    }
    var revocation = revocation(enrolment, seen.getKey().getName(), reason, clock);
    if (seen.getNode().getRole() == Role.PRIMARY && hasZoneKeys(now)) {
      revocation.getRevocationBuilder().setHadZoneKeys(true);
    }
    revocation.getRevocationBuilder().setAnsweredQueries(seen.getNode().getRole() != Role.WITNESS);
    return change.addSet(revocation);
  }

  /// Returns a setting that revokes all certificates of an enrolment.
  public static Setting.Builder revocation(
      String enrolment, String subject, String reason, InstantSource clock) {
    return SettingsChanges.setting(Kind.REVOCATION, enrolment)
        .setRevocation(
            Revocation.newBuilder()
                .setSubject(subject)
                .setReason(reason)
                .setRevokedMillis(clock.millis()));
  }

  private static boolean hasZoneKeys(Settings now) {
    return !now.all(Kind.SIGNED_ZONE).isEmpty() || !now.all(Kind.DELETED_ZONE_KEYS).isEmpty();
  }
}
