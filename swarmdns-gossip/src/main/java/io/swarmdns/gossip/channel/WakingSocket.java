package io.swarmdns.gossip.channel;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A Unix socket for the node's owner at which the services start with the first call: most nodes
/// that are alone are never asked for anything but answers, and do not pay for more.
public final class WakingSocket implements AutoCloseable {
  private static final int BUFFER_BYTES = 16 << 10;
  private static final Logger LOG = LoggerFactory.getLogger(WakingSocket.class);

  private final OwnerSocket socket;
  private final Services services;

  /// What answers.
  @FunctionalInterface
  public interface Services {
    /// Starts them, unless they run. Blocks; called by several threads.
    ///
    /// @return the [LocalControlServer]'s socket
    Path wake() throws IOException;
  }

  private WakingSocket(Path socket, Services services) throws IOException {
    this.services = services;
    this.socket = OwnerSocket.open(socket, this::bind);
  }

  /// Listens on the socket; one that a dead process left is replaced.
  ///
  /// @throws IOException when a living process listens there, or another file is there
  public static WakingSocket listen(Path socket, Services services) throws IOException {
    return new WakingSocket(socket, services);
  }

  private ServerSocketChannel bind(Path path) throws IOException {
    var door = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      door.bind(UnixDomainSocketAddress.of(path));
    } catch (IOException | RuntimeException e) {
      door.close();
      throw e;
    }
    Thread.ofPlatform().name("first-call").daemon().start(() -> accept(door));
    return door;
  }

  private void accept(ServerSocketChannel door) {
    try {
      while (true) {
        var caller = door.accept();
        Thread.ofVirtual().start(() -> serve(caller));
      }
    } catch (IOException e) {
      LOG.debug("no calls are taken any more", e); // closed
    }
  }

  private void serve(SocketChannel caller) {
    try (caller;
        var service = SocketChannel.open(UnixDomainSocketAddress.of(services.wake()))) {
      var back = Thread.ofVirtual().start(() -> pass(service, caller));
      pass(caller, service);
      back.join();
    } catch (IOException | RuntimeException e) {
      LOG.error("swarmctl cannot be answered: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Passes on all that comes from one side, and then that it has ended.
  private static void pass(SocketChannel from, SocketChannel to) {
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
      LOG.trace("a connection has ended", e);
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
