package io.swarmdns.admin.doctor;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.IssuerStore;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.notify.NotifyAction;
import io.swarmdns.authority.notify.SecondaryReply;
import io.swarmdns.proto.ExamineNodeRequest;
import io.swarmdns.proto.NodeExamination;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.AddressText;
import java.nio.file.Files;
import java.util.stream.Stream;

/// Gathers the facts for the doctor that only this node can know. Blocks.
public record NodeExaminer(AdminContext context, IssuerStore issuer) {
  static final int ZONES_MAX = 10;

  public NodeExamination examine(Actor actor, ExamineNodeRequest request) {
    actor.requireAllZones();
    if (request.getOriginsCount() > ZONES_MAX) {
      throw Arguments.invalid("at most " + ZONES_MAX + " zones can be examined");
    }
    var services = context.nodeInfo().trustByService().get();
    var facts =
        NodeExamination.newBuilder().setNode(context.node()).setUnencryptedOnly(services.isEmpty());
    services.entrySet().stream()
        .filter(service -> !service.getValue())
        .forEach(service -> facts.addUntrustedServices(service.getKey()));
    var data = context.nodeInfo().dataDirectory().toAbsolutePath().normalize();
    Stream.of(
            data.resolveSibling("swarm-root.key"),
            data.resolve("swarm-root.key"),
            data.resolve("identity/root.key"))
        .filter(Files::exists)
        .forEach(file -> facts.addRootKeyFiles(file.toString()));
    request.getOriginsList().stream()
        .map(Arguments::zone)
        .filter(ZoneVisibility.ofCaller(context))
        .forEach(zone -> notifySecondaries(zone, facts));
    return facts.build();
  }

  /// A secondary server refuses NOTIFY from an address that is not one of its primary servers (RFC
  /// 1996 §3.10). Only primary nodes send NOTIFY.
  private void notifySecondaries(ZoneId id, NodeExamination.Builder facts) {
    try (var zone = context.state().leaseInAnyGroup(id).orElse(null)) {
      if (zone != null && issuer.authority().isPresent()) {
        context
            .secondaries()
            .send(
                NotifyAction.NOTIFY,
                id,
                context.locator().groupOf(id).orElse(0),
                zone.get().serial())
            .forEach((server, reply) -> {
              if (reply instanceof SecondaryReply.NotifyRefused refused) {
                facts.putRefusingSecondaries(server.address().toString(), id.toString());
                facts.putNotifySources(
                    server.address().toString(), AddressText.of(refused.source()));
              } else if (reply instanceof SecondaryReply.Refused) {
                facts.putRefusingSecondaries(server.address().toString(), id.toString());
              } else if (reply instanceof SecondaryReply.NoResponse) {
                facts.addSilentSecondaries(server.address().toString());
              }
            });
      }
    }
  }
}
