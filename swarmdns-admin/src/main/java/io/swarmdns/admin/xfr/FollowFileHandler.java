package io.swarmdns.admin.xfr;

import io.grpc.Status;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.GossipNodeState;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.admin.zone.ZoneNotFound;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.PrimaryServerText;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneAdoption;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.gossip.channel.GrpcError;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.FollowedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;

/// Lets zones follow files, and lets them go. Any node can: that is a setting of the swarm.
public record FollowFileHandler(
    ZoneLocator places, SettingsWriter settings, NodeTable nodes, ZoneAdoption adoption) {

  /// Lets a zone be edited that followed a file, or came from a primary; any other is as it should
  /// be.
  public Done release(Actor actor, DomainName origin) throws InterruptedException {
    actor.requireZone(origin);
    boolean hasPrimary = settings.state().settings().primarySource(origin).isPresent();
    if (places.groupOf(origin).isEmpty() && !hasPrimary) {
      throw ZoneNotFound.failure(places, origin);
    }
    if (adoption.isFromFile(origin)) {
      adopt(actor, origin);
    }
    settings.change(actor.author(), now -> releaseChange(now, origin));
    return Done.getDefaultInstance();
  }

  private void adopt(Actor actor, DomainName origin) throws InterruptedException {
    switch (adoption.release(actor.author(), origin)) {
      case EditOutcome.Committed _ -> {}
      case EditOutcome.Rejected(var refused) -> throw SettingsWriter.failure(refused);
      case EditOutcome.NotLeader _ ->
          throw GrpcError.of(Status.UNAVAILABLE, "nobody leads now: try again");
      case EditOutcome.Unknown(String reason) ->
          throw GrpcError.of(
              Status.UNAVAILABLE, "it is not known whether this was done (" + reason + "): look");
    }
  }

  /// Lets a zone follow its file at a node; one that does already is as it should be. Where the
  /// node has no such file, the zone takes no edits until it is released.
  ///
  /// @param node its name
  public Done follow(Actor actor, DomainName origin, String node) throws InterruptedException {
    actor.requireZone(origin);
    int placed = places.groupOf(origin).orElseThrow(() -> ZoneNotFound.failure(places, origin));
    if (placed != 0) {
      throw GrpcError.of(
          Status.FAILED_PRECONDITION,
          origin
              + " is in placement group "
              + placed
              + ", and only zones of group 0 follow files: first swarmctl zone move "
              + origin
              + " 0");
    }
    settings.change(actor.author(), now -> followChange(now, origin, node));
    return Done.getDefaultInstance();
  }

  private void checkFollowsFiles(String node) {
    boolean follows =
        nodes
            .of(node)
            .map(GossipNodeState::metadata)
            .map(metadata -> !metadata.hasFollowsFiles() || metadata.getFollowsFiles())
            .orElse(true); // not known: it may
    if (!follows) {
      throw GrpcError.of(
          Status.FAILED_PRECONDITION,
          node
              + " follows no files: the zone would take no edits at all. Set swarm.follow: true in"
              + " its configuration and restart it first");
    }
  }

  private Optional<SettingsChange.Builder> followChange(
      Settings now, DomainName origin, String node) {
    if (!now.nodes().containsKey(node)) {
      throw GrpcError.of(
          Status.NOT_FOUND, "no node " + Arguments.printable(node) + "; see swarmctl node list");
    }
    if (now.zoneFileNode(origin.toString()).equals(Optional.of(node))) {
      return Optional.empty();
    }
    checkFollowsFiles(node);
    now.primarySource(origin)
        .ifPresent(source -> {
          throw GrpcError.of(
              Status.FAILED_PRECONDITION, PrimaryServerText.readOnlyReason(origin, source));
        });
    var key = Settings.key(Kind.FOLLOWED_ZONE, origin.toString());
    var change = SettingsChange.newBuilder();
    now.get(Kind.FOLLOWED_ZONE, origin.toString())
        .ifPresentOrElse(change::addExpected, () -> change.addAbsent(key));
    return Optional.of(
        change
            .addAbsent(Settings.key(Kind.PRIMARY_SOURCE, origin.toString()))
            .addSet(
                Setting.newBuilder()
                    .setKey(key)
                    .setFollowedZone(FollowedZone.newBuilder().setNode(node))));
  }

  private static Optional<SettingsChange.Builder> releaseChange(Settings now, DomainName origin) {
    var change = SettingsChange.newBuilder();
    now.get(Kind.FOLLOWED_ZONE, origin.toString())
        .ifPresent(setting -> change.addExpected(setting).addRemove(setting.getKey()));
    PrimaryServerHandler.release(now, origin, change);
    return change.getRemoveCount() == 0 ? Optional.empty() : Optional.of(change);
  }
}
