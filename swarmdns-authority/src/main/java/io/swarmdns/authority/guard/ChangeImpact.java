package io.swarmdns.authority.guard;

import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.RRsetKey;
import java.util.List;

/// The consequences of a change for one zone. Needs no zone version, so it can wait for statistics.
///
/// @param losses the answers that are lost, without their usage
/// @param others some of the answers that are added or changed
/// @param locked the locked RRsets that are changed or hidden
/// @param deleted the number of deleted RRsets that count as a mass deletion
/// @param examples the first of these RRsets
/// @param zoneRRsets the size of the zone before the change; a lower bound if the deletions are
///   within their limit
/// @param cachedSeconds the longest TTL of the old data
public record ChangeImpact(
    List<AnswerEffect> losses,
    List<AnswerEffect> others,
    List<String> locked,
    int deleted,
    List<String> examples,
    long zoneRRsets,
    int cachedSeconds) {
  public static final ChangeImpact NONE =
      new ChangeImpact(List.of(), List.of(), List.of(), 0, List.of(), 0, 0);

  /// Returns the RRset whose usage shows whether an answer is queried.
  public static RRsetKey usageKey(AnswerEffect effect) {
    return RRsetKey.newBuilder()
        .setOwner(effect.getWildcard().isEmpty() ? effect.getName() : effect.getWildcard())
        .setType(effect.getType())
        .build();
  }

  /// Returns an effect with its usage, if that is known.
  public static AnswerEffect withUsage(AnswerEffect effect, GuardServices.Usage usage) {
    var known = usage.byRRset().get(usageKey(effect));
    return known == null ? effect : effect.toBuilder().setUsage(known).build();
  }
}
