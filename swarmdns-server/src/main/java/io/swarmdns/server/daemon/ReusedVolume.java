package io.swarmdns.server.daemon;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.peer.enrolment.NodeStatusClient;
import io.swarmdns.peer.enrolment.NodeStatusClient.RevocationStatus;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.proto.RecoveryRecord;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prepares a data directory that an orchestrator such as Kubernetes has mounted again.
public final class ReusedVolume {
  private static final Logger LOG = LoggerFactory.getLogger(ReusedVolume.class);
  private static final String MODE = "unix:mode";
  private static final int OWNER_BITS = 0700;
  private static final int NON_OWNER_BITS = 07077;

  /// The bits that Kubernetes adds to every directory when it applies a pod's `fsGroup`: setgid and
  /// all group permissions.
  private static final int FS_GROUP_BITS = 02070;

  private ReusedVolume() {}

  /// Repairs the file modes, and resets the node if the orchestrator has brought it back after its
  /// removal.
  ///
  /// @param file the configuration file
  public static void prepare(Configuration configuration, Path file) throws IOException {
    var files = new ClusterFiles(configuration.node().dataDirectory());
    if (!files.hasIdentity()) {
      return;
    }
    var state = new BootstrapFiles(configuration, file);
    repairModes(files, state);
    var plan = configuration.bootstrap().plan().filter(each -> each.sizeFile().isPresent());
    if (plan.isPresent() && files.isMember()) {
      try (var _ = DataDirectory.lock(files.dataDirectory())) {
        resetIfRemoved(files, state, plan.get());
      }
    }
  }

  /// Undoes the effect of `fsGroup`. Keys that became accessible in any other way are still
  /// refused.
  private static void repairModes(ClusterFiles files, BootstrapFiles state) throws IOException {
    var identity = files.identity().path();
    if ((mode(identity) & NON_OWNER_BITS) != FS_GROUP_BITS) {
      return;
    }
    var paths = new ArrayList<>(List.of(state.rootKey(), state.adminIdentity()));
    // The identity directory comes last, so that an interrupted repair is repeated.
    paths.addAll(FileTrees.bottomUp(identity));
    for (var path : paths) {
      if (Files.exists(path) && !Files.isSymbolicLink(path)) {
        Files.setAttribute(path, MODE, mode(path) & OWNER_BITS);
      }
    }
    LOG.info(
        "removed the group permissions that were added to the keys in {} when the volume was mounted",
        identity);
  }

  private static int mode(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, MODE);
  }

  private static void resetIfRemoved(ClusterFiles files, BootstrapFiles state, BootstrapPlan plan)
      throws IOException {
    var identity = files.identity().load();
    if (Files.exists(files.removedMarker()) || isRevoked(identity, plan, files.recoveries())) {
      PrivateFiles.makeDirectory(BootstrapFiles.directory(files.dataDirectory()));
      state.beginEnrolment(HexFormat.of().formatHex(ClusterId.fingerprint(identity.root())));
      LOG.info(
          "this node was removed from the cluster and joins as a new member; its old data is in {}",
          files.moveRemovedFiles(plan));
    }
  }

  /// Returns whether a majority of the founders reports the removal. A node that was scaled down
  /// had already stopped when it was removed, and would otherwise start with outdated zones.
  private static boolean isRevoked(
      Identity identity, BootstrapPlan plan, List<RecoveryRecord> recoveries) {
    if (!plan.isRemovable(identity.subject().name())) {
      return false;
    }
    var client = new NodeStatusClient(identity, InstantSource.system());
    long confirmations =
        plan.founders().stream()
            .flatMap(founder ->
                client
                    .query(
                        founder.address(),
                        theirs -> Collections.indexOfSubList(theirs, recoveries) == 0)
                    .stream())
            .filter(RevocationStatus::revoked)
            .distinct()
            .count();
    return confirmations > plan.founders().size() / 2;
  }
}
