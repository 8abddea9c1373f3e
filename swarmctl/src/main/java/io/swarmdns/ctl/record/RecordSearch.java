package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.SearchReply;
import io.swarmdns.proto.SearchRequest;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.text.AddressText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Searches zones and their subzones for an address or other text. Not thread-safe.
final class RecordSearch {
  /// The nodes' limit on the RRsets in one reply.
  private static final int HITS_MAX = 10_000;

  private final CommandSession session;
  private final List<String> zones;
  private boolean isTruncated;

  /// @param zones empty for all zones
  RecordSearch(CommandSession session, List<String> zones) {
    this.session = session;
    this.zones = zones;
  }

  /// Returns the matching parts of RRsets. An RRset may have no parts left.
  List<SearchReply.Hit> find(String typed, SearchRequest.Place place) throws InterruptedException {
    var address = ReverseNames.address(typed);
    if (address.isEmpty()) {
      return request("*" + NameInput.searchText(typed).replaceFirst("\\.$", "") + "*", place);
    }
    String text = AddressText.of(address.get());
    // Wildcards cannot exclude longer addresses: *192.0.2.1* also matches 192.0.2.10.
    String boundary =
        text.contains(":")
            ? "(?<!\\w)(?<!\\b\\p{XDigit}{1,4}:)%s(?![\\w:])"
            : "(?<![\\d.])%s(?!\\d)";
    var whole = Pattern.compile(boundary.formatted(Pattern.quote(text)), Pattern.CASE_INSENSITIVE);
    return Stream.concat(
            request("*" + text + "*", place).stream().map(hit -> narrow(hit, whole.asPredicate())),
            request(ReverseNames.of(address.get()), place).stream())
        .toList();
  }

  /// Returns the matching records of timed changes, with one hit for each record.
  List<SearchReply.Hit> findTimed(String typed) throws InterruptedException {
    var found = new ArrayList<SearchReply.Hit>();
    for (var hit : find(typed, SearchRequest.Place.TIMED)) {
      for (var data : hit.getRrset().getRecordsList()) {
        found.add(
            hit.toBuilder()
                .setRrset(hit.getRrset().toBuilder().clearRecords().addRecords(data))
                .build());
      }
    }
    return found;
  }

  void requireComplete() {
    if (isTruncated) {
      throw CommandFailure.failed(
          "the list is incomplete, because the search stopped after %,d RRsets; specify a zone"
              .formatted(HITS_MAX));
    }
  }

  private static SearchReply.Hit narrow(SearchReply.Hit hit, Predicate<String> matches) {
    var all = hit.getRrset();
    var part = all.toBuilder().clearRecords().clearDisabled().clearComments();
    all.getRecordsList().stream().filter(matches).forEach(part::addRecords);
    all.getDisabledList().stream().filter(matches).forEach(part::addDisabled);
    all.getCommentsList().stream()
        .filter(each -> matches.test(each.getContent()))
        .forEach(part::addComments);
    return hit.toBuilder().setRrset(part).build();
  }

  private List<SearchReply.Hit> request(String pattern, SearchRequest.Place place)
      throws InterruptedException {
    var request =
        SearchRequest.newBuilder()
            .setPattern(pattern)
            .setPlace(place)
            .setLimit(HITS_MAX)
            .addAllZones(zones);
    var hits = session.cluster().call(admin -> admin.search(request.build())).getHitsList();
    isTruncated |= hits.size() == HITS_MAX;
    return hits;
  }
}
