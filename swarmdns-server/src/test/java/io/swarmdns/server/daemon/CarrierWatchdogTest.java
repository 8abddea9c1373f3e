package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CarrierWatchdogTest {
  @Test
  void virtualThreadsRunWhileOthersHangInFileOperations(@TempDir Path directory) throws Exception {
    var pipe = directory.resolve("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    int carriers = scheduler.getParallelism();
    var started = new Semaphore(0);
    var threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      for (int i = 0; i < carriers + 2 * CarrierWatchdog.SPARE_CARRIERS; i++) {
        CarrierWatchdog.check();
        var _ =
            threads.submit(() -> {
              started.release();
              return Files.write(pipe, new byte[1]);
            });
        assertTrue(started.tryAcquire(1, TimeUnit.MINUTES));
      }
    } finally {
      // Opening the pipe for reading releases the writers.
      try (var _ = new RandomAccessFile(pipe.toFile(), "rw")) {
        threads.close();
      }
      scheduler.setParallelism(carriers);
    }
  }
}
