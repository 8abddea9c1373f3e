package io.swarmdns.cluster.node;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.submit.ZoneAdoption;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Imports into the cluster the zones that a node had in its own log before it joined. Zones that
/// already exist in the cluster are not overwritten.
public final class StandaloneZoneImporter {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneZoneImporter.class);

  private final ClusterContext context;
  private final ClusterFiles standaloneFiles;
  private final ZoneAdoption adoption;

  public StandaloneZoneImporter(ClusterContext context) {
    this.context = context;
    standaloneFiles = context.files().standaloneFiles();
    adoption = new ZoneAdoption(context.rootGroup(), context.random());
  }

  /// Imports the remaining zones. Blocks.
  ///
  /// @return false if the cluster does not currently accept the edits, so the caller must retry
  public boolean importZones() throws InterruptedException {
    if (!standaloneFiles.hasLog()) {
      return true;
    }
    try (var log =
        new StandaloneLog(standaloneFiles, context.options(), context.store().hasher())) {
      for (var zone : log.store().current().zones()) {
        if (!importZones(log, zone)) {
          return false;
        }
      }
    } catch (IOException e) {
      TaskMonitor.failRun(
          LOG,
          "cannot read {}, so the zones from this node's"
              + " standalone operation are not imported: {}",
          standaloneFiles.log(),
          ExceptionText.of(e));
      return true;
    }
    archiveFiles();
    return true;
  }

  private boolean importZones(StandaloneLog log, Zone zone) throws InterruptedException {
    var lease = log.store().lease(zone.id());
    if (lease.isEmpty()) {
      return true;
    }
    try (Lease<ZoneVersion> held = lease.get()) {
      return switch (adoption.adopt("node " + context.name(), "the node had it", held.get())) {
        case EditOutcome.Committed _ -> {
          LOG.info("imported zone {} from this node's standalone data into the cluster", zone.id());
          yield true;
        }
        case EditOutcome.Rejected(var why) when why.getKind() == Refused.Kind.ZONE_EXISTS -> {
          LOG.warn(
              "zone {} already exists in the cluster; the copy from"
                  + " this node's standalone data is not imported",
              zone.id());
          yield true;
        }
        case EditOutcome.Rejected(var why) -> {
          LOG.warn(
              "import of zone {} into the cluster was rejected, retrying later: {}",
              zone.id(),
              why.getProblemsList());
          yield false;
        }
        case EditOutcome.NotLeader _, EditOutcome.Unknown _ -> false;
      };
    }
  }

  /// Renames the standalone files instead of deleting them, so that the operator can still inspect
  /// them.
  private void archiveFiles() {
    Path away =
        standaloneFiles.dataDirectory().resolveSibling("before-" + context.clock().millis());
    try {
      DurableFiles.rename(standaloneFiles.dataDirectory(), away);
      LOG.info(
          "moved this node's former standalone data to {}; the data is no longer needed", away);
    } catch (IOException e) {
      LOG.warn("cannot rename {}: {}", standaloneFiles.dataDirectory(), ExceptionText.of(e));
    }
  }
}
