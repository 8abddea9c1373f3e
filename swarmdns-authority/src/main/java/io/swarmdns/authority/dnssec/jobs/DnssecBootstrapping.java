package io.swarmdns.authority.dnssec.jobs;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SigningSubmitter;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes the signaling records for authenticated DNSSEC bootstrapping (RFC 9615). While a zone
/// waits for its first DS record, the zone's CDS and CDNSKEY records are copied to a signaling name
/// below the host name of each name server. The zones that contain those host names must be signed
/// by this cluster and already have a chain of trust. Blocks.
///
/// @param heldGroup returns the placement group of a zone, if this node holds the group
public record DnssecBootstrapping(
    Supplier<Settings> cluster,
    ZoneLocator locator,
    Function<ZoneId, Optional<GroupContext>> heldGroup,
    RandomGenerator random) {
  private static final Logger LOG = LoggerFactory.getLogger(DnssecBootstrapping.class);
  private static final List<Integer> TYPES = List.of(RrType.CDS, RrType.CDNSKEY);

  /// Whether the zone is ready for a DS record in the parent zone and has never had one.
  private static boolean awaitsFirstDs(SignedZone setting) {
    var entries = setting.getKeysList().stream().filter(key -> key.hasEntry()).toList();
    return !setting.getEnding()
        && !setting.getStripping()
        && setting.getParentKeysCount() == 0
        && entries.stream().anyMatch(key -> key.getEntry().getStage() == Stage.WANTED)
        && entries.stream()
            .noneMatch(key ->
                key.getEntry().getStage() == Stage.ACTIVE
                    || key.getEntry().getStage() == Stage.REPLACED);
  }

  /// Publishes the signaling records, or removes them if they are not needed.
  ///
  /// @param zone a version on which the caller holds a lease
  void updateSignals(ZoneVersion zone, SignedZone setting, SigningPolicy policy)
      throws InterruptedException {
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    var servers = apex.ofType(RrType.NS);
    // Signaling records are public, so only public zones in the default view have them.
    if (servers == null || !zone.id().isInDefaultView()) {
      return;
    }
    var copies = new HashMap<Integer, RRsetData>();
    boolean isPrivate = zone.isPrivate() || cluster.get().isPrivate(zone.id());
    boolean signals = policy.getSignal() && awaitsFirstDs(setting) && !isPrivate;
    for (int type : signals ? TYPES : List.<Integer>of()) {
      Optional.ofNullable(apex.ofType(type)).ifPresent(rrset -> copies.put(type, rrset));
    }
    for (byte[] server : servers.records()) {
      var name = DomainName.ofWire(server, 0, server.length);
      if (!name.isAtOrBelow(zone.origin())) { // Names inside the zone have no chain of trust yet.
        var owner = signalName(zone, name);
        if (owner.isPresent()) {
          put(owner.get(), copies);
        }
      }
    }
  }

  /// Returns the signaling name for a zone and a name server; empty if the name would be too long.
  private static Optional<DomainName> signalName(ZoneVersion zone, DomainName server) {
    try {
      return Optional.of(DomainName.parse("_dsboot." + zone.origin() + "_signal." + server));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private void put(DomainName owner, Map<Integer, RRsetData> wanted) throws InterruptedException {
    var home = locator.zoneOf(owner).filter(zone -> cluster.get().signedZone(zone).isPresent());
    var group = home.flatMap(heldGroup);
    var lease = group.flatMap(each -> each.store().lease(home.get()));
    if (lease.isEmpty()) {
      return;
    }
    var changes = new ArrayList<RRsetChange>();
    try (var zone = lease.get()) {
      if (!zone.get().isSigned()) {
        return;
      }
      long node = new OwnerLookup(group.get().store().hasher()).find(zone.get(), owner);
      var there = new NodeRRsets(home.get().origin());
      if (node != 0) {
        there.read(node);
      }
      for (int type : TYPES) {
        var before = node == 0 ? null : there.ofType(type);
        var after = wanted.get(type);
        if (!Objects.equals(before, after)) {
          changes.add(new RRsetChange(owner, type, before, after));
        }
      }
    }
    if (!changes.isEmpty()) {
      var outcome =
          new SigningSubmitter(group.get(), random)
              .change(home.get(), "first keys of a zone", changes);
      if (!(outcome instanceof EditOutcome.Committed)) {
        TaskMonitor.failRun(
            LOG,
            "cannot update the DNSSEC bootstrapping records (RFC 9615) at {}: {}",
            owner,
            outcome.text());
      }
    }
  }
}
