package io.swarmdns.admin.zone;

import static io.swarmdns.authority.settings.MetadataEntries.ALSO_NOTIFY;
import static io.swarmdns.authority.settings.MetadataEntries.AUTO_NS;
import static io.swarmdns.authority.settings.MetadataEntries.CATALOG;
import static io.swarmdns.authority.settings.MetadataEntries.KIND;
import static io.swarmdns.authority.settings.MetadataEntries.MASTERS;
import static io.swarmdns.authority.settings.MetadataEntries.PRIMARY_KEYS;
import static io.swarmdns.authority.settings.MetadataEntries.TRANSFER_KEYS;
import static io.swarmdns.authority.settings.MetadataEntries.TRANSFER_NETWORKS;
import static io.swarmdns.authority.settings.MetadataEntries.UPDATE_KEYS;
import static io.swarmdns.authority.settings.MetadataEntries.UPDATE_NETWORKS;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.GrantValidator;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.dnssec.CdsMetadata;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Changes zone metadata, which clients of the PowerDNS API store for each zone. Blocks.
public record MetadataHandler(AdminContext context) {

  private static final int BYTES_MAX = 16 << 10;
  private static final int ALSO_NOTIFY_MAX = 32;

  public Done change(Actor actor, MetadataChange request) throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    return context.changeIfNeeded(
        actor,
        now -> {
          var before = MetadataEntries.of(now, zone.toString());
          var after = applyChange(now, request.getWhole() ? Map.of() : before.all(), request);
          if (after.equals(before.all())) {
            return Optional.empty();
          }
          var next = new MetadataEntries(MetadataEntries.setting(zone, after).getZoneMetadata());

          checkPermissions(actor, before, next);
          if (addsPrimaries(now.primarySource(zone), before, next)) {
            actor.require(Level.OWNER);
          }
          checkLimits(zone, next);
          if (!CdsMetadata.of(after).equals(CdsMetadata.of(before.all()))) {
            actor.require(Level.OWNER); // The parent zone may change its DS records accordingly.
            CdsMetadata.of(after).requireValid(now, zone);
          }
          return Optional.of(writeChange(now, zone, after));
        });
  }

  /// Metadata that allows requests or sends NOTIFY requires the same level as adding a grant or a
  /// secondary server.
  private static void checkPermissions(Actor actor, MetadataEntries before, MetadataEntries after) {
    // A customer must not cut off the secondary servers of the hoster either.
    boolean isRevokedByCustomer = !actor.scope().all() && before.mayAllowMoreThan(after);
    if (after.mayAllowMoreThan(before) || after.differsInUpdates(before) || isRevokedByCustomer) {
      actor.require(Level.OWNER);
    }
    if (!before.values(CATALOG).equals(after.values(CATALOG))) {
      after.values(CATALOG).forEach(actor::requireZone);
    }
  }

  /// Whether the zone would follow other primary servers, or start to follow any, once an owner
  /// sets the remaining fields. The values that are in effect for a secondary zone do not count.
  private static boolean addsPrimaries(
      Optional<PrimarySource> source, MetadataEntries before, MetadataEntries after) {
    var kinds = new ArrayList<>(List.of("Master", before.value(KIND, "")));
    var masters = new ArrayList<>(before.values(MASTERS));
    var keys = new ArrayList<>(before.values(PRIMARY_KEYS));
    source.ifPresent(current -> {
      kinds.add("Slave");
      current
          .getAddressesList()
          .forEach(text -> masters.add(ServerAddress.parse(text).shortText()));
      keys.add(current.getKey());
    });
    return !kinds.containsAll(after.values(KIND))
        || !masters.containsAll(after.values(MASTERS))
        || !keys.containsAll(after.values(PRIMARY_KEYS));
  }

  /// Validates the complete metadata of a zone that need not exist, except for the CDS settings.
  public Setting validate(Settings now, ZoneId zone, MetadataChange request) {
    var setting = MetadataEntries.setting(zone, applyChange(now, Map.of(), request));
    checkLimits(zone, new MetadataEntries(setting.getZoneMetadata()));
    return setting;
  }

  private static void checkLimits(ZoneId zone, MetadataEntries after) {
    if (MetadataEntries.setting(zone, after.all()).getSerializedSize() > BYTES_MAX) {
      throw Arguments.invalid("the zone's metadata exceeds the limit of 16 KiB");
    }
    if (after.values(ALSO_NOTIFY).size() > ALSO_NOTIFY_MAX) {
      throw Arguments.invalid(
          "a zone can have at most "
              + ALSO_NOTIFY_MAX
              + " ALSO-NOTIFY servers; add more with swarmctl secondary add");
    }
    if (after.values(CATALOG).size() > 1 || after.values(CATALOG).contains(zone.toString())) {
      throw Arguments.invalid("a zone can name only one catalog, which must be another zone");
    }
  }

  private SettingsChange.Builder writeChange(
      Settings now, ZoneId zone, Map<String, List<String>> all) {
    var setting = MetadataEntries.setting(zone, all);

    if (!all.isEmpty()
        && context.locator().groupOf(zone).isEmpty()
        && now.primarySource(zone).isEmpty()) {
      throw ZoneNotFound.failure(context.locator(), zone);
    }
    var change = SettingsChanges.put(now, setting.toBuilder());
    return all.isEmpty() ? change.clearSet().addRemove(setting.getKey()) : change;
  }

  private Map<String, List<String>> applyChange(
      Settings now, Map<String, List<String>> before, MetadataChange request) {
    var after = new TreeMap<>(before);
    for (var entry : request.getEntriesList()) {
      var values =
          new LinkedHashSet<>(
              request.getAdd()
                  ? before.getOrDefault(entry.getKind(), List.of())
                  : List.<String>of());
      entry
          .getValuesList()
          .forEach(value -> values.add(validateValue(now, entry.getKind(), value)));
      after.put(entry.getKind(), List.copyOf(values));
    }
    after.values().removeIf(List::isEmpty);
    return after;
  }

  /// Returns the value to store. That is the client's spelling if possible, because clients such as
  /// Terraform compare it with what they read back.
  private String validateValue(Settings now, String kind, String value) {
    return switch (kind) {
      case TRANSFER_NETWORKS -> value.equalsIgnoreCase(AUTO_NS) ? AUTO_NS : network(value);
      case UPDATE_NETWORKS -> network(value);
      case TRANSFER_KEYS, UPDATE_KEYS -> key(now, value);
      case ALSO_NOTIFY -> secondary(value);
      case CATALOG -> Arguments.zone(value).toString();
      default -> value;
    };
  }

  private static String network(String value) {
    var _ = GrantValidator.network(value);
    return value;
  }

  private static String key(Settings now, String value) {
    var name = Arguments.tsigKey(now, value).getKey().getName();
    boolean keepsSpelling = name.equalsIgnoreCase(value) || name.equalsIgnoreCase(value + ".");
    return keepsSpelling ? value : name;
  }

  private String secondary(String value) {
    try {
      if (context.secondaries().isClusterAddress(ServerAddress.parse(value))) {
        throw new IllegalArgumentException(
            "the address is a node of this cluster, which needs no NOTIFY");
      }
      return value;
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid(
          "invalid ALSO-NOTIFY server '" + Arguments.printable(value) + "': " + e.getMessage());
    }
  }
}
