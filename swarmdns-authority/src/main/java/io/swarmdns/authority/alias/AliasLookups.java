package io.swarmdns.authority.alias;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.swarmdns.authority.client.StubResolver;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.ServedZones;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;

/// Looks up one name for ALIAS records: in this node's zones, at another node, or at a resolver.
/// Blocks.
///
/// @param holders returns channels to the other live nodes that hold a placement group
public record AliasLookups(
    JobContext context,
    ServedZones served,
    IntFunction<List<Channel>> holders,
    StubResolver resolver) {

  /// The lower bound protects the resolvers and the log from targets with a very low TTL.
  private static final int REFRESH_SECONDS_MIN = 5;

  private static final int REFRESH_SECONDS_MAX = 3600;
  private static final int RETRY_SECONDS = 10;

  /// This node is not notified of changes in the groups that it does not hold.
  private static final Duration OTHER_GROUP_POLL = Duration.ofSeconds(2);

  /// @param step empty if the name is in no zone of the cluster, or is delegated to other servers
  /// @param refresh the time after which the lookup must be repeated
  record Result(Optional<AliasStep> step, Duration refresh) {}

  Result inCluster(DomainName name) {
    var id = context.locator().zoneOf(name).orElse(null);
    if (id == null) {
      return new Result(Optional.empty(), JobScheduler.NEVER);
    }
    if (served.restrictedZones().contains(id)) {
      var refusal = new AliasStep.Failed("zone " + id + " does not answer ordinary queries");
      return new Result(Optional.of(refusal), Duration.ofSeconds(RETRY_SECONDS));
    }
    var lease = context.heldGroup(id).flatMap(group -> group.store().lease(id));
    try (var zone = lease.orElse(null)) {
      if (zone != null) {
        var step = new ZoneTargetLookup(zone.get(), served.hasher()).find(name);
        return new Result(step, JobScheduler.NEVER);
      }
    }
    var nodes = holders.apply(context.locator().groupOf(id).orElse(0));
    return new Result(AliasTargetService.call(nodes, id, name), OTHER_GROUP_POLL);
  }

  Result atResolver(DomainName name) {
    var addresses = new HashSet<ByteString>();
    var cnames = new HashSet<DomainName>();
    var errors = new TreeMap<Integer, String>();
    int seconds = REFRESH_SECONDS_MAX;
    for (int type : ZoneTargetLookup.ADDRESS_TYPES) {
      try {
        var answer = resolver.resolve(name, type);
        answer.records().forEach(rdata -> addresses.add(ByteString.copyFrom(rdata)));
        cnames.addAll(answer.cnames());
        seconds = Math.min(seconds, answer.ttlSeconds());
      } catch (TransferFailed e) {
        errors.put(type, e.reason());
        seconds = Math.min(seconds, RETRY_SECONDS);
      }
    }
    return new Result(
        Optional.of(new AliasStep.Found(addresses, List.of(), errors, cnames)),
        Duration.ofSeconds(Math.max(seconds, REFRESH_SECONDS_MIN)));
  }
}
