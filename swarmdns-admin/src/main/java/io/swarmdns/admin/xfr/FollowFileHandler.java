package io.swarmdns.admin.xfr;

import io.grpc.Status;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.GossipNodeState;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.timed.TimedChangeLookup;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.PrimaryServerText;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneAdoption;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.FollowRequest;
import io.swarmdns.proto.FollowedZone;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;

/// Makes a zone follow a zone file on a node, or releases the zone so that it can be edited again.
/// Any node can handle these calls, because the link between a zone and its file is stored in the
/// cluster's settings.
public record FollowFileHandler(AdminContext context) {
  private static final long LIVE_TIMEOUT_MILLIS = 1000;

  /// Detaches a zone from the zone file or primary server that it follows, so that the zone can be
  /// edited. Has no effect on a zone that follows neither.
  public Done release(Actor actor, ZoneRequest request) throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    boolean hasPrimary = context.clusterSettings().primarySource(zone).isPresent();
    if (context.locator().groupOf(zone).isEmpty() && !hasPrimary) {
      throw ZoneNotFound.failure(context.locator(), zone);
    }
    var adoption = new ZoneAdoption(context.rootGroup(), context.random());
    if (adoption.isFromFile(zone)) {
      requireCommitted(adoption.release(actor.author(), zone));
    }
    var done = context.changeIfNeeded(actor, now -> releaseChange(now, zone));
    if (context.locator().groupOf(zone).orElse(0) != 0) {
      // The client may send its first edit to another node, which must then know of the release.
      var _ =
          context
              .rootGroup()
              .waits()
              .awaitAll(context.state().position().index(), LIVE_TIMEOUT_MILLIS);
    }
    return done;
  }

  private static void requireCommitted(EditOutcome outcome) {
    switch (outcome) {
      case EditOutcome.Committed _ -> {}
      case EditOutcome.Rejected(var refused) -> throw SettingsWriter.failure(refused);
      case EditOutcome.NotLeader _ ->
          throw GrpcError.of(Status.UNAVAILABLE, "there is currently no leader; retry later");
      case EditOutcome.Unknown(String reason) ->
          throw GrpcError.of(
              Status.UNAVAILABLE,
              "it is unknown whether the zone was released ("
                  + reason
                  + "); check the zone before retrying");
    }
  }

  /// Makes a zone follow its zone file on a node; has no effect if the zone already does. Even if
  /// the node has no such file, the zone cannot be edited until it is released.
  public Done follow(Actor actor, FollowRequest request) throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    var node = request.getNode().isEmpty() ? context.node() : request.getNode();
    int placed =
        context
            .locator()
            .groupOf(zone)
            .orElseThrow(() -> ZoneNotFound.failure(context.locator(), zone));
    if (placed != 0) {
      throw Arguments.failedPrecondition(
          zone
              + " is in placement group "
              + placed
              + ", but only zones in group 0 can follow a zone file; first run swarmctl zone move "
              + ShellCommand.word(zone)
              + " 0");
    }
    new TimedChangeLookup(context).requireNone(zone);
    return context.changeIfNeeded(actor, now -> followChange(now, zone, node));
  }

  private void checkFollowsFiles(String node) {
    boolean follows =
        context
            .nodes()
            .of(node)
            .map(GossipNodeState::metadata)
            .map(metadata -> !metadata.hasFollowsFiles() || metadata.getFollowsFiles())
            .orElse(true); // If the node's state is unknown, assume that it follows files.
    if (!follows) {
      throw Arguments.failedPrecondition(
          "node "
              + node
              + " is not configured to follow zone files, so the zone could"
              + " not be changed at all; set swarm.follow: true in the"
              + " node's configuration and restart the node first");
    }
  }

  private Optional<SettingsChange.Builder> followChange(Settings now, ZoneId zone, String node) {
    Arguments.node(now, node);
    if (now.zoneFileNode(zone.toString()).equals(Optional.of(node))) {
      return Optional.empty();
    }
    checkFollowsFiles(node);
    if (now.placedZones().containsKey(zone)) {
      throw SettingsWriter.failure(ZoneMessages.moving(zone));
    }
    var source = now.primarySource(zone);
    if (source.isPresent()) {
      throw Arguments.failedPrecondition(PrimaryServerText.readOnlyReason(zone, source.get()));
    }
    var followed =
        SettingsChanges.setting(Kind.FOLLOWED_ZONE, zone.toString())
            .setFollowedZone(FollowedZone.newBuilder().setNode(node));
    return Optional.of(
        SettingsChanges.put(now, followed)
            .addAbsent(Settings.key(Kind.PLACED_ZONE, zone.toString()))
            .addAbsent(Settings.key(Kind.PRIMARY_SOURCE, zone.toString())));
  }

  private static Optional<SettingsChange.Builder> releaseChange(Settings now, ZoneId zone) {
    var change = SettingsChange.newBuilder();
    for (var kind : List.of(Kind.FOLLOWED_ZONE, Kind.PRIMARY_SOURCE)) {
      now.get(kind, zone.toString())
          .ifPresent(setting -> change.addExpected(setting).addRemove(setting.getKey()));
    }
    now.get(Kind.PRIMARY_CONTACT, zone.toString())
        .ifPresent(contact -> change.addRemove(contact.getKey()));
    return change.getRemoveCount() == 0 ? Optional.empty() : Optional.of(change);
  }
}
