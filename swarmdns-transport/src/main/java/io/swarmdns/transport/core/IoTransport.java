package io.swarmdns.transport.core;

import io.netty.channel.epoll.Epoll;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The network I/O implementation of the DNS listeners.
public enum IoTransport {
  /// The fastest implementation that is available on this machine.
  AUTO,
  /// Linux only: direct system calls for UDP and TCP, and Netty's epoll channels for TLS.
  NATIVE,
  /// Linux only: Netty's epoll channels for all protocols.
  NETTY,
  /// Any system: Netty's `java.nio` channels for all protocols.
  NIO;

  private static final Logger LOG = LoggerFactory.getLogger(IoTransport.class);

  /// Returns the transport to use, which is never [#AUTO].
  ///
  /// @throws IOException if this transport was selected explicitly and is not available on this
  ///   machine
  public IoTransport resolve() throws IOException {
    return switch (this) {
      case AUTO -> fastest();
      case NATIVE -> {
        if (!LinuxSyscalls.isAvailable()) {
          throw new IOException(
              "listen.transport native requires 64-bit Linux on"
                  + " x86-64 or ARM; use auto, netty or nio");
        }
        requireEpoll();
        yield this;
      }
      case NETTY -> {
        requireEpoll();
        yield this;
      }
      case NIO -> this;
    };
  }

  /// Loads the native library and links the system calls in the background. This takes over 100 ms,
  /// which would otherwise be added to the time for loading the zones.
  public static void preload() {
    Thread.ofPlatform()
        .daemon()
        .name("native-preload")
        .start(() -> {
          if (Epoll.isAvailable() && LinuxSyscalls.isAvailable()) {
            var errno = LinuxSyscalls.newErrno();
            var _ = LinuxSyscalls.recvmmsg(errno, -1, 0, 0); // fails, because -1 is not a socket
            var _ = LinuxSyscalls.errno(errno);
          }
        });
  }

  private static IoTransport fastest() {
    if (Epoll.isAvailable()) {
      return LinuxSyscalls.isAvailable() ? NATIVE : NETTY;
    }
    if (LinuxSyscalls.isAvailable()) {
      LOG.warn(
          "falling back to the much slower transport nio, because"
              + " Netty's native epoll library cannot be loaded: {}",
          ExceptionText.of(Epoll.unavailabilityCause()));
    }
    return NIO;
  }

  private void requireEpoll() throws IOException {
    if (!Epoll.isAvailable()) {
      throw new IOException(
          "listen.transport "
              + name().toLowerCase(Locale.ROOT)
              + " requires epoll, which is not available; use auto or nio",
          Epoll.unavailabilityCause());
    }
  }
}
