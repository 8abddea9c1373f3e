package io.swarmdns.authority.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemoryMonitorTest {
  @TempDir Path cgroup;
  private long nanos;

  private MemoryMonitor guard() {
    return new MemoryMonitor(Optional.of(cgroup), () -> 100L << 20, () -> nanos);
  }

  private void version2(String max, long anonMib) throws IOException {
    Files.writeString(cgroup.resolve("memory.max"), max + "\n");
    Files.writeString(
        cgroup.resolve("memory.stat"),
        "anon " + (anonMib << 20) + "\nfile 500000000\nshmem 10485760\nslab_reclaimable 9000000\n");
    nanos += TimeUnit.SECONDS.toNanos(1);
  }

  @Test
  void version2CountsTmpfsAndHeapGrowthButNoPageCache() throws IOException {
    var guard = guard();
    version2("1048576000", 200);
    assertEquals(590L << 20, guard.report().orElseThrow().getFreeBytes());
    version2("max", 200);
    assertEquals(Optional.empty(), guard.report());
  }

  @Test
  void version1CountsTheWholeHierarchy() throws IOException {
    var usage = "rss 1\ntotal_cache 700\ntotal_rss 200\ntotal_shmem 10\nhierarchical_memory_limit ";
    Files.writeString(cgroup.resolve("memory.stat"), usage + "1000\n");
    assertEquals(Optional.of(new Cgroup(1000, 210)), Cgroup.read(cgroup));
    Files.writeString(cgroup.resolve("memory.stat"), usage + "9223372036854771712\n");
    assertEquals(Optional.empty(), Cgroup.read(cgroup));
  }

  @Test
  void unreadableFilesMeanNoLimit() {
    assertEquals(Optional.empty(), guard().report());
  }

  @Test
  void aBuildIsAbortedUntilMemoryIsFreed() throws IOException {
    var guard = guard();
    version2("1048576000", 788);
    assertThrows(MemoryLimitException.class, () -> guard.build(MemoryMonitorTest::buildZone));
    guard.require(2 << 20); // The aborted build has returned its reservation.
    version2("1048576000", 700);
    assertEquals(40_000, guard.build(MemoryMonitorTest::buildZone));
  }

  private static int buildZone() {
    try (var builder = new ZoneBuilder(ZoneId.ofOrigin("test."), new NameHash(1))) {
      for (int i = 0; i < 40_000; i++) {
        byte[] owner = DomainName.parse("h" + i + ".test.").wire();
        builder.record(owner, owner.length, RrType.A, 60, new byte[4], 0, 4, 0);
      }
      var zone = builder.build();
      int records = zone.recordCount();
      zone.release();
      return records;
    }
  }
}
