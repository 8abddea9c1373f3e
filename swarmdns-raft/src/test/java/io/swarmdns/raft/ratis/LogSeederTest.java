package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.log.LogStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSeederTest {
  private static final UUID GROUP = new UUID(1, 2);

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  /// A state machine that accepts only a snapshot that consists of the byte 7.
  private static final class StrictMachine implements LogStateMachine {
    private int restored;

    @Override
    public void restore(InputStream snapshot, long index, long term) throws IOException {
      restored = snapshot.read();
      if (restored != 7 || snapshot.read() >= 0) {
        throw new IOException("damaged");
      }
    }

    @Override
    public void apply(long term, long index, byte[] entry) {}

    @Override
    public Optional<LogSnapshot> snapshot() {
      return Optional.empty();
    }

    @Override
    public void clear() {}
  }

  private void seed(int state) throws IOException {
    var self = new LogMember("n1", "127.0.0.1", 7000, LogMember.Vote.VOTER);
    LogSeeder.seed(
        directory.resolve("log" + state),
        GROUP,
        self,
        new LogSnapshot() {
          @Override
          public void writeTo(OutputStream out) throws IOException {
            out.write(state);
          }

          @Override
          public void close() {}
        });
  }

  @Test
  void aNodeStartsOnlyIfTheSeedSnapshotIsReadable() throws IOException {
    var machine = new StrictMachine();
    assertFalse(LogSeeder.isUntouched(directory.resolve("log7"), GROUP));
    seed(7);
    assertTrue(LogSeeder.isUntouched(directory.resolve("log7"), GROUP));
    LogSeeder.restore(directory.resolve("log7"), GROUP, machine);
    assertEquals(7, machine.restored);
    seed(8);
    assertThrows(
        IOException.class, () -> LogSeeder.restore(directory.resolve("log8"), GROUP, machine));
  }
}
