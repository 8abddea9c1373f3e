package io.swarmdns.authority.guard;

import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.zone.check.StoredZoneChecks;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Selects the changes that may give an existing answer a new error. The checks themselves need
/// other zones, so they run later, outside the commit. Not thread-safe.
final class Suspects {
  private static final Pattern MAIL_POLICY = Pattern.compile("(?i)spf1|dmarc");

  final List<RRsetChange> changes = new ArrayList<>();
  final Set<AnswerEffect> hiddenHosts = new LinkedHashSet<>();

  /// A new DS RRset affects the delegation, and a new alias may replace addresses.
  static boolean mayCauseError(RRsetChange change) {
    int type = change.type();
    var before = change.before();
    var after = change.after();
    if (after == null || (before != null && hasSameRecords(before, after))) {
      return false;
    }
    if (type == RrType.DS || type == RrType.CNAME || RrType.isPseudo(type)) {
      return true;
    }
    if (before == null || !RecordTarget.hasTargets(type)) {
      return false;
    }
    return type != RrType.TXT || hasMailPolicy(before) || hasMailPolicy(after);
  }

  private static boolean hasSameRecords(RRsetData before, RRsetData after) {
    return new RRsetData(after.ttlSeconds(), before.records()).equals(after);
  }

  private static boolean hasMailPolicy(RRsetData texts) {
    return texts.records().stream().map(StoredZoneChecks::text).anyMatch(MAIL_POLICY.asPredicate());
  }

  /// A new name has no use yet, so its errors pass.
  void add(RRsetChange change, ZoneAnswers before) {
    if (mayCauseError(change) && before.names.exists(change.owner()) && !isFull()) {
      changes.add(change);
    }
  }

  /// Keeps a name that loses the addresses of a wildcard. The wildcard's usage does not show
  /// whether the name is queried, but another record may need the name.
  void addHiddenHost(AnswerEffect loss) {
    hiddenHosts.add(
        loss.toBuilder()
            .clearExempt()
            .clearWildcard()
            .setError("it no longer matches " + loss.getWildcard())
            .build());
  }

  private boolean isFull() {
    return changes.size() >= AnswerDiff.LOSSES_MAX;
  }

  /// Returns the reasons why errors may be missed.
  List<String> limits() {
    return isFull()
        ? List.of(
            "only the first "
                + AnswerDiff.LOSSES_MAX
                + " changed RRsets with targets were checked for new errors")
        : List.of();
  }
}
