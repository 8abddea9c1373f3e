package io.swarmdns.ctl.steer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.proto.CheckSpec;
import io.swarmdns.proto.ListPoolsReply;
import io.swarmdns.proto.PoolInfo;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.TargetSpec;
import io.swarmdns.proto.TargetStatus;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Prints pools with the health of their targets, as text or as JSON.
final class PoolView {
  private static final String PENDING = "pending";

  private record Row(PoolSpec pool, TargetSpec target, TargetStatus status) {}

  private record TransitionRow(String target, TargetStatus.Transition transition) {}

  private record RegionRow(String target, TargetStatus.Result result) {}

  private static final Columns<PoolInfo> POOL =
      Columns.<PoolInfo>none()
          .with("POOL", "name", info -> info.getPool().getName())
          .with("ZONE", "zone", info -> Cells.orNull(info.getPool().getZone()))
          .with("MODE", "mode", info -> Cells.enumText(info.getPool().getMode()))
          .with("MIN HEALTHY", "min_healthy", info -> Math.max(1, info.getPool().getMinHealthy()))
          .with("PUBLIC CHECKS ONLY", "restricted", PoolInfo::getRestricted);

  private static final Columns<CheckSpec> CHECK =
      Columns.<CheckSpec>none()
          .with("CHECK", "url", CheckSpec::getUrl)
          .with("INTERVAL (MS)", "interval_millis", CheckSpec::getIntervalMillis)
          .with("TIMEOUT (MS)", "timeout_millis", CheckSpec::getTimeoutMillis)
          .with("RISE", "rise", CheckSpec::getRise)
          .with("FALL", "fall", CheckSpec::getFall)
          .with("EXPECTED STATUS", "expect_status", it -> List.copyOf(it.getExpectStatusList()))
          .with("EXPECTED TEXT", "expect_text", check -> Cells.orNull(check.getExpectText()))
          .with("USER-AGENT", "user_agent", check -> Cells.orNull(check.getUserAgent()))
          .with("SERVER NAME", "server_name", check -> Cells.orNull(check.getServerName()))
          .with("SKIP VERIFICATION", "insecure", CheckSpec::getInsecure)
          .with("FOLLOW REDIRECTS", "follow_redirects", CheckSpec::getFollowRedirects);

  private static final Columns<Row> TARGET =
      withTarget(Columns.none())
          .with(
              "CHECK ADDRESS", "check_address", row -> Cells.orNull(row.target.getCheckAddress()));

  private static final Columns<Row> LIST =
      withTarget(
              Columns.<Row>none()
                  .withTableOnly("POOL", row -> row.pool.getName())
                  .withTableOnly("ZONE", row -> row.pool.getZone())
                  .withTableOnly("MODE", row -> Cells.enumText(row.pool.getMode())))
          .withTableOnly(
              "REGIONS",
              row -> row.status.getResultsList().stream().map(PoolView::summary).toList());

  private static final Columns<RegionRow> REGION =
      Columns.<RegionRow>none()
          .withTableOnly("TARGET", RegionRow::target)
          .with("REGION", "region", row -> Cells.orNull(row.result.getRegion()))
          .with("NODE", "node", row -> row.result.getNode())
          .with("STATE", "state", row -> state(row.result))
          .with("SINCE", "since", row -> Cells.time(row.result.getSinceMillis()))
          .withDetail("AGE", "age_millis", row -> row.result.getAgeMillis())
          .with("LAST ERROR", "last_error", row -> Cells.orNull(row.result.getLastError()));

  private static final Columns<TransitionRow> TRANSITION =
      Columns.<TransitionRow>none()
          .with("TIME", "time", row -> Cells.time(row.transition.getTimeMillis()))
          .withTableOnly("TARGET", TransitionRow::target)
          .with("NEW STATE", "state", row -> upOrDown(row.transition.getUp()))
          .with("ERROR", "error", row -> Cells.orNull(row.transition.getError()));

  private PoolView() {}

  private static Columns<Row> withTarget(Columns<Row> columns) {
    return columns
        .with("TARGET", "address", row -> row.target.getAddress())
        .with("WEIGHT", "weight", row -> row.target.hasWeight() ? row.target.getWeight() : 1)
        .with(
            "STATE",
            "state",
            row -> row.status.getPending() ? PENDING : upOrDown(row.status.getUp()))
        .with("FORCED", "forced", row -> row.target.getState() != TargetSpec.State.AUTO)
        .with("DRAINED", "drained", row -> row.status.getDrained())
        .with("SINCE", "since", row -> Cells.time(row.status.getSinceMillis()))
        .with("LAST ERROR", "last_error", row -> Cells.orNull(row.status.getLastError()));
  }

  private static String upOrDown(boolean isUp) {
    return isUp ? "up" : "down";
  }

  private static String summary(TargetStatus.Result result) {
    var place = result.getRegion().isEmpty() ? result.getNode() : result.getRegion();
    return place + " " + state(result);
  }

  private static String state(TargetStatus.Result result) {
    return result.getPending() ? PENDING : upOrDown(result.getUp());
  }

  private static List<Row> rows(PoolInfo info) {
    return IntStream.range(0, info.getTargetsCount())
        .mapToObj(i -> new Row(info.getPool(), info.getPool().getTargets(i), info.getTargets(i)))
        .toList();
  }

  private static List<RegionRow> regions(TargetStatus status) {
    return status.getResultsList().stream()
        .map(result -> new RegionRow(status.getAddress(), result))
        .toList();
  }

  static void list(CommandSession session, ListPoolsReply reply) {
    if (session.isJson()) {
      session.printJson(json -> {
        json.array("pools");
        reply.getPoolsList().forEach(info -> fields(json.object(), info).endObject());
        json.endArray();
        DrainCommand.COLUMNS.array(json, "drains", reply.getDrainsList());
      });
    } else {
      var rows = reply.getPoolsList().stream().flatMap(info -> rows(info).stream()).toList();
      session.list(LIST, "pools", "no pools; create one with swarmctl pool create", rows);
      printSection(session, DrainCommand.COLUMNS, reply.getDrainsList());
    }
    if (reply.getResultsOmitted()) {
      session.warn("there are too many targets to list each region; see swarmctl pool show");
    }
  }

  static void show(CommandSession session, PoolInfo info) {
    if (session.isJson()) {
      session.printJson(json -> fields(json, info));
      return;
    }
    POOL.printDetails(session.terminal(), info);
    if (info.hasEffectiveCheck()) {
      CHECK.printDetails(session.terminal(), info.getEffectiveCheck());
    }
    session.print("");
    TARGET.printTable(session.terminal(), rows(info));
    var regions = info.getTargetsList().stream().flatMap(each -> regions(each).stream()).toList();
    printSection(session, DrainCommand.COLUMNS, info.getDrainsList());
    printSection(session, REGION, regions);
    printSection(
        session,
        TRANSITION,
        info.getTargetsList().stream()
            .flatMap(each -> transitions(each).stream())
            .sorted(Comparator.comparingLong(row -> -row.transition.getTimeMillis()))
            .toList());
  }

  private static List<TransitionRow> transitions(TargetStatus status) {
    return status.getTransitionsList().stream()
        .map(each -> new TransitionRow(status.getAddress(), each))
        .toList();
  }

  private static <T> void printSection(CommandSession session, Columns<T> columns, List<T> rows) {
    if (!rows.isEmpty()) {
      session.print("");
      columns.printTable(session.terminal(), rows);
    }
  }

  private static JsonOutput fields(JsonOutput json, PoolInfo info) {
    POOL.fields(json, info);
    if (info.hasEffectiveCheck()) {
      CHECK.fields(json.object("check"), info.getEffectiveCheck());
      json.endObject();
    }
    DrainCommand.COLUMNS.array(json, "drains", info.getDrainsList());
    json.array("targets");
    for (var row : rows(info)) {
      TARGET.fields(json.object(), row);
      REGION.array(json, "regions", regions(row.status));
      TRANSITION.array(json, "transitions", transitions(row.status));
      json.endObject();
    }
    return json.endArray();
  }
}
