package io.swarmdns.admin.zone;

import io.grpc.Context;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.admin.zone.export.AnnotatedRRsets;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.timed.TimedRecords;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.SearchReply;
import io.swarmdns.proto.SearchRequest;
import io.swarmdns.proto.SearchRequest.Place;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTypes;
import java.util.Locale;
import java.util.function.Predicate;

/// Searches all zones for a wildcard pattern by scanning their records. Each instance handles a
/// single call. Blocks.
public final class SearchHandler {

  private static final int LIMIT_DEFAULT = 100;
  private static final int LIMIT_MAX = 10_000;
  private static final int PATTERN_LENGTH_MAX = 1_000;
  private static final int REPLY_BYTES_MAX = 3 << 20;

  private final SearchRequest request;
  private final String pattern;
  private final int limit;
  private final ZoneScope scope;
  private final SearchReply.Builder reply = SearchReply.newBuilder();
  private int bytes;

  public SearchHandler(SearchRequest request) {
    if (request.getPattern().isEmpty() || request.getPattern().length() > PATTERN_LENGTH_MAX) {
      throw Arguments.invalid(
          "the search pattern must have 1 to " + PATTERN_LENGTH_MAX + " characters");
    }
    this.request = request;
    pattern = normalize(request.getPattern());
    limit = Arguments.pageSize(request.getLimit(), LIMIT_DEFAULT, LIMIT_MAX);
    scope =
        ZoneScope.of(
            request.getZonesList().stream().map(zone -> Arguments.zone(zone).toString()).toList(),
            true);
  }

  /// Searches all placement groups, or only one group if another node forwarded the call.
  public SearchReply run(AdminContext context, GroupHandlerRegistry groupHandlers)
      throws InterruptedException {
    var isSearched = ZoneVisibility.ofCaller(context).and(scope::allows);
    search(groupHandlers.current(), isSearched);
    if (ForwardedCallInterceptor.group().isPresent()) {
      return reply.build();
    }
    for (int group : context.clusterSettings().groups().keySet()) {
      var handlers = groupHandlers.find(group);
      if (handlers.isPresent()) {
        search(handlers.get(), isSearched);
      } else if (wantsMore()) {
        context
            .remoteGroups()
            .call(group, admin -> admin.search(request))
            .getHitsList()
            .forEach(this::add);
      }
    }
    return reply.build();
  }

  private void search(GroupHandlers handlers, Predicate<ZoneId> isSearched)
      throws InterruptedException {
    for (var zones = handlers.index().all(); zones.hasNext() && wantsMore(); ) {
      var id = zones.next();
      try (var zone =
          isSearched.test(id) ? handlers.group().store().lease(id).orElse(null) : null) {
        if (zone != null && request.getPlace() == Place.TIMED) {
          searchTimed(zone.get(), handlers.group().store().hasher());
        } else if (zone != null && mayMatch(zone.get())) {
          search(id.toString(), new AnnotatedRRsets(zone.get(), handlers.group().state()));
        }
      }
    }
  }

  /// Comments are notes, which most zones do not have.
  private boolean mayMatch(ZoneVersion zone) {
    return request.getPlace() != Place.COMMENT || !zone.notes().byOwner().isEmpty();
  }

  private void searchTimed(ZoneVersion zone, NameHash hasher) {
    for (var records : TimedRecords.in(zone, hasher)) {
      var part =
          NotedRRset.newBuilder()
              .setOwner(records.owner().toString())
              .setType(RecordTypes.name(records.type()))
              .setTtlSeconds(records.data().ttlSeconds());
      boolean byName = matches(part.getOwner());
      records.data().records().stream()
          .map(rdata -> RdataText.of(records.type(), rdata))
          .filter(text -> byName || matchesData(part.getType(), text))
          .forEach(part::addRecords);
      if (part.getRecordsCount() > 0) {
        add(
            SearchReply.Hit.newBuilder()
                .setOrigin(zone.id().toString())
                .setRrset(part)
                .setTimedChange(records.changeId())
                .setDueMillis(records.dueMillis())
                .build());
      }
    }
  }

  private void search(String origin, AnnotatedRRsets rrsets) throws InterruptedException {
    if (searchesIn(Place.ZONE) && matches(origin)) {
      add(SearchReply.Hit.newBuilder().setOrigin(origin).build());
    }
    if (request.getPlace() != Place.ZONE) {
      rrsets.forEach(rrset -> {
        var part = matchingPart(rrset);
        if (part.getRecordsCount() + part.getDisabledCount() + part.getCommentsCount() > 0) {
          add(SearchReply.Hit.newBuilder().setOrigin(origin).setRrset(part).build());
        }
        return wantsMore();
      });
    }
  }

  private NotedRRset.Builder matchingPart(NotedRRset rrset) {
    boolean byName = matches(rrset.getOwner());
    var part = rrset.toBuilder().clearRecords().clearDisabled().clearComments();
    if (searchesIn(Place.RECORD)) {
      rrset.getRecordsList().stream()
          .filter(text -> byName || matchesData(rrset.getType(), text))
          .forEach(part::addRecords);
      rrset.getDisabledList().stream()
          .filter(text -> byName || matchesData(rrset.getType(), text))
          .forEach(part::addDisabled);
    }
    if (searchesIn(Place.COMMENT)) {
      rrset.getCommentsList().stream()
          .filter(each -> byName || matches(each.getContent()))
          .forEach(part::addComments);
    }
    return part;
  }

  /// Also matches the form in which PowerDNS stores record data: names have no trailing dot, and
  /// the priority of MX and SRV records is stored separately.
  private boolean matchesData(String type, String text) {
    return matches(text)
        || switch (type) {
          case "MX", "SRV" -> matches(text.substring(text.indexOf(' ') + 1));
          case "SOA", "RP", "MINFO" -> matches(text.replace(". ", " "));
          default -> false;
        };
  }

  private boolean searchesIn(Place place) {
    return request.getPlace() == Place.ANYWHERE || request.getPlace() == place;
  }

  private void add(SearchReply.Hit hit) {
    if (wantsMore()) {
      reply.addHits(hit);
      bytes += hit.getSerializedSize();
    }
    if (bytes > REPLY_BYTES_MAX) {
      throw Arguments.invalid(
          "the search results exceed 3 MiB; narrow the pattern or lower the limit");
    }
  }

  private boolean wantsMore() {
    return reply.getHitsCount() < limit && !Context.current().isCancelled();
  }

  /// Matches a text against the wildcard pattern, backtracking only to the most recent `*`. A
  /// regular expression with many wildcards could take exponential time.
  private boolean matches(String whole) {
    var text = normalize(whole);
    int at = 0;
    int star = -1;
    int behindStar = 0;
    for (int i = 0; i < text.length(); ) {
      int wanted = at < pattern.length() ? pattern.charAt(at) : -1;
      if (wanted == '*') {
        star = at++;
        behindStar = i;
      } else if (wanted == '?' || wanted == text.charAt(i)) {
        at++;
        i++;
      } else if (star >= 0) {
        at = star + 1;
        i = ++behindStar;
      } else {
        return false;
      }
    }
    return pattern.substring(at).replace("*", "").isEmpty();
  }

  private static String normalize(String text) {
    return (text.endsWith(".") ? text.substring(0, text.length() - 1) : text)
        .toLowerCase(Locale.ROOT);
  }
}
