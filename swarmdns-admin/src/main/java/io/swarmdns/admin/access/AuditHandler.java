package io.swarmdns.admin.access;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.HistoryAccess;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.placement.GroupRoster;
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.cluster.audit.NewestEntries;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.AuditReply;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.AuditedZone;
import io.swarmdns.proto.Role;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Returns entries of the audit log. Each node keeps its own log of the changes that it has
/// applied. This handler merges the logs of all reachable nodes, so that a new node or a node with
/// tampered files cannot hide entries.
public record AuditHandler(AdminContext context, AuditReader reader) {
  private static final int LIMIT_DEFAULT = 100;
  private static final int LIMIT_MAX = 10_000;
  private static final int DELETIONS_MAX = 100_000;
  private static final Pattern ZONE_SETTING = Pattern.compile("(?:signing of )?zone (\\S+) ");

  /// Returns the merged entries of all nodes, or only the local entries if another node forwarded
  /// the call. Blocks.
  public AuditReply get(AuditRequest request) throws IOException {
    int limit = Arguments.pageSize(request.getLimit(), LIMIT_DEFAULT, LIMIT_MAX);
    var merged = new NewestEntries(limit + 1);
    reader
        .newest(limit + 1, nowMillis(), filter(request).and(visible()).and(withoutHiddenZones()))
        .forEach(merged::add);
    boolean more = false;
    var unread = groupsHeldElsewhere();
    for (var reply : context.remoteGroups().callPeers(admin -> admin.getAudit(request))) {
      reply.getEntriesList().forEach(merged::add);
      more |= reply.getMore();
      unread.retainAll(reply.getUnreachableGroupsList());
    }
    var newest = merged.list();
    return AuditReply.newBuilder()
        .addAllEntries(newest.stream().limit(limit).toList())
        .addAllUnreachableGroups(unread)
        .setMore(more || newest.size() > limit)
        .build();
  }

  /// Returns the placement groups whose entries this node does not record.
  private Set<Integer> groupsHeldElsewhere() {
    var settings = context.clusterSettings();
    var groups = new TreeSet<>(settings.groups().keySet());
    groups.removeIf(group -> {
      var own = GroupRoster.of(settings, group).nodes().get(context.node());
      return own != null && own.getRole() != Role.WITNESS;
    });
    return groups;
  }

  private long nowMillis() {
    return context.clock().notBehind().millis();
  }

  private static long earliestMillis(AuditEntry deletion) {
    return deletion.getEarliestMillis() != 0
        ? deletion.getEarliestMillis()
        : Math.min(deletion.getTimeMillis(), NewestEntries.orderMillis(deletion));
  }

  /// Excludes the entries that are only about hidden zones, so that they do not count towards the
  /// limit. The hidden parts of other entries are removed from every reply.
  private Predicate<AuditEntry> withoutHiddenZones() {
    var visibility = ZoneVisibility.ofCaller(context);
    return entry ->
        visibility.scope().all()
            || entry.getZonesList().stream()
                .anyMatch(zone -> visibility.test(ZoneId.parse(zone.getOrigin())))
            || !entry.getSettingsList().stream().allMatch(visibility::mentionsHiddenZone);
  }

  /// Excludes the entries about zones that were deleted before the caller's zone-scoped credential
  /// was created.
  private Predicate<AuditEntry> visible() throws IOException {
    var access = HistoryAccess.ofCaller(context.clusterSettings());
    if (access.equals(HistoryAccess.ALL)) {
      return _ -> true;
    }
    Predicate<AuditEntry> isHiddenDeletion =
        entry ->
            earliestMillis(entry) <= access.createdMillis()
                && entry.getZonesList().stream().anyMatch(AuditedZone::getDeleted);
    var deletedMillis = new HashMap<String, Long>();
    for (var entry : reader.newest(DELETIONS_MAX, nowMillis(), isHiddenDeletion)) {
      entry.getZonesList().stream()
          .filter(AuditedZone::getDeleted)
          .forEach(zone ->
              deletedMillis.merge(zone.getOrigin(), NewestEntries.orderMillis(entry), Math::max));
    }
    return entry ->
        zones(entry)
            .noneMatch(
                zone -> NewestEntries.orderMillis(entry) <= deletedMillis.getOrDefault(zone, -1L));
  }

  private static Predicate<AuditEntry> filter(AuditRequest request) {
    long until = request.getUntilMillis() == 0 ? Long.MAX_VALUE : request.getUntilMillis();
    Predicate<AuditEntry> zoneFilter =
        request.getOrigin().isEmpty() ? _ -> true : concerns(Arguments.zone(request.getOrigin()));
    return entry ->
        entry.getTimeMillis() >= request.getFromMillis()
            && entry.getTimeMillis() < until
            && (request.getAuthor().isEmpty() || hasAuthor(entry, request.getAuthor()))
            && (!request.hasAfter() || NewestEntries.ORDER.compare(entry, request.getAfter()) < 0)
            && zoneFilter.test(entry);
  }

  /// The grants of enclosing zones also match a private zone, which may have been public earlier.
  private static Predicate<AuditEntry> concerns(ZoneId zone) {
    var id = zone.toString();
    var enclosing = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    zone.origin().upwards().forEach(name -> enclosing.add(zone.withOrigin(name).toString()));
    return entry ->
        zones(entry).anyMatch(id::equalsIgnoreCase)
            || entry.getZoneTreesList().stream()
                .anyMatch(tree -> enclosing.contains(tree.getOrigin()));
  }

  /// Returns the names of the zones that an entry refers to.
  private static Stream<String> zones(AuditEntry entry) {
    if (entry.getSettingZonesCount() > 0) {
      return entry.getSettingZonesList().stream().map(AuditEntry.Owner::getOrigin);
    }
    // Earlier releases named the owner of a setting only in the sentence.
    return Stream.concat(
        entry.getZonesList().stream().map(AuditedZone::getOrigin),
        entry.getSettingsList().stream()
            .map(ZONE_SETTING::matcher)
            .filter(Matcher::lookingAt)
            .map(match -> match.group(1)));
  }

  /// A dynamic update also matches the name of its TSIG key.
  static boolean hasAuthor(AuditEntry entry, String name) {
    var author = entry.getAuthor();
    var suffix = " with key " + name.toLowerCase(Locale.ROOT) + (name.endsWith(".") ? "" : ".");
    return author.equals(name)
        || (author.startsWith("update from ") && author.toLowerCase(Locale.ROOT).endsWith(suffix));
  }
}
