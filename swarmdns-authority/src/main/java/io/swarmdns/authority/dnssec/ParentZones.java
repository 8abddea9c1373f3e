package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.client.RRsetClient.Result;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.AssumedSettings;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.ParentSide;
import io.swarmdns.proto.ParentSide.LaggingServer;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Looks up a zone's DS records and delegation in its parent. The parent is either a zone of this
/// cluster or is queried at the servers that the operator has named; no other server is ever
/// queried.
public record ParentZones(ParentSides sides, Predicate<ZoneId> isPrivate) {
  public ParentZones(ParentSides sides) {
    this(sides, zone -> sides.locator().settings().get().isPrivate(zone));
  }

  /// Returns the lookups for a zone whose privacy the settings do not know yet.
  public ParentZones assuming(ZoneId zone, boolean isPrivateZone) {
    return new ParentZones(sides, id -> id.equals(zone) ? isPrivateZone : isPrivate.test(id));
  }

  private ZoneLocator locator() {
    return sides.locator();
  }

  private Settings settings() {
    return AssumedSettings.or(locator().settings().get());
  }

  /// A parent zone of this cluster, and its data at the name of a child zone.
  private record LocalParent(ZoneId zone, ParentSide side) {
    boolean delegates() {
      return side.getDelegates();
    }

    Result ds() {
      return ParentSides.result(side.getDs());
    }
  }

  /// Looks up the DS records of a zone, as far as they are committed. Blocks.
  ///
  /// @param servers the addresses of the parent's name servers, or of resolvers
  public DsLookup ds(ZoneId zone, List<String> servers) {
    try {
      var parent = enclosing(zone).map(id -> new LocalParent(id, sides.committed(id, zone)));
      return lookUp(zone, parent, servers);
    } catch (IllegalStateException e) {
      return DsLookup.failed(String.valueOf(e.getMessage()));
    }
  }

  /// Like [#ds], but also checks the holders and secondary servers of a parent in this cluster.
  public DsLookup publishedDs(ZoneId zone, List<String> servers) throws InterruptedException {
    var id = enclosing(zone);
    try {
      return id.isEmpty()
          ? lookUp(zone, Optional.empty(), servers)
          : lookUp(
              zone,
              Optional.of(new LocalParent(id.get(), sides.published(id.get(), zone))),
              servers);
    } catch (IllegalStateException e) {
      return DsLookup.failed(String.valueOf(e.getMessage()));
    }
  }

  /// Like [#publishedDs], but checks the servers only if the DS records are not the known ones. A
  /// server that fails later, with the new records, therefore delays nothing.
  public DsLookup changedDs(KnownDs known, List<String> servers) throws InterruptedException {
    var lookup = ds(known.id(), servers);
    boolean isChanged =
        lookup.answers().stream().anyMatch(answer -> known.differsFrom(answer.records()));
    return isChanged && enclosing(known.id()).isPresent()
        ? publishedDs(known.id(), servers)
        : lookup;
  }

  /// A signed parent in this cluster is authoritative, so the named servers may then fail: a policy
  /// that lists the servers of a top-level domain also applies to zones further down. An unsigned
  /// zone in this cluster may be only a private copy of the parent, so named servers override it,
  /// unless the delegation is managed.
  private DsLookup lookUp(ZoneId zone, Optional<LocalParent> enclosing, List<String> servers) {
    var local =
        enclosing
            .filter(parent -> parent.delegates() && !parent.side().getBelowCut())
            .filter(parent ->
                parent.side().getSigned()
                    || servers.isEmpty()
                    || new DelegationSettings(settings()).of(zone).isPresent());
    var answers = new ArrayList<>(local.map(LocalParent::ds).stream().toList());
    var failures = new ArrayList<String>();
    for (var server : servers) {
      try {
        answers.add(sides.servers().client().query(ServerAddress.parse(server), zone.origin()));
      } catch (TransferFailed e) {
        failures.add(String.valueOf(e.getMessage()));
      }
    }
    if (local.isEmpty()) {
      return new DsLookup(answers, failures, Optional.empty());
    }
    var lagging = local.get().side().getLaggingList();
    lagging.stream()
        .filter(LaggingServer::hasDs)
        .forEach(server -> answers.add(ParentSides.result(server.getDs())));
    var names = lagging.stream().map(LaggingServer::getServer).distinct().sorted().toList();
    var lag = new DsLookup.Lag(local.get().zone(), local.get().ds(), names);
    return new DsLookup(answers, List.of(), Optional.of(lag).filter(_ -> !names.isEmpty()));
  }

  /// Like [#ds], but only from a parent that this node holds. Does not block.
  public DsLookup heldDs(ZoneId zone) {
    return lookUp(zone, localParent(zone), List.of());
  }

  /// Returns the parent that the zone's clients see. Only a private zone can have a private parent.
  public Optional<ZoneId> enclosing(ZoneId zone) {
    var settings = settings();
    Predicate<ZoneId> isVisible = id -> isPrivate.test(zone) || !isPrivate.test(id);
    return zone.origin()
        .parent()
        .flatMap(above ->
            ViewSettings.views(settings).closest(zone.view(), above, isVisible.and(this::exists)));
  }

  private boolean exists(ZoneId zone) {
    return locator().groupOf(zone).isPresent();
  }

  /// See [DelegationSettings#reveals].
  public boolean reveals(ZoneId parent, ZoneId child) {
    return new DelegationSettings(settings()).reveals(parent, child, isPrivate);
  }

  /// Returns empty if this node holds no enclosing zone, or if that zone delegates a name between
  /// itself and the child to other servers.
  private Optional<LocalParent> localParent(ZoneId zone) {
    return enclosing(zone)
        .flatMap(parent -> sides.held(parent, zone).map(side -> new LocalParent(parent, side)))
        .filter(parent -> !parent.side().getBelowCut());
  }

  /// Returns a warning if the zone's parent is in this cluster, is signed or about to be signed,
  /// and has no NS records for the zone. The parent then proves that no delegation exists, so
  /// resolvers expect the parent's signatures on the child's records.
  public Optional<Problem> missingDelegation(ZoneId zone) {
    return localParent(zone)
        .filter(parent -> !parent.delegates())
        .filter(
            parent -> parent.side().getSigned() || settings().signedZone(parent.zone()).isPresent())
        .map(parent ->
            new Problem(
                    ProblemKind.MISSING_DELEGATION,
                    "the signed zone %s does not delegate %s, so validating resolvers reject that zone"
                        .formatted(parent.zone(), zone),
                    remedy(parent.zone(), zone))
                .inZones(zone, parent.zone()));
  }

  /// Like [#missingDelegation], for a parent that this cluster signs, in any placement group.
  /// Blocks.
  ///
  /// @throws IllegalStateException if no holder of the parent zone replies
  public boolean needsDelegation(ZoneId zone) {
    return enclosing(zone)
        .filter(parent -> settings().signedZone(parent).isPresent())
        .map(parent -> sides.committed(parent, zone))
        .filter(side -> !side.getDelegates() && !side.getBelowCut())
        .isPresent();
  }

  private Remedy remedy(ZoneId parent, ZoneId child) {
    if (reveals(parent, child)) {
      return Remedy.of(
          "Configure a negative trust anchor (RFC 7646) for it in your resolvers, or delegate it in an overlay of the parent zone");
    }
    return settings().primarySource(parent).isPresent()
        ? Remedy.of("Add its NS records on the primary server of the parent zone")
        : Remedy.of(
            "Run ",
            ShellCommand.of("swarmctl zone set", child, "--delegate"),
            ", or add its name servers with: ",
            ShellCommand.of("swarmctl record add", parent, child.origin(), "NS", "NAME-SERVER"));
  }

  /// Returns the zones that a signed zone of this node should delegate, but does not. The zone's
  /// overlays count as the zone itself.
  public Stream<ZoneId> undelegatedChildren(ZoneId parent) {
    return below(parent)
        .filter(zone ->
            enclosing(zone).filter(above -> above.origin().equals(parent.origin())).isPresent()
                && missingDelegation(zone).isPresent());
  }

  private Stream<ZoneId> below(ZoneId top) {
    return children()
        .filter(zone -> zone.origin().isAtOrBelow(top.origin()))
        .filter(zone -> top.isInDefaultView() || zone.view().equals(top.view()));
  }

  /// Returns the warnings of [#missingDelegation] for the zones at or below a zone, in every view
  /// that may see that zone.
  public Stream<String> missingDelegations(ZoneId top) {
    return below(top).flatMap(zone -> missingDelegation(zone).stream()).map(Problem::text);
  }

  /// Returns the warnings for all zones that their parents should delegate. Omits those that only
  /// the resolvers can fix, because such a warning would never end.
  public Stream<Problem> missingDelegations() {
    // Thousands of zones are directly below a few top-level domains, which are rarely zones here.
    var isEnclosed = new HashMap<DomainName, Boolean>();
    return children()
        .filter(zone ->
            !zone.isInDefaultView()
                || isEnclosed.computeIfAbsent(
                    zone.origin().parent().orElse(DomainName.ROOT),
                    above -> locator().zoneOf(above).isPresent()))
        .flatMap(zone ->
            missingDelegation(zone)
                .filter(_ -> enclosing(zone).filter(parent -> reveals(parent, zone)).isEmpty())
                .stream());
  }

  /// Omits a zone that shares its delegation with the default view's zone, such as an overlay.
  private Stream<ZoneId> children() {
    return locator()
        .names()
        .filter(zone -> zone.isInDefaultView() || !exists(ZoneId.of(zone.origin())));
  }
}
