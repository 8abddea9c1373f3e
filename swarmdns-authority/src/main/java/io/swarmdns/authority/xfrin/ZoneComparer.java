package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.TargetServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.zone.canonical.ZoneDiff;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.store.ZonemdRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/// Compares the content of a local zone with the same zone on another server. Equal serials prove
/// nothing, because PowerDNS changes its native zones without a new serial. Blocks; thread-safe.
public final class ZoneComparer {
  /// The comparison stops at this number of differing RRsets.
  public static final int CHANGES_MAX = 10_000;

  /// PowerDNS' ALIAS and LUA types. PowerDNS transfers these records unchanged, but answers queries
  /// with other records that it computes from them.
  private static final Set<Integer> COMPUTED_TYPES = Set.of(65_401, 65_402);

  /// The types that are queried even if the local name lacks them. Servers answer ANY queries
  /// incompletely (RFC 8482).
  private static final Set<Integer> COMMON_TYPES =
      Set.of(
          RrType.A,
          RrType.AAAA,
          RrType.CNAME,
          RrType.MX,
          RrType.TXT,
          RrType.SRV,
          RrType.HTTPS,
          RrType.CAA);

  /// The names below the apex that are queried even if the local zone lacks them.
  private static final List<String> COMMON_NAMES = List.of("www", "_dmarc");

  /// A label that only a wildcard matches. Some providers do not answer queries for `*` itself.
  private static final String UNUSED_LABEL = "swarmdns-wildcard-probe";

  private final DnsClient client;
  private final PrimaryProxies proxies;

  /// The result of a comparison.
  ///
  /// @param serial the other server's serial
  /// @param changes the changes that turn the other server's content into the local content
  /// @param axfrFailure the reason why the zone was compared by queries instead of by AXFR
  public record Result(int serial, List<RRsetChange> changes, Optional<String> axfrFailure) {}

  ZoneComparer(DnsClient client, PrimaryProxies proxies) {
    this.client = client;
    this.proxies = proxies;
  }

  /// Compares by AXFR.
  ///
  /// @param local the local version, on which the caller holds a lease
  public Result byAxfr(
      GroupContext group, ZoneVersion local, TargetServer server, BooleanSupplier isCancelled)
      throws TransferFailed, InterruptedException {
    var reached = proxies.querySoa(server, local.origin(), OptionalInt.empty());
    return new Comparison(group, local, reached.primary(), isCancelled).byAxfr();
  }

  /// Compares by AXFR or, if the transfer fails, by querying every local name and a few common
  /// ones. Queries cannot find other names that only the server has, and do not cover glue records.
  ///
  /// @param local the local version, on which the caller holds a lease
  public Result byAxfrOrQueries(
      GroupContext group, ZoneVersion local, TargetServer server, BooleanSupplier isCancelled)
      throws TransferFailed, InterruptedException {
    var reached = proxies.querySoa(server, local.origin(), OptionalInt.empty());
    try {
      return new Comparison(group, local, reached.primary(), isCancelled).byAxfr();
    } catch (TransferFailed e) {
      var comparison = new Comparison(group, local, reached.primary(), isCancelled);
      comparison.queryNames(_ -> true);
      comparison.queryMissingNames();
      return new Result(reached.answer().serial(), comparison.changes, Optional.of(e.reason()));
    }
  }

  /// Transfers a zone from the first server that supplies it, without storing it. The caller owns
  /// one reference to the result.
  public ZoneVersion fetch(GroupContext group, ZoneId zone, List<TargetServer> servers)
      throws TransferFailed, InterruptedException {
    var reasons = new ArrayList<String>();
    for (var server : servers) {
      try {
        return new XfrClient(group.store().hasher(), client)
            .axfr(proxies.querySoa(server, zone.origin(), OptionalInt.empty()).primary(), zone)
            .version();
      } catch (TransferFailed e) {
        reasons.add("the transfer of " + zone + " from " + server + " failed: " + e.reason());
      }
    }
    throw new TransferFailed(String.join("; ", reasons));
  }

  /// The state of one comparison.
  private final class Comparison {
    private final GroupContext group;
    private final ZoneVersion local;
    private final TargetServer server;
    private final BooleanSupplier isCancelled;
    private final boolean isSignedHere;
    private final List<RRsetChange> changes = new ArrayList<>();

    Comparison(
        GroupContext group, ZoneVersion local, TargetServer server, BooleanSupplier isCancelled) {
      this.group = group;
      this.local = local;
      this.server = server;
      this.isCancelled = isCancelled;
      isSignedHere = group.state().isSignedHere(local.id());
    }

    Result byAxfr() throws TransferFailed {
      var remote = new XfrClient(group.store().hasher(), client).axfr(server, local.id());
      int serial = remote.version().serial();
      try {
        ZoneDiff.each(remote.version(), local, this::add);
      } finally {
        remote.version().release();
      }
      if (changes.isEmpty()) {
        queryNames(
            node -> COMPUTED_TYPES.stream().anyMatch(type -> OwnerNode.rrset(node, type) != 0));
      }
      return new Result(serial, changes, Optional.empty());
    }

    /// Records a relevant change, and returns whether the comparison should continue. Two valid
    /// signatures of the same data can differ, so only the presence of signatures is compared.
    private boolean add(RRsetChange change) {
      boolean isIgnored =
          NoteKind.isNote(change.type())
              || Soa.isOfSerialAlone(change)
              || ZonemdRecords.isRecomputation(change, local.origin())
              || change.type() == RrType.RRSIG && change.before() != null && change.after() != null
              || isSignedHere && SigningPlan.isOurs(change, local.origin());
      if (!isIgnored) {
        changes.add(change);
      }
      return changes.size() < CHANGES_MAX;
    }

    void queryNames(LongPredicate isSelected) throws TransferFailed {
      var rrsets = new NodeRRsets(local.origin());
      var nodes = local.nodes();
      for (long node = nodes.next();
          node != 0 && changes.size() < CHANGES_MAX;
          node = nodes.next()) {
        if (isCancelled.getAsBoolean()) {
          throw new TransferFailed("the comparison was cancelled");
        }
        if (!OwnerNode.isOccluded(node)
            && !OwnerNode.has(node, OwnerNode.NSEC3_ONLY)
            && isSelected.test(node)) {
          rrsets.read(node);
          var owner = NodeNames.absolute(node, local.origin());
          var types = OwnerNode.has(node, OwnerNode.CUT) ? delegationTypes(owner) : types(rrsets);
          for (int type : types) {
            queryRRset(owner, type, rrsets);
          }
        }
      }
    }

    /// A server that also has the child zone answers the NS query from that zone.
    private Set<Integer> delegationTypes(DomainName child) throws TransferFailed {
      boolean hasChild = new RRsetClient(client).lookUp(server, child, RrType.SOA).isPresent();
      return hasChild ? Set.of(RrType.DS) : Set.of(RrType.NS, RrType.DS);
    }

    private void queryRRset(DomainName owner, int type, NodeRRsets rrsets) throws TransferFailed {
      var ours = rrsets.ofType(type);
      var theirs = new RRsetClient(client).lookUp(server, owner, type).orElse(null);
      if (ours != null && theirs != null && hasSourceRecord(rrsets) && isDerived(type)) {
        // The TTL of a derived RRset depends on the time of the lookup of its target.
        theirs = new RRsetData(ours.ttlSeconds(), theirs.records());
      }
      if (ours == null ? theirs != null : theirs == null || !ours.isSame(type, theirs)) {
        var _ = add(new RRsetChange(owner, type, theirs, ours));
      }
    }

    /// Finds the wildcard and the common names that only the server has.
    void queryMissingNames() throws TransferFailed {
      var origin = local.origin();
      if (origin.wireLength() + 1 + UNUSED_LABEL.length() > DomainName.LENGTH_MAX) {
        return;
      }
      var queries = new RRsetClient(client);
      for (int type : new TreeSet<>(COMMON_TYPES)) {
        var wildcard = queries.lookUp(server, child(UNUSED_LABEL), type).orElse(null);
        if (wildcard != null && isMissing("*")) {
          var _ = add(new RRsetChange(child("*"), type, wildcard, null));
        }
        for (var label : COMMON_NAMES.stream().filter(this::isMissing).toList()) {
          var theirs = queries.lookUp(server, child(label), type).orElse(null);
          if (theirs != null && (wildcard == null || !wildcard.isSame(type, theirs))) {
            var _ = add(new RRsetChange(child(label), type, theirs, null));
          }
        }
      }
    }

    private DomainName child(String label) {
      var origin = local.origin();
      return DomainName.parse(label + "." + (origin.equals(DomainName.ROOT) ? "" : origin));
    }

    private boolean isMissing(String label) {
      return new OwnerLookup(group.store().hasher()).find(local, child(label)) == 0;
    }
  }

  private static boolean hasSourceRecord(NodeRRsets rrsets) {
    return IntStream.range(0, rrsets.count()).map(rrsets::type).anyMatch(RrType::isPseudo);
  }

  private static boolean isDerived(int type) {
    return type == RrType.A || type == RrType.AAAA || type == RrType.CNAME;
  }

  private static Set<Integer> types(NodeRRsets rrsets) {
    var types = new TreeSet<>(COMMON_TYPES);
    for (int i = 0; i < rrsets.count(); i++) {
      types.add(rrsets.type(i));
    }
    // An online signer generates the DNSSEC records of each response.
    types.removeIf(type ->
        NoteKind.isNote(type)
            || RrType.isPseudo(type)
            || COMPUTED_TYPES.contains(type)
            || SigningPlan.isOurs(type, /* atApex= */ false));
    return types;
  }
}
