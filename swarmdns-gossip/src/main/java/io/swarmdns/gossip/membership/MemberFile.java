package io.swarmdns.gossip.membership;

import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the last known member addresses in `members.txt`, so that a node can find the cluster
/// even if all configured peers have moved. The file contains this node's last boot number and one
/// `name@host:port` per line.
final class MemberFile implements AutoCloseable {
  static final int MEMBERS_MAX = 64;
  private static final Logger LOG = LoggerFactory.getLogger(MemberFile.class);
  private static final String BOOT = "boot ";

  private static final long WAIT_SECONDS = 2;

  private final Path file;

  /// Keeps only the newest pending write.
  private final ExecutorService writer =
      new ThreadPoolExecutor(
          0,
          1,
          WAIT_SECONDS,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Thread.ofPlatform().name("swarm-members").daemon().factory(),
          new ThreadPoolExecutor.DiscardOldestPolicy());

  /// The parsed content of the file.
  ///
  /// @param boot the last boot number, or 0 if none is recorded
  record Content(long boot, List<MemberAddress> members) {}

  MemberFile(Path file) {
    this.file = file;
  }

  /// Reads the file. A missing or unreadable file is treated as empty, because its content can be
  /// rediscovered.
  Content read() {
    long boot = 0;
    List<MemberAddress> members = new ArrayList<>();
    if (!Files.exists(file)) {
      return new Content(0, List.of());
    }
    try {
      for (String line : PrivateFiles.read(file).lines().toList()) {
        if (line.matches(BOOT + "[0-9]{1,18}")) {
          boot = Long.parseLong(line.substring(BOOT.length()));
        } else if (members.size() < MEMBERS_MAX && !line.startsWith("#")) {
          MemberAddress.parse(line.strip()).ifPresent(members::add);
        }
      }
    } catch (IOException e) {
      LOG.warn("ignoring the unreadable member list {}: {}", file, ExceptionText.of(e));
    }
    return new Content(boot, List.copyOf(members));
  }

  void write(long boot, Collection<MemberAddress> members) throws IOException {
    StringBuilder text = new StringBuilder("# Where the swarm's members were last; made anew.\n");
    text.append(BOOT).append(boot).append('\n');
    members.stream().limit(MEMBERS_MAX).forEach(member -> text.append(member).append('\n'));
    PrivateFiles.write(file, text.toString());
  }

  /// Writes the file on another thread, so that a slow disk does not make this node miss pings.
  /// Logs a failure.
  void writeInBackground(long boot, List<MemberAddress> members) {
    writer.execute(() -> {
      try {
        write(boot, members);
      } catch (IOException e) {
        LOG.warn(
            ProblemMarkers.RECURRING,
            "cannot save the member addresses to {}: {}",
            file,
            ExceptionText.of(e));
      }
    });
  }

  /// Waits briefly for the pending write.
  @Override
  public void close() {
    writer.shutdown();
    try {
      var _ = writer.awaitTermination(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
