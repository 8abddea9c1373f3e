package io.swarmdns.peer.channel;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A Unix socket that only the node's user and root can open. The first connection starts the
/// control services, and all connections are proxied to those services. Most standalone nodes only
/// answer DNS queries, and so never incur the cost of starting the control services.
public final class ActivationSocket implements AutoCloseable {
  private static final int BUFFER_BYTES = 16 << 10;
  private static final Logger LOG = LoggerFactory.getLogger(ActivationSocket.class);

  private final OwnerSocket socket;
  private final Services services;

  /// The control services that the first connection starts.
  @FunctionalInterface
  public interface Services {
    /// Starts the services unless they are already running. Blocks, and may be called concurrently.
    ///
    /// @return the path of the [LocalControlServer]'s socket
    Path activate() throws IOException;
  }

  private ActivationSocket(Path socket, Services services) throws IOException {
    this.services = services;
    this.socket = OwnerSocket.open(socket, this::bind);
  }

  /// Listens on the socket. Replaces a stale socket file left by a terminated process.
  ///
  /// @throws IOException if another process is listening on the socket, or the path exists and is
  ///   not a socket
  public static ActivationSocket listen(Path socket, Services services) throws IOException {
    return new ActivationSocket(socket, services);
  }

  private ServerSocketChannel bind(Path path) throws IOException {
    var listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      listener.bind(UnixDomainSocketAddress.of(path));
    } catch (IOException | RuntimeException e) {
      listener.close();
      throw e;
    }
    Thread.ofPlatform().name("first-call").daemon().start(() -> accept(listener));
    return listener;
  }

  private void accept(ServerSocketChannel listener) {
    try {
      while (true) {
        var caller = listener.accept();
        Thread.ofVirtual().start(() -> serve(caller));
      }
    } catch (IOException e) {
      LOG.debug("the admin socket has stopped accepting connections", e); // Listener closed.
    }
  }

  private void serve(SocketChannel caller) {
    try (caller;
        var service = SocketChannel.open(UnixDomainSocketAddress.of(services.activate()))) {
      var back = Thread.ofVirtual().start(() -> forward(service, caller));
      forward(caller, service);
      back.join();
    } catch (IOException | RuntimeException e) {
      LOG.error(
          ProblemMarkers.RECURRING, "cannot serve a swarmctl connection: {}", ExceptionText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Copies bytes from one socket to the other until end of stream, then shuts down the
  /// destination's output.
  private static void forward(SocketChannel from, SocketChannel to) {
    var buffer = ByteBuffer.allocate(BUFFER_BYTES);
    try {
      while (from.read(buffer.clear()) >= 0) {
        buffer.flip();
        while (buffer.hasRemaining()) {
          to.write(buffer);
        }
      }
      to.shutdownOutput();
    } catch (IOException e) {
      LOG.trace("a proxied admin connection failed", e);
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
