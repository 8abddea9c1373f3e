package io.swarmdns.authority.edit;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.raft.log.LogMember;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Rejects changes in a newly bootstrapped cluster until the other founding nodes have become
/// voters. Until then, the first founder's disk holds the only copy of the data. If that disk were
/// lost, the nodes would found a new, empty cluster, and any accepted changes would be lost.
public final class FoundingGate {
  /// The kinds of settings that must be writable to enrol the other founding nodes.
  private static final Set<Kind> ENROLMENT =
      Set.of(Kind.NODE, Kind.REVOCATION, Kind.TOKEN, Kind.FEATURE_LEVEL, Kind.COOKIE_SECRETS);

  private FoundingGate() {}

  /// Whether enough founding nodes have joined the replicated log for changes to be accepted. The
  /// number of voters is always odd, so with two founders the second is a non-voting member.
  public static boolean isOpen(Settings settings, Collection<LogMember> members) {
    int awaited = settings.awaitedFounders();
    long voters = members.stream().filter(member -> member.vote().isVoting()).count();
    return members.size() >= awaited && voters >= (awaited % 2 == 0 ? awaited - 1 : awaited);
  }

  /// Whether the change affects only settings that the enrolment of nodes needs. Such a change is
  /// accepted even before all founding nodes have joined.
  static boolean isEnrolment(SettingsChange change) {
    return Settings.keys(change).allMatch(key -> ENROLMENT.contains(key.getKind()));
  }

  /// Returns the rejection for a change while the cluster waits for its founding nodes, or empty
  /// once enough of them have joined.
  ///
  /// @param members supplies the members of the replicated log; called only in a new cluster
  static Optional<EditOutcome> rejection(
      Settings settings, Supplier<? extends Collection<LogMember>> members) {
    if (settings.awaitedFounders() == 0 || isOpen(settings, members.get())) {
      return Optional.empty();
    }
    var reason =
        "the new cluster accepts no changes until "
            + settings.awaitedFounders()
            + " founding nodes have joined it; start the other founding"
            + " nodes, and check with: swarmctl node list";
    return Optional.of(EditOutcome.rejected(Refused.Kind.NO_LEADER, reason));
  }
}
