package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiZonePager;
import io.swarmdns.admin.http.Route;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.proto.CheckZoneRequest;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.proto.ZoneInfo;
import java.io.IOException;
import java.net.IDN;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// The route for the zone list of the web page. A sorted page reads all matching zones; a page in
/// canonical order reads only as many as it returns.
final class ZoneOverview {

  private static final int PAGE_SIZE = 100;
  private static final int PAGE_SIZE_MAX = 10_000;
  private static final int OFFSET_MAX = 100_000;

  /// The typical serialized size of a listed zone.
  private static final long ZONE_BYTES = 128;

  private static final String IDNA_PREFIX = "xn--";

  private ZoneOverview() {}

  static Route route() {
    return Route.of(
            "GET overview?contains&only&after&limit&sort&offset&without_dnssec&view&findings",
            ZONES,
            "Lists one page of zones, by default 100, optionally only the changed, unsigned, secondary, troubled or pending"
                + " ones, and sorted by name, records or changed (descending with a leading -). With 'findings', each zone is checked, and counts as troubled if it has a finding",
            ZoneOverview::list)
        .withReplyType(ListZonesReply.getDescriptor());
  }

  private static void list(ApiCall call) throws IOException {
    // Only the canonical order can continue after a name. The cursor of another order is an offset.
    var after = call.parameter("after");
    boolean isOffset = after.matches("@\\d{1,9}");
    long offset = isOffset ? Long.parseLong(after.substring(1)) : call.number("offset", 0);
    int limit = Math.min(Paging.limit(call, PAGE_SIZE), PAGE_SIZE_MAX);
    if (offset > OFFSET_MAX) {
      throw ApiException.invalid(
          "parameter 'offset' must not exceed " + OFFSET_MAX + "; narrow the list with a search");
    }
    int end = (int) offset + limit;
    var text = call.parameter("contains").toLowerCase(Locale.ROOT);
    // A part of a Unicode label has no ASCII form, so it is compared with the decoded names.
    boolean isUnicode = text.chars().anyMatch(c -> c > 127);
    var wanted = filter(call).and(zone -> !isUnicode || unicodeName(zone).contains(text));
    var sort = call.parameter("sort");
    var order = order(sort);
    var found = new ArrayList<ZoneInfo>();
    var request =
        ListZonesRequest.newBuilder()
            .setAfter(isOffset ? "" : after)
            .setContains(isUnicode ? IDNA_PREFIX : text)
            .setPending(call.parameter("only").equals("pending"))
            .setWithoutDnssec(call.flag("without_dnssec", false));
    if (call.exchange().parameters().containsKey("view")) {
      request.setView(call.parameter("view"));
    }
    new ApiZonePager(call)
        .forEach(
            request,
            listed -> {
              var zone = call.flag("findings", false) ? withFindings(call, listed) : listed;
              if (wanted.test(zone)) {
                found.add(zone);
              }
              if (found.size() > 2 * end) {
                keepFirst(found, order, end + 1);
              }
              call.retainOnly(found.size() * ZONE_BYTES);
              return !sort.isEmpty() || found.size() <= end;
            });
    keepFirst(found, order, end + 1);
    var page =
        ListZonesReply.newBuilder().addAllZones(found.stream().skip(offset).limit(limit).toList());
    if (found.size() > end) {
      page.setMore(true)
          .setNext(sort.isEmpty() && offset == 0 ? found.get(end - 1).getOrigin() : "@" + end);
    }
    call.reply(page.build());
  }

  /// Adds the most severe finding as a warning.
  private static ZoneInfo withFindings(ApiCall call, ZoneInfo zone) {
    if (zone.getUnreachable()) {
      return zone;
    }
    List<ZoneFinding> findings;
    try {
      findings =
          call.admin()
              .checkZone(
                  CheckZoneRequest.newBuilder()
                      .setOrigin(zone.getOrigin())
                      .setWithoutUsage(true)
                      .build())
              .getFindingsList();
    } catch (StatusRuntimeException e) {
      return withWarning(
          zone, "not-checked", "The zone was not checked: " + e.getStatus().getDescription());
    }
    if (findings.isEmpty()) {
      return zone;
    }
    var first = findings.getFirst();
    var more = findings.size() > 1 ? " (and " + (findings.size() - 1) + " more)" : "";
    return withWarning(zone, first.getCode(), first.getOwner() + ": " + first.getMessage() + more);
  }

  private static ZoneInfo withWarning(ZoneInfo zone, String code, String message) {
    var warning = Problem.unlisted(code, message, Remedy.NONE);
    return zone.toBuilder().addWarnings(ProblemMessages.toWarning(warning)).build();
  }

  private static void keepFirst(List<ZoneInfo> zones, Comparator<ZoneInfo> order, int count) {
    zones.sort(order);
    zones.subList(Math.min(count, zones.size()), zones.size()).clear();
  }

  private static Predicate<ZoneInfo> filter(ApiCall call) {
    long yesterday = call.cluster().clock().millis() - Duration.ofDays(1).toMillis();
    return switch (call.parameter("only")) {
      case "" -> _ -> true;
      case "changed" -> zone -> zone.getChangedMillis() > yesterday;
      case "unsigned" -> zone -> !zone.getIsSigned();
      case "secondary" -> zone -> zone.getPrimariesCount() > 0;
      case "pending" -> zone -> zone.getPendingCount() > 0;
      case "troubled" ->
          zone ->
              zone.getUnreachable()
                  || zone.getAwaited()
                  || zone.getWarningsCount() > 0
                  || !zone.getFailure().isEmpty();
      default ->
          throw ApiException.invalid(
              "parameter 'only' must be changed, unsigned, secondary, troubled or pending");
    };
  }

  /// Zones that compare as equal remain in canonical order, because sorting is stable.
  private static Comparator<ZoneInfo> order(String sort) {
    return switch (sort) {
      case "" -> (_, _) -> 0;
      case "name" -> Comparator.comparing(ZoneOverview::unicodeName);
      case "records" -> Comparator.comparingLong(ZoneInfo::getRecords);
      case "changed" -> Comparator.comparingLong(ZoneInfo::getChangedMillis);
      case "-name", "-records", "-changed" -> order(sort.substring(1)).reversed();
      default ->
          throw ApiException.invalid(
              "parameter 'sort' must be name, records or changed, with an optional leading -");
    };
  }

  private static String unicodeName(ZoneInfo zone) {
    var origin = zone.getOrigin();
    return origin.contains(IDNA_PREFIX) ? IDN.toUnicode(origin, IDN.ALLOW_UNASSIGNED) : origin;
  }
}
