package io.swarmdns.server.dnstap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.sun.management.ThreadMXBean;
import io.swarmdns.server.config.DnstapSection;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.transport.core.MessageTap.Protocol;
import io.swarmdns.zone.answer.Batch;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DnstapWriterTest {
  private static final int MESSAGES = 50_000;
  private static final ClientAddress CLIENT =
      new ClientAddress(Batch.Transport.UDP, 1, 2, 3, "", 0, 0, Optional.empty());

  private final LongAdder written = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final EventLoopTap tap = new EventLoopTap(Map.of());
  private final byte[] message = new byte[301];
  @TempDir private Path home;

  private DnstapWriter start(DnstapSection.Sink sink) {
    var writer =
        new DnstapWriter(
            new DnstapSection(Optional.of(sink), true, true, "", 1 << 20, 100), written, failed);
    tap.setTarget(writer.newTarget("n1"));
    writer.start();
    return writer;
  }

  private void send(int count) {
    for (int i = 0; i < count; i++) {
      tap.answeredLater(Protocol.QUIC, CLIENT, message);
    }
  }

  private void awaitCounted(long count) throws InterruptedException {
    while (written.sum() + failed.sum() + tap.dropped() < count) {
      Thread.sleep(1);
    }
    assertEquals(count, written.sum() + failed.sum() + tap.dropped());
  }

  @Test
  @Timeout(60)
  void aCollectorThatStopsReadingCostsOnlyCountedMessages() throws Exception {
    var address = UnixDomainSocketAddress.of(home.resolve("s"));
    try (var listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address)) {
      var writer = start(new DnstapSection.Collector(address));
      try (var collector = listener.accept()) {
        var ready = ByteBuffer.allocate(512);
        collector.read(ready);
        collector.write(ready.putInt(Long.BYTES, 1).flip()); // ACCEPT
        send(MESSAGES);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        send(MESSAGES);
        assertTrue(
            threads.getCurrentThreadAllocatedBytes() - before < MESSAGES, "the tap allocates");
        writer.stop();
        awaitCounted(2L * MESSAGES);
        assertTrue(tap.dropped() > MESSAGES);
      }
    }
  }

  @Test
  @Timeout(60)
  void rotatedFilesHoldEveryMessageIntact() throws Exception {
    var writer = start(new DnstapSection.LogFile(home.resolve("log")));
    for (int sent = 1_000; sent <= 10_000; sent += 1_000) {
      send(1_000);
      awaitCounted(sent);
    }
    writer.stop();
    assertTrue(Files.exists(home.resolve("log.2")));
    int messages = 0;
    try (var files = Files.list(home)) {
      for (var path : files.toList()) {
        var file = ByteBuffer.wrap(Files.readAllBytes(path));
        while (file.hasRemaining()) {
          int length = file.getInt();
          var frame = ByteString.copyFrom(file, length == 0 ? file.getInt() : length);
          if (length > 0) {
            assertEquals(ByteString.copyFrom(message), field14(field14(frame)));
            messages++;
          }
        }
      }
    }
    assertEquals(10_000, messages);
  }

  /// This is `Dnstap.message`, and also `Message.response_message`.
  private static ByteString field14(ByteString encoded) throws IOException {
    return UnknownFieldSet.parseFrom(encoded).getField(14).getLengthDelimitedList().getFirst();
  }
}
