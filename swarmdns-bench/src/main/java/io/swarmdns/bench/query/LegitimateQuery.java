package io.swarmdns.bench.query;

import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.load.BenchZone;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A query of a [LegitimateClient], with the kind of response that it must get.
public record LegitimateQuery(Kind kind, String name) {
  /// The kinds of response, which rate limits count in different accounts.
  public enum Kind {
    /// The address of an existing name.
    NAME,
    /// An address that is synthesized from a wildcard.
    WILDCARD,
    REFERRAL,
    /// NODATA for an existing name.
    MISSING_TYPE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /// Returns `count` queries of each kind, with the kinds in turn. Queries with different numbers
  /// or kinds share no host, wildcard or delegation, as long as the numbers are below half of the
  /// zone's hosts.
  ///
  /// @param first the number of the first query of each kind
  public static List<LegitimateQuery> sequence(
      BenchZone zone, List<Kind> kinds, int first, int count) {
    var queries = new ArrayList<LegitimateQuery>();
    for (int number = first; number < first + count; number++) {
      for (Kind kind : kinds) {
        String owner =
            switch (kind) {
              case NAME -> "h" + number;
              case WILDCARD -> "www.w" + number;
              case REFERRAL -> "www.d" + number;
              case MISSING_TYPE -> "h" + (zone.hosts() - 1 - number);
            };
        queries.add(new LegitimateQuery(kind, owner + "." + zone.origin()));
      }
    }
    return queries;
  }

  byte[] message() {
    return new BenchQuery(name, kind == Kind.MISSING_TYPE ? Type.SRV : Type.A).message();
  }

  boolean isAnsweredBy(Message response) {
    if (response.getRcode() != Rcode.NOERROR) {
      return false;
    }
    boolean hasAnswer = !response.getSection(Section.ANSWER).isEmpty();
    boolean isAuthoritative = response.getHeader().getFlag(Flags.AA);
    return switch (kind) {
      case NAME, WILDCARD -> hasAnswer;
      case REFERRAL -> !isAuthoritative && hasAuthority(response, Type.NS);
      case MISSING_TYPE -> !hasAnswer && hasAuthority(response, Type.SOA);
    };
  }

  private static boolean hasAuthority(Message response, int type) {
    return response.getSection(Section.AUTHORITY).stream().anyMatch(each -> each.getType() == type);
  }
}
