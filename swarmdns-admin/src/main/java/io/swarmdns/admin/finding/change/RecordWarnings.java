package io.swarmdns.admin.finding.change;

import io.swarmdns.authority.acl.PrivateChildren;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds records whose effect differs from their likely intent, because of a private zone, an
/// overlay or an unknown address range. The caller holds a lease on the zone.

record RecordWarnings(ZoneLocator locator, ZoneVersion zone, NameHash hasher) {
  private static final List<Integer> FAMILIES = List.of(RrType.A, RrType.AAAA);

  /// Returns the warnings about the whole zone.
  Stream<Problem> all() {
    return Stream.of(
            privateChildren().flatMap(this::publicRecords),
            mixedAddresses(zone.notes().byOwner().keySet()),
            unknownRange())
        .flatMap(Function.identity());
  }

  /// Returns the warnings about the names that an edit has changed.
  Stream<Problem> after(List<RRsetChange> changes) {
    var written =
        changes.stream()
            .filter(change -> change.after() != null && !SigningPlan.isOurs(change, zone.origin()))
            .map(RRsetChange::owner)
            .distinct()
            .toList();
    return Stream.of(
            privateChildren().flatMap(child -> publicRecords(child, written)),
            belowPublicChild(written),
            changes.stream()
                .filter(change -> change.type() == AliasFamilies.FIXED && change.before() == null)
                .map(this::fixedFamily),
            mixedAddresses(
                changes.stream()
                    .filter(change -> FAMILIES.contains(NoteKind.recordType(change.type())))
                    .map(RRsetChange::owner)
                    .distinct()
                    .toList()),
            unknownRange()
                .filter(_ ->
                    changes.stream().anyMatch(change -> change.type() == AutomaticPtrs.SOURCES)))
        .flatMap(Function.identity());
  }

  /// A credential for the public zone can create a child zone before an internal record exists
  /// there.
  private Stream<Problem> belowPublicChild(List<DomainName> names) {
    if (zone.id().isInDefaultView() && !zone.isPrivate()) {
      return Stream.empty();
    }
    var settings = locator.settings().get();
    var lookup = new ZoneTargetLookup(zone, hasher);
    for (var name : names) {
      var child =
          ViewSettings.views(settings)
              .closest(zone.id().view(), name, locator::isKnown)
              .filter(id -> id.isInDefaultView() && !settings.isPrivate(id))
              .filter(id -> id.origin().labelCount() > zone.origin().labelCount());
      if (child.isPresent()
          && lookup.match(name).answers()
          && !authoredInside(child.get(), List.of(name)).isEmpty()) {
        return Stream.of(
            Problem.unlisted(
                    FindingCode.RECORD.toString(),
                    "the records of %s in %s are not served, because the public zone %s answers instead"
                        .formatted(name, zone.id(), child.get()),
                    Remedy.of("Delete that zone, or give it an overlay with these records"))
                .inZones(zone.id(), child.get())
                .at(name));
      }
    }
    return Stream.empty();
  }

  private Problem fixedFamily(RRsetChange mark) {
    var type = AliasFamilies.isFixed(zone.notes().at(mark.owner()), RrType.A) ? "A" : "AAAA";
    return Problem.unlisted(
            FindingCode.ALIAS_FAMILY.toString(),
            "%s has its own %s records, so its ALIAS record supplies only the other address family"
                .formatted(mark.owner(), type),
            Remedy.of(
                "To replace one with the other, use swarmctl record set --replace ZONE NAME TYPE DATA"))
        .inZones(zone.id())
        .at(mark.owner());
  }

  private Stream<ZoneId> privateChildren() {
    return zone.isPrivate()
        ? Stream.empty()
        : PrivateChildren.of(locator.settings().get(), zone.id()).filter(locator::isKnown);
  }

  Stream<Problem> publicRecords(ZoneId child) {
    return publicRecords(child, namesInside(child));
  }

  List<DomainName> namesInside(ZoneId child) {
    var names = new ArrayList<DomainName>();
    new OwnerLookup(hasher).forEachAtOrBelow(zone, child.origin(), names::add);
    return names;
  }

  private List<DomainName> authoredInside(ZoneId child, Collection<DomainName> names) {
    var lookup = new OwnerLookup(hasher);
    var servers = PrivateChildren.nameServers(zone, child.origin(), lookup);
    return names.stream()
        .filter(name -> name.isAtOrBelow(child.origin()))
        .filter(name ->
            DerivedData.authored(zone, name, lookup).keySet().stream()
                .anyMatch(type ->
                    !SigningPlan.isOurs(type, /* atApex= */ false)
                        && !OverlayRules.isInherited(zone, name, type)
                        && !PrivateChildren.belongsInParent(child, name, type, servers)))
        .toList();
  }

  private Stream<Problem> publicRecords(ZoneId child, Collection<DomainName> names) {
    var found = authoredInside(child, names);
    return found.stream()
        .limit(1)
        .map(first ->
            warning(
                    ProblemKind.PUBLIC_IN_PRIVATE_ZONE,
                    "%s is inside the private zone %s, but has public records in %s"
                        .formatted(first + andMore(found), child, zone.id()),
                    Remedy.of("Move internal records into the private zone"),
                    child)
                .at(first));
  }

  /// Finds the names that were probably meant for a view's zone below this zone. A name that both
  /// zones have is split on purpose.
  Stream<Problem> missingIn(ZoneVersion child, Stream<DomainName> names) {
    var lookup = new OwnerLookup(hasher);
    var found =
        authoredInside(
            child.id(),
            names
                .filter(name -> name.isAtOrBelow(child.origin()) && lookup.find(child, name) == 0)
                .toList());
    return found.stream()
        .limit(1)
        .map(first ->
            warning(
                    ProblemKind.PUBLIC_IN_VIEW_ZONE,
                    "%s is public in %s, but missing in the view's zone %s"
                        .formatted(first + andMore(found), zone.id(), child.id()),
                    Remedy.of("Move an internal record there, or add a public one to both zones"),
                    child.id())
                .at(first));
  }

  /// A client with both protocols would reach the internal address or the public one.
  private Stream<Problem> mixedAddresses(Collection<DomainName> names) {
    if (!zone.isOverlay()) {
      return Stream.empty();
    }
    var lookup = new OwnerLookup(hasher);
    return FAMILIES.stream()
        .flatMap(inherited -> {
          int own = inherited == RrType.A ? RrType.AAAA : RrType.A;
          var found =
              names.stream()
                  .filter(name ->
                      !OverlayRules.isInherited(zone, name, own)
                          && OverlayRules.isInherited(zone, name, inherited)
                          && DerivedData.authored(zone, name, lookup)
                              .keySet()
                              .containsAll(FAMILIES))
                  .toList();
          return found.stream()
              .limit(1)
              .map(first ->
                  warning(
                          ProblemKind.INHERITED_ADDRESS,
                          "%s overrides the %s records of %s, but inherits the %s records, so some clients reach the public address"
                              .formatted(
                                  zone.id(),
                                  RecordTypes.name(own),
                                  first + andMore(found),
                                  RecordTypes.name(inherited)),
                          Remedy.of(
                              "Set them too, or hide them with: ",
                              ShellCommand.of(
                                  "swarmctl record delete",
                                  zone.id(),
                                  first,
                                  RecordTypes.name(inherited))))
                      .at(first));
        });
  }

  private Stream<Problem> unknownRange() {
    return AutomaticPtrs.sources(zone).isEmpty()
            || AutomaticPtrs.network(zone).isPresent()
            || ReverseNames.hasKnownRange(zone.origin().toString())
        ? Stream.empty()
        : Stream.of(
            warning(
                ProblemKind.PTR_RANGE,
                "the name of %s does not state its address range, so automatic PTR records are missing"
                    .formatted(zone.id()),
                Remedy.of("Repeat swarmctl zone ptr ZONE --network NETWORK")));
  }

  private static String andMore(List<DomainName> names) {
    return names.size() > 1 ? " (and " + (names.size() - 1) + " more)" : "";
  }

  private Problem warning(ProblemKind kind, String message, Remedy remedy, ZoneId... otherZones) {
    return new Problem(kind, message, remedy).inZones(zone.id(), otherZones);
  }
}
