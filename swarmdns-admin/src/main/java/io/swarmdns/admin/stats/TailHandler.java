package io.swarmdns.admin.stats;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.GrantValidator;
import io.swarmdns.proto.LiveQuery;
import io.swarmdns.proto.NodeReportRequest;
import io.swarmdns.proto.TailReply;
import io.swarmdns.proto.TailRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;

/// Polls all nodes for their latest queries. The client repeats the call, so a revoked credential
/// loses access at once, and any node can continue. Blocks.
public record TailHandler(AdminContext context) {
  /// With 50 queries per poll, this bounds the rate.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  public TailReply poll(Actor actor, TailRequest request) throws InterruptedException {
    StatisticsScope.requireUnrestricted(actor, "live queries");
    var poll = NodeReportRequest.newBuilder().setTail(validate(request)).build();
    var nodes = context.statistics();
    if (request.getCursor().isEmpty()) {
      var _ = nodes.read(poll);
    }
    Thread.sleep(POLL_INTERVAL);
    var reports = nodes.read(poll);
    return TailReply.newBuilder()
        .setCursor(poll.getTail().getCursor())
        .addAllQueries(
            reports.stream()
                .flatMap(report ->
                    report.getTail().getQueriesList().stream()
                        .map(query -> query.toBuilder().setNode(report.getNode()).build()))
                .sorted(Comparator.comparingLong(LiveQuery::getTimeMillis))
                .toList())
        .setSkipped(reports.stream().mapToLong(report -> report.getTail().getSkipped()).sum())
        .addAllMissingNodes(CoverageReport.missingNodes(context.clusterSettings(), reports))
        .build();
  }

  private TailRequest validate(TailRequest request) {
    var valid = request.toBuilder();
    if (!request.getOrigin().isEmpty()) {
      var zone = Arguments.zone(request.getOrigin());
      StatisticsScope.requireZone(context, zone);
      valid.setOrigin(zone.toString());
    }
    if (!request.getClient().isEmpty()) {
      valid.setClient(GrantValidator.network(request.getClient()));
    }
    if (request.getCursor().isEmpty()) {
      valid.setCursor(HexFormat.of().toHexDigits(context.random().nextLong()));
    } else if (!request.getCursor().matches("[0-9a-f]{16}")) {
      throw Arguments.invalid("the cursor must come from the previous reply");
    }
    return valid.build();
  }
}
