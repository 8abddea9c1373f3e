package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// All zones of a placement group at this node, and the one door through which they change.
///
/// A change is validated against the newest version there is and becomes a finished result
/// ([#propose]); it becomes visible, and subscribers are told, when it is published ([#publish]).
/// Many proposals may wait: each builds on those before it, they are published in that order, and
/// what is not published is dropped all at once ([#discardProposals]). [#commit] does both steps,
/// for a node that decides alone; [#apply] takes what another node has decided. Whether a change
/// comes from a zone file, an edit or another node makes no difference afterwards.
///
/// Readers take [#current] and wait for nobody. Thread-safe.
public final class ZoneStore {
  private final NameHash hasher;

  /// For edits. Guarded by the commit lock.
  private final Workbench workbench;

  private final Proposer proposer;
  private final Epochs epochs;
  private final ZoneGroup group = new ZoneGroup(0);
  private final List<ZoneListener> listeners = new CopyOnWriteArrayList<>();
  private volatile ZoneTable current;

  private volatile IntUnaryOperator serials = SerialArithmetic::next;
  private volatile ZoneSigner signer = ZoneSigner.NOBODY;

  /// Whoever answers from this store together with others; null while nobody does.
  private volatile @Nullable ServedZones together;

  // Under the commit lock: what waits, oldest first, in all and by zone.
  private final ArrayDeque<Proposal> proposals = new ArrayDeque<>();
  private final Map<DomainName, ArrayDeque<ZoneStep>> waiting = new HashMap<>();

  public ZoneStore(NameHash hasher, ZoneValidator validator) {
    this(hasher, validator, new Epochs());
  }

  /// A store whose zones are answered for together with those of others ([ServedZones#add]).
  ///
  /// @param hasher the others'
  /// @param epochs the others': a reader that is inside is inside of all of them
  public ZoneStore(NameHash hasher, ZoneValidator validator, Epochs epochs) {
    this.hasher = hasher;
    workbench = new Workbench(hasher);
    this.epochs = epochs;
    this.proposer =
        new Proposer(workbench, validator, this::newest, this::nextSerial, () -> signer);
    this.current = new ZoneTable(hasher);
  }

  /// What names are hashed with here; builders of versions for this store must use it.
  public NameHash hasher() {
    return hasher;
  }

  /// Serials follow each other by a rule of somebody's own.
  ///
  /// @param rule from the last serial to the next; where that is not above, it is one more
  public void serials(IntUnaryOperator rule) {
    serials = rule;
  }

  /// Says who signs zones: what is proposed here is signed; what others have decided is already.
  public void signBy(ZoneSigner next) {
    signer = next;
  }

  /// The serial that an edit gives to a zone that had this one.
  public int nextSerial(int last) {
    int next = serials.applyAsInt(last);
    return SerialArithmetic.isAbove(next, last) ? next : SerialArithmetic.next(last);
  }

  /// The serial that a zone gets whose text has this one: that, if it is above the zone's last,
  /// else the next after that.
  public int serialAfter(int last, int ofText) {
    return SerialArithmetic.isAbove(ofText, last) ? ofText : nextSerial(last);
  }

  /// A version under another serial, and without a digest (RFC 8976) that this would break.
  ///
  /// @param version the caller's count passes to this, and comes back with the result
  public ZoneVersion withSerial(ZoneVersion version, int serial) {
    try {
      var draft = new ZoneDraft(version, new OwnerLookup(hasher), new NodeRRsets(version.origin()));
      draft.raiseSerial(_ -> serial);
      draft.put(version.origin(), RrType.ZONEMD, null);
      return ZoneEditor.apply(version, draft.changes(), new Workbench(hasher));
    } finally {
      version.release();
    }
  }

  /// Guards readers of versions against the freeing of their memory.
  public Epochs epochs() {
    return epochs;
  }

  /// The zones as they are now. Versions found through it may be used inside of an epoch only.
  /// Zones that change together change at one instant for who takes this once.
  public ZoneTable current() {
    return current;
  }

  /// The zone's current version, kept until the lease is closed; empty when there is no such zone.
  public Optional<Lease<ZoneVersion>> lease(DomainName origin) {
    // The table is read inside too: of a zone removed meanwhile the last version may be free.
    return epochs.lease(() -> currentVersion(origin));
  }

  /// The types of the records at a name, all signatures as one; none where there is no such name.
  public List<Integer> types(DomainName zone, DomainName owner) {
    var lease = lease(zone);
    if (lease.isEmpty()) {
      return List.of();
    }
    try (var held = lease.get()) {
      var version = held.get();
      return new ZoneDraft(version, new OwnerLookup(hasher), new NodeRRsets(zone)).types(owner);
    }
  }

  /// Says for how long nobody has confirmed that the zones are current: what has expired meanwhile
  /// ([ZoneVersion#hasExpired]) is answered for no more, until this says that somebody has.
  ///
  /// @param seconds 0 when they are; a node that decides alone never says anything else
  /// @throws IllegalArgumentException when it is negative
  public void silentFor(int seconds) {
    if (seconds < 0) {
      throw new IllegalArgumentException("silent for " + seconds + " s");
    }
    group.silentSeconds(seconds);
    var served = together;
    if (served != null) {
      served.updateSilence();
    }
  }

  /// Says which zones are answered for no more, whatever their SOA says: those of other servers
  /// that have been silent for too long. Until this is said again without them.
  public void expire(Set<DomainName> origins) {
    group.expired(origins);
    var served = together;
    if (served != null) {
      served.updateSilence();
    }
  }

  boolean mayHaveExpired() {
    return group.mayHaveExpired();
  }

  /// For how long nobody has confirmed that the zones are current, as last said.
  public int silentSeconds() {
    return group.silentSeconds();
  }

  /// The zones that have expired, and are not answered for. Walks through all zones unless they are
  /// current.
  public List<DomainName> expired() {
    int silent = silentSeconds();
    return silent == 0
        ? List.of()
        : current.zones().stream()
            .filter(zone -> zone.current().hasExpired(silent))
            .map(Zone::origin)
            .sorted()
            .toList();
  }

  /// Has the zones answered for by `served` from now on, under this number of their group.
  ///
  /// @throws IllegalStateException when another answers for them already
  synchronized void join(ServedZones served, int number) {
    if (together != null && together != served) {
      throw new IllegalStateException("the store's zones are answered for by another already");
    }
    group.number(number);
    served.show(group, current, ServedZones.names(current));
    together = served;
    served.updateSilence(); // what was said meanwhile
  }

  /// Ends what [#join] began.
  synchronized void leave(ServedZones served) {
    served.hide(group);
    together = null;
  }

  private @Nullable ZoneVersion currentVersion(DomainName origin) {
    var zone = current.get(origin);
    return zone == null ? null : zone.current();
  }

  /// The version that the next proposal builds on.
  private @Nullable ZoneVersion newest(DomainName origin) {
    var steps = waiting.get(origin);
    return steps == null ? currentVersion(origin) : steps.getLast().next();
  }

  /// Is told about every change from now on.
  public void subscribe(ZoneListener listener) {
    listeners.add(listener);
  }

  /// Makes all of the changes, or none. Each zone may occur once.
  ///
  /// The counts on the versions in the changes pass to the store, which gives them back when it
  /// refuses, and also when this throws because memory has run out or a validator failed: nothing
  /// has changed then.
  ///
  /// @throws IllegalStateException when proposals wait: they come first
  public synchronized Commit commit(List<ZoneChange> changes) {
    return commitNow(
        Proposer.ownedVersions(changes), steps -> proposer.propose(changes, List.of(), steps));
  }

  /// The same, once no proposal waits.
  public synchronized Commit commitInTurn(List<ZoneChange> changes) {
    boolean interrupted = false;
    while (!proposals.isEmpty()) {
      try {
        wait();
      } catch (InterruptedException e) {
        interrupted = true; // it takes milliseconds, and the versions are the store's
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return commit(changes);
  }

  /// Makes all of the changes that another node has finished, or none: when what they begin with is
  /// not what is here, or they do not lead where they say. No validator is asked.
  ///
  /// The counts on the versions in the results pass to the store, as with [#commit].
  ///
  /// @throws IllegalStateException when proposals wait: a node that follows must have discarded
  ///   them
  public Commit apply(List<ZoneResult> results) {
    results.forEach(result -> precomputeDigest(result.origin()));
    synchronized (this) {
      return commitNow(Proposer.ownedVersionsOf(results), steps -> proposer.adopt(results, steps));
    }
  }

  /// Adds steps; null when nothing stands against it.
  @FunctionalInterface
  private interface StepProducer {
    @Nullable Refusal make(List<ZoneStep> steps);
  }

  private Commit commitNow(List<ZoneVersion> given, StepProducer making) {
    List<ZoneStep> steps = new ArrayList<>();
    List<Event> events;
    boolean done = false;
    try {
      if (!proposals.isEmpty()) {
        throw new IllegalStateException(
            proposals.size() + " proposals wait to be published or discarded");
      }
      var refusal = making.make(steps);
      if (refusal != null) {
        return new Commit.Refused(refusal);
      }
      events = makeVisible(steps);
      done = true;
    } finally {
      if (!done) {
        discard(steps);
      }
      given.forEach(ZoneVersion::release);
    }
    events.forEach(this::notifyListeners);
    return new Commit.Done();
  }

  private static void discard(List<ZoneStep> steps) {
    steps.reversed().forEach(ZoneStep::discard);
  }

  /// Validates the changes against the newest versions there are, those proposed before included,
  /// and keeps what they come to. Nothing is visible yet.
  ///
  /// The counts on the versions in the changes pass to the store, as with [#commit]. The first
  /// proposal for a zone reads the whole of it for its digest, in the caller's thread.
  ///
  /// @param preconditions must hold before the changes
  /// @return a [Proposal], to be published or discarded, or the [Refusal]
  public Proposed propose(List<ZoneChange> changes, List<Precondition> preconditions) {
    return withDigests(changes, () -> proposeDigested(changes, preconditions));
  }

  /// What the changes would come to, at any node; nothing of it stays. As [#propose] else.
  ///
  /// @param reader is shown it, while everybody who changes zones waits
  public <T> T preview(
      List<ZoneChange> changes, List<Precondition> preconditions, Function<Proposed, T> reader) {
    return withDigests(
        changes,
        () -> {
          synchronized (this) {
            var proposed = proposeDigested(changes, preconditions);
            try {
              return reader.apply(proposed);
            } finally {
              if (proposed instanceof Proposal proposal) {
                withdraw(proposal);
              }
            }
          }
        });
  }

  /// Runs what takes the commit lock once the digests are known that it needs.
  private <T> T withDigests(List<ZoneChange> changes, Supplier<T> work) {
    var given = Proposer.ownedVersions(changes);
    try {
      given.forEach(ZoneVersion::digest);
      changes.forEach(change -> precomputeDigest(change.origin()));
      return work.get();
    } finally {
      given.forEach(ZoneVersion::release);
    }
  }

  /// Reads the zone for its digest before the commit lock is taken, so that nobody waits for it.
  private void precomputeDigest(DomainName origin) {
    var lease = lease(origin);
    if (lease.isPresent()) {
      try (var held = lease.get()) {
        held.get().digest();
      }
    }
  }

  private synchronized Proposed proposeDigested(
      List<ZoneChange> changes, List<Precondition> preconditions) {
    for (var change : changes) {
      var base = newest(change.origin());
      if (base != null) {
        base.digest(); // nothing to do, unless the zone was replaced meanwhile
      }
    }
    List<ZoneStep> steps = new ArrayList<>();
    boolean done = false;
    try {
      var refusal = proposer.propose(changes, preconditions, steps);
      if (refusal != null) {
        return refusal;
      }
      var proposal = new Proposal(steps);
      proposals.add(proposal);
      steps.forEach(step -> waitingFor(step.origin()).add(step));
      done = true;
      return proposal;
    } finally {
      if (!done) {
        discard(steps);
      }
    }
  }

  private ArrayDeque<ZoneStep> waitingFor(DomainName origin) {
    return waiting.computeIfAbsent(origin, _ -> new ArrayDeque<>());
  }

  /// Makes all changes of the oldest proposal visible at one instant, and tells subscribers.
  ///
  /// @throws IllegalStateException when it is not the oldest that waits
  public synchronized void publish(Proposal proposal) {
    if (proposals.peekFirst() != proposal) {
      throw new IllegalStateException(
          "not the oldest of " + proposals.size() + " proposals that wait");
    }
    var events = makeVisible(proposal.steps());
    proposals.removeFirst();
    notifyAll(); // [#commitInTurn]
    for (var step : proposal.steps()) {
      var steps = waitingFor(step.origin());
      steps.removeFirst();
      if (steps.isEmpty()) {
        waiting.remove(step.origin());
      }
    }
    events.forEach(this::notifyListeners);
  }

  /// Drops a proposal that nothing was built upon yet; does nothing when it was dropped already.
  ///
  /// @throws IllegalStateException when others were made after it
  public synchronized void withdraw(Proposal proposal) {
    if (!proposals.contains(proposal)) {
      return;
    }
    if (proposals.peekLast() != proposal) {
      throw new IllegalStateException("not the newest of the proposals that wait");
    }
    proposals.removeLast();
    notifyAll();
    for (var step : proposal.steps()) {
      var steps = waitingFor(step.origin());
      steps.removeLast();
      if (steps.isEmpty()) {
        waiting.remove(step.origin());
      }
    }
    discard(proposal.steps());
  }

  /// Drops all proposals that wait: the next builds on what is visible.
  public synchronized void discardProposals() {
    while (!proposals.isEmpty()) {
      // Newest first: the memory of edits is taken back from its end.
      discard(proposals.removeLast().steps());
    }
    notifyAll();
    waiting.clear();
  }

  /// How many proposals wait to be published.
  public synchronized int proposalCount() {
    return proposals.size();
  }

  /// Builds a new base image for a zone whose edits have become many, and makes it visible: content
  /// and serial stay the same, so nobody is told. The work is done in the caller's thread, edits
  /// and proposals go on meanwhile. Does nothing when there is no such zone, or nothing edited.
  public void fold(DomainName origin) {
    var lease = lease(origin);
    if (lease.isEmpty()) {
      return;
    }
    try (var held = lease.get()) {
      var before = held.get();
      if (before.isEdited()) {
        replaceImage(before, ImageCompaction.imageOf(before, hasher));
      }
    }
  }

  /// Puts a new image in place of the one it was made from.
  ///
  /// @param folded the content of `before` without edits; the caller's count passes to this
  synchronized void replaceImage(ZoneVersion before, ZoneVersion folded) {
    var zone = current.get(before.origin());
    var latest = zone == null ? null : zone.current();
    if (zone == null || latest == null || latest.image() != before.image()) {
      folded.release(); // replaced or removed meanwhile
      return;
    }
    var rebased = ImageCompaction.rebased(folded, before, latest);
    rebaseProposals(before, rebased);
    zone.publish(rebased);
    epochs.retire(latest::release);
  }

  /// Makes the zone's proposals anew over the new image, up to the first that has another.
  private void rebaseProposals(ZoneVersion before, ZoneVersion rebased) {
    var steps = List.copyOf(waiting.getOrDefault(before.origin(), new ArrayDeque<>()));
    List<ZoneVersion> moved = new ArrayList<>();
    boolean done = false;
    try {
      var base = rebased;
      for (var step : steps) {
        var next = step.next();
        var changes = step.changes();
        if (next == null || changes == null || next.image() != before.image()) {
          break;
        }
        base = ZoneEditor.apply(base, changes, workbench);
        moved.add(base);
      }
      done = true;
    } finally {
      if (!done) {
        moved.reversed().forEach(ZoneVersion::discard);
        rebased.release();
      }
    }
    for (int i = 0; i < moved.size(); i++) {
      var step = steps.get(i);
      var old = step.next();
      step.moveTo(moved.get(i));
      if (old != null) {
        old.release();
      }
    }
  }

  /// Makes the steps visible; what may fail comes before the first of them is.
  private List<Event> makeVisible(List<ZoneStep> steps) {
    var table = current;
    List<Event> events = new ArrayList<>(steps.size());
    List<ZoneVersion> versions = new ArrayList<>(steps.size());
    List<DomainName> removed = new ArrayList<>();
    for (var step : steps) {
      var zone = table.get(step.origin());
      var next = step.next();
      events.add(new Event(step.origin(), zone == null ? null : zone.current(), next));
      if (next == null) {
        removed.add(step.origin());
      } else {
        versions.add(next);
      }
    }
    var only = steps.size() == 1 && removed.isEmpty() ? table.get(steps.getFirst().origin()) : null;
    if (only != null) {
      only.publish(versions.getFirst());
    } else if (!steps.isEmpty()) {
      var zones = versions.stream().map(version -> new Zone(hasher, version, group)).toList();
      switchTo(table.with(zones, removed), steps.stream().map(ZoneStep::origin).toList());
    }
    return events;
  }

  /// Puts the next table in place of the current one.
  ///
  /// @param changed the names that make the difference
  private void switchTo(ZoneTable next, List<DomainName> changed) {
    var served = together;
    if (served != null) {
      served.show(group, next, changed);
    }
    current = next;
  }

  /// What has happened to a zone.
  private record Event(
      DomainName origin, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {}

  private void notifyListeners(Event event) {
    for (var listener : listeners) {
      try {
        listener.changed(event.origin, event.before, event.after);
      } catch (RuntimeException | Error e) {
        // The change is made and visible: the others must hear of it, and memory must be freed.
        var thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
      }
    }
    if (event.before != null) {
      epochs.retire(event.before::release);
    }
  }
}
