package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.SteeringPlan;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The result of looking up one name in the chain that starts at the target of an ALIAS record.
public sealed interface AliasStep {
  /// A CNAME, DNAME or ALIAS record in the cluster leads to another name.
  record Redirect(DomainName target, Reach reach) implements AliasStep {}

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
      Set<DomainName> cnames)
      implements AliasStep {

    public Found(Set<ByteString> addresses, List<SteeringPlan> plans) {
      this(addresses, plans, Map.of(), Set.of());
    }
  }

  /// The lookup has failed, so the ALIAS record keeps its last addresses.
  record Failed(String reason) implements AliasStep {}

  /// The name exists only in a private zone, so the ALIAS record must lose any addresses that it
  /// got while that zone was public.
  record Hidden(ZoneId zone) implements AliasStep {
    public String reason() {
      return "the target is in the private zone " + zone + ", so the record has no addresses";
    }
  }
}
