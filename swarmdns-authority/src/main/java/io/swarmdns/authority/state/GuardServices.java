package io.swarmdns.authority.state;

import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.GuardEvent;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.RRsetUsage;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/// The services that the change guards need from the rest of the node.
public interface GuardServices {
  /// @param byRRset lacks all RRsets if no node has statistics
  /// @param missingNodes the nodes that have not reported
  record Usage(Map<RRsetKey, RRsetUsage> byRRset, List<String> missingNodes) {}

  /// Runs blocking work.
  Executor workers();

  /// The questions about the change of one zone that need statistics or other zones.
  ///
  /// @param changed the protected zone, or a new zone that takes over some of its names
  /// @param possibleChallenges the TXT RRsets that are exempt if an ACME challenge is delegated to
  ///   them
  /// @param recentAdditions the RRsets that are exempt unless a remaining record refers to them
  /// @param suspects the changes that may give an existing answer a new error
  /// @param hiddenHosts the names that lose the addresses of a wildcard, which counts if a record
  ///   in use needs them
  record Inquiry(
      Protection protection,
      ZoneId changed,
      Set<RRsetKey> rrsets,
      Set<RRsetKey> possibleChallenges,
      Set<RRsetKey> recentAdditions,
      List<RRsetChange> suspects,
      List<AnswerEffect> hiddenHosts) {}

  /// @param limits the reasons why queries, references or errors may have been missed
  record Assessment(
      Usage usage, List<AnswerEffect> broken, Set<RRsetKey> exempt, List<String> limits) {
    public static final Assessment NONE =
        new Assessment(new Usage(Map.of(), List.of()), List.of(), Set.of(), List.of());
  }

  /// The names on which assessments depend.
  ///
  /// @param lookedUp the names whose records were read
  /// @param referenced the names whose references were searched
  /// @param referencedTrees like `referenced`, but including all names below these
  record ExaminedNames(
      NavigableSet<DomainName> lookedUp,
      Set<DomainName> referenced,
      Set<DomainName> referencedTrees) {
    public static ExaminedNames empty() {
      return new ExaminedNames(new TreeSet<>(), new HashSet<>(), new HashSet<>());
    }
  }

  /// Examines the zones of one request. Not thread-safe.
  interface Review {
    /// Uses the nodes that reply quickly. Blocks.
    Assessment assess(Inquiry inquiry) throws InterruptedException;

    /// Returns the references that deleted RRsets leave without an answer, including those that
    /// timed changes will write. Blocks.
    ///
    /// @param sinceMillis the references that already existed before this time are omitted
    List<NameReference> lostTargets(ZoneId zone, List<RRsetChange> changes, long sinceMillis);

    /// Returns the findings of the guards that are always on. Blocks.
    List<TextProblem> harm(GuardedAuthor author);

    ExaminedNames examinedNames();
  }

  /// @param isReadable selects the zones whose records the author may read
  Review review(PlannedZones plan, Predicate<ZoneId> isReadable);

  /// Copies a zone from another node. The caller must release the copy. Blocks.
  ///
  /// @return empty if the zone is unavailable or too large
  Optional<ZoneVersion> copyOf(ZoneId zone);

  /// Raises the alert for a refusal. Does not block.
  void refused(ZoneId zone, GuardEvent refusal);

  /// Ends the alert about an author for whom a guard is now overridden or suspended. Does not
  /// block.
  void passed(ZoneId zone, Guard guard, String author);
}
