package io.swarmdns.admin.finding.change;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.alias.AliasPreview;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.proto.AliasStatus;
import io.swarmdns.proto.AliasStatusRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Warns about new ALIAS records whose targets cannot be resolved.
public record AliasWarnings(AdminContext context) {
  private static final String CONSEQUENCE =
      "until a lookup succeeds, the name keeps any earlier addresses or answers SERVFAIL; secondary servers, and resolvers with cached NSEC records, may still deny the name";

  public static boolean concerns(EditOutcome outcome) {
    return outcome instanceof EditOutcome.Committed committed
        && committed.zones().stream().anyMatch(zone -> zone.getAliasesCount() > 0);
  }

  /// Waits a few seconds for the leader's first lookups.
  ///
  /// @return the log index from which the zones have the addresses
  public long await(EditOutcome.Committed committed, Consumer<TextProblem> warnings)
      throws InterruptedException {
    long index = committed.index();
    var job = context.steering().aliases().get();
    for (var zone : committed.zones()) {
      if (job.isEmpty() || zone.getAliasesCount() == 0) {
        continue;
      }
      var request =
          AliasStatusRequest.newBuilder()
              .setOrigin(zone.getOrigin())
              .setSerial(zone.getSerial())
              .addAllOwners(
                  zone.getAliasesCount() < AliasStep.LISTED_OWNERS_MAX
                      ? zone.getAliasesList()
                      : List.of());
      var status = job.get().status(request.build());
      status.ifPresentOrElse(
          known ->
              known
                  .getFailuresList()
                  .forEach(
                      failure -> warnings.accept(warning(failure.getOwner(), failure.getReason()))),
          () ->
              warnings.accept(
                  warning(zone.getAliases(0), "the leader has not reported a result in time")));
      index = Math.max(index, status.map(AliasStatus::getIndex).orElse(0L));
    }
    return index;
  }

  /// Starts the lookups for the preview of an edit. The result blocks until they have ended.
  public Supplier<List<TextProblem>> preview(ZoneVersion proposed) {
    try (var current = context.served().lease(proposed.id()).orElse(null)) {
      return preview(proposed, current == null ? ZoneNotes.NONE : current.get().notes());
    }
  }

  /// Like [#preview], for a zone that is stored as a whole, which writes all of its records.
  public Supplier<List<TextProblem>> previewWhole(ZoneVersion proposed) {
    return preview(proposed, ZoneNotes.NONE);
  }

  private static boolean isSameAlias(
      Map<Integer, RRsetData> before, Map<Integer, RRsetData> after) {
    return Objects.equals(before.get(RrType.ALIAS), after.get(RrType.ALIAS))
        && Objects.equals(before.get(AliasFamilies.FIXED), after.get(AliasFamilies.FIXED));
  }

  private Supplier<List<TextProblem>> preview(ZoneVersion proposed, ZoneNotes unwritten) {
    var job = context.steering().aliases().get();
    var aliases = new ArrayList<>(SourceRecord.ownIn(proposed));
    aliases.removeIf(source ->
        source.type() != RrType.ALIAS
            || isSameAlias(unwritten.at(source.owner()), proposed.notes().at(source.owner())));
    if (job.isEmpty() || aliases.isEmpty()) {
      return List::of;
    }
    var preview = new AliasPreview(job.get().lookups(), proposed, aliases);
    return () ->
        preview.failures().entrySet().stream()
            .map(failure -> warning(failure.getKey().toString(), failure.getValue()))
            .toList();
  }

  private static TextProblem warning(String owner, String reason) {
    var message = "cannot resolve the ALIAS record of " + owner + ": " + reason;
    return FindingCode.ALIAS_UNRESOLVED
        .about(DomainName.parse(owner), RrType.ALIAS, message)
        .setAdvice(CONSEQUENCE)
        .build();
  }
}
