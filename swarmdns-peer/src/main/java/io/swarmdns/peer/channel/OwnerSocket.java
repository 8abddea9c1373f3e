package io.swarmdns.peer.channel;

import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A Unix socket that only the node's user and root can open. Thread-safe.
final class OwnerSocket implements Closeable {
  /// The maximum length of a socket path on Linux: the size of `sun_path` minus the terminating
  /// NUL.
  private static final int PATH_MAX_BYTES = 107;

  private static final Logger LOG = LoggerFactory.getLogger(OwnerSocket.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /// If the file system has fewer free bytes than this limit, a failure to create the socket is
  /// attributed to a full disk.
  private static final long FREE_BYTES_MIN = 1 << 20;

  private final Path socket;
  private final Binder binder;
  private @Nullable Closeable listener;
  private boolean closed;

  /// Binds a listener to a socket path.
  @FunctionalInterface
  interface Binder {
    Closeable bind(Path path) throws IOException;
  }

  private OwnerSocket(Path socket, Binder binder) {
    this.socket = socket;
    this.binder = binder;
  }

  /// Listens on a socket. Replaces a stale socket file left by a terminated process. If the disk is
  /// full, this method still returns normally, and a background thread creates the socket when
  /// space becomes available. A full disk must not stop the node.
  ///
  /// @throws IOException if another process is listening on the socket, or the path exists and is
  ///   not a socket
  static OwnerSocket open(Path socket, Binder binder) throws IOException {
    var opened = new OwnerSocket(socket, binder);
    if (!opened.tryListen()) {
      LOG.warn(
          "cannot create socket {}: the disk is full; swarmctl"
              + " can connect again once disk space is freed",
          socket);
      Thread.ofVirtual().name("admin-socket").start(opened::retry);
    }
    return opened;
  }

  private void retry() {
    try {
      do {
        Thread.sleep(RETRY_INTERVAL);
      } while (!tryListen());
    } catch (IOException e) {
      LOG.error(
          ProblemMarkers.UNTIL_RESTART,
          "swarmctl cannot connect until this node is restarted: {}",
          ExceptionText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Makes one attempt to create the socket.
  ///
  /// @return false if the disk is full and another attempt is needed
  private synchronized boolean tryListen() throws IOException {
    if (closed) {
      return true;
    }
    // The socket is bound in a private directory and moved into place after its permissions are
    // set, so other users can never connect.
    Path stagingDirectory = socket.resolveSibling("." + socket.getFileName() + ".d");
    checkLength(stagingDirectory.resolve("s"));
    removeStale(socket);
    try {
      if (isInPrivateDirectory()) {
        // No staging directory is needed here. Avoiding one also helps on a full ext4 file system,
        // where a socket can be created but a directory cannot.
        listenVia(socket.resolveSibling("." + socket.getFileName() + ".s"));
      } else {
        PrivateFiles.makeDirectory(stagingDirectory);
        listenVia(stagingDirectory.resolve("s"));
        Files.deleteIfExists(stagingDirectory);
      }
      return true;
    } catch (IOException e) {
      if (listener == null && isDiskFull(e)) {
        return false;
      }
      throw new IOException("cannot listen on " + socket + ": " + ExceptionText.of(e), e);
    }
  }

  private void listenVia(Path temporary) throws IOException {
    Files.deleteIfExists(temporary);
    var made = binder.bind(temporary);
    try {
      Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rw-------"));
      DurableFiles.renameWithoutSync(temporary, socket);
    } catch (IOException e) {
      made.close();
      throw e;
    }
    listener = made;
  }

  private Path directory() {
    return socket.toAbsolutePath().resolveSibling(".");
  }

  private boolean isInPrivateDirectory() throws IOException {
    return Files.isDirectory(directory())
        && Files.getPosixFilePermissions(directory())
            .equals(PosixFilePermissions.fromString("rwx------"));
  }

  /// Returns whether the failure was caused by a full disk, judging by the free space and the error
  /// message. The free space does not reveal inode exhaustion, and the message alone is unreliable
  /// because its text depends on the locale.
  private boolean isDiskFull(IOException failure) {
    var directory = directory().toFile();
    return (directory.canWrite() && directory.getUsableSpace() < FREE_BYTES_MIN)
        || Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
            .anyMatch(cause -> String.valueOf(cause.getMessage()).contains("No space left"));
  }

  /// Stops listening, cancels any retries, and deletes the socket file.
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    if (listener != null) {
      listener.close();
      listener = null;
      Files.deleteIfExists(socket);
    }
  }

  private static void checkLength(Path path) throws IOException {
    int length = path.toString().length();
    if (length > PATH_MAX_BYTES) {
      throw new IOException(
          "socket path "
              + path
              + " has "
              + length
              + " characters, but the limit is "
              + PATH_MAX_BYTES
              + ": use a data directory with a shorter path");
    }
  }

  private static void removeStale(Path socket) throws IOException {
    if (!Files.exists(socket, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    var attributes =
        Files.readAttributes(socket, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (!attributes.isOther()) {
      throw new IOException(socket + " exists and is not a socket: move or delete it");
    }
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.connect(UnixDomainSocketAddress.of(socket));
    } catch (IOException e) {
      Files.delete(socket); // No process is listening, so the socket file is stale.
      return;
    }
    throw new IOException(
        "another process is already listening on " + socket + ": stop that process first");
  }
}
