package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.client.RRsetClient.Result;
import io.swarmdns.zone.name.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of a DS lookup. Both lists are empty if there is no source for the DS records.
///
/// @param answers the DS RRset according to each source
/// @param failures the reason for each source that gave no usable answer
/// @param lag present if some servers of a parent in this cluster lack its current DS RRset
public record DsLookup(List<Result> answers, List<String> failures, Optional<Lag> lag) {
  /// @param servers the names of nodes, and the addresses of secondary servers
  public record Lag(ZoneId parent, Result committed, List<String> servers) {
    public String text() {
      return "the current DS records of the parent zone %s are not known to have reached %s"
          .formatted(parent, String.join(", ", servers));
    }
  }

  static DsLookup failed(String reason) {
    return new DsLookup(List.of(), List.of(reason), Optional.empty());
  }

  /// Returns the DS RRset with the longest of its TTLs, if all sources have answered and agree.
  public Optional<Result> agreed() {
    boolean areSame =
        answers.stream()
            .allMatch(each -> DnskeyCheck.isSame(each.records(), answers.getFirst().records()));
    return failures.isEmpty() && lag.isEmpty() && areSame
        ? answers.stream().max(Comparator.comparingInt(Result::ttlSeconds))
        : Optional.empty();
  }

  /// Returns the failures and the lagging servers as warnings for an operator.
  public List<String> warnings() {
    return Stream.concat(
            failures.stream().map(each -> "could not check the parent zone's DS records: " + each),
            lag.map(Lag::text).stream())
        .toList();
  }
}
