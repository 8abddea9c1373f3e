package io.swarmdns.admin.rpc;

import io.swarmdns.authority.settings.SettingKind;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.authority.settings.SettingsLookup;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.ExportSettingsRequest;
import io.swarmdns.proto.ListApiKeysRequest;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.ListSigningRequest;
import io.swarmdns.proto.ListSteeringRequest;
import io.swarmdns.proto.ListViewsRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ObjectName;
import io.swarmdns.proto.SavedZoneRequest;
import io.swarmdns.proto.SearchRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Estimates the heap that a reading request needs while its reply is built. The [ReplyBudget]
/// reserves this amount in advance, because it can measure a reply only when the reply is complete.
///
/// Only requests that can exceed the budget's minimum need an estimate: those that copy a whole
/// list or a large page. The factors are approximate, and `scripts/soak replies` verifies them.
public record WorkingMemory(ZoneLocator zones) {
  private static final long LISTED_ZONE_BYTES = 400;
  private static final long AUDIT_ENTRY_OR_HIT_BYTES = 600;
  private static final long PRUNED_SETTING_BYTES = 1_300;
  private static final int PAGE_SIZE_MAX = 10_000;

  /// A diff can combine the whole history of a zone, which has up to 4 MiB of changes by users.
  private static final long DIFF_BYTES = 16 << 20;

  /// A backup object is read as a whole, and has up to about 32 MiB. Most objects are much smaller,
  /// so a node with a small heap must still try to read them.
  private static final long BACKUP_OBJECT_BYTES = 32 << 20;

  private static final long BACKUP_BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;

  private static final List<Kind> EXPORTED = SettingKinds.where(SettingKind::isExported);
  private static final Map<Kind, SettingsLookup<Size>> SIZES = sizeLookups();

  /// The number and the serialized size of the settings of one kind.
  private record Size(int count, long bytes) {}

  private static Map<Kind, SettingsLookup<Size>> sizeLookups() {
    var lookups = new EnumMap<Kind, SettingsLookup<Size>>(Kind.class);
    for (var kind : Kind.values()) {
      lookups.put(
          kind,
          new SettingsLookup<>(
              kind,
              all ->
                  new Size(all.size(), all.stream().mapToLong(Setting::getSerializedSize).sum())));
    }
    return lookups;
  }

  /// Returns the estimate in bytes for a request of the admin service; 0 if it needs little memory.
  public long of(Object request) {
    return switch (request) {
      case ListApiKeysRequest _ -> 3 * bytes(Kind.API_KEY);
      case ListKeysRequest _ -> 8 * bytes(Kind.TSIG_KEY, Kind.GRANT);
      case ListGrantsRequest _ -> 8 * bytes(Kind.GRANT, Kind.ZONE_METADATA);
      case ListSecondariesRequest _ -> 2 * bytes(Kind.SECONDARY, Kind.ZONE_METADATA);
      case ListSigningRequest _ -> 4 * bytes(Kind.SIGNED_ZONE);
      case ListSteeringRequest _ -> 12 * bytes(Kind.POOL) + 2 * bytes(Kind.TARGET_DRAIN);
      case ListViewsRequest _ -> ofViews();
      case ListZonesRequest page -> LISTED_ZONE_BYTES * pageSize(page.getPageSize());
      case AuditRequest page -> AUDIT_ENTRY_OR_HIT_BYTES * pageSize(page.getLimit());
      case SearchRequest page -> AUDIT_ENTRY_OR_HIT_BYTES * pageSize(page.getLimit());
      case DiffRequest _ -> DIFF_BYTES;
      case ExportSettingsRequest _ -> ofExport();
      case ApplySettingsRequest preview -> ofPreview(preview);
      case ObjectName object when object.getName().matches("objects/\\w{64}") -> ofBackup(0);
      // Reading a zone from a backup also restores all settings.
      case SavedZoneRequest saved when saved.getKeysCount() > 0 -> ofBackup(ofExport());
      default -> 0;
    };
  }

  /// Returns the estimate for a table of the networks of all views.
  public long ofViews() {
    return 24 * bytes(Kind.VIEW);
  }

  private long ofExport() {
    return 3 * bytes(EXPORTED.toArray(Kind[]::new)) + ofAllZones();
  }

  private long ofAllZones() {
    return LISTED_ZONE_BYTES * zones.names().count();
  }

  /// With pruning, even an empty request lists the deletion of every key and grant.
  private long ofPreview(ApplySettingsRequest request) {
    long pruned =
        prunable(request, "api_keys", Kind.API_KEY)
            + prunable(request, "keys", Kind.TSIG_KEY)
            + prunable(request, "grants", Kind.GRANT);
    return PRUNED_SETTING_BYTES * pruned + 8L * request.getSerializedSize() + ofAllZones();
  }

  private long prunable(ApplySettingsRequest request, String list, Kind kind) {
    return request.getPruneScope() || request.getPruneList().contains(list) ? size(kind).count : 0;
  }

  private static long ofBackup(long restoredBytes) {
    return Math.min(BACKUP_OBJECT_BYTES + restoredBytes, BACKUP_BYTES_MAX);
  }

  private static long pageSize(int requested) {
    return Math.min(Integer.toUnsignedLong(requested), PAGE_SIZE_MAX);
  }

  private long bytes(Kind... kinds) {
    return Stream.of(kinds).mapToLong(kind -> size(kind).bytes).sum();
  }

  private Size size(Kind kind) {
    return zones.settings().get().lookup(Objects.requireNonNull(SIZES.get(kind)));
  }
}
