package io.swarmdns.ctl.typed;

import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.name.ZoneId;
import java.util.Locale;
import java.util.regex.Pattern;

/// Normalizes zone names from the command line or a configuration file.
///
/// swarmctl identifies a zone by the text of its [ZoneId], such as `example.org..office`. The text
/// is not parsed here, because nodes validate it and their errors have their own exit code.
public final class ZoneOrigins {
  /// An origin that ends in an unescaped dot, a second dot, and a view.
  private static final Pattern IN_VIEW = Pattern.compile("(.*(?<!\\\\)(?:\\\\\\\\)*\\.)\\.([^.]+)");

  private ZoneOrigins() {}

  /// Returns the absolute name of a zone that the user has typed; see [NameInput#zoneName].
  public static String absolute(String name) {
    return NameInput.zoneName(name);
  }

  /// Returns the absolute name in lower case, which is the form that the cluster stores. A network
  /// is not converted to a reverse zone, because other servers take such a name literally.
  public static String canonical(String name) {
    return NameInput.qualified(name).toLowerCase(Locale.ROOT);
  }

  /// Returns the ID of a zone that the user has typed, with or without the suffix `..VIEW`.
  public static String id(String typed) {
    String view = view(typed);
    if (view.isEmpty()) {
      return absolute(typed);
    }
    // Without its trailing dot, the origin may be a network that stands for a reverse zone.
    String origin = origin(typed);
    return inView(absolute(origin.substring(0, origin.length() - 1)), view);
  }

  /// Returns the ID of the zone with this absolute name in a view.
  public static String inView(String origin, String view) {
    return view.isEmpty() ? origin : origin + "." + view;
  }

  /// Returns the domain name in a zone ID.
  public static String origin(String id) {
    var parts = IN_VIEW.matcher(id);
    return id.contains("..") && parts.matches() ? parts.group(1) : id;
  }

  /// Returns the view in a zone ID, or an empty string for the default view.
  public static String view(String id) {
    var parts = IN_VIEW.matcher(id);
    return id.contains("..") && parts.matches() ? parts.group(2) : ZoneId.DEFAULT_VIEW;
  }
}
