package io.swarmdns.cluster.backup.vault;

/// Limits the causes of failures that vault states and drills record, because every node stores
/// them in its settings.
public final class StoredCauses {
  private static final int LENGTH_MAX = 500;

  private StoredCauses() {}

  /// Shortens a cause to one line of limited length.
  public static String shorten(String cause) {
    String line = cause.strip().replaceAll("\\s+", " ");
    return line.length() > LENGTH_MAX ? line.substring(0, LENGTH_MAX) + " ..." : line;
  }
}
