package io.swarmdns.transport.xdp;

import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// A C structure for a system call outside the query path. Confined to one thread.
final class Struct implements AutoCloseable {
  private final Arena arena = Arena.ofConfined();

  /// The zero-initialized contents, in native byte order.
  final ByteBuffer fields;

  final long address;
  final int size;

  Struct(int size) {
    var memory = arena.allocate(size, Long.BYTES);
    this.fields = memory.asByteBuffer().order(ByteOrder.nativeOrder());
    this.address = memory.address();
    this.size = size;
  }

  /// Appends a pointer to a copy of `target`, which lives as long as this structure.
  void putPointer(byte[] target) {
    fields.putLong(arena.allocateFrom(ValueLayout.JAVA_BYTE, target).address());
  }

  /// Returns a heap buffer in native byte order.
  static ByteBuffer buffer(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.nativeOrder());
  }

  @Override
  public void close() {
    arena.close();
  }
}
