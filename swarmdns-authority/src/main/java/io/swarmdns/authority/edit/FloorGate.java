package io.swarmdns.authority.edit;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import java.util.Optional;

/// Rejects changes while the cluster is below [FeatureLevel#FLOOR]. A log entry carries the
/// cluster's level, so the content that this build writes would be applied by the rules of an
/// earlier release. The sender checks too, because the leader may run that release.
public final class FloorGate {
  private FloorGate() {}

  /// Returns the rejection of an edit or an upload, or empty at the floor and above.
  public static Optional<EditOutcome> rejection(int level) {
    if (level >= FeatureLevel.FLOOR) {
      return Optional.empty();
    }
    var reason =
        ("the cluster accepts no changes at feature level %d. It rises to %d within seconds unless"
                + " a running node is too old: upgrade or stop each node that swarmctl status names")
            .formatted(level, FeatureLevel.FLOOR);
    return Optional.of(EditOutcome.rejected(Refused.Kind.NO_LEADER, reason));
  }

  /// Like [#rejection(int)], but lets a change raise the level, or enrol and remove nodes.
  public static Optional<EditOutcome> rejection(int level, SettingsChange change) {
    boolean isExempt =
        change.getSetList().stream().anyMatch(Setting::hasFeatureLevel)
            || (Settings.keys(change).findAny().isPresent() && FoundingGate.isEnrolment(change));
    return isExempt ? Optional.empty() : rejection(level);
  }
}
