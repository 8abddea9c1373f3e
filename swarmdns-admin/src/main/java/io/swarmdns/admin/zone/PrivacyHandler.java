package io.swarmdns.admin.zone;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.finding.change.ValidationWarnings;
import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.ZoneTakeover;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.notify.NotifyAction;
import io.swarmdns.authority.notify.SecondaryReply;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.ZonePrivacyReply;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// Makes an existing zone private or public. Blocks.
public record PrivacyHandler(AdminContext context, GroupHandlerRegistry groups) {
  private static final long LIVE_TIMEOUT_MILLIS = 3_000;

  public ZonePrivacyReply set(Actor actor, ZonePrivacyRequest request) throws InterruptedException {
    var reply = ZonePrivacyReply.newBuilder();
    if (request.getCheckOnly()) {
      return request.getOrigin().isEmpty()
          ? reply.build()
          : withWarnings(reply, actor.requireZone(request.getOrigin()));
    }
    var zone = actor.requireZone(request.getOrigin());
    var group = groups.current().group();
    check(actor, group, zone, request);
    var privacy = new ZonePrivacy(group, context.settings());
    reply.setChanged(privacy.isPrivate(zone) != request.getPrivate());
    if (!request.getPrivate()) {
      awaitLive(group, privacy.makePublic(actor.author(), zone), reply);
      return reply.addAllDiagnostics(new ViewWarnings(context).ofContent(zone)).build();
    }
    // Most secondary servers no longer count as the zone's servers once it is private.
    reply.addAllSecondaries(secondariesWithCopy(group, zone));
    var outcome = privacy.makePrivate(actor.author(), zone);
    // An overlay follows in the same commit, unless a move has separated it from its base zone.
    for (var twin : context.clusterSettings().twins(zone)) {
      if (isOverlay(twin, reply)) {
        privacy
            .addSetting(actor.author(), twin)
            .ifPresent(refused -> {
              throw SettingsWriter.failure(refused);
            });
      }
    }
    awaitLive(group, outcome, reply);
    return withWarnings(reply, zone);
  }

  private boolean isOverlay(ZoneId zone, ZonePrivacyReply.Builder reply) {
    int number = context.clusterSettings().placedZone(zone).getGroup();
    var request = ZoneRequest.newBuilder().setOrigin(zone.toString()).build();
    var asOwner = Context.current().withValue(Caller.KEY, new Caller.LocalOwner());
    var outer = asOwner.attach(); // The caller's scope may exclude the view.
    try {
      return context
          .groups()
          .apply(number)
          .map(held -> held.state().isOverlay(zone))
          .orElseGet(() ->
              context.remoteGroups().call(number, admin -> admin.getZone(request)).getOverlay());
    } catch (StatusRuntimeException e) {
      reply.addDiagnostics(
          FindingCode.ACCESS.of(
              "cannot check whether %s is an overlay that is still public: %s; repeat the request"
                  .formatted(zone, e.getStatus().getDescription())));
      return false;
    } finally {
      asOwner.detach(outer);
    }
  }

  private void check(Actor actor, GroupContext group, ZoneId zone, ZonePrivacyRequest request) {
    if (!actor.scope().allowsPrivate(zone)) {
      throw GrpcError.of(
          Status.PERMISSION_DENIED,
          actor.author() + " is not allowed to change the privacy of " + zone);
    }

    if (context.locator().groupOf(zone).isEmpty() && group.state().primarySource(zone).isEmpty()) {
      throw ZoneNotFound.failure(context.locator(), zone);
    }
    var takeover = new ZoneTakeover(group.state());
    var refused =
        request.getPrivate()
            ? takeover.privatizationRejection(actor.scope(), zone)
            : takeover.publicationRejection(actor.scope(), zone);
    if (refused.isPresent()) {
      throw SettingsWriter.failure(refused.get());
    }
    var change = SettingsChange.newBuilder();
    var setting = ZonePrivacy.setting(zone);
    new DelegationSettings(context.clusterSettings())
        .violation(
            (request.getPrivate() ? change.addSet(setting) : change.addRemove(setting.getKey()))
                .build())
        .ifPresent(reason -> {
          throw Arguments.failedPrecondition(reason);
        });
    if (group.state().isFromFile(zone)
        && (request.getPrivate() || !context.clusterSettings().isPrivate(zone))) {
      throw Arguments.failedPrecondition(
          ("%s is stored only in a zone file, so its privacy cannot be changed;"
                  + " first detach the zone from its file with: swarmctl zone release %1$s")
              .formatted(ShellCommand.word(zone)));
    }
  }

  /// Returns the secondary servers that serve the zone or do not respond.
  private List<String> secondariesWithCopy(GroupContext group, ZoneId id) {
    var zone = group.store().current().get(id);
    if (zone == null) {
      return List.of();
    }
    return context
        .secondaries()
        .send(NotifyAction.SOA_QUERY, id, group.number(), zone.current().serial())
        .entrySet()
        .stream()
        .filter(server -> !(server.getValue() instanceof SecondaryReply.Refused))
        .map(server -> server.getKey().address().toString())
        .sorted()
        .toList();
  }

  private void awaitLive(GroupContext group, EditOutcome outcome, ZonePrivacyReply.Builder reply)
      throws InterruptedException {
    if (outcome instanceof EditOutcome.Rejected(var refused)) {
      throw SettingsWriter.failure(refused);
    }
    if (!(outcome instanceof EditOutcome.Committed committed)) {
      throw GrpcError.of(Status.UNAVAILABLE, outcome.text() + "; repeat the request");
    }
    long settingsIndex = context.state().position().index();
    if (!context.rootGroup().waits().awaitAll(settingsIndex, LIVE_TIMEOUT_MILLIS)
        || !group.waits().awaitAll(committed.index(), LIVE_TIMEOUT_MILLIS)) {
      reply.addDiagnostics(
          FindingCode.ACCESS.of(
              "not every live node has applied the change yet; see swarmctl status"));
    }
  }

  private ZonePrivacyReply withWarnings(ZonePrivacyReply.Builder reply, ZoneId zone) {
    new ValidationWarnings(context)
        .of(zone)
        .map(ProblemMessages::toFinding)
        .ifPresent(reply::addDiagnostics);
    return reply.addAllDiagnostics(new ViewWarnings(context).ofContent(zone)).build();
  }
}
