package io.swarmdns.admin.finding;

import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.zone.check.SpfRecord;
import io.swarmdns.zone.check.StoredZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RdataText;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Follows the includes of SPF records through the cluster's zones (RFC 7208 §4.6.4 and §5.2).
record SpfIncludes(ClusterView view, FindingList findings) {
  void check(DomainName owner, List<byte[]> texts) {
    // Each record is evaluated alone, because a change knows only single records of other zones.
    for (byte[] rdata : texts) {
      var text = StoredZoneChecks.text(rdata);
      if (SpfRecord.is(text)) {
        new Evaluation()
            .visit(owner, text)
            .ifPresent(error ->
                findings
                    .about(FindingList.MAIL_POLICY, owner, RrType.TXT)
                    .ofRecord(RdataText.of(RrType.TXT, rdata))
                    .error(error, "see RFC 7208"));
      }
    }
  }

  /// Finds the first error of one record. The limit on the lookups also bounds the recursion.
  private final class Evaluation {
    private final Set<DomainName> path = new HashSet<>();
    private int lookups;

    Optional<String> visit(DomainName name, String text) {
      var record = SpfRecord.parse(text);
      lookups += record.lookups();
      if (!path.add(name)) {
        return Optional.of("the includes of the SPF record form a loop at " + name);
      }
      if (lookups > SpfRecord.LOOKUPS_MAX) {
        // The syntax check reports a record that exceeds the limit by itself.
        return Optional.of(
                "the SPF record and its includes need more than "
                    + SpfRecord.LOOKUPS_MAX
                    + " DNS lookups")
            .filter(_ -> path.size() > 1);
      }
      for (var target : record.includes()) {
        var error = include(target);
        if (error.isPresent()) {
          return error;
        }
      }
      path.remove(name);
      return Optional.empty();
    }

    /// A missing name is reported as a dangling target instead.
    private Optional<String> include(DomainName target) {
      var state = view.follow(findings.zone(), target, Set.of(Kind.CNAME));
      if (!state.getDetailed()
          || !Set.of(Kind.ADDRESS, Kind.NO_ADDRESS, Kind.ALIAS).contains(state.getKind())) {
        return Optional.empty();
      }
      return state.getSpfCount() == 1
          ? visit(target, state.getSpf(0))
          : Optional.of(
              "the SPF record includes %s, which has %d SPF records instead of one"
                  .formatted(target, state.getSpfCount()));
    }
  }
}
