package io.swarmdns.admin.lookup;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.util.Optional;

/// Copies a zone from a placement group that this node lacks, so that a change can be judged
/// together with that zone. Blocks.
public record RemoteZoneReader(AdminContext context) {
  private static final int CHARACTERS_MAX = 16 << 20;

  /// Returns empty if the zone is unavailable or too large. The caller must release the version.
  public Optional<ZoneVersion> read(ZoneId zone) {
    int group = context.locator().groupOf(zone).orElse(0);
    try (var call = Context.current().withCancellation()) {
      var outer = call.attach();
      try {
        return context
            .remoteGroups()
            .call(group, admin -> export(admin, zone))
            .flatMap(text -> load(zone, text));
      } catch (StatusRuntimeException _) {
        return Optional.empty();
      } finally {
        call.detach(outer);
      }
    }
  }

  private static Optional<String> export(AdminBlockingStub admin, ZoneId zone) {
    var text = new StringBuilder();
    var pieces = admin.exportZone(ExportRequest.newBuilder().setOrigin(zone.toString()).build());
    while (pieces.hasNext()) {
      text.append(pieces.next().getText());
      if (text.length() > CHARACTERS_MAX) {
        return Optional.empty();
      }
    }
    return Optional.of(text.toString());
  }

  private Optional<ZoneVersion> load(ZoneId zone, String text) {
    return new ZoneTextLoader(context.store().hasher(), context.clock())
        .load(TextSource.of(zone.toString(), text), zone, _ -> {}, serial -> serial)
        .version();
  }
}
