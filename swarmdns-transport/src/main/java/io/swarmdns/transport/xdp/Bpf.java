package io.swarmdns.transport.xdp;

import io.swarmdns.transport.core.LinuxSyscalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// The commands of bpf(2). The kernel frees each object when its last file descriptor is closed.
final class Bpf {
  private static final int SYS_BPF = System.getProperty("os.arch").equals("amd64") ? 321 : 280;
  private static final int MAP_CREATE = 0;
  private static final int MAP_UPDATE_ELEM = 2;
  private static final int MAP_DELETE_ELEM = 3;
  private static final int PROG_LOAD = 5;
  private static final int LINK_CREATE = 28;
  private static final int PROG_TYPE_XDP = 6;
  private static final int ATTACH_TYPE_XDP = 37;
  private static final int XDP_FLAGS_DRV_MODE = 4;
  private static final int NO_PREALLOC = 1;
  private static final int PROGRAM_NAME_AT = 48;
  private static final int ATTRIBUTE_BYTES = 64;
  private static final int EPERM = 1;
  private static final int EACCES = 13;

  enum MapType {
    HASH(1, 0),
    LPM_TRIE(11, NO_PREALLOC),
    XSKMAP(17, 0);

    private final int code;
    private final int flags;

    MapType(int code, int flags) {
      this.code = code;
      this.flags = flags;
    }
  }

  private Bpf() {}

  static int createMap(MapType type, int keyBytes, int valueBytes, int entriesMax)
      throws IOException {
    try (var request = new Struct(ATTRIBUTE_BYTES)) {
      request.fields.putInt(type.code).putInt(keyBytes).putInt(valueBytes);
      request.fields.putInt(entriesMax).putInt(type.flags);
      return run("creating a BPF map", MAP_CREATE, request);
    }
  }

  static void put(int map, byte[] key, byte[] value) throws IOException {
    try (var request = new Struct(ATTRIBUTE_BYTES)) {
      request.fields.putLong(map);
      request.putPointer(key);
      request.putPointer(value);
      run("updating a BPF map", MAP_UPDATE_ELEM, request);
    }
  }

  static void remove(int map, byte[] key) throws IOException {
    try (var request = new Struct(ATTRIBUTE_BYTES)) {
      request.fields.putLong(map);
      request.putPointer(key);
      run("deleting from a BPF map", MAP_DELETE_ELEM, request);
    }
  }

  static int loadProgram(byte[] instructions) throws IOException {
    try (var request = new Struct(ATTRIBUTE_BYTES)) {
      request.fields.putInt(PROG_TYPE_XDP).putInt(instructions.length / Long.BYTES);
      request.putPointer(instructions);
      request.putPointer(new byte[1]); // no license string, because no GPL-only helper is called
      request.fields.put(PROGRAM_NAME_AT, "swarmdns".getBytes(StandardCharsets.US_ASCII));
      return run("loading the XDP program", PROG_LOAD, request);
    }
  }

  /// Attaches a program until the returned link is closed or the process ends. Fails if the driver
  /// has no native XDP support, or if the interface already has a program.
  static int attach(int program, int interfaceIndex) throws IOException {
    try (var request = new Struct(ATTRIBUTE_BYTES)) {
      request.fields.putInt(program).putInt(interfaceIndex);
      request.fields.putInt(ATTACH_TYPE_XDP).putInt(XDP_FLAGS_DRV_MODE);
      return run("attaching the XDP program to the driver", LINK_CREATE, request);
    }
  }

  private static int run(String action, int command, Struct request) throws IOException {
    int result = LinuxSyscalls.attempt("syscall", SYS_BPF, command, request.address, request.size);
    if (result < 0) {
      throw new IOException(
          action + ": " + LinuxSyscalls.message(-result) + hint(command, -result));
    }
    return result;
  }

  private static String hint(int command, int errno) {
    // Without CAP_PERFMON, the verifier of Linux 6.1 rejects the bounds checks with EACCES.
    if (errno == EPERM || errno == EACCES) {
      return " (the node needs CAP_BPF, CAP_PERFMON, CAP_NET_ADMIN, CAP_NET_RAW and CAP_IPC_LOCK,"
          + " which the systemd drop-in xdp.conf grants)";
    }
    return command == LINK_CREATE && errno == LinuxSyscalls.EOPNOTSUPP
        ? " (the device has no native XDP, or a setting such as its MTU prevents XDP)"
        : "";
  }
}
