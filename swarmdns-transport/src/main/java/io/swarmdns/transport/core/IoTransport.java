package io.swarmdns.transport.core;

import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How the frontends talk to the kernel.
public enum IoTransport {
  /// The fastest of the others that works on this machine.
  AUTO,
  /// Linux: UDP and TCP by system calls called directly, TLS by Netty's epoll channels.
  NATIVE,
  /// Linux: everything by Netty's epoll channels.
  NETTY,
  /// Any system: everything by Netty's channels over `java.nio`.
  NIO;

  private static final Logger LOG = LoggerFactory.getLogger(IoTransport.class);

  /// The transport to run: never [#AUTO].
  ///
  /// @throws IOException when a transport was asked for by name and does not work here
  public IoTransport resolve() throws IOException {
    return switch (this) {
      case AUTO -> fastest();
      case NATIVE -> {
        if (!LinuxSyscalls.isAvailable()) {
          throw new IOException(
              "transport native needs 64-bit Linux on x86-64 or ARM; use auto, netty or nio");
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

  private static IoTransport fastest() {
    if (Epoll.isAvailable()) {
      return LinuxSyscalls.isAvailable() ? NATIVE : NETTY;
    }
    if (LinuxSyscalls.isAvailable()) {
      LOG.warn(
          "transport nio, which answers far fewer queries a second, as Netty's library for epoll"
              + " cannot be loaded: {}",
          String.valueOf(Epoll.unavailabilityCause()));
    }
    return NIO;
  }

  private void requireEpoll() throws IOException {
    if (!Epoll.isAvailable()) {
      throw new IOException(
          "transport " + name().toLowerCase(Locale.ROOT) + " needs epoll; use auto or nio",
          Epoll.unavailabilityCause());
    }
  }
}
