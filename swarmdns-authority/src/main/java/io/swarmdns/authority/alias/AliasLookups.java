package io.swarmdns.authority.alias;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.swarmdns.authority.client.StubResolver;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// Looks up one name for ALIAS records: in this node's zones, at another node, or at a resolver. A
/// lookup sees the zones that a client without query grants sees in the view of the ALIAS record,
/// and the record's own zone. Blocks.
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

  /// Returns the name as the records of a zone see it.
  AliasTarget seenFrom(ZoneId zone, DomainName name) {
    return new AliasTarget(name, zone.view(), Optional.of(zone).filter(this::isPrivate));
  }

  AliasStep anywhere(AliasTarget target) {
    return inCluster(target).step().or(() -> atResolver(target).step()).orElseThrow();
  }

  Result inCluster(AliasTarget target) {
    var result =
        visibleZone(target)
            .map(zone -> inZone(zone, target))
            .orElse(new Result(Optional.empty(), JobScheduler.NEVER));
    if (result.step().filter(AliasLookups::hasData).isPresent()) {
      return result;
    }
    // A resolver must not be queried instead, because it may have a grant for the private zone.
    return skippedZone(target)
        .map(zone -> new Result(Optional.of(new AliasStep.Hidden(zone)), result.refresh()))
        .orElse(result);
  }

  /// Looks up a name only if this node holds its zone.
  Optional<AliasStep> inHeldZone(AliasTarget target) {
    boolean isHeld = visibleZone(target).flatMap(context::heldGroup).isPresent();
    return isHeld ? inCluster(target).step() : Optional.empty();
  }

  private static boolean hasData(AliasStep step) {
    return step instanceof AliasStep.Redirect
        || (step instanceof AliasStep.Found found
            && !(found.addresses().isEmpty() && found.plans().isEmpty()));
  }

  boolean isPrivate(ZoneId zone) {
    return context.cluster().isPrivate(zone) || served.isPrivate(zone);
  }

  private boolean exists(ZoneId zone) {
    return context.locator().groupOf(zone).isPresent();
  }

  private boolean isHidden(ZoneId zone, AliasTarget target) {
    return isPrivate(zone) && !target.privateZone().equals(Optional.of(zone));
  }

  Optional<ZoneId> visibleZone(AliasTarget target) {
    return ViewSettings.views(context.cluster())
        .closest(target.view(), target.name(), zone -> exists(zone) && !isHidden(zone, target));
  }

  /// Returns the private zone that would answer a client with a query grant.
  private Optional<ZoneId> skippedZone(AliasTarget target) {
    return ViewSettings.views(context.cluster())
        .closest(target.view(), target.name(), this::exists)
        .filter(zone -> isHidden(zone, target));
  }

  private Result inZone(ZoneId id, AliasTarget target) {
    if (served.restrictedZones().contains(id)) {
      var refusal = new AliasStep.Failed("zone " + id + " does not answer ordinary queries");
      return new Result(Optional.of(refusal), Duration.ofSeconds(RETRY_SECONDS));
    }
    var lease = context.heldGroup(id).flatMap(group -> group.store().lease(id));
    try (var zone = lease.orElse(null)) {
      if (zone != null) {
        // The zone may have become private since it was selected.
        var step =
            zone.get().isPrivate() && isHidden(id, target)
                ? Optional.<AliasStep>of(new AliasStep.Hidden(id))
                : new ZoneTargetLookup(zone.get(), served.hasher()).find(target.name());
        return new Result(step, JobScheduler.NEVER);
      }
    }
    var nodes = holders.apply(context.locator().groupOf(id).orElse(0));
    return new Result(AliasTargetService.call(nodes, id, target.name()), OTHER_GROUP_POLL);
  }

  Result atResolver(AliasTarget target) {
    var addresses = new HashSet<ByteString>();
    var cnames = new HashSet<DomainName>();
    var errors = new TreeMap<Integer, String>();
    int seconds = REFRESH_SECONDS_MAX;
    int ttl = AliasStep.NO_TTL;
    for (int type : ZoneTargetLookup.ADDRESS_TYPES) {
      try {
        var answer = resolver.query(target.name(), type).orElse(null);
        if (answer == null && addresses.isEmpty()) {
          return new Result(
              Optional.of(new AliasStep.Failed(target.name() + " does not exist (NXDOMAIN)", true)),
              Duration.ofSeconds(RETRY_SECONDS));
        }
        if (answer == null) {
          continue; // RFC 4074 §4.2: some servers deny the name instead of its AAAA records.
        }
        answer.records().forEach(rdata -> addresses.add(ByteString.copyFrom(rdata)));
        cnames.addAll(answer.cnames());
        ttl =
            answer.records().isEmpty()
                ? ttl
                : Math.min(ttl, Math.max(answer.ttlSeconds(), REFRESH_SECONDS_MIN));
        seconds = Math.min(seconds, answer.ttlSeconds());
      } catch (TransferFailed e) {
        errors.put(type, e.reason());
        seconds = Math.min(seconds, RETRY_SECONDS);
      }
    }
    return new Result(
        Optional.of(screen(target, new AliasStep.Found(addresses, List.of(), errors, cnames, ttl))),
        Duration.ofSeconds(Math.max(seconds, REFRESH_SECONDS_MIN)));
  }

  /// Rejects an answer that the resolver may have got from a private zone or from another view.
  private AliasStep screen(AliasTarget target, AliasStep.Found found) {
    var chain = Stream.concat(Stream.of(target), found.cnames().stream().map(target::withName));
    for (var each : chain.toList()) {
      var skipped = skippedZone(each);
      if (skipped.isPresent()) {
        return new AliasStep.Hidden(skipped.get());
      }
      var foreign = zoneOfOtherView(each);
      if (foreign.isPresent() && !found.addresses().stream().allMatch(AliasChain::isPublic)) {
        return new AliasStep.Failed(
            "the resolver's addresses are not public, and may come from zone " + foreign.get());
      }
    }
    return found;
  }

  /// Returns a zone of another view that is closer to the name than any zone that the target sees.
  private Optional<ZoneId> zoneOfOtherView(AliasTarget target) {
    var visible = visibleZone(target).map(ZoneId::origin);
    var views = context.cluster().views();
    return target
        .name()
        .upwards()
        .takeWhile(origin -> !visible.equals(Optional.of(origin)))
        .flatMap(origin -> views.stream().map(view -> new ZoneId(origin, view.getName())))
        .filter(this::exists)
        .findFirst();
  }
}
