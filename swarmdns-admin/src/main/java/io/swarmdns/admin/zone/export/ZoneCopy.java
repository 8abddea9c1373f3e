package io.swarmdns.admin.zone.export;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.convert.RecordComments;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RecordEntry;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.MovedApex;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ExportComments.Annotation;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Completes the export of a zone under another name. [MovedApex] moves the served records, and
/// this class the comments and disabled records.
final class ZoneCopy implements ExportRewrite {
  private static final int WARNINGS_MAX = 100;
  private final ZoneVersion zone;
  private final GroupState state;
  private final MovedApex apex;
  private final String oldName;
  private final List<TextProblem> remarks = new ArrayList<>();

  ZoneCopy(ZoneVersion zone, GroupState state, DomainName newOrigin) {
    this.zone = zone;
    this.state = state;
    apex = new MovedApex(zone.origin(), newOrigin);
    oldName = zone.origin().toString().replaceFirst("\\.$", "");
  }

  /// Reads all RRsets, so it also finds the names that would become too long, and the texts that
  /// keep the old name.
  @Override
  public NavigableMap<DomainName, List<Annotation>> annotations() throws InterruptedException {
    var lines = new TreeMap<DomainName, List<Annotation>>();
    new AnnotatedRRsets(zone, state)
        .forEach(rrset -> {
          try {
            var owner = apex.owner(DomainName.parse(rrset.getOwner()));
            annotations(owner, rrset)
                .forEach(line -> lines.computeIfAbsent(owner, _ -> new ArrayList<>()).add(line));
            return true;
          } catch (TextRefused | IllegalArgumentException e) {
            throw Arguments.invalid(
                "cannot copy %s to %s: %s".formatted(zone.id(), apex.to(), e.getMessage()));
          }
        });
    return lines;
  }

  private List<Annotation> annotations(DomainName owner, NotedRRset rrset) throws TextRefused {
    int type = RecordTypes.parse(rrset.getType()).orElseThrow();
    var lines = new ArrayList<Annotation>();
    var entries = new ArrayList<RecordEntry>();
    for (var entry : RecordComments.entries(rrset)) {
      byte[] original = RecordTexts.parse(type, entry.getData(), apex.from());
      var moved =
          apex.rrsets(new TreeMap<>(Map.of(type, new RRsetData(0, List.of(original))))).get(type);
      if (moved == null) {
        return List.of();
      }
      var data = RdataText.of(type, moved.records().getFirst());
      entries.add(entry.toBuilder().setData(data).build());
      if (entry.getDisabled()) {
        lines.add(Annotation.disabled(owner, rrset.getTtlSeconds(), type, data));
      }
      if (Arrays.equals(original, moved.records().getFirst())) {
        warnOfOldName(owner, rrset, data);
      }
    }
    // The move can change the order of the records, and the comments must follow.
    var comments =
        entries.isEmpty() || rrset.getCommentsCount() == 0
            ? rrset.getCommentsList()
            : RecordComments.stored(rrset, entries, apex.to());
    comments.forEach(
        each -> lines.add(Annotation.comment(owner, type, each.getContent(), each.getAccount())));
    return lines;
  }

  private void warnOfOldName(DomainName owner, NotedRRset rrset, String data) {
    if (!apex.from().equals(apex.to())
        && remarks.size() < WARNINGS_MAX
        && data.toLowerCase(Locale.ROOT).contains(oldName)) {
      var message =
          "this record still contains %s: %s %d %s %s"
              .formatted(oldName, owner, rrset.getTtlSeconds(), rrset.getType(), data);
      remarks.add(
          FindingCode.OLD_NAME
              .about(owner, 0, message)
              .setType(rrset.getType())
              .setData(data)
              .build());
    }
  }

  @Override
  public List<TextProblem> remarks() {
    var all = new ArrayList<>(remarks);
    if (remarks.size() == WARNINGS_MAX) {
      all.add(FindingCode.OLD_NAME.of("further records may still contain " + oldName));
    }
    all.add(
        FindingCode.NOT_COPIED.remark(
            "not copied: DNSSEC keys and records (including DS), ZONEMD, history, timed changes, grants, primary and secondary servers, protection, locks, drains and automatic PTR records"));
    if (zone.isPrivate()) {
      all.add(FindingCode.PRIVATE_COPY.remark("the copy is private; see swarmctl grant query"));
    }
    if (zone.isOverlay()) {
      all.add(
          FindingCode.OVERLAY_COPIED.remark(
              "the copy includes the inherited records, and is not an overlay"));
    }
    return all;
  }
}
