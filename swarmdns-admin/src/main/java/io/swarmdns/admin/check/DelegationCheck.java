package io.swarmdns.admin.check;

import io.swarmdns.admin.finding.FindingList;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.client.DelegationClient.Delegation;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.proto.ZoneFinding.Severity;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares a zone with its delegation in the parent zone, and queries the name servers of the zone
/// and of its children. The caller holds a lease on the zone. Blocks.
record DelegationCheck(
    AdminContext context, ZoneVersion zone, OutsideQueries queries, FindingList findings) {
  private static final int CHILD_SERVERS_MAX = 1_000;
  private static final int ADDRESSES_MAX = 8;
  private static final int PARENT_SERVERS_MAX = 3;
  private static final String AT_PARENT =
      "correct the delegation at the registrar or in the parent zone";

  /// Runs the checks of the parent beside the others, so that one silent server does not use up the
  /// time.
  void run() {
    var checks = new ArrayList<Runnable>();
    checks.add(this::checkParent);
    var records = new Dependencies(zone, context.state().hasher());
    records.forEach(record -> {
      boolean isServer = record.type() == RrType.NS && !records.isOccluded(record.owner());
      if (isServer && checks.size() <= CHILD_SERVERS_MAX) {
        checks.add(() -> checkServer(record.owner(), record.target()));
      }
    });
    if (checks.size() > CHILD_SERVERS_MAX) {
      apex(FindingList.LAME)
          .unknown("only the first " + CHILD_SERVERS_MAX + " NS records were checked");
    }
    OutsideQueries.inParallel(checks, Runnable::run);
  }

  private FindingList.Subject apex(String code) {
    return findings.about(code, zone.origin(), RrType.NS);
  }

  private Stream<byte[]> records(ZoneVersion version, DomainName owner, List<Integer> types) {
    var lookup = new ZoneTargetLookup(version, context.state().hasher());
    return types.stream()
        .filter(_ -> owner.isAtOrBelow(version.origin()))
        .flatMap(type -> lookup.records(owner, type).stream());
  }

  private static Set<DomainName> names(Stream<byte[]> records) {
    return records
        .map(rdata -> DomainName.ofWire(rdata, 0, rdata.length))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Set<InetAddress> addresses(ZoneVersion version, DomainName host) throws IOException {
    return OutsideQueries.addresses(records(version, host, AliasFamilies.TYPES));
  }

  private void checkParent() {
    try {
      for (var above : zone.origin().upwards().skip(1).toList()) {
        var servers =
            names(
                queries
                    .resolve(above, RrType.NS)
                    .filter(answer -> answer.cnames().isEmpty())
                    .stream()
                    .flatMap(answer -> answer.records().stream()));
        if (!servers.isEmpty()) {
          compare(above, delegation(above, servers));
          return;
        }
      }
    } catch (IOException e) {
      apex("parent").unknown("the delegation was not checked: " + e.getMessage());
    }
  }

  private Delegation delegation(DomainName parent, Set<DomainName> servers) throws IOException {
    var failure = "the parent zone's name servers have no addresses";
    for (var server : servers.stream().limit(PARENT_SERVERS_MAX).toList()) {
      for (var address : queries.host(server).addresses().stream().limit(2).toList()) {
        try {
          var found = queries.delegation(address, zone.origin());
          return found.isReferral() || found.servers().isEmpty() ? found : stored(parent);
        } catch (IOException | TransferFailed e) {
          failure = server + ": " + reason(e);
        }
      }
    }
    throw new IOException(failure);
  }

  /// A server that has both zones answers from the child, so only the parent's records show the
  /// delegation.
  private Delegation stored(DomainName parent) throws IOException {
    try (var held =
        context
            .state()
            .leaseInAnyGroup(ZoneId.of(parent))
            .orElseThrow(
                () -> new IOException("the server has both zones, so it sends no referral"))) {
      var servers = names(records(held.get(), zone.origin(), List.of(RrType.NS)));
      var glue = new HashMap<DomainName, Set<InetAddress>>();
      for (var server : servers) {
        glue.put(server, addresses(held.get(), server));
      }
      return new Delegation(/* isReferral= */ true, servers, glue);
    }
  }

  private void compare(DomainName parent, Delegation delegation) throws IOException {
    var ours = names(records(zone, zone.origin(), List.of(RrType.NS)));
    var theirs = delegation.servers();
    if (theirs.isEmpty()) {
      apex("not-delegated")
          .error(
              "the parent zone " + parent + " does not delegate the zone",
              "add the name servers at the registrar or in the parent zone");
    } else if (!theirs.equals(ours)) {
      apex("ns-mismatch")
          .add(
              Collections.disjoint(ours, theirs) ? Severity.ERROR : Severity.WARNING,
              "the parent zone lists the name servers %s, but the zone lists %s"
                  .formatted(theirs, ours),
              AT_PARENT);
    }
    var checks = new ArrayList<Runnable>();
    for (var server : theirs) {
      var glue = delegation.glue().getOrDefault(server, Set.of());
      var own = addresses(zone, server);
      if (server.isAtOrBelow(zone.origin()) && glue.isEmpty()) {
        apex("missing-glue").error("the parent zone has no glue for " + server, AT_PARENT);
      } else if (server.isAtOrBelow(zone.origin()) && !glue.equals(own)) {
        apex("glue-mismatch")
            .add(
                own.containsAll(glue) ? Severity.WARNING : Severity.ERROR,
                "the parent's glue for %s is %s, but the zone has %s"
                    .formatted(
                        server,
                        glue.stream().map(queries::text).toList(),
                        own.stream().map(queries::text).toList()),
                AT_PARENT);
      }
      glue.stream()
          .filter(address -> !own.contains(address))
          .limit(ADDRESSES_MAX)
          .forEach(address -> checks.add(() -> checkSoa(zone.origin(), server, address)));
      if (!ours.contains(server)) {
        checks.add(() -> checkServer(zone.origin(), server));
      }
    }
    OutsideQueries.inParallel(checks, Runnable::run);
  }

  private void checkServer(DomainName delegated, DomainName server) {
    var subject = findings.about(FindingList.LAME, delegated, RrType.NS);
    try {
      var addresses = addresses(zone, server);
      if (addresses.isEmpty()) {
        var host = queries.host(server);
        addresses = host.addresses();
        if (addresses.isEmpty()) {
          subject.error(
              "name server "
                  + server
                  + (host.exists() ? " has no address" : " does not exist (NXDOMAIN)"),
              "correct or remove its NS record");
        } else if (host.isCname()) {
          subject.error(
              "name server " + server + " is a CNAME",
              "use the canonical name; see RFC 2181 §10.3");
        }
      }
      addresses.stream()
          .limit(ADDRESSES_MAX)
          .forEach(address -> checkSoa(delegated, server, address));
    } catch (IOException e) {
      subject.unknown("name server " + server + " was not checked: " + e.getMessage());
    }
  }

  private void checkSoa(DomainName delegated, DomainName server, InetAddress address) {
    var subject = findings.about(FindingList.LAME, delegated, RrType.NS);
    var name = "name server %s (%s)".formatted(server, queries.text(address));
    try {
      int serial = queries.serial(address, delegated);
      if (delegated.equals(zone.origin()) && !isRecent(serial)) {
        apex("serial-mismatch")
            .warning(
                "%s has serial %s instead of %s"
                    .formatted(
                        name,
                        Integer.toUnsignedString(serial),
                        Integer.toUnsignedString(zone.serial())),
                "check that server's zone transfers");
      }
    } catch (TransferFailed e) {
      subject.error(
          name + " does not serve the zone: " + e.reason(),
          "add the zone to that server, or remove the server from the NS records");
    } catch (IOException e) {
      subject.unknown(name + " was not checked: " + reason(e));
    }
  }

  /// Whether the zone has had this serial within the last minute, so that a transfer may still be
  /// running.
  private boolean isRecent(int serial) {
    long sinceMillis = context.clock().millis() - Duration.ofMinutes(1).toMillis();
    var history =
        context
            .groups()
            .apply(context.locator().groupOf(zone.id()).orElse(0))
            .flatMap(group -> group.state().history(zone.id()))
            .orElse(List.of());
    return serial == zone.serial()
        || history.stream()
            .takeWhile(step -> step.getTimeMillis() > sinceMillis)
            .anyMatch(step ->
                step.getAfter().getSerial() == serial
                    || (step.hasBefore() && step.getBefore().getSerial() == serial));
  }

  private static String reason(Exception failure) {
    return failure instanceof SocketTimeoutException
        ? "the query timed out"
        : String.valueOf(failure.getMessage());
  }
}
