package io.swarmdns.authority.timed;

import io.swarmdns.proto.TextProblem;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Compares a zone file with the RRsets of timed changes. Their data stays as it is, even if the
/// change has stopped, so that no file publishes anything early. A file may have the served data,
/// or the data that the change will leave behind. The caller must keep both versions alive during
/// the constructor.
public final class TimedImport {
  private static final int WARNINGS_MAX = 20;
  private static final int NAMED_MAX = 5;

  private final ZoneVersion current;
  private final Text form;
  private final RetainedRRsets retained;
  private final TimedSteps steps;
  private final List<TextProblem> warnings = new ArrayList<>();
  private final Set<UpdatedRRsets.Key> unapplied = new HashSet<>();
  private final Set<UpdatedRRsets.Key> unconfirmed = new HashSet<>();

  private final List<RRsetChange> changes;
  private final Optional<EditError> conflict;

  /// The meaning of the imported text.
  public enum Text {
    /// The text describes the permanent state of the zone.
    FILE,
    /// Each difference from the served records is an edit.
    EDITED_EXPORT
  }

  /// @param text the content of the file
  /// @param isIgnored selects the RRsets that no file can contain
  public TimedImport(
      ZoneVersion text,
      Text form,
      ZoneVersion current,
      BiPredicate<DomainName, Integer> isIgnored,
      NameHash hasher) {

    this.form = form;
    this.current = current;
    retained = new RetainedRRsets(text, current, hasher);
    steps = new TimedSteps(current, hasher);
    var held = new LinkedHashMap<TimedChange, List<TimedRRset>>();
    for (var change : TimedNotes.changes(current.notes())) {
      var rrsets =
          change.rrsets().stream().filter(it -> !isIgnored.test(it.owner(), it.type())).toList();
      rrsets.forEach(retained::keep);
      held.put(change, rrsets);
    }
    held.forEach((change, rrsets) -> warnings.add(warning(change, rrsets).build()));
    warnings.addAll(retained.keepTargets());
    changes = new ArrayList<>(retained.changes());
    var conflicts = new RecordConflicts(text, changes, hasher);
    conflict = conflicts.ofSources();
    changes.addAll(conflicts.aliasFamilies());
  }

  /// Whether the file agrees with the data, as far as the RRset belongs to the change.
  private boolean fileHas(TimedChange change, TimedRRset rrset, @Nullable RRsetData data) {
    var inFile = retained.inFile(rrset);
    if (!rrset.isPartial()) {
      return rrset.isSame(inFile, data);
    }
    boolean hasOtherTtl =
        RetainedRRsets.ownsTtl(change, rrset)
            && inFile != null
            && data != null
            && inFile.ttlSeconds() != data.ttlSeconds();
    return !hasOtherTtl
        && rrset.isSame(
            new RRsetData(0, rrset.ownRecordsIn(inFile)),
            new RRsetData(0, rrset.ownRecordsIn(data)));
  }

  private boolean fileHasServedData(TimedChange change, TimedRRset rrset) {
    return fileHas(change, rrset, steps.current(rrset))
        || fileHas(change, rrset, steps.withRestoredTtl(change, rrset));
  }

  /// A file that omits an RRset requests no data for it.
  private boolean hasOtherData(TimedChange change, TimedRRset rrset, boolean willFinish) {
    if (retained.inFile(rrset) == null) {
      return false;
    }
    if (retained.keepsOtherRecords(rrset)) {
      return true;
    }
    if (form == Text.EDITED_EXPORT) {
      return !fileHas(change, rrset, steps.current(rrset));
    }
    var outcome = change.isTemporary() ? rrset.before() : rrset.after();
    return !fileHasServedData(change, rrset) && !(willFinish && fileHas(change, rrset, outcome));
  }

  /// Whether the file would delete an RRset that only the change keeps in the zone.
  private boolean isOmitted(TimedChange change, TimedRRset rrset) {
    var outcome = change.isTemporary() ? rrset.before() : rrset.after();
    boolean isWanted = form == Text.FILE && !change.isStopped() && fileHas(change, rrset, outcome);
    return retained.inFile(rrset) == null
        && !fileHasServedData(change, rrset)
        && !isWanted
        && !retained.isDynamic(rrset)
        && !isLeftToBase(rrset);
  }

  /// The file of an overlay may omit an inherited RRset.
  private boolean isLeftToBase(TimedRRset rrset) {
    return rrset.stored().getInherited() && retained.inFile(rrset) == null;
  }

  private TextProblem.Builder warning(TimedChange change, List<TimedRRset> rrsets) {
    boolean willFinish = !change.isStopped() && steps.conflict(change).isEmpty();
    var others = rrsets.stream().filter(rrset -> hasOtherData(change, rrset, willFinish)).toList();
    if (!others.isEmpty()) {
      others.forEach(rrset -> unapplied.add(rrset.key()));
      return about(change, others, ", so the file's other records or TTL are not imported")
          .setAdvice(
              "correct the file, or confirm or cancel the change first; see swarmctl change list "
                  + ShellCommand.word(current.id()));
    }
    if (form == Text.FILE && willFinish) {
      var missing =
          rrsets.stream().filter(rrset -> !fileHas(change, rrset, rrset.after())).toList();
      if (!change.isTemporary() && !missing.isEmpty()) {
        return about(change, missing, ", whose new records are not in the file")
            .setAdvice(
                "also put the new records into the file and into Git, or a later import will revert them");
      }
      var declared =
          rrsets.stream()
              .filter(it ->
                  fileHas(change, it, it.after()) && !isLeftToBase(it) && !retained.isDynamic(it))
              .toList();
      if (change.isTemporary() && change.isStarted() && !declared.isEmpty()) {
        declared.forEach(rrset -> unconfirmed.add(rrset.key()));
        return about(change, declared, ", which will be reverted although the file has this state")
            .setAdvice(
                "to keep it, run: swarmctl change confirm %s %s"
                    .formatted(ShellCommand.word(current.id()), ShellCommand.word(change.id())));
      }
    }
    var omitted = rrsets.stream().filter(rrset -> isOmitted(change, rrset)).toList();
    if (!omitted.isEmpty()) {
      return about(change, omitted, ", so its records stay although the file omits them")
          .setAdvice(
              "repeat the import after the change has ended; see swarmctl change list "
                  + ShellCommand.word(current.id()));
    }
    return about(change, change.rrsets(), ", which the import leaves alone").setInformational(true);
  }

  private TextProblem.Builder about(
      TimedChange change, List<TimedRRset> rrsets, String consequence) {
    var message = "%s has %s%s".formatted(rrsets.getFirst(), change, consequence);
    if (rrsets.size() > 1) {
      var named = rrsets.stream().skip(1).limit(NAMED_MAX).map(TimedRRset::toString).toList();
      int more = rrsets.size() - 1 - named.size();
      message += "; this also applies to " + String.join(", ", named);
      message += more == 0 ? "" : " and " + more + " more";
    }
    return TimedWarnings.about(current, rrsets.getFirst(), message);
  }

  /// Returns the changes from the file's data to the data that stays.
  public List<RRsetChange> changes() {
    return changes;
  }

  /// Returns the error if a POOL, STEER, ALIAS or LUA record cannot coexist with the data that
  /// stays.
  public Optional<EditError> conflict() {
    return conflict;
  }

  /// The RRsets whose other data in the file is not imported.
  public Set<UpdatedRRsets.Key> unapplied() {
    return unapplied;
  }

  /// The number of RRsets that are [#unapplied], or whose temporary state the file declares.
  public int deferredRRsets() {
    var all = new HashSet<>(unapplied);
    all.addAll(unconfirmed);
    return all.size();
  }

  /// Names each timed change, with those that need attention first.
  public List<TextProblem> warnings() {
    var all = new ArrayList<>(warnings);
    all.sort(Comparator.comparing(TextProblem::getInformational));
    if (all.size() <= WARNINGS_MAX) {
      return all;
    }
    var message =
        "%,d further timed changes are not named; see swarmctl change list %s"
            .formatted(all.size() - WARNINGS_MAX, ShellCommand.word(current.id()));
    var rest = all.get(WARNINGS_MAX).toBuilder().clearOwner().clearType().clearAdvice();
    all.set(WARNINGS_MAX, rest.setMessage(message).build());
    return all.subList(0, WARNINGS_MAX + 1);
  }
}
