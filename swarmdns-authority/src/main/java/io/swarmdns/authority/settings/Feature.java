package io.swarmdns.authority.settings;

/// The features that the previous release lacks, and that need the current [FeatureLevel]. Each
/// release raises the floor, and deletes these constants with the code for the other case.
public enum Feature {
  /// Every leader completes the moves of its group's zones, and the outcomes of recent requests
  /// follow a zone's name to another group.
  DRIVEN_MOVES,

  /// A settings change can require that a zone does not exist.
  ABSENT_ZONES,

  /// The state of a node's vault includes the node's external vaults and retention period.
  VAULT_CONFIGURATIONS,

  /// Every leader knows the guards that are always on, and ends a default delegation after an edit.
  HARM_GUARDS;

  int level() {
    return FeatureLevel.CURRENT;
  }
}
