package io.swarmdns.testkit.conformance;

import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.wire.WireMessage;
import io.swarmdns.testkit.wire.WireReply;
import io.swarmdns.testkit.zone.TestZone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Says whether an answer is as good as a peer's. Stateless.
final class AnswerComparison {
  /// What servers may differ in the length of an answer's names.
  private static final int COMPRESSION_SLACK_BYTES = 255;

  private AnswerComparison() {}

  /// A difference when the first reply equals none of the others.
  ///
  /// @param replies by server, the judged one first
  static Optional<Difference> compare(
      List<TestZone> family, TestQuery query, Map<String, WireReply> replies) {
    var each = replies.values().iterator();
    WireReply judged = each.next();
    NormalisedAnswer normal = normalise(query, judged);
    while (each.hasNext()) {
      WireReply peer = each.next();
      NormalisedAnswer other = normalise(query, peer);
      if (other.equals(normal)
          || differByGlueOfWildcards(family, normal, other)
          || differByTruncation(query, judged, peer)) {
        return Optional.empty();
      }
    }
    return Optional.of(new Difference(family, query, replies));
  }

  /// Whether two answers are equal but for addresses of name servers whose names do not exist:
  /// peers make them from wildcards below the cut, which are not this zone's to expand (RFC 1034
  /// §4.2.1).
  private static boolean differByGlueOfWildcards(
      List<TestZone> family, NormalisedAnswer one, NormalisedAnswer other) {
    if (one.additional().equals(other.additional())) {
      return false;
    }
    Set<String> names =
        family.stream()
            .flatMap(zone -> zone.records().stream())
            .map(record -> TestQuery.wireName(record.getName()))
            .collect(Collectors.toSet());
    return withGlueOf(names, one).equals(withGlueOf(names, other));
  }

  private static NormalisedAnswer withGlueOf(Set<String> names, NormalisedAnswer answer) {
    return answer.withAdditional(
        answer.additional().stream()
            .filter(record -> names.contains(record.owner()))
            .collect(Collectors.toSet()));
  }

  /// Whether one of two answers is truncated and the other came close to the limit: how tightly
  /// names are compressed is a server's own affair (RFC 1035 §4.1.4). The query is asked again over
  /// TCP, where the whole answers are compared.
  private static boolean differByTruncation(TestQuery query, WireReply one, WireReply other) {
    return one instanceof WireReply.Answered(WireMessage first)
        && other instanceof WireReply.Answered(WireMessage second)
        && first.is(WireMessage.TC) != second.is(WireMessage.TC)
        && (first.is(WireMessage.TC) ? second : first).lengthBytes()
            > Math.min(query.udpMaxBytes(), ServerKind.UDP_ANSWER_MAX_BYTES)
                - COMPRESSION_SLACK_BYTES;
  }

  /// What is compared of a reply.
  static NormalisedAnswer normalise(TestQuery query, WireReply reply) {
    return Normalisation.applyAll(query, NormalisedAnswer.of(reply));
  }
}
