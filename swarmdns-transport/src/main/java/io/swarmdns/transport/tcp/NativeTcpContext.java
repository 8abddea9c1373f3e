package io.swarmdns.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.IoEventLoop;
import io.swarmdns.transport.core.LinuxSyscalls;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// What the TCP connections of one event loop share: its thread, on which all this is used, and the
/// memory that they are read into.
public final class NativeTcpContext {
  /// Bytes of one read, after which other sockets have their turn.
  private static final int READ_BYTES = 16 << 10;

  private static final int ALIGNMENT_BYTES = 64;

  private final IoEventLoop eventLoop;
  private final StreamService service;
  private final MemorySegment errno = LinuxSyscalls.newErrno();
  private final MemorySegment memory = Arena.ofAuto().allocate(READ_BYTES, ALIGNMENT_BYTES);
  private final ByteBuf input = Unpooled.wrappedBuffer(memory.asByteBuffer());

  public NativeTcpContext(IoEventLoop eventLoop, StreamService service) {
    this.eventLoop = eventLoop;
    this.service = service;
  }

  IoEventLoop eventLoop() {
    return eventLoop;
  }

  StreamService service() {
    return service;
  }

  /// Receives what has come on a socket.
  ///
  /// @return how many bytes [#input] has then; 0 at the end of the stream; -1 with [#errno]
  int receive(int fd) {
    return LinuxSyscalls.recv(errno, fd, memory.address(), READ_BYTES);
  }

  /// What was received, until the next time; to be released.
  ByteBuf input(int bytes) {
    return input.setIndex(0, bytes).retain();
  }

  /// @return how many bytes were sent, or -1 with [#errno]
  int send(int fd, ByteBuf from) {
    return LinuxSyscalls.send(
        errno, fd, from.memoryAddress() + from.readerIndex(), from.readableBytes());
  }

  /// The reason of the last -1.
  int errno() {
    return LinuxSyscalls.errno(errno);
  }
}
