package io.swarmdns.cluster.backup.vault;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.backup.care.Pace;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// One cluster's vault in a store, with the product's maintenance of that vault.
final class ModelVault {
  static final Duration READ_INTERVAL = Duration.ofDays(1);

  final ModelCluster cluster;
  final ModelStore store;
  private final ModelClock clock;
  private Instance instance;

  /// The objects that a restart replaces.
  private record Instance(Vault vault, VaultMaintenance maintenance) {}

  ModelVault(ModelCluster cluster, ModelStore store, ModelClock clock) {
    this.cluster = cluster;
    this.store = store;
    this.clock = clock;
    instance = start();
  }

  private Instance start() {
    var node =
        new VaultMaintenance.LocalNode(
            new AlwaysTrustedClock(clock),
            cluster.settings::get,
            () -> true,
            () -> Optional.of(cluster.keys));
    var options = new VaultMaintenance.Options(cluster.keeping, READ_INTERVAL);
    if (store.equals(cluster.disk)) {
      var vault = cluster.disk.place().open();
      var target = new MaintainedVault.Local(name(), vault, this::sources);
      return new Instance(vault, new VaultMaintenance(node, target, options, Pace.NONE));
    }
    var vault =
        new ExternalVault(
            name(),
            store.place(),
            cluster.keys.getSwarm(),
            cluster.settings::get,
            System::nanoTime);
    var target = new MaintainedVault.External(vault, () -> true, this::sources);
    return new Instance(vault, new VaultMaintenance(node, target, options, Pace.NONE));
  }

  void restart() {
    instance = start();
  }

  private Map<String, Vault> sources() {
    var others = cluster.vaultsByName();
    others.remove(name());
    return others;
  }

  String name() {
    return store.name();
  }

  Vault vault() {
    return instance.vault;
  }

  /// Runs the maintenance if it is due, and records the vault's state.
  ///
  /// @return whether the vault was read in full
  boolean poll() {
    instance.maintenance.poll();
    var state = instance.maintenance.state();
    state.ifPresent(cluster.settings::record);
    return state.filter(current -> current.getReadMillis() == clock.millis()).isPresent();
  }

  /// Returns the text with which `swarmctl status` would report the vault.
  Optional<String> problem() {
    var maintenance = instance.maintenance;
    return maintenance.monitor().isFailing()
        ? Optional.of("the maintenance has failed")
        : maintenance.problem().map(Problem::message);
  }

  /// Returns the start of the keys of the vault's objects.
  String prefix() throws IOException {
    return instance.vault instanceof ExternalVault external && !external.isTopLevel()
        ? cluster.partPrefix()
        : "";
  }

  /// Returns the objects in the vault, including damaged and foreign ones.
  NavigableMap<ObjectName, ByteString> objects() throws IOException {
    String prefix = prefix();
    var objects = new TreeMap<ObjectName, ByteString>();
    for (var object : store.objects().entrySet()) {
      if (object.getKey().startsWith(prefix)) {
        ObjectName.parse(object.getKey().substring(prefix.length()))
            .ifPresent(name -> objects.put(name, object.getValue()));
      }
    }
    return objects;
  }

  /// Returns the cluster's intact objects in the vault.
  Set<ObjectName> intactObjects() throws IOException {
    var objects = objects();
    objects
        .entrySet()
        .removeIf(object -> !object.getValue().equals(cluster.originals.get(object.getKey())));
    return objects.keySet();
  }

  @Override
  public String toString() {
    return "vault " + name() + " of " + cluster;
  }
}
