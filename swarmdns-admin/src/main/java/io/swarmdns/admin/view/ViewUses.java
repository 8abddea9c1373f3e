package io.swarmdns.admin.view;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.settings.SettingReferences;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.View;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.stream.Stream;

/// Finds the zones and settings that depend on a view.
record ViewUses(AdminContext context, Settings settings, String view) {

  /// Returns the view's zones, including secondary zones that await their first transfer.
  List<ZoneId> zones() {
    var secondaryZones =
        settings.all(Kind.PRIMARY_SOURCE).stream().map(it -> ZoneId.parse(it.getKey().getName()));
    return Stream.concat(context.locator().names(), secondaryZones)
        .filter(zone -> zone.view().equals(view))
        .distinct()
        .sorted()
        .toList();
  }

  /// Returns the names of the views that refer to zones of this view.
  List<String> referringViews() {
    return settings.views().stream()
        .filter(other -> other.getReferencesList().stream().anyMatch(this::isInView))
        .map(View::getName)
        .toList();
  }

  /// Describes the permissions for zones of this view, which would also apply to a later view of
  /// the same name.
  List<String> permissions() {
    return new SettingReferences(settings).usersOf(Settings.key(Kind.VIEW, view));
  }

  private boolean isInView(String zone) {
    return ZoneId.parse(zone).view().equals(view);
  }
}
