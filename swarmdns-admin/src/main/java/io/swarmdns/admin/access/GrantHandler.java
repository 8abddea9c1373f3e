package io.swarmdns.admin.access;

import io.swarmdns.admin.finding.setting.CheckedChange;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.acl.MetadataAcl;
import io.swarmdns.authority.settings.GrantNumbers;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ListGrantsReply;
import io.swarmdns.proto.RemoveGrantsRequest;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.concurrent.atomic.AtomicReference;

/// Adds, lists and removes grants, which allow DNS clients to query private zones, transfer zones,
/// send NOTIFY or send dynamic updates.
public record GrantHandler(AdminContext context) {
  private static final int REPLY_BYTES_MAX = 3 << 20;

  public GrantInfo add(Actor actor, Grant request) throws InterruptedException {
    var key = new AtomicReference<>(SettingKey.getDefaultInstance());
    var findings =
        new CheckedChange(context, actor)
            .commit(now -> {
              var put = new GrantEditor(now).put(now, request, context.clock().millis());
              key.set(put.keys().getFirst());
              if (put.change().isPresent()
                  && now.all(Kind.GRANT).size() >= GrantEditor.GRANTS_MAX) {
                throw Arguments.exhausted(
                    "the limit of %d grants has been reached; revoke an unused grant first"
                        .formatted(GrantEditor.GRANTS_MAX));
              }
              return put.change();
            });
    var info = GrantInfo.newBuilder().setNumber(GrantNumbers.number(key.get()));
    context
        .clusterSettings()
        .get(Kind.GRANT, key.get().getName())
        .ifPresent(it -> info.setGrant(it.getGrant()));
    return info.addAllDiagnostics(findings).build();
  }

  public ListGrantsReply list() {
    var ofMetadata =
        context.clusterSettings().all(Kind.ZONE_METADATA).stream()
            .map(setting ->
                new MetadataAcl(
                    ZoneId.parse(setting.getKey().getName()),
                    new MetadataEntries(setting.getZoneMetadata())))
            .flatMap(MetadataAcl::grants)
            .toList();
    var reply =
        ListGrantsReply.newBuilder().addAllGrants(GrantNumbers.numbered(context.clusterSettings()));
    int bytes = reply.build().getSerializedSize();
    for (var grant : ofMetadata) {
      bytes += grant.getSerializedSize();
      if (bytes > REPLY_BYTES_MAX || reply.getMetadataGrantsCount() == GrantEditor.GRANTS_MAX) {
        break;
      }
      reply.addMetadataGrantsBuilder().setGrant(grant);
    }
    return reply
        .setMetadataGrantsOmitted(ofMetadata.size() - reply.getMetadataGrantsCount())
        .build();
  }

  public Done remove(Actor actor, RemoveGrantsRequest request) throws InterruptedException {
    if (request.getNumbersCount() == 0) {
      throw Arguments.invalid("specify the numbers of the grants to revoke; see swarmctl grants");
    }
    return context.change(
        actor,
        now -> {
          var change = SettingsChange.newBuilder();
          for (int number : request.getNumbersList().stream().distinct().toList()) {
            var text = Integer.toUnsignedString(number);
            var existing = Arguments.existing(now, Kind.GRANT, text, "grant", "grants");
            change.addExpected(existing).addRemove(existing.getKey());
          }
          return change;
        });
  }
}
