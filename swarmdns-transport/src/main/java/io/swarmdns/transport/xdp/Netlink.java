package io.swarmdns.transport.xdp;

import io.swarmdns.transport.core.LinuxSyscalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A socket for rtnetlink(7), the interface to the kernel's network configuration.
final class Netlink implements AutoCloseable {
  /// The maximum number of routes, neighbors or interfaces in one response.
  static final int MESSAGES_MAX = 10_000;

  static final int ACKNOWLEDGE = 0x4;
  static final int DUMP = 0x300;
  private static final int REQUEST = 0x1;
  private static final int AF_NETLINK = 16;
  private static final int NLMSG_ERROR = 2;
  private static final int NLMSG_DONE = 3;
  private static final int HEADER_BYTES = 16;
  private static final int ATTRIBUTE_TYPE_MASK = 0x3fff;
  private static final int BUFFER_BYTES = 32 << 10;

  /// The multicast groups for links, neighbors, addresses, routes, rules and next hop objects.
  private static final int CHANGE_GROUPS = 0x1 | 0x4 | 0x110 | 0x440 | 0x4_0080 | 0x8000_0000;

  private final int fd;

  private Netlink() throws IOException {
    fd =
        LinuxSyscalls.require(
            "opening a netlink socket", "socket", AF_NETLINK, LinuxSyscalls.RAW_SOCKET);
  }

  /// Opens a socket that receives the notifications for [#hasChanges].
  static Netlink subscribe() throws IOException {
    var socket = new Netlink();
    try (var name = new Struct(12)) {
      name.fields.putInt(AF_NETLINK).putInt(0).putInt(CHANGE_GROUPS);
      LinuxSyscalls.require(
          "subscribing to route changes", "bind", socket.fd, name.address, name.size);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /// Discards the queued notifications, and returns whether any were queued or lost.
  boolean hasChanges() {
    int count = 0;
    while (count < MESSAGES_MAX
        && LinuxSyscalls.attempt("recv", fd, 0, 0, LinuxSyscalls.MSG_DONTWAIT)
            != -LinuxSyscalls.EAGAIN) {
      count++;
    }
    return count > 0;
  }

  /// Sends a request on a new socket, and returns the bodies of the responses. The result is empty
  /// if the object or the kernel feature does not exist.
  ///
  /// @param mode [#DUMP] or [#ACKNOWLEDGE]
  static List<ByteBuffer> request(int type, int mode, ByteBuffer body) throws IOException {
    try (var socket = new Netlink();
        var buffer = new Struct(BUFFER_BYTES)) {
      int length = HEADER_BYTES + body.capacity();
      buffer.fields.putInt(length).putShort((short) type).putShort((short) (REQUEST | mode));
      buffer.fields.put(HEADER_BYTES, body, 0, body.capacity());
      LinuxSyscalls.require("sending a netlink request", "send", socket.fd, buffer.address, length);
      return socket.responses(buffer);
    }
  }

  private List<ByteBuffer> responses(Struct buffer) throws IOException {
    var bodies = new ArrayList<ByteBuffer>();
    while (bodies.size() <= MESSAGES_MAX) {
      int end =
          LinuxSyscalls.require("reading from netlink", "recv", fd, buffer.address, buffer.size);
      var data = Struct.buffer(end).put(0, buffer.fields, 0, end);
      for (int at = 0; at < end; at += align(data.getInt(at))) {
        int type = data.getShort(at + Integer.BYTES);
        var body = slice(data, at + HEADER_BYTES, at + data.getInt(at));
        if (type == NLMSG_DONE || type == NLMSG_ERROR) {
          int errno = -body.getInt(0);
          return switch (errno) {
            case 0, LinuxSyscalls.ENOENT, LinuxSyscalls.ENODEV, LinuxSyscalls.EOPNOTSUPP -> bodies;
            default -> throw new IOException("netlink: " + LinuxSyscalls.message(errno));
          };
        }
        bodies.add(body);
      }
    }
    throw new IOException("the host has more than " + MESSAGES_MAX + " routes or neighbors");
  }

  /// Splits a sequence of structures that each begin with their 16-bit length.
  static List<ByteBuffer> split(ByteBuffer data, int from) {
    var parts = new ArrayList<ByteBuffer>();
    for (int at = from; at < data.limit(); at += align(data.getChar(at))) {
      parts.add(slice(data, at, at + data.getChar(at)));
    }
    return parts;
  }

  /// Returns the attributes that follow a fixed header, by type.
  static Map<Integer, ByteBuffer> attributes(ByteBuffer body, int headerBytes) {
    var attributes = new HashMap<Integer, ByteBuffer>();
    for (var part : split(body, headerBytes)) {
      attributes.put(part.getChar(2) & ATTRIBUTE_TYPE_MASK, slice(part, 4, part.limit()));
    }
    return attributes;
  }

  private static ByteBuffer slice(ByteBuffer data, int from, int to) {
    return data.slice(from, to - from).order(ByteOrder.nativeOrder());
  }

  private static int align(int length) {
    return (length + 3) & -4;
  }

  @Override
  public void close() {
    LinuxSyscalls.attempt("close", fd);
  }
}
