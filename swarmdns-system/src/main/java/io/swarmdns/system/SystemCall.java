package io.swarmdns.system;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/// A function of the C library, called as if it took six `long` and returned one.
///
/// The JVM needs some 10 ms to make the code for a shape of call, and a start takes a dozen
/// functions; with one shape for all it does so once. On 64-bit systems an argument has a register
/// or a place on the stack for itself: an `int` is its lower half, and what a function does not
/// have it does not look at. Of what an `int` function returns, too, only the lower half counts.
public record SystemCall(MethodHandle handle) {
  private static final FunctionDescriptor DESCRIPTOR =
      FunctionDescriptor.of(
          JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

  /// @param name of a function whose arguments are integers and pointers, six at most
  public static SystemCall of(String name) {
    return in(Linker.nativeLinker().defaultLookup(), name);
  }

  /// The same of another library.
  static SystemCall in(SymbolLookup library, String name) {
    return new SystemCall(
        Linker.nativeLinker().downcallHandle(library.findOrThrow(name), DESCRIPTOR));
  }

  /// Where a function of the C library is, for others of its functions that take one.
  public static long address(String name) {
    return Linker.nativeLinker().defaultLookup().findOrThrow(name).address();
  }

  public long call(long a, long b, long c) {
    return call(a, b, c, 0, 0, 0);
  }

  public long call(long a, long b, long c, long d, long e, long f) {
    try {
      return (long) handle.invokeExact(a, b, c, d, e, f);
    } catch (Throwable t) {
      throw new AssertionError("a system call threw", t); // it has nothing of its own to throw
    }
  }
}
