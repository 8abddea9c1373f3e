package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.RRsetClient.Result;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Looks up a zone's DS records and delegation in its parent. The parent is either a zone of this
/// cluster or is queried at the servers that the operator has named; no other server is ever
/// queried.
///
/// @param heldGroup returns the placement group of a zone, if this node holds the group
/// @param nodes supplies the DNS addresses of the live nodes, which answer for the other groups
public record ParentZones(
    ZoneLocator locator,
    Function<ZoneId, Optional<GroupContext>> heldGroup,
    Supplier<Collection<ServerAddress>> nodes,
    RRsetClient client,
    Predicate<ZoneId> isPrivate) {
  public ParentZones(
      ZoneLocator locator,
      Function<ZoneId, Optional<GroupContext>> heldGroup,
      Supplier<Collection<ServerAddress>> nodes,
      RRsetClient client) {
    this(locator, heldGroup, nodes, client, zone -> locator.settings().get().isPrivate(zone));
  }

  /// Returns the lookups for a previewed zone, whose privacy the settings do not know yet.
  public ParentZones forProposed(ZoneVersion zone) {
    return new ParentZones(
        locator,
        heldGroup,
        nodes,
        client,
        id -> id.equals(zone.id()) ? zone.isPrivate() : isPrivate.test(id));
  }

  /// The result of a DS lookup. Both lists are empty if there is no source for the DS records.
  ///
  /// @param answers the DS RRset according to each source
  /// @param failures the reason for each source that gave no usable answer
  public record Lookup(List<Result> answers, List<String> failures) {
    /// Returns the DS RRset with the longest of its TTLs, if all sources have answered and agree.
    public Optional<Result> agreed() {
      long versions =
          answers.stream()
              .map(each ->
                  each.records().stream().map(ByteString::copyFrom).collect(Collectors.toSet()))
              .distinct()
              .count();
      return failures.isEmpty() && versions == 1
          ? answers.stream().max(Comparator.comparingInt(Result::ttlSeconds))
          : Optional.empty();
    }

    /// Returns the failures as warnings for an operator.
    public List<String> warnings() {
      return failures.stream()
          .map(each -> "could not check the parent zone's DS records: " + each)
          .toList();
    }
  }

  /// The delegation of a child zone in the closest enclosing zone of this cluster.
  ///
  /// @param ds the child's DS RRset, which may be empty
  private record LocalParent(ZoneId zone, boolean isSigned, boolean delegates, Result ds) {}

  /// Looks up the DS records of a zone. Blocks.
  ///
  /// A signed parent in this cluster is authoritative, so the named servers may then fail: a policy
  /// that lists the servers of a top-level domain also applies to zones further down. An unsigned
  /// zone in this cluster may be only a private copy of the parent, so named servers override it.
  ///
  /// @param servers the addresses of the parent's name servers, or of resolvers
  public Lookup ds(ZoneId zone, List<String> servers) {
    var local =
        localParent(zone)
            .filter(parent -> parent.delegates() && (parent.isSigned() || servers.isEmpty()));
    var answers = new ArrayList<>(local.map(LocalParent::ds).stream().toList());
    var failures = new ArrayList<String>();
    for (var server :
        servers.isEmpty()
            ? nodeForRemoteParent(zone)
            : servers.stream().map(ServerAddress::parse).toList()) {
      try {
        answers.add((servers.isEmpty() ? client.forNodes() : client).query(server, zone.origin()));
      } catch (TransferFailed e) {
        failures.add(String.valueOf(e.getMessage()));
      }
    }
    return new Lookup(answers, local.isPresent() ? List.of() : failures);
  }

  /// Like [#ds], but only from a parent that this node holds. Does not block.
  public Lookup heldDs(ZoneId zone) {
    return new Lookup(
        localParent(zone).filter(LocalParent::delegates).map(LocalParent::ds).stream().toList(),
        List.of());
  }

  /// Names the parent zone instead of the registrar in the next step, if this node holds a parent
  /// that delegates the zone.
  public ZoneSigning withLocalParent(ZoneSigning status) {
    if (!status.getNext().contains(RolloverStep.AT_REGISTRAR)) {
      return status;
    }
    return localParent(ZoneId.parse(status.getOrigin()))
        .filter(LocalParent::delegates)
        .map(parent ->
            status
                .getNext()
                .replace(
                    RolloverStep.AT_REGISTRAR,
                    " in the zone " + parent.zone() + " of this cluster"))
        .map(next -> status.toBuilder().setNext(next).build())
        .orElse(status);
  }

  /// Returns a node to query if the parent is in a placement group that this node does not hold.
  private List<ServerAddress> nodeForRemoteParent(ZoneId zone) {
    return enclosing(zone)
            .filter(parent -> heldGroup.apply(parent).isEmpty() && answersEveryone(parent, zone))
            .isPresent()
        ? nodes.get().stream().limit(1).toList()
        : List.of();
  }

  /// Whether no other zone can answer the DS query, whichever view and grants this node's address
  /// has.
  private boolean answersEveryone(ZoneId parent, ZoneId child) {
    var settings = locator.settings().get();
    var views = ViewSettings.views(settings);
    var above = child.origin().parent().orElseThrow();
    return !isInternal(parent)
        && Stream.concat(
                Stream.of(ZoneId.DEFAULT_VIEW), settings.views().stream().map(View::getName))
            .flatMap(view -> views.closest(view, above, this::exists).stream())
            .allMatch(parent::equals);
  }

  /// Returns the parent that the zone's clients see. Only a private zone can have a private parent.
  private Optional<ZoneId> enclosing(ZoneId zone) {
    var settings = locator.settings().get();
    Predicate<ZoneId> isVisible = id -> isPrivate.test(zone) || !isPrivate.test(id);
    return zone.origin()
        .parent()
        .flatMap(above ->
            ViewSettings.views(settings).closest(zone.view(), above, isVisible.and(this::exists)));
  }

  private boolean exists(ZoneId zone) {
    return locator.groupOf(zone).isPresent();
  }

  private boolean isInternal(ZoneId zone) {
    return !zone.isInDefaultView() || isPrivate.test(zone);
  }

  /// Whether a delegation would reveal the child's name to clients that do not see the child.
  private boolean reveals(ZoneId parent, ZoneId child) {
    return !parent.view().equals(child.view())
        || (isPrivate.test(child) && !isPrivate.test(parent));
  }

  /// Returns empty if this node holds no enclosing zone, or if that zone delegates a name between
  /// itself and the child to other servers.
  private Optional<LocalParent> localParent(ZoneId zone) {
    var parentId = enclosing(zone);
    var group = parentId.flatMap(heldGroup);
    var lease = group.flatMap(each -> each.store().lease(parentId.orElseThrow()));
    if (lease.isEmpty()) {
      return Optional.empty();
    }
    try (var held = lease.get()) {
      var parent = held.get();
      var lookup = new OwnerLookup(group.orElseThrow().store().hasher());
      if (zone.origin()
          .upwards()
          .skip(1)
          .takeWhile(name -> !name.equals(parent.origin()))
          .anyMatch(name -> isCut(lookup.find(parent, name)))) {
        return Optional.empty();
      }
      long node = lookup.find(parent, zone.origin());
      var rrsets = new NodeRRsets(parent.origin());
      if (node != 0) {
        rrsets.read(node);
      }
      var ds = rrsets.ofType(RrType.DS);
      return Optional.of(
          new LocalParent(
              parent.id(),
              parent.isSigned(),
              isCut(node),
              ds == null ? new Result(List.of(), 0) : new Result(ds.records(), ds.ttlSeconds())));
    }
  }

  private static boolean isCut(long node) {
    return node != 0 && OwnerNode.has(node, OwnerNode.CUT);
  }

  /// Returns a warning if the zone's parent is in this cluster, is signed or about to be signed,
  /// and has no NS records for the zone. The parent then proves that no delegation exists, so
  /// resolvers expect the parent's signatures on the child's records.
  public Optional<Problem> missingDelegation(ZoneId zone) {
    return localParent(zone)
        .filter(parent -> !parent.delegates())
        .filter(parent ->
            parent.isSigned() || locator.settings().get().signedZone(parent.zone()).isPresent())
        .map(parent ->
            new Problem(
                    ProblemKind.MISSING_DELEGATION,
                    "the signed zone %s does not delegate %s, so validating resolvers reject that zone"
                        .formatted(parent.zone(), zone),
                    remedy(parent.zone(), zone))
                .inZone(zone));
  }

  private Remedy remedy(ZoneId parent, ZoneId child) {
    return reveals(parent, child)
        ? Remedy.clause(
            "configure a negative trust anchor (RFC 7646) for it in your resolvers, or delegate it in an overlay of the parent zone")
        : Remedy.clause(
            "add its name servers with: ",
            ShellCommand.of("swarmctl record add", parent, child.origin(), "NS", "NAME-SERVER"));
  }

  /// Returns the warnings of [#missingDelegation] for the zones at or below a zone, in every view
  /// that may see that zone.
  public Stream<String> missingDelegations(ZoneId top) {
    return children()
        .filter(zone -> zone.origin().isAtOrBelow(top.origin()))
        .filter(zone -> top.isInDefaultView() || zone.view().equals(top.view()))
        .flatMap(zone -> missingDelegation(zone).stream())
        .map(Problem::text);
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
                    above -> locator.zoneOf(above).isPresent()))
        .flatMap(zone ->
            missingDelegation(zone)
                .filter(_ -> enclosing(zone).filter(parent -> reveals(parent, zone)).isEmpty())
                .stream());
  }

  /// Omits a zone that shares its delegation with the default view's zone, such as an overlay.
  private Stream<ZoneId> children() {
    return locator
        .names()
        .filter(zone -> zone.isInDefaultView() || !exists(ZoneId.of(zone.origin())));
  }
}
