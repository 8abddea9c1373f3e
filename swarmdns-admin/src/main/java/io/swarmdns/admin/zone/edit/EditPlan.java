package io.swarmdns.admin.zone.edit;

import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The preview of a changeset.
///
/// @param zones empty if the changeset would be rejected
public record EditPlan(Optional<Refused> refused, List<ZonePlan> zones) {

  /// Receives the previewed edit of a zone, under the commit lock.
  @FunctionalInterface
  public interface Observer {
    void edited(ZoneVersion before, ZoneVersion after, List<RRsetChange> changes);
  }

  /// The summary and the diff for one zone.
  public static final class ZonePlan {
    private final PlanSummary.Builder summary;
    private final PlanBuilder lines;
    private final Supplier<List<TextProblem>> ofAliases;

    /// @param ofAliases resolves ALIAS targets, which must not happen under the commit lock
    ZonePlan(
        PlanSummary.Builder summary, PlanBuilder lines, Supplier<List<TextProblem>> ofAliases) {
      this.summary = summary;
      this.lines = lines;
      this.ofAliases = ofAliases;
    }

    ZonePlan(PlanSummary.Builder summary, PlanBuilder lines) {
      this(summary, lines, List::of);
    }

    public PlanSummary.Builder summary() {
      return summary;
    }

    void addAliasWarnings() {
      summary.addAllWarnings(ofAliases.get());
    }
  }

  /// Sends the preview, and completes the call.
  public void send(ResponseStream<PlanPiece> responses) throws InterruptedException {
    refused.map(PlanBuilder::refusal).ifPresent(responses::send);
    for (var zone : zones) {
      zone.lines.send(zone.summary, responses);
    }
    responses.complete();
  }
}
