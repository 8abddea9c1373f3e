package io.swarmdns.authority.leader;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import java.util.Optional;

/// Restricts witnesses and backup nodes to changes that concern only themselves, if the cluster is
/// guarded (see [Settings#isGuarded]). Anyone with root access to such a machine has the node's
/// certificate and can send any request to the peer port, so the leader authorizes requests by the
/// caller's role. A restricted node is allowed to:
///
/// - mark itself as draining or back in service, and register its key once,
/// - report which of its own files it has backed up,
/// - edit a zone that an administrator has set to follow a file on that node, and stop following
///   the file.
///
/// These checks apply only to requests sent to a leader. They do not restrict a witness that is
/// itself the leader, which can happen briefly until a primary node takes over. Nodes trust every
/// log entry, regardless of which leader wrote it.
public final class NodePermissions {
  /// The author recorded for changes made through a node's Unix socket. This name is reserved and
  /// cannot be given to an administrator.
  public static final String LOCAL = "local";

  private NodePermissions() {}

  /// Whether a node is limited to changes that concern only that node. If the cluster is guarded
  /// (see [Settings#isGuarded]), the limit applies to every node that is not enrolled as a primary
  /// node, including unknown nodes.
  public static boolean isRestricted(Settings cluster, String node) {
    return cluster.isGuarded() && role(cluster, node) != Role.PRIMARY;
  }

  private static Role role(Settings cluster, String node) {
    return cluster
        .get(Kind.NODE, node)
        .map(setting -> setting.getNode().getRole())
        .orElse(Role.ROLE_UNSPECIFIED);
  }

  /// Returns a message that explains why a request from a witness or backup node is rejected, and
  /// what to do instead.
  ///
  /// @param primary text that suggests a primary node, for example ", such as n1 at
  ///   192.0.2.1:7530"; can be empty
  public static String refusal(Settings cluster, String node, String primary) {
    var what =
        switch (role(cluster, node)) {
          case WITNESS -> "a witness";
          case BACKUP -> "a backup node";
          case PRIMARY, ROLE_UNSPECIFIED, UNRECOGNIZED -> "not a primary node";
        };
    return node
        + " is "
        + what
        + " and may change only its own state in this cluster: use an"
        + " administrator's identity to send the request to a primary node"
        + primary;
  }

  private static Optional<Refused> rejectIfRestricted(Settings cluster, String node) {
    return isRestricted(cluster, node)
        ? Optional.of(
            ZoneMessages.refused(Refused.Kind.NOT_ALLOWED, "", refusal(cluster, node, ""), ""))
        : Optional.empty();
  }

  /// Returns the author to record for a request from a witness or backup node. Such a node is not
  /// trusted to claim that an administrator made the request.
  static String author(String node, String claimed) {
    return claimed.equals(LOCAL) ? LOCAL : "node " + node;
  }

  /// Returns the reason for rejecting an edit from the given node, or empty if the node is allowed
  /// to make the edit.
  static Optional<Refused> rejection(Settings cluster, String node, SubmitRequest request) {
    var zones = request.getChangeset().getZonesList();
    boolean isOwn =
        request.getMove().isEmpty()
            && !request.hasPrivate()
            && request.getTimedStepCount() == 0
            && request.getFileAt().equals(node)
            && !zones.isEmpty()
            && zones.stream()
                .allMatch(zone -> cluster.zoneFileNode(zone.getOrigin()).equals(Optional.of(node)));
    return isOwn ? Optional.empty() : rejectIfRestricted(cluster, node);
  }

  /// Returns the reason for rejecting a settings change from the given node, or empty if the node
  /// is allowed to make the change.
  static Optional<Refused> rejection(Settings cluster, String node, SettingsChange change) {
    boolean isOwn =
        !change.getStartsSpan()
            && !change.getTimesOnly()
            && change.getExpiredZonesCount() == 0
            && change.getMovedOutcomesCount() == 0
            && change.getSetList().stream().allMatch(setting -> maySet(node, setting, change))
            && change.getRemoveList().stream().allMatch(key -> mayRemove(node, key, change));
    return isOwn ? Optional.empty() : rejectIfRestricted(cluster, node);
  }

  private static boolean maySet(String node, Setting setting, SettingsChange change) {
    if (!setting.getKey().getName().equals(node)) {
      return false;
    }
    return switch (setting.getKey().getKind()) {
      case SAVED_FILES -> true;
      case VAULT_STATE -> setting.getVaultState().getHolder().equals(node);
      case NODE ->
          expected(change, setting.getKey())
              .filter(seen -> isAllowedSelfUpdate(seen.getNode(), setting.getNode()))
              .isPresent();
      default -> false;
    };
  }

  /// Returns the value that the change requires the setting to have as a precondition, if any.
  private static Optional<Setting> expected(SettingsChange change, SettingKey key) {
    return change.getExpectedList().stream().filter(seen -> seen.getKey().equals(key)).findFirst();
  }

  /// Whether an update of a node's enrolment changes only the draining flag, or sets a key where
  /// none was recorded.
  private static boolean isAllowedSelfUpdate(EnrolledNode before, EnrolledNode now) {
    return before.toBuilder()
        .setDraining(now.getDraining())
        .setKey(before.getKey().isEmpty() ? now.getKey() : before.getKey())
        .build()
        .equals(now);
  }

  private static boolean mayRemove(String node, SettingKey key, SettingsChange change) {
    return key.getKind() == Kind.FOLLOWED_ZONE
        && expected(change, key)
            .filter(seen -> seen.getFollowedZone().getNode().equals(node))
            .isPresent();
  }
}
