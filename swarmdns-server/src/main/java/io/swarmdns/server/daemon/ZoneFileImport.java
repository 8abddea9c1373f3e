package io.swarmdns.server.daemon;

import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.node.StandaloneZoneImporter;
import io.swarmdns.server.zones.FollowedDirectory;
import io.swarmdns.server.zones.LoadReport;
import io.swarmdns.server.zones.ZoneFileFollower;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Imports a node's local zone files into its cluster.

record ZoneFileImport(NodeContext local, ClusterContext cluster) {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneFileImport.class);

  /// Starts the thread that imports zone files, or returns empty if there is nothing to import. If
  /// `swarm.follow` is set, the thread keeps importing changes from the zone directory. The thread
  /// also makes a one-time import of the zones that the node served while it was standalone.
  Optional<ZoneFileFollower> start() {
    boolean follows = local.configuration().cluster().follow();
    boolean importsFiles = Files.exists(cluster.files().zoneImportMarker());
    if (!follows && !importsFiles && !cluster.files().standaloneFiles().hasLog()) {
      return Optional.empty();
    }
    var importer = new StandaloneZoneImporter(cluster);
    var directory = followedDirectory();
    return Optional.of(
        new ZoneFileFollower(
            () -> {
              if (!importer.importZones()) {
                return new FollowedDirectory.Outcome(LoadReport.EMPTY, false);
              }
              if (!follows && !Files.exists(cluster.files().zoneImportMarker())) {
                return new FollowedDirectory.Outcome(LoadReport.EMPTY, true);
              }
              var outcome = directory.load();
              return outcome.complete() && !follows && !finishImport(directory)
                  ? new FollowedDirectory.Outcome(outcome.report(), false)
                  : outcome;
            },
            local.loadStatus()::update));
  }

  /// Completes the one-time import of zone files. The imported zones are detached from their files,
  /// and can then be edited like any other zone of the cluster.
  ///
  /// @return false if the cluster cannot accept edits now
  private boolean finishImport(FollowedDirectory directory) throws InterruptedException {
    if (!directory.release()) {
      return false;
    }
    try {
      Files.delete(cluster.files().zoneImportMarker());
      LOG.info("this node's zone files were imported into the cluster and are no longer read");
    } catch (IOException e) {
      LOG.warn("cannot delete {}: {}", cluster.files().zoneImportMarker(), ExceptionText.of(e));
    }
    return true;
  }

  private FollowedDirectory followedDirectory() {
    var settings = cluster.settingsWriter();
    var rootGroup = cluster.rootGroup();
    var names = new ZoneNameRegistry(rootGroup, rootGroup, settings);
    var imports = new ZoneImport(rootGroup, settings, names);
    return new FollowedDirectory(
        local.options().zoneFiles(),
        new FollowedDirectory.Context(
            cluster.name(),
            cluster.store(),
            cluster.state(),
            cluster.leader(),
            imports,
            settings,
            cluster.random()),
        cluster.clock());
  }
}
