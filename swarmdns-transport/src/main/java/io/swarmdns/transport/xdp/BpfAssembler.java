package io.swarmdns.transport.xdp;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// Encodes the BPF instructions (RFC 9669) that [XdpProgram] needs. Jumps name their target labels.
final class BpfAssembler {
  // Operand sizes
  static final int U8 = 0x10;
  static final int U16 = 0x08;
  static final int U32 = 0x00;
  static final int U64 = 0x18;

  // Unsigned jump conditions
  static final int EQUAL = 0x10;
  static final int GREATER = 0x20;
  static final int ANY_BIT = 0x40;
  static final int NOT_EQUAL = 0x50;
  static final int AT_MOST = 0xb0;

  private static final int LOAD = 0x61;
  private static final int LOAD_WIDE = 0x18;
  private static final int STORE_CONSTANT = 0x62;
  private static final int STORE = 0x63;
  private static final int ADD = 0x07;
  private static final int AND = 0x57;
  private static final int MOVE = 0xb7;
  private static final int JUMP = 0x05;
  private static final int CALL = 0x85;
  private static final int EXIT = 0x95;
  private static final int FROM_REGISTER = 0x08;
  private static final int PSEUDO_MAP_FD = 1;
  private static final int INSTRUCTIONS_MAX = 256;

  record Register(int number) {}

  private final ByteBuffer code = Struct.buffer(INSTRUCTIONS_MAX * Long.BYTES);
  private final Map<String, Integer> labels = new HashMap<>();
  private final Map<Integer, String> jumps = new HashMap<>();

  void load(int size, Register to, Register base, int offset) {
    emit(LOAD | size, to.number, base.number, offset, 0);
  }

  void loadMap(Register to, int fd) {
    emit(LOAD_WIDE, to.number, PSEUDO_MAP_FD, 0, fd);
    emit(0, 0, 0, 0, 0);
  }

  void store(int size, Register base, int offset, Register value) {
    emit(STORE | size, base.number, value.number, offset, 0);
  }

  void store(int size, Register base, int offset, int value) {
    emit(STORE_CONSTANT | size, base.number, 0, offset, value);
  }

  void set(Register to, int value) {
    emit(MOVE, to.number, 0, 0, value);
  }

  /// Computes `to = base + offset`.
  void set(Register to, Register base, int offset) {
    emit(MOVE | FROM_REGISTER, to.number, base.number, 0, 0);
    emit(ADD, to.number, 0, 0, offset);
  }

  void and(Register to, int mask) {
    emit(AND, to.number, 0, 0, mask);
  }

  void jump(String label) {
    jumps.put(code.position(), label);
    emit(JUMP, 0, 0, 0, 0);
  }

  void jumpIf(Register left, int condition, int right, String label) {
    jumps.put(code.position(), label);
    emit(JUMP | condition, left.number, 0, 0, right);
  }

  void jumpIf(Register left, int condition, Register right, String label) {
    jumps.put(code.position(), label);
    emit(JUMP | condition | FROM_REGISTER, left.number, right.number, 0, 0);
  }

  /// Calls a kernel function, which takes registers 1 to 5, destroys them, and sets register 0.
  void call(int helper) {
    emit(CALL, 0, 0, 0, helper);
  }

  void exit() {
    emit(EXIT, 0, 0, 0, 0);
  }

  void label(String name) {
    labels.put(name, code.position());
  }

  byte[] assemble() {
    jumps.forEach((at, label) -> {
      int target = Objects.requireNonNull(labels.get(label), label);
      code.putShort(at + 2, (short) ((target - at) / Long.BYTES - 1));
    });
    byte[] program = new byte[code.position()];
    code.get(0, program);
    return program;
  }

  private void emit(int opcode, int destination, int source, int offset, int constant) {
    code.put((byte) opcode).put((byte) (source << 4 | destination));
    code.putShort((short) offset).putInt(constant);
  }
}
