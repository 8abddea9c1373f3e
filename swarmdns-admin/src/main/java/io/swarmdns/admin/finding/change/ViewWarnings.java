package io.swarmdns.admin.finding.change;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.acl.PrivateChildren;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.notify.InheritedSerialJob;
import io.swarmdns.authority.notify.NotifySet;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.DeletedZone;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.view.Views;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The warnings about views, private zones and automatic PTR records. They depend only on the
/// state, so commands, `zone show` and `status` report the same ones, whichever change came last.
/// Covers the zones that this node holds, and omits warnings about the zones that are hidden from
/// the caller.

public record ViewWarnings(AdminContext context) {
  private static final int SHOWN_MAX = 10;

  /// Returns the warnings about all zones.
  public Stream<Problem> all() {
    var abovePrivate = PrivateChildren.enclosingNames(context.clusterSettings());
    // Most zones have no view, no notes and no private child, and therefore no warnings.
    var zones =
        context.served().current().zones().stream()
            .map(Zone::held)
            .filter(Objects::nonNull)
            .filter(zone ->
                !zone.id().isInDefaultView()
                    || !zone.notes().isEmpty()
                    || abovePrivate.contains(zone.origin()))
            .map(ZoneVersion::id);
    return Stream.concat(
        zones.flatMap(id -> withZone(id, this::lasting)),
        deletions(_ -> true).flatMap(InheritanceWarnings::ofDeletion));
  }

  /// Returns the warnings that concern a zone, including those about its twins and its parents.
  public List<Problem> about(ZoneId id) {
    var ofDeleted =
        deletions(zone -> zone.origin().equals(id.origin()))
            .flatMap(twin -> ofDeletion(twin, context.state().deletedSerial(twin.own()).orElse(0)));
    return visible(
        Stream.of(
                withZone(id, this::lasting),
                twins(id).flatMap(twin -> withZone(twin, this::lasting)),
                ofParents(id),
                ofDeleted)
            .flatMap(Function.identity()));
  }

  /// Returns the warnings that depend on grants, secondary servers and the clients of views.
  public List<Problem> ofSettings() {
    if (context.clusterSettings().views().isEmpty()) {
      return List.of();
    }
    var ofZones =
        context.served().current().zones().stream()
            .flatMap(zone -> Stream.ofNullable(zone.held()))
            .flatMap(this::ofAccess);
    return visible(
        Stream.concat(ofZones, deletions(_ -> true).flatMap(InheritanceWarnings::ofDeletion)));
  }

  /// Returns the warnings of [#ofSettings] that a change of the settings has caused.
  public List<TextProblem> ofSettingsSince(List<Problem> before) {
    var known =
        before.stream().map(warning -> warning.code() + warning.zone()).collect(Collectors.toSet());
    return ofSettings().stream()
        .filter(warning -> !known.contains(warning.code() + warning.zone()))
        .limit(SHOWN_MAX)
        .map(ProblemMessages::toFinding)
        .toList();
  }

  /// Returns the warnings about the views' zones that lack the signatures of this public zone.
  public List<TextProblem> ofUnsignedTwins(ZoneId id) {
    return twins(id)
        .flatMap(twin -> new ValidationWarnings(context).ofTwin(twin).stream())
        .map(ProblemMessages::toFinding)
        .toList();
  }

  /// Returns the warnings about a zone that has been created, replaced or made private.
  public List<TextProblem> ofContent(ZoneId id) {
    var own = withZone(id, this::ofOwnContent);
    return first(
        visible(
            Stream.of(own, inOverlays(id, RecordWarnings::all), ofParents(id))
                .flatMap(Function.identity())));
  }

  /// Returns the warnings that [#ofContent] will report once the zone is stored.
  ///
  /// @param overlays the zone's overlays after they have followed the change
  List<TextProblem> ofProposed(ZoneVersion zone, List<ZoneVersion> overlays) {
    var ofOverlays = overlays.stream().flatMap(overlay -> records(overlay).all());
    var ofParents = zone.isPrivate() ? inPublicParents(zone.id()) : Stream.<Problem>empty();
    return problems(
        Stream.of(ofOwnContent(zone), ofOverlays, ofParents).flatMap(Function.identity()));
  }

  private Stream<Problem> ofOwnContent(ZoneVersion zone) {
    return Stream.of(records(zone).all(), ofAccess(zone), ofPublicParent(zone))
        .flatMap(Function.identity());
  }

  /// Like [#ofProposed], without the warnings that depend on the records of other zones.
  public List<TextProblem> ofProposedAlone(ZoneVersion zone) {
    return problems(
        Stream.concat(
            records(zone).all(),
            ofAccess(zone).filter(_ -> !context.locator().isKnown(zone.id()))));
  }

  /// Returns the warnings about a zone that an import has left unchanged.
  List<TextProblem> ofUnchanged(ZoneId id) {
    return first(visible(withZone(id, zone -> records(zone).all())));
  }

  List<TextProblem> ofChanges(ZoneVersion after, List<RRsetChange> changes) {
    return problems(ofEdit(after, changes));
  }

  private Stream<Problem> ofEdit(ZoneVersion after, List<RRsetChange> changes) {
    boolean mayHaveChildren =
        after.id().isInDefaultView()
            && !after.isPrivate()
            && !context.clusterSettings().views().isEmpty();
    var names =
        changes.stream()
            .filter(change -> mayHaveChildren && !SigningPlan.isOurs(change, after.origin()))
            .map(RRsetChange::owner)
            .distinct()
            .toList();
    var children =
        names.stream()
            .flatMap(name ->
                name.upwards().skip(1).takeWhile(above -> !after.origin().isAtOrBelow(above)))
            .distinct()
            .map(ZoneId::of)
            .flatMap(this::twins)
            .filter(this::existsOnlyInView);
    return Stream.concat(
        records(after).after(changes),
        children.flatMap(
            id -> withZone(id, child -> records(after).missingIn(child, names.stream()))));
  }

  private boolean existsOnlyInView(ZoneId id) {
    return !id.isInDefaultView() && !context.locator().isKnown(ZoneId.of(id.origin()));
  }

  private Stream<Problem> ofPublicParent(ZoneVersion child) {
    var parents =
        Optional.of(child.id())
            .filter(this::existsOnlyInView)
            .flatMap(id -> context.locator().zoneOf(id.origin()))
            .filter(id -> !context.served().isPrivate(id))
            .stream();
    return parents.flatMap(id ->
        withZone(
            id,
            parent ->
                records(parent)
                    .missingIn(child, records(parent).namesInside(child.id()).stream())));
  }

  /// Finds the secondary servers that would transfer a view's zone in place of the zone that they
  /// were added for.
  private Stream<Problem> ofSecondaries(ZoneId own) {
    var settings = context.clusterSettings();
    var twin = ZoneId.of(own.origin());
    return own.isInDefaultView() || !context.locator().isKnown(twin)
        ? Stream.empty()
        : NotifySet.of(settings).of(twin).stream()
            .map(server -> new Requester(server.address().ip(), server.options().keyFor(twin)))
            .filter(server ->
                ViewSettings.views(settings)
                    .match(server.address(), Views.UNKNOWN_ADDRESS, server.key())
                    .equals(own.view()))
            .map(server ->
                new Problem(
                        ProblemKind.SECONDARY_IN_VIEW,
                        "the secondary server %s was added for %s, but selects %s, which it would publish if a grant allows the transfer"
                            .formatted(server, twin, own),
                        Remedy.of(
                            "Exclude its key or address from the view, or add the server with --view"))
                    .inZone(own));
  }

  /// Returns the warnings about a view's zone that depend on the settings. Needs no lease.
  private Stream<Problem> ofAccess(ZoneVersion zone) {
    return Stream.concat(ofOverlay(zone), ofSecondaries(zone.id()));
  }

  private Stream<Problem> inOverlays(ZoneId base, Function<RecordWarnings, Stream<Problem>> check) {
    return twins(base)
        .flatMap(id ->
            withZone(id, zone -> zone.isOverlay() ? check.apply(records(zone)) : Stream.empty()));
  }

  /// Returns whether [#ofContent] can find anything. Reads no zone.
  boolean concerns(ZoneId id) {
    return !id.isInDefaultView()
        || context.served().isPrivate(id)
        || Stream.concat(twins(id), PrivateChildren.of(context.clusterSettings(), id))
            .findAny()
            .isPresent();
  }

  /// Returns the warnings that the deletion of a zone would cause.
  List<TextProblem> ofDeleting(ZoneId id) {
    return first(
        visible(
            InheritanceWarnings.of(context.locator(), id).stream()
                .flatMap(twin -> withZone(id, zone -> ofDeletion(twin, zone.serial())))));
  }

  private Stream<Problem> lasting(ZoneVersion zone) {
    var unsigned = new ValidationWarnings(context).ofTwin(zone.id());
    return Stream.of(unsigned.stream(), ofAccess(zone), ofPublicParent(zone), records(zone).all())
        .flatMap(Function.identity());
  }

  private Stream<Problem> ofOverlay(ZoneVersion zone) {
    // The setting of a deleted zone can outlast that zone.
    boolean isPrivate =
        zone.isPrivate()
            || (context.locator().isKnown(zone.id())
                && context.clusterSettings().isPrivate(zone.id()));
    return zone.isOverlay()
        ? InheritanceWarnings.of(context.locator(), zone.id()).stream()
            .flatMap(twin -> twin.ofOverlay(isPrivate))
        : Stream.empty();
  }

  private Stream<Problem> ofDeletion(InheritanceWarnings twin, int serial) {
    return Stream.concat(
        twin.ofDeletion(),
        withZone(
            twin.inherited(),
            zone ->
                SerialArithmetic.isAbove(zone.serial(), serial)
                        || InheritedSerialJob.canRaise(context.state(), zone)
                    ? Stream.empty()
                    : twin.ofLowerSerial()));
  }

  private Stream<Problem> ofParents(ZoneId child) {
    return context.served().isPrivate(child) ? inPublicParents(child) : Stream.empty();
  }

  private Stream<Problem> inPublicParents(ZoneId child) {
    var parents =
        child
            .origin()
            .upwards()
            .skip(1)
            .map(name -> context.locator().served(child.withOrigin(name)));
    return parents.flatMap(id ->
        withZone(
            id,
            parent -> parent.isPrivate() ? Stream.empty() : records(parent).publicRecords(child)));
  }

  private Stream<ZoneId> twins(ZoneId id) {
    return context.clusterSettings().twins(id).stream().filter(context.locator()::isKnown);
  }

  /// Returns the recently deleted zones whose views inherit another zone instead.
  private Stream<InheritanceWarnings> deletions(Predicate<ZoneId> isWanted) {
    return Stream.concat(Stream.of(0), context.clusterSettings().groups().keySet().stream())
        .flatMap(number -> context.groups().apply(number).stream())
        .flatMap(group -> group.state().deletedZones().stream())
        .map(DeletedZone::zone)
        .filter(isWanted.and(id -> !id.isInDefaultView() && !context.locator().isKnown(id)))
        .distinct()
        .flatMap(id -> InheritanceWarnings.of(context.locator(), id).stream());
  }

  private RecordWarnings records(ZoneVersion zone) {
    return new RecordWarnings(context.locator(), zone, context.state().hasher());
  }

  private Stream<Problem> withZone(ZoneId id, Function<ZoneVersion, Stream<Problem>> check) {
    try (var zone = context.state().leaseInAnyGroup(id).orElse(null)) {
      return zone == null ? Stream.empty() : check.apply(zone.get()).toList().stream();
    }
  }

  private List<Problem> visible(Stream<Problem> warnings) {
    return warnings
        .filter(
            warning -> ZoneVisibility.ofCaller(context).shows(ProblemMessages.toFinding(warning)))
        .toList();
  }

  private static List<TextProblem> first(List<Problem> warnings) {
    return warnings.stream().limit(SHOWN_MAX).map(ProblemMessages::toFinding).toList();
  }

  private List<TextProblem> problems(Stream<Problem> warnings) {
    return visible(warnings).stream().map(ProblemMessages::toFinding).toList();
  }
}
