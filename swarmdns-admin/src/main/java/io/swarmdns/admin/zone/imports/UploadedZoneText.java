package io.swarmdns.admin.zone.imports;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ExportComments;
import io.swarmdns.zone.text.TextSource;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.LongConsumer;

/// Loads a zone file from a client.
public record UploadedZoneText(
    AdminContext context, ZoneScope scope, ImportHeader header, TextSource text)
    implements ZoneSource {
  @Override
  public LoadedZone load(ZoneId zone, LongConsumer progress, IntUnaryOperator serial) {
    var loader = new ZoneTextLoader(context.store().hasher(), context.clock());
    var loaded = loader.load(text, zone, progress, serial);
    // A new overlay would reveal the records of its base.
    boolean createsOverlay =
        header.getOverlay()
            || (loaded.problems().comments().form() != ExportComments.Form.ZONE
                && context.locator().groupOf(zone).isEmpty());
    if (!createsOverlay
        || new ZoneVisibility(context.locator(), scope, context.served()::isPrivate)
            .test(ZoneId.of(zone.origin()))) {
      return loaded;
    }
    loaded.version().ifPresent(ZoneVersion::release);
    loaded
        .problems()
        .error(text.name(), 0, "the credential does not cover the base zone of this overlay", "");
    return new LoadedZone(Optional.empty(), List.of(), loaded.problems());
  }
}
