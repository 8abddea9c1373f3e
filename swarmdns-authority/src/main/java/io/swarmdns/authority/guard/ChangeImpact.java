package io.swarmdns.authority.guard;

import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.text.RecordTypes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The consequences of a change for one zone. Needs no zone version, so it can wait for statistics.
///
/// @param losses the answers that are lost, without their usage
/// @param others some of the answers that are added or changed
/// @param locked the locked RRsets that are changed or hidden
/// @param suspects the changes that may give an existing answer a new error
/// @param hiddenHosts the names that lose the addresses of a wildcard
/// @param recentAdditions the lost RRsets that were added recently
/// @param youngTexts the lost TXT RRsets that are recent enough to be ACME challenges
/// @param cachedSeconds the longest TTL of the old data
/// @param limits the reasons why consequences may be missing
public record ChangeImpact(
    List<AnswerEffect> losses,
    List<AnswerEffect> others,
    List<String> locked,
    Deletions deletions,
    List<RRsetChange> suspects,
    List<AnswerEffect> hiddenHosts,
    Set<RRsetKey> youngTexts,
    Set<RRsetKey> recentAdditions,
    int cachedSeconds,
    List<String> limits) {
  /// Returns the impact on a zone that cannot be read.
  public static ChangeImpact unknown(ZoneId zone) {
    return new ChangeImpact(
        List.of(),
        List.of(),
        List.of(),
        Deletions.NONE,
        List.of(),
        List.of(),
        Set.of(),
        Set.of(),
        0,
        List.of(
            "the answers of zone "
                + zone
                + " were not examined, because this node has no copy of that zone"));
  }

  /// The figures for the guard mass-deletion, which concern only the RRsets from the start of its
  /// window.
  ///
  /// @param any whether the change deletes an RRset, even a younger one
  /// @param examples the first of the deleted RRsets
  /// @param missing the number that earlier changes have deleted
  /// @param present the number before this change; a lower bound if the deletions are within their
  ///   limit
  public record Deletions(
      boolean any, int count, List<String> examples, long missing, long present) {
    static final Deletions NONE = new Deletions(false, 0, List.of(), 0, 0);
  }

  /// Adds the broken answers to the losses, and marks the exempt losses.
  public ChangeImpact with(GuardServices.Assessment assessment) {
    var all = new LinkedHashMap<String, AnswerEffect>();
    for (var loss : Stream.concat(losses.stream(), assessment.broken().stream()).toList()) {
      all.putIfAbsent(
          question(loss),
          assessment.exempt().contains(usageKey(loss))
              ? loss.toBuilder().setExempt(true).build()
              : loss);
    }
    // A name that leaves a wildcard is exempt only while no record needs it.
    for (var loss : assessment.broken()) {
      if (!withUsage(loss, assessment.usage()).getUsage().getNeededBy().isEmpty()) {
        all.computeIfPresent(
            question(loss), (_, known) -> known.getWildcard().isEmpty() ? known : loss);
      }
    }
    var rest = others.stream().filter(effect -> !all.containsKey(question(effect))).toList();
    return new ChangeImpact(
        List.copyOf(all.values()),
        rest,
        locked,
        deletions,
        suspects,
        hiddenHosts,
        youngTexts,
        recentAdditions,
        cachedSeconds,
        Stream.concat(limits.stream(), assessment.limits().stream()).toList());
  }

  private static String question(AnswerEffect effect) {
    return effect.getName() + " " + effect.getType();
  }

  /// @param rrsets the RRsets to look up in the statistics, in addition to the broken answers
  public GuardServices.Inquiry inquiry(
      Protection protection, ZoneId changed, Set<RRsetKey> rrsets) {
    return new GuardServices.Inquiry(
        protection, changed, rrsets, youngTexts, recentAdditions, suspects, hiddenHosts);
  }

  /// Returns the RRsets that may turn out to be broken.
  Stream<RRsetKey> possiblyBroken() {
    return Stream.concat(suspects.stream().map(change -> broken(change, "")), hiddenHosts.stream())
        .map(ChangeImpact::usageKey);
  }

  /// Returns the effect of a new error in an RRset.
  public static AnswerEffect broken(RRsetChange change, String error) {
    var old = change.before();
    return AnswerEffect.newBuilder()
        .setName(change.owner().toString())
        .setType(RecordTypes.name(change.type()))
        .setOutcome(AnswerEffect.Outcome.BROKEN)
        .setLost(true)
        .setError(error)
        .setCachedSeconds(old == null ? 0 : old.ttlSeconds())
        .build();
  }

  /// Returns the RRset whose usage shows whether an answer is queried. A wrong DS RRset breaks its
  /// delegation.
  public static RRsetKey usageKey(AnswerEffect effect) {
    return RRsetKey.newBuilder()
        .setOwner(effect.getWildcard().isEmpty() ? effect.getName() : effect.getWildcard())
        .setType(
            effect.getOutcome() == AnswerEffect.Outcome.BROKEN && effect.getType().equals("DS")
                ? "NS"
                : effect.getType())
        .build();
  }

  /// Returns an effect with its usage, if that is known.
  public static AnswerEffect withUsage(AnswerEffect effect, GuardServices.Usage usage) {
    var known = usage.byRRset().get(usageKey(effect));
    return known == null ? effect : effect.toBuilder().setUsage(known).build();
  }
}
