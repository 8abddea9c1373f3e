package io.swarmdns.cluster.node;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.LogOpener;
import io.swarmdns.cluster.storage.OfflineGroupState;
import io.swarmdns.cluster.storage.RecoveryFile;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.time.InstantSource;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Direct access to the log of a node that is or was standalone, without starting the node's
/// services.
final class StandaloneLog implements AutoCloseable {
  private static final long WRITE_MAX_SECONDS = 60;

  private final OfflineGroupState offline;
  private final ReplicatedLog log;

  /// @param files the files of the standalone node
  /// @param options the node's current options
  StandaloneLog(ClusterFiles files, ClusterOptions options, NameHash hasher) throws IOException {
    var identity = files.identity().load();
    var standalone = options.standalone(options.adminSocket());
    var admission = Admission.read(files.identity().path());
    offline = new OfflineGroupState(hasher);
    var state = offline.state();
    log =
        new LogOpener(
                LogLocation.ofRootGroup(files, standalone, admission, identity.subject().cluster()),
                standalone,
                new ClusterTrust(
                    identity,
                    new EnrolledKeys(state::settings, new RecoveryFile(files)),
                    InstantSource.system()),
                admission,
                identity.subject().name(),
                state)
            .open();
  }

  /// Returns the zones in the log.
  ZoneStore store() {
    return offline.store();
  }

  Settings settings() {
    return offline.state().settings();
  }

  /// Commits a setting to the log.
  void writeSetting(String author, Setting setting) throws IOException {
    var entry =
        LogEntry.newBuilder()
            .setFormat(offline.state().settings().offlineFormat())
            .setTimeMillis(InstantSource.system().millis())
            .setSettings(SettingsChange.newBuilder().setAuthor(author).addSet(setting));
    try {
      log.propose(entry.build().toByteArray()).get(WRITE_MAX_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(
          "cannot write to this node's replicated log: " + ExceptionText.of(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      log.close();
    } catch (Exception e) {
      throw new IOException(e);
    } finally {
      offline.close();
    }
  }
}
