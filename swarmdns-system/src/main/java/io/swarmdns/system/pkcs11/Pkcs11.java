package io.swarmdns.system.pkcs11;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.OptionalLong;

/// A device's library. Java's own provider for such libraries sees no key without a certificate,
/// and DNSSEC has none; nor does it know Ed25519.
///
/// Thread-safe between [#open] and [#close], which nothing else may run beside.
public final class Pkcs11 {
  /// One shape for all: see [io.swarmdns.system.SystemCall].
  private static final FunctionDescriptor DESCRIPTOR =
      FunctionDescriptor.of(
          JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG,
          JAVA_LONG);

  private static final int ARGUMENTS = 8;
  private static final int FUNCTIONS = 68;
  private static final long CKF_OS_LOCKING_OK = 2;
  private static final int INITIALIZE_BYTES = 48;
  private static final int INITIALIZE_FLAGS_AT = 32;
  private static final int SLOTS_MAX = 1_024;
  private static final int TOKEN_INFO_BYTES = 512;
  private static final int LABEL_BYTES = 32;

  private final MethodHandle call = Linker.nativeLinker().downcallHandle(DESCRIPTOR);
  private final MemorySegment functions;

  private Pkcs11(MemorySegment functions) {
    this.functions = functions;
  }

  /// Loads a library, for as long as the process lives.
  public static Pkcs11 load(Path library) throws Pkcs11Exception {
    if (!Files.isReadable(library)) {
      throw new Pkcs11Exception("there is no library " + library + ", or it cannot be read");
    }
    try (var arena = Arena.ofConfined()) {
      var list = arena.allocate(ADDRESS);
      var function =
          SymbolLookup.libraryLookup(library, Arena.global()).findOrThrow("C_GetFunctionList");
      var get =
          Linker.nativeLinker().downcallHandle(function, FunctionDescriptor.of(JAVA_LONG, ADDRESS));
      long code = (long) get.invokeExact(list);
      if (code != 0) {
        throw new Pkcs11Exception(library + " does not tell its functions: " + code);
      }
      // behind the version, each at its place
      return new Pkcs11(
          list.get(ADDRESS, 0)
              .reinterpret((FUNCTIONS + 1L) * ADDRESS.byteSize())
              .asSlice(ADDRESS.byteSize()));
    } catch (IllegalArgumentException | NoSuchElementException e) {
      throw new Pkcs11Exception(library + " is no library for PKCS #11: " + e.getMessage());
    } catch (Pkcs11Exception e) {
      throw e;
    } catch (Throwable t) {
      throw new AssertionError("a function of the library threw", t);
    }
  }

  void call(Pkcs11Function function, long... arguments) throws Pkcs11Exception {
    long[] all = Arrays.copyOf(arguments, ARGUMENTS);
    long code;
    try {
      code =
          (long)
              call.invokeExact(
                  functions.getAtIndex(ADDRESS, function.index),
                  all[0],
                  all[1],
                  all[2],
                  all[3],
                  all[4],
                  all[5],
                  all[6],
                  all[7]);
    } catch (Throwable t) {
      throw new AssertionError("a function of the library threw", t);
    }
    if (code != 0) {
      throw new Pkcs11Exception(function, code);
    }
  }

  /// Begins to use the library, which looks for its devices.
  public void open() throws Pkcs11Exception {
    try (var arena = Arena.ofConfined()) {
      var how = arena.allocate(INITIALIZE_BYTES, Long.BYTES);
      how.set(JAVA_LONG, INITIALIZE_FLAGS_AT, CKF_OS_LOCKING_OK);
      call(Pkcs11Function.INITIALIZE, how.address());
    } catch (Pkcs11Exception e) {
      if (e.code() != Pkcs11Exception.ALREADY_INITIALIZED) {
        throw e;
      }
    }
  }

  /// Forgets all devices and sessions.
  public void close() {
    try {
      call(Pkcs11Function.FINALIZE);
    } catch (Pkcs11Exception e) {
      return; // it was not open
    }
  }

  /// Where the token with this label is.
  ///
  /// @throws Pkcs11Exception when there is none, or several, with those that there are
  public long slot(String label) throws Pkcs11Exception {
    var found = OptionalLong.empty();
    var labels = new ArrayList<String>();
    try (var arena = Arena.ofConfined()) {
      var slots = arena.allocate(JAVA_LONG, SLOTS_MAX);
      var count = arena.allocate(JAVA_LONG);
      count.set(JAVA_LONG, 0, SLOTS_MAX);
      call(Pkcs11Function.GET_SLOT_LIST, /* with tokens */ 1, slots.address(), count.address());
      for (long i = 0; i < count.get(JAVA_LONG, 0); i++) {
        long slot = slots.getAtIndex(JAVA_LONG, i);
        var info = arena.allocate(TOKEN_INFO_BYTES, Long.BYTES);
        call(Pkcs11Function.GET_TOKEN_INFO, slot, info.address());
        byte[] padded = info.asSlice(0, LABEL_BYTES).toArray(JAVA_BYTE);
        var name = new String(padded, StandardCharsets.UTF_8).strip();
        if (!name.isEmpty()) {
          labels.add("'" + name + "'"); // others have not been made yet
        }
        if (name.equals(label)) {
          if (found.isPresent()) {
            throw new Pkcs11Exception("several tokens have the label '" + label + "'");
          }
          found = OptionalLong.of(slot);
        }
      }
    }
    return found.orElseThrow(() ->
        new Pkcs11Exception(
            "the device has no token '%s', but %s"
                .formatted(label, labels.isEmpty() ? "none" : String.join(", ", labels))));
  }
}
