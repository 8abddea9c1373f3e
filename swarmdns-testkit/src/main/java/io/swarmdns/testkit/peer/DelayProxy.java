package io.swarmdns.testkit.peer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// A TCP proxy that delays all data in both directions, to simulate a long-distance link.
///
/// Each direction has two virtual threads. One reads chunks and timestamps them, and the other
/// writes each chunk once its delay has elapsed.
public final class DelayProxy implements AutoCloseable {
  private static final int CHUNK_BYTES = 64 << 10;

  /// The maximum number of queued chunks per direction. When the queue is full, the proxy stops
  /// reading, so the sender blocks as it would on a saturated link.
  private static final int CHUNKS_MAX = 256;

  private static final int CONNECT_MILLIS_MAX = 5_000;
  private static final byte[] END = {};

  private final ServerSocket listener;
  private final InetSocketAddress target;
  private final long delayNanos;

  private record Chunk(long dueNanos, byte[] bytes) {}

  private DelayProxy(ServerSocket listener, InetSocketAddress target, long delayNanos) {
    this.listener = listener;
    this.target = target;
    this.delayNanos = delayNanos;
  }

  /// Starts a proxy that listens on `address` and forwards connections to `target`.
  ///
  /// @param delayMillis the one-way delay
  public static DelayProxy start(
      InetSocketAddress address, InetSocketAddress target, double delayMillis) throws IOException {
    var listener = new ServerSocket();
    listener.setReuseAddress(true);
    listener.bind(address);
    var proxy = new DelayProxy(listener, target, (long) (delayMillis * 1e6));
    Thread.ofPlatform().name("proxy").daemon().start(proxy::accept);
    return proxy;
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        var from = listener.accept();
        Thread.ofVirtual().start(() -> connect(from));
      } catch (IOException e) {
        return;
      }
    }
  }

  private void connect(Socket from) {
    try {
      TimeUnit.NANOSECONDS.sleep(2 * delayNanos); // simulates the round trip of the TCP handshake
      var to = new Socket();
      to.connect(target, CONNECT_MILLIS_MAX);
      from.setTcpNoDelay(true);
      to.setTcpNoDelay(true);
      forward(from, to);
      forward(to, from);
    } catch (IOException e) {
      close(from);
    } catch (InterruptedException e) {
      close(from);
      Thread.currentThread().interrupt();
    }
  }

  private void forward(Socket from, Socket to) {
    var inFlight = new ArrayBlockingQueue<Chunk>(CHUNKS_MAX);
    Thread.ofVirtual().start(() -> read(from, inFlight));
    Thread.ofVirtual().start(() -> write(to, inFlight));
  }

  private void read(Socket from, BlockingQueue<Chunk> inFlight) {
    byte[] buffer = new byte[CHUNK_BYTES];
    try {
      try {
        InputStream in = from.getInputStream();
        for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
          inFlight.put(new Chunk(System.nanoTime() + delayNanos, Arrays.copyOf(buffer, length)));
        }
      } catch (IOException e) {
        // Treat a read error like the end of the stream.
      }
      inFlight.put(new Chunk(System.nanoTime() + delayNanos, END));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void write(Socket to, BlockingQueue<Chunk> inFlight) {
    boolean gone = false;
    try {
      while (true) {
        var chunk = inFlight.take();
        TimeUnit.NANOSECONDS.sleep(Math.max(0, chunk.dueNanos - System.nanoTime()));
        if (chunk.bytes.length == 0) {
          close(to);
          return;
        }
        if (!gone) {
          gone = !tryWrite(to, chunk.bytes);
        }
      }
    } catch (InterruptedException e) {
      close(to);
      Thread.currentThread().interrupt();
    }
  }

  private static boolean tryWrite(Socket to, byte[] bytes) {
    try {
      OutputStream out = to.getOutputStream();
      out.write(bytes);
      return true;
    } catch (IOException e) {
      close(to);
      return false;
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // A failure to close is harmless, because the connection is being discarded.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
