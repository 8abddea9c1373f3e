package io.swarmdns.transport.udp;

import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.Native;
import io.netty.channel.unix.FileDescriptor;
import java.io.IOException;

/// The sockets that an event loop polls.
///
/// Netty's API can remove a socket from this set, but cannot add it again without allocating a new
/// registration. This class therefore reads two private fields, and is specific to the Netty
/// version in the root POM.
record EpollSet(FileDescriptor epoll) {
  static EpollSet of(IoRegistration registration) {
    return new EpollSet((FileDescriptor) readField(readField(registration, "this$0"), "epollFd"));
  }

  private static Object readField(Object owner, String name) {
    try {
      var field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Netty has no field " + name, e);
    }
  }

  void add(FileDescriptor socket) throws IOException {
    Native.epollCtlAdd(epoll.intValue(), socket.intValue(), Native.EPOLLIN);
  }

  void remove(FileDescriptor socket) throws IOException {
    Native.epollCtlDel(epoll.intValue(), socket.intValue());
  }
}
