package io.swarmdns.authority.state;

import io.swarmdns.authority.settings.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.GuardEvent;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.RRsetUsage;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;

/// The services that the change guards need from the rest of the node.
public interface GuardServices {
  /// @param byRRset lacks all RRsets if no node has statistics
  /// @param missingNodes the nodes that have not reported
  record Usage(Map<RRsetKey, RRsetUsage> byRRset, List<String> missingNodes) {}

  /// Runs blocking work.
  Executor workers();

  /// The questions about a change that need statistics or other zones.
  ///
  /// @param possibleChallenges the TXT RRsets that are exempt if an ACME challenge is delegated to
  ///   them
  /// @param reverted the RRsets that are exempt unless a remaining record refers to them
  /// @param findBroken returns the answers with new errors
  /// @param isRemoved selects the references that the change removes
  /// @param isReadable selects the zones whose records the author may read
  record Inquiry(
      Protection protection,
      Set<RRsetKey> rrsets,
      Set<RRsetKey> possibleChallenges,
      Set<RRsetKey> reverted,
      Function<OtherRecords, List<AnswerEffect>> findBroken,
      Predicate<NameReference> isRemoved,
      Predicate<ZoneId> isReadable) {}

  /// The committed records of the cluster.
  ///
  /// @param spfReferrers returns the readable records that include the SPF record at one of the
  ///   given names in the changed zone
  record OtherRecords(
      Function<DomainName, TargetState> names,
      Function<List<DomainName>, List<NameReference>> spfReferrers) {}

  /// @param limits the reasons why queries, references or errors may have been missed
  record Assessment(
      Usage usage, List<AnswerEffect> broken, Set<RRsetKey> exempt, List<String> limits) {
    public static final Assessment NONE =
        new Assessment(new Usage(Map.of(), List.of()), List.of(), Set.of(), List.of());
  }

  /// Uses the nodes that reply quickly. Blocks.
  Assessment assess(Inquiry inquiry) throws InterruptedException;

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
