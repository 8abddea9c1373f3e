package io.swarmdns.zone.check;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.Soa;

/// Checks the records that are required at the zone apex, and the SOA and NSEC3 parameters.
final class ApexChecks {

  /// RFC 2308 §5: caching negative answers for more than a day has been found to cause problems.
  private static final long NEGATIVE_TTL_MAX_SECONDS = 86_400;

  /// The number of refresh retries that a secondary server should be able to make before the zone
  /// expires, as in named-checkzone.
  private static final int RETRIES = 10;

  /// The maximum NSEC3 iteration count, which RFC 5155 §10.3 sets for 2048-bit keys. Every NSEC3
  /// hash in a negative response is computed with the zone's iteration count, so with 65,535
  /// iterations a few queries per second could saturate the server.
  private static final int NSEC3_ITERATIONS_MAX = 500;

  private ApexChecks() {}

  static void errors(CheckedNode apex, Findings findings) {
    long soa = apex.rrset(RrType.SOA);
    if (soa == 0) {
      findings.error(
          apex.owner(),
          0,
          1,
          "the zone has no SOA record at its apex",
          "check $ORIGIN and the zone name");
    } else if (RRset.count(soa) > 1) {
      findings.error(
          apex.owner(),
          RrType.SOA,
          2,
          "the zone has more than one SOA record",
          "remove all but one");
    }
    if (apex.rrset(RrType.NS) == 0) {
      findings.error(
          apex.owner(),
          0,
          1,
          "the zone has no NS records at its apex",
          "add an NS record for each name server of the zone (RFC 1035 §5.2); an import can also"
              + " use the name servers of swarmctl zone defaults --ns NAME",
          true);
    }
    long parameters = apex.rrset(RrType.NSEC3PARAM);
    if (parameters != 0) {
      nsec3Errors(apex.owner(), parameters, findings);
    }
  }

  private static void nsec3Errors(DomainName owner, long parameters, Findings findings) {
    long record = RRset.records(parameters);
    for (int i = 1; i <= RRset.count(parameters); i++) {
      int iterations = Memory.getShort(record + 14);
      if (iterations > NSEC3_ITERATIONS_MAX) {
        findings.error(
            owner,
            RrType.NSEC3PARAM,
            i,
            "the NSEC3 iteration count "
                + iterations
                + " exceeds the limit of "
                + NSEC3_ITERATIONS_MAX,
            "sign the zone with 0 iterations; see RFC 9276 §3.1");
      }
      record += 12 + Memory.getShort(record + 10);
    }
  }

  static void soaWarnings(CheckedNode apex, Findings findings) {
    long soa = apex.rrset(RrType.SOA);
    if (soa != 0) {
      soa(apex.owner(), soa, findings);
    }
  }

  static void warnings(CheckedNode apex, boolean hasNsec3, Findings findings) {
    soaWarnings(apex, findings);
    long parameters = apex.rrset(RrType.NSEC3PARAM);
    if (parameters != 0) {
      nsec3(apex, parameters, hasNsec3, findings);
    }
  }

  private static void soa(DomainName owner, long soa, Findings findings) {
    long refresh = Soa.refreshSeconds(soa) & 0xffffffffL;
    long retry = Soa.retrySeconds(soa) & 0xffffffffL;
    long expire = Soa.expireSeconds(soa) & 0xffffffffL;
    long minimum = Soa.minimumSeconds(soa) & 0xffffffffL;
    if (expire < refresh + RETRIES * retry) {
      findings.warning(
          owner,
          RrType.SOA,
          "SOA expire " + expire + " is less than refresh + 10 * retry",
          "increase expire, or a short outage of the primary server"
              + " will make the zone expire on secondary servers");
    }
    if (retry > refresh) {
      findings.warning(
          owner,
          RrType.SOA,
          "SOA retry " + retry + " is greater than refresh " + refresh,
          "retry should be a fraction of refresh; see RFC 1912 §2.2");
    }
    if (minimum > NEGATIVE_TTL_MAX_SECONDS) {
      findings.warning(
          owner,
          RrType.SOA,
          "SOA minimum " + minimum + " lets resolvers cache negative answers for more than a day",
          "one to three hours is recommended; see RFC 2308 §5");
    }
  }

  private static void nsec3(
      CheckedNode apex, long parameters, boolean hasNsec3, Findings findings) {
    long rdata = RRset.records(parameters) + 12;
    int iterations = Memory.getShort(rdata + 2);
    if (iterations > 0) {
      findings.warning(
          apex.owner(),
          RrType.NSEC3PARAM,
          "the NSEC3 iteration count is "
              + iterations
              + ", so validators may treat the zone as unsigned",
          "sign the zone with 0 iterations; see RFC 9276 §3.1");
    }
    if (Memory.getByte(rdata) != 1 || Memory.getByte(rdata + 1) != 0) {
      findings.warning(
          apex.owner(),
          RrType.NSEC3PARAM,
          "the NSEC3PARAM record is ignored because it has an"
              + " unknown algorithm or non-zero flags",
          "use algorithm 1 and flags 0; see RFC 5155 §4.1");
    }
    if (!hasNsec3) {
      findings.warning(
          apex.owner(),
          RrType.NSEC3PARAM,
          "the zone has an NSEC3PARAM record but no NSEC3 records",
          "sign the zone");
    } else if (apex.rrset(RrType.NSEC) != 0) {
      findings.warning(
          apex.owner(),
          RrType.NSEC,
          "the zone has both NSEC and NSEC3 records; responses use the NSEC3 chain",
          "sign the zone with either NSEC or NSEC3");
    }
  }
}
