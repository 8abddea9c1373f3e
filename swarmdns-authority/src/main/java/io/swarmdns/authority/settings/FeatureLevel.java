package io.swarmdns.authority.settings;

/// The feature level is a number that determines which [Feature]s the nodes of a cluster may use in
/// the replicated log. The leader raises the level only when every node supports the new level, so
/// that a release can run together with its predecessor. Each log entry and each snapshot records
/// the level at which it was written, and is always interpreted according to that level.
public final class FeatureLevel {
  /// The level of the previous release, and the lowest level at which this build changes anything.
  /// A cluster with a lower level is raised to the floor, even if some nodes are down.
  public static final int FLOOR = 13;

  /// The highest level that this build supports.
  public static final int CURRENT = 14;

  private FeatureLevel() {}
}
