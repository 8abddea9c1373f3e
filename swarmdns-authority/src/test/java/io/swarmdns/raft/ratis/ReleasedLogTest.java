package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks that this version can open the log and the snapshots of a node of version 0.1.0. The
/// README next to those files describes how they were created.
@Timeout(120)
class ReleasedLogTest {
  private static final String RELEASED = "/released/0.1.0/log";
  private static final UUID CLUSTER = UUID.fromString("83df3e33-7ce4-5cb1-0f51-ce1b3e5bcbe5");

  /// The request IDs of the first edit of `www.plain.test`, and of the last edit in the log.
  private static final String FIRST_REQUEST = "0400b2b91253d4d25a7a5e5b73cbf083";

  private static final String LAST_REQUEST = "760b7a4eab94cf2e5d45114edc93803f";

  /// The final serial of each zone. The last edit in the log produced 2026010102.
  private static final Map<String, Integer> SERIALS =
      Map.of("plain.test.", 5, "second.test.", 2026010102, "signed.test.", 5);

  @TempDir
  @SuppressWarnings("NullAway.Init") // JUnit sets it
  Path directory;

  private final ZoneStore store = new ZoneStore(new NameHash(109), ZoneValidator.NONE);
  private final GroupState state = new GroupState(store, new ProposedVersions(store));

  /// Copies the released files to a temporary directory, because a node writes to its log.
  private Path released() throws IOException, URISyntaxException {
    var from = Path.of(Objects.requireNonNull(getClass().getResource(RELEASED)).toURI());
    try (var files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path to = directory.resolve("log").resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(to);
        } else {
          Files.copy(file, to);
        }
      }
    }
    return directory.resolve("log");
  }

  private Map<String, Integer> serials() {
    var serials = new TreeMap<String, Integer>();
    for (var zone : store.current().zones()) {
      serials.put(zone.id().toString(), zone.current().serial());
    }
    return serials;
  }

  private List<HistoryRecord> history(String zone) {
    return state.history(ZoneId.parse(zone)).orElseThrow();
  }

  /// Opens the log as a starting node does, and checks the resulting state.
  private void open(Path log) throws Exception {
    var certificates = new TestCertificates();
    var options =
        RatisLogOptions.of(
            log,
            "n1.1",
            "127.0.0.1",
            FreePort.choose(),
            CLUSTER,
            certificates.node("n1.1"),
            certificates.trust(),
            certificates);
    assertTrue(RatisLog.exists(options));
    try (var _ = RatisLog.restart(options, state)) {
      // The node applies the last entries once it has become the leader.
      Poll.until("all entries are applied", () -> serials().equals(SERIALS));
    }
    assertFalse(state.upgradeNeeded());
    assertEquals(
        List.of(5, 4, 3, 2, 1),
        history("plain.test.").stream().map(step -> step.getAfter().getSerial()).toList());
    var first = history("plain.test.").get(3);
    assertEquals("first edit", first.getComment());
    assertEquals(ByteString.fromHex(FIRST_REQUEST), first.getRequestId());
    assertTrue(state.outcome(ByteString.fromHex(LAST_REQUEST)).isPresent());
    assertEquals(1, state.settings().all(Kind.BACKUP_RECIPIENT).size());
    assertEquals(1, state.settings().all(Kind.NODE).size());
  }

  @Test
  void theNewestSnapshotAndTheLogAfterItAreRead() throws Exception {
    open(released());
  }

  /// Deletes the snapshots, so that every kind of entry in the log is applied.
  @Test
  void theWholeLogIsRead() throws Exception {
    Path log = released();
    try (var files = Files.walk(log)) {
      for (Path file :
          files.filter(file -> file.getFileName().toString().startsWith("snapshot.")).toList()) {
        Files.delete(file);
      }
    }
    open(log);
  }
}
