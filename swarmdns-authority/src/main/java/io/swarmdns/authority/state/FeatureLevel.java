package io.swarmdns.authority.state;

/// What a swarm's nodes may write, as one number: the leader raises it once every node knows as
/// much, so that nodes of different versions live together while a swarm is upgraded. Each entry of
/// a log and each snapshot carries the level that it was written at, and means what it meant then.
public final class FeatureLevel {
  /// What the first release knows.
  public static final int FIRST = 1;

  /// From here on what is left of a deleted zone is kept: its history, serial and last content.
  /// Entries of a lower level forget all of it.
  public static final int DELETED_ZONES_KEPT = 2;

  /// From here on the issuing certificate can be replaced, and its followers are in the settings.
  public static final int ISSUER_REPLACED = 3;

  /// From here on settings say what others may do by DNS itself, who is told of changes, and where
  /// zones are fetched from.
  public static final int TRANSFERS = 4;

  /// From here on others may be let update records, and only some of a zone's: nodes of a lower
  /// level would let them change every one.
  public static final int UPDATES = 5;

  /// From here on the swarm signs zones.
  public static final int SIGNING = 6;

  /// From here on the swarm signs zones that come from primaries, too, and a zone's keys may be
  /// others', in a device, or kept offline.
  public static final int EXTERNAL_KEYS = 7;

  /// From here on there are keys for HTTP, zones have notes and metadata, and leaders tell how far
  /// the log is committed.
  public static final int HTTP = 8;

  /// From this level on, a placement group that has lost its quorum can be recovered from one node.
  public static final int RECOVERY = 9;

  /// The highest that this build knows.
  public static final int CURRENT = 9;

  private FeatureLevel() {}

  /// The level that a node's gossip names: the first release names none.
  public static int of(int named) {
    return Math.max(FIRST, named);
  }
}
