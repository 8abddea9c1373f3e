package io.swarmdns.authority.guard;

import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.authority.settings.GrantNumbers;
import io.swarmdns.authority.settings.ManagedRRsets;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.TextRefused;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The rules of the guards that are always on, as far as they need no other node. The leader uses
/// them to select the few changes for which a worker must run the complete checks.
public record HarmRules(GroupContents state, GuardedAuthor author) {

  /// A larger zone is assumed to contain more than its name servers.
  private static final int EMPTY_RECORDS_MAX = 100;

  /// Transfers, updates and followed files cannot override a guard, and keep their behaviour.
  public boolean apply() {
    return (author.channel() == GuardedAuthor.Channel.COMMAND
            || author.channel() == GuardedAuthor.Channel.API)
        && state.clusterSettings().supports(Feature.HARM_GUARDS);
  }

  /// Whether the checks can find harm in a proposal. Does not block.
  public boolean suspect(Proposal proposal) {
    if (!apply()) {
      return false;
    }
    for (var result : proposal.results()) {
      boolean isSuspect =
          switch (result) {
            case ZoneResult.Edited edited ->
                restoredPrivateRecords(edited.zone()).isPresent()
                    || !dsChangesOfChildren(edited.zone(), edited.changes()).isEmpty();
            case ZoneResult.Replaced whole ->
                whole.predecessor() == null && mayAffectParent(whole.version(), proposal);
            case ZoneResult.Removed _ -> false;
          };
      if (isSuspect) {
        return true;
      }
    }
    return false;
  }

  private boolean mayAffectParent(ZoneVersion child, Proposal proposal) {
    Predicate<ZoneId> exists =
        zone -> state.existsInAnyGroup(zone) || proposal.version(zone) != null;
    var id = parentOfPublic(child, exists).orElse(null);
    if (id == null) {
      return false;
    }
    try (var parent = state.leaseInAnyGroup(id).orElse(null)) {
      return parent == null
          || parent.get().isPrivate()
          || state.clusterSettings().isPrivate(id)
          || mayHide(parent.get(), child);
    }
  }

  /// Returns empty for a private zone and for a zone in a view, which exist to give other answers.
  public static Optional<ZoneId> parentOfPublic(ZoneVersion child, Predicate<ZoneId> exists) {
    return child.isPrivate() ? Optional.empty() : parent(child.id(), exists);
  }

  private static Optional<ZoneId> parent(ZoneId child, Predicate<ZoneId> exists) {
    return child.isInDefaultView()
        ? child.origin().upwards().skip(1).map(ZoneId::of).filter(exists).findFirst()
        : Optional.empty();
  }

  /// Judges a new zone whose author has not chosen its privacy, which does not pass to child zones.
  public static Optional<TextProblem> publicBelowPrivate(
      ZoneId child, Predicate<ZoneId> exists, Predicate<ZoneId> isPrivate) {
    return parent(child, exists)
        .filter(isPrivate)
        .map(parent ->
            FindingCode.PUBLIC_BELOW_PRIVATE
                .about(
                    child,
                    "the new zone %s would be public, although %s is private"
                        .formatted(child, parent))
                .setAdvice(
                    "choose its privacy; use --private, or --public, or declare it in a settings file")
                .build());
  }

  /// Judges a new overlay whose base zone is created shortly before it.
  public static Optional<TextProblem> updatesReachingBase(Settings settings, ZoneId overlay) {
    var base = ZoneId.of(overlay.origin());
    return GrantNumbers.numbered(settings).stream()
        .filter(info ->
            !info.getGrant().getException()
                && info.getGrant().getVerbsList().contains(Grant.Verb.UPDATE))
        .filter(
            info -> ZoneSelection.parse(info.getGrant().getZonesList(), true).coversPublic(base))
        .findFirst()
        .map(info ->
            FindingCode.UPDATES_REACH_BASE
                .about(
                    overlay,
                    "grant %d could let updates for an overlay reach its new base zone %s"
                        .formatted(info.getNumber(), base))
                .setAdvice(
                    "add a settings file, so that the overlay is reserved, or revoke the grant until both zones exist")
                .build());
  }

  /// Whether the request states that a new zone is public.
  public boolean statesPublic(ZoneId zone) {
    return editOf(zone, edit -> edit.getSetup().getPublic()).isPresent();
  }

  private Optional<ZoneEdit> editOf(ZoneId zone, Predicate<ZoneEdit> test) {
    for (var edit : author.edits()) {
      if (test.test(edit) && isZone(edit.getOrigin(), zone)) {
        return Optional.of(edit);
      }
    }
    return Optional.empty();
  }

  private static boolean isZone(String text, ZoneId zone) {
    try {
      return OwnerText.zone(text).equals(zone);
    } catch (TextRefused _) {
      return false;
    }
  }

  /// Judges an undo or a rollback of a public zone.
  public Optional<TextProblem> restoredPrivateRecords(ZoneId zone) {
    return editOf(zone, HarmRules::reverts)
        .filter(_ -> !state.clusterSettings().isPrivate(zone))
        .map(edit -> revertedChanges(zone, edit))
        // A change of privacy keeps the serial, so one serial can have been both private and
        // public.
        .filter(steps -> !steps.isEmpty() && steps.stream().allMatch(HistoryRecord::getWasPrivate))
        .map(_ ->
            FindingCode.PRIVATE_RECORDS_RESTORED
                .about(
                    zone,
                    "the change would publish records from the time when %s was private"
                        .formatted(zone))
                .setAdvice("first run " + ShellCommand.of("swarmctl zone set", zone, "--private"))
                .build());
  }

  private static boolean reverts(ZoneEdit edit) {
    return edit.hasUndo() || edit.hasRollBackTo() || edit.hasUndoLast() || edit.hasRollBackLast();
  }

  private List<HistoryRecord> revertedChanges(ZoneId zone, ZoneEdit edit) {
    var history = state.history(zone).orElse(List.of()).stream().filter(HistoryRecord::hasBefore);
    if (edit.hasUndo()) {
      return history.filter(step -> step.getAfter().getSerial() == edit.getUndo()).toList();
    }
    return edit.hasRollBackTo()
        ? history.filter(step -> step.getBefore().getSerial() == edit.getRollBackTo()).toList()
        : history.filter(step -> !ChangeSources.isByCluster(step)).limit(1).toList();
  }

  /// Selects the new DS RRsets of the zones in this cluster.
  public List<RRsetChange> dsChangesOfChildren(ZoneId parent, List<RRsetChange> changes) {
    var found = new ArrayList<RRsetChange>();
    for (var change : changes) {
      if (change.type() == RrType.DS
          && Suspects.mayCauseError(change)
          && state.existsInAnyGroup(parent.withOrigin(change.owner()))) {
        found.add(change);
      }
    }
    return found;
  }

  /// Whether a new zone can take answers from its parent. Any name matches a wildcard, so the
  /// answers of a wildcard do not count.
  public boolean mayHide(ZoneVersion parent, ZoneVersion child) {
    return switch (new ZoneTargetLookup(parent, state.hasher()).match(child.origin()).kind()) {
      case EXACT -> true;
      case CUT -> hiddenReferral(parent, child).isPresent();
      case WILDCARD, DNAME, MISSING -> false;
    };
  }

  /// Returns the name of a delegation to other servers, if an empty zone would answer in their
  /// place.
  public Optional<DomainName> hiddenReferral(ZoneVersion parent, ZoneVersion child) {
    var names = new ZoneTargetLookup(parent, state.hasher());
    var match = names.match(child.origin());
    if (match.kind() != ZoneTargetLookup.Match.Kind.CUT || !mayBeEmpty(child)) {
      return Optional.empty();
    }
    var own = nameServers(child, child.origin());
    boolean isElsewhere = Collections.disjoint(own, nameServers(parent, match.owner()));
    return isElsewhere && hasOnlyNameServers(child, own)
        ? Optional.of(match.owner())
        : Optional.empty();
  }

  public static boolean mayBeEmpty(ZoneVersion zone) {
    return zone.recordCount() <= EMPTY_RECORDS_MAX && !SourceRecord.anyIn(zone);
  }

  private List<DomainName> nameServers(ZoneVersion zone, DomainName owner) {
    var rrsets = DerivedData.rrsets(zone, owner, new OwnerLookup(state.hasher()));
    return ManagedRRsets.hosts(rrsets.get(RrType.NS)).toList();
  }

  private static boolean hasOnlyNameServers(ZoneVersion zone, List<DomainName> servers) {
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      var owner = NodeNames.absolute(node, zone.origin());
      rrsets.read(node);
      int ownTypes = owner.equals(zone.origin()) ? 2 : 0; // SOA and NS
      if (rrsets.count() > ownTypes && !servers.contains(owner)) {
        return false;
      }
    }
    return true;
  }
}
