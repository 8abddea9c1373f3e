package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.SteeringPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The result of looking up one name in the chain that starts at the target of an ALIAS record.
public sealed interface AliasStep {
  /// Stands for a TTL that is unknown, and therefore limits nothing.
  int NO_TTL = Integer.MAX_VALUE;

  /// The limit for `ZoneSerial.aliases`. A list of this length stands for all ALIAS records of the
  /// zone.
  int LISTED_OWNERS_MAX = 8;

  /// A CNAME, DNAME or ALIAS record in the cluster leads to another name.
  ///
  /// @param hosts the plan of a steered CNAME record, whose default RRset is `target`
  record Redirect(DomainName target, Reach reach, int ttlSeconds, Optional<SteeringPlan> hosts)
      implements AliasStep {
    public Redirect(DomainName target, Reach reach) {
      this(target, reach, NO_TTL, Optional.empty());
    }
  }

  /// The end of the chain.
  ///
  /// @param addresses the RDATA of the A and AAAA records that are not steered
  /// @param plans the plans of the steered A and AAAA RRsets
  /// @param errors by record type, the reason why the addresses of that type are unknown
  /// @param cnames the CNAME targets that a resolver has followed
  record Found(
      Set<ByteString> addresses,
      List<SteeringPlan> plans,
      Map<Integer, String> errors,
      Set<DomainName> cnames,
      int ttlSeconds)
      implements AliasStep {

    public Found(Set<ByteString> addresses, List<SteeringPlan> plans) {
      this(addresses, plans, Map.of(), Set.of(), NO_TTL);
    }

    public Found withTtl(int seconds) {
      return new Found(addresses, plans, errors, cnames, seconds);
    }
  }

  /// The lookup has failed, so the ALIAS record keeps its last addresses.
  record Failed(String reason, boolean isNxdomain) implements AliasStep {
    public Failed(String reason) {
      this(reason, false);
    }
  }

  /// The name exists only in a private zone, so the ALIAS record must lose any addresses that it
  /// got while that zone was public.
  record Hidden(ZoneId zone) implements AliasStep {
    public String reason() {
      return "the target is in the private zone " + zone + ", so the record has no addresses";
    }
  }
}
