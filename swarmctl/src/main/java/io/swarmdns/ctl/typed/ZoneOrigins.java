package io.swarmdns.ctl.typed;

import java.util.Locale;

/// ZoneOrigins of zones as people type them.
public final class ZoneOrigins {
  private ZoneOrigins() {}

  /// With the dot at the end, which people leave out, and in ASCII.
  public static String absolute(String name) {
    String ascii = NameArguments.ascii(name);
    return ascii.endsWith(".") ? ascii : ascii + ".";
  }

  /// The same in small letters, as the swarm keeps it.
  public static String canonical(String name) {
    return absolute(name).toLowerCase(Locale.ROOT);
  }
}
