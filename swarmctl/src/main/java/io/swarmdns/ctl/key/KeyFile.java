package io.swarmdns.ctl.key;

import io.swarmdns.ctl.command.TextFileDecoder;
import java.util.ArrayList;
import java.util.List;

/// The keys of a configuration file.
///
/// @param faults keys that cannot be used, and what may be one
/// @param includes other files that it names
public record KeyFile(List<FoundKey> keys, List<Fault> faults, List<String> includes) {
  /// @param what for people
  public record Fault(int line, String what) {
    static Fault of(int line, String name, String why) {
      return new Fault(line, "key " + (name.isEmpty() ? "without a name" : name) + ": " + why);
    }
  }

  KeyFile() {
    this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  /// Reads what BIND, Knot or NSD would read.
  static KeyFile read(byte[] file) {
    var text = TextFileDecoder.decode(file);
    var bind = new BindKeys(text);
    return bind.areThere() ? bind.read() : new SectionKeys(text).read();
  }

  /// Adds a key, or what is wrong with it.
  void add(int line, String name, String algorithm, String secret) {
    try {
      if (algorithm.isEmpty() || secret.isEmpty()) {
        var missing = algorithm.isEmpty() ? "algorithm" : "secret";
        throw new IllegalArgumentException("it has no " + missing);
      }
      keys.add(FoundKey.of(line, name, algorithm, secret));
    } catch (IllegalArgumentException e) {
      faults.add(Fault.of(line, name, String.valueOf(e.getMessage())));
    }
  }
}
