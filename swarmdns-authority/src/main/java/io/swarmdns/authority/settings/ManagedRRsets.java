package io.swarmdns.authority.settings;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.UpdatedRRsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The RRsets of a parent zone that the cluster maintains for its child zones. They include the
/// RRsets that must not exist, such as the DS RRset of an unsigned child zone.
public record ManagedRRsets(Settings settings, ZoneId parent) {
  /// Returns the child zone for which the cluster maintains an RRset.
  public Optional<ZoneId> childOf(DomainName owner, int type) {
    if (!settings.mayHave(Kind.DELEGATION)
        || !(type == RrType.NS || type == RrType.DS || type == RrType.A || type == RrType.AAAA)) {
      return Optional.empty();
    }
    var key = new UpdatedRRsets.Key(owner, type);
    return owner
        .upwards()
        .takeWhile(name -> !name.equals(parent.origin()))
        .flatMap(name -> settings.get(Kind.DELEGATION, parent.withOrigin(name)).stream())
        .filter(setting -> setting.getDelegation().getParent().equals(parent.toString()))
        .filter(setting -> keys(setting).anyMatch(key::equals))
        .map(DelegationSettings::child)
        .findFirst();
  }

  public boolean contains(DomainName owner, int type) {
    return childOf(owner, type).isPresent();
  }

  /// Returns each RRset with its child zone.
  public Map<UpdatedRRsets.Key, ZoneId> all() {
    var all = new LinkedHashMap<UpdatedRRsets.Key, ZoneId>();
    for (var setting : new DelegationSettings(settings).in(parent)) {
      var child = DelegationSettings.child(setting);
      keys(setting).forEach(key -> all.put(key, child));
    }
    return all;
  }

  private static Stream<UpdatedRRsets.Key> keys(Setting setting) {
    return setting.getDelegation().getChild().getRrsetsList().stream()
        .map(rrset -> {
          var owner = rrset.getOwner();
          return new UpdatedRRsets.Key(
              DomainName.ofWire(owner.toByteArray(), 0, owner.size()), rrset.getType());
        });
  }

  /// Returns the targets of an NS RRset that lie at or below its owner, and therefore need glue.
  public static List<DomainName> hostsInside(DomainName owner, @Nullable RRsetData servers) {
    return hosts(servers).filter(host -> host.isAtOrBelow(owner)).toList();
  }

  public static Stream<DomainName> hosts(@Nullable RRsetData servers) {
    return servers == null
        ? Stream.empty()
        : servers.records().stream().map(rdata -> DomainName.ofWire(rdata, 0, rdata.length));
  }

  /// Returns the advice for an author who has tried to change a managed RRset.
  public static String advice(ZoneId child) {
    return "change the records in the child zone, or first run: "
        + ShellCommand.of("swarmctl zone set", child, "--no-delegate");
  }
}
