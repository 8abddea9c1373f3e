package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.placement.HolderSelector;
import io.swarmdns.authority.placement.NodePlacement;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Spread;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies a backup to the configured number of nodes, in at least two regions if possible. Copying
/// needs no decryption key.
public final class BackupReplicator {
  private static final Logger LOG = LoggerFactory.getLogger(BackupReplicator.class);

  /// With copies in two regions, a backup survives the loss of one region.
  private static final int REGIONS_MIN = 2;

  private final int group;
  private final int copiesWanted;
  private final Scope scope;
  private final List<NodePlacement> places;
  private final List<NodePlacement> external;
  private final Function<String, Optional<? extends Vault>> vaults;
  private final List<String> refusals = new ArrayList<>();

  /// Selects the nodes that receive a copy.
  enum Scope {
    /// The configured number of nodes.
    ENOUGH,
    /// Every node that can store backups, so that any single surviving disk has a copy.
    ALL
  }

  /// @param group the placement group that the backup belongs to
  /// @param copiesWanted the number of nodes that should store the backup
  /// @param places all nodes
  /// @param external the external vaults, which receive a copy in addition to the nodes
  /// @param vaults returns the vault of a node or an external vault by name, or empty if the vault
  ///   is unreachable
  BackupReplicator(
      int group,
      int copiesWanted,
      Scope scope,
      Collection<NodePlacement> places,
      List<NodePlacement> external,
      Function<String, Optional<? extends Vault>> vaults) {
    this.group = group;
    this.copiesWanted = copiesWanted;
    this.scope = scope;
    this.places = places.stream().filter(place -> place.role() != Role.WITNESS).toList();
    this.external = external;
    this.vaults = vaults;
  }

  /// Copies missing objects to the current holders of a backup, and adds holders if there are too
  /// few.
  ///
  /// @param from a vault that has all objects of the backup
  /// @param objects the objects, in the order in which they must be stored
  /// @param holders the nodes that should already have the backup; a temporarily unreachable node
  ///   still counts as a holder
  /// @return the nodes and external vaults that now have the backup
  public List<NodePlacement> replicate(
      Vault from, List<ObjectName> objects, Collection<String> holders) {
    var have = new ArrayList<NodePlacement>();
    var left = new ArrayList<NodePlacement>();
    for (NodePlacement place : places) {
      if (!holders.contains(place.node())) {
        left.add(place);
      } else if (place.available() ? copyTo(from, objects, place) : !place.gone()) {
        have.add(place);
      }
    }
    left.removeIf(place -> !place.available());
    while (!left.isEmpty()
        && (scope == Scope.ALL || have.size() < copiesWanted || lacksRegion(have, left))) {
      var next = HolderSelector.farthest(group, left, have);
      left.remove(next);
      if (copyTo(from, objects, next)) {
        have.add(next);
      }
    }
    external.stream().filter(place -> copyTo(from, objects, place)).forEach(have::add);
    return have;
  }

  /// Returns whether all copies are in one region although a node in another region is available.
  private boolean lacksRegion(List<NodePlacement> have, List<NodePlacement> left) {
    return copiesWanted >= REGIONS_MIN
        && regions(have) < REGIONS_MIN
        && left.stream().anyMatch(place -> !place.region().equals(have.getFirst().region()));
  }

  private boolean copyTo(Vault from, List<ObjectName> objects, NodePlacement to) {
    var vault = vaults.apply(to.node());
    if (vault.isEmpty()) {
      if (external.contains(to)) {
        recordRefusal(to, "the vault does not respond");
      }
      return false;
    }
    try {
      for (ObjectName name : vault.get().lacking(objects)) {
        vault.get().put(name, from.read(name, Integer.MAX_VALUE - 8));
      }
      return true;
    } catch (IOException e) {
      recordRefusal(to, ExceptionText.of(e).replaceFirst("^s3://\\S+: ", ""));
      return false;
    }
  }

  private void recordRefusal(NodePlacement to, String cause) {
    var text = "cannot copy the backup to " + to.node() + ": " + cause;
    LOG.warn("{}", text);
    if (external.contains(to)) {
      refusals.add(text);
    }
  }

  /// Counts the distinct regions, ignoring nodes with an unknown region.
  private static int regions(Collection<NodePlacement> places) {
    return (int)
        places.stream()
            .map(NodePlacement::region)
            .filter(region -> !region.isEmpty())
            .distinct()
            .count();
  }

  /// Stores the holders of a backup in `state`, together with the number of their regions and the
  /// [Spread], which rates how well the copies are distributed.
  public void recordHolders(List<NodePlacement> have, SavedGroup.Builder state) {
    state.clearNodes().clearRefusals().addAllRefusals(refusals);
    have.forEach(place -> state.addNodes(place.node()));
    state.setRegions(regions(have));
    state.setSpread(spread(have));
    if (state.getRegions() >= REGIONS_MIN) {
      state.setDurableMillis(state.getTimeMillis());
    }
  }

  private Spread spread(List<NodePlacement> have) {
    if (regions(have) >= REGIONS_MIN) {
      return have.size() >= copiesWanted + external.size() ? Spread.FULL : Spread.DURABLE;
    }
    var all = new ArrayList<>(places);
    all.addAll(external);
    return copiesWanted < REGIONS_MIN || regions(all) < REGIONS_MIN
        ? Spread.UNDER_SPREAD
        : Spread.LOCAL;
  }
}
