package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Holds this node's zones of one placement group. Every change to these zones passes through this
/// class.
///
/// A change has two phases. [#propose] validates the change against the newest version and computes
/// the result. [#publish] makes the result visible and notifies the listeners. Several proposals
/// may be pending. Each builds on the earlier ones, so they are published in order, and
/// [#discardProposals] drops them all together.
///
/// [#commit] performs both phases at once, for changes that need no replication. [#apply] commits
/// results that another node has computed. After the commit, changes from zone files, edits and
/// other nodes are treated alike.
///
/// Thread-safe. The commit lock is this object's monitor. Readers call [#current] and never block.
public final class ZoneStore {
  private final NameHash hasher;

  /// Reusable buffers for applying edits. Guarded by the commit lock.
  private final Workbench workbench;

  private final Proposer proposer;
  private final OverlayRegistry overlays = new OverlayRegistry(this::newest);
  private final Epochs epochs;
  private final ZoneGroup group = new ZoneGroup(0);
  private final ZonePublisher publisher;

  private volatile IntUnaryOperator serials = SerialArithmetic::next;
  private volatile ZoneSigner signer = ZoneSigner.NOBODY;

  /// The pending proposals. Guarded by the commit lock.
  private final ProposalQueue proposals = new ProposalQueue();

  public ZoneStore(NameHash hasher, ZoneValidator validator) {
    this(hasher, validator, new Epochs());
  }

  /// Creates a store that can be served together with other stores ([ServedZones#add]).
  ///
  /// @param hasher the name hash function shared by all the stores
  /// @param epochs shared by all the stores, so that entering one epoch protects a reader in all of
  ///   them
  public ZoneStore(NameHash hasher, ZoneValidator validator, Epochs epochs) {
    this.hasher = hasher;
    workbench = new Workbench(hasher);
    this.epochs = epochs;
    this.proposer =
        new Proposer(workbench, validator, overlays, this::newest, this::nextSerial, () -> signer);
    this.publisher = new ZonePublisher(hasher, group, epochs);
    publisher.subscribe((zone, _, after) -> overlays.update(zone, after));
  }

  /// Returns the store's name hash function. Every zone version for this store must be built with
  /// this function.
  public NameHash hasher() {
    return hasher;
  }

  /// Sets the policy for choosing a zone's next serial.
  ///
  /// @param rule computes the next serial from the current one; if the result is not greater, the
  ///   store increments the current serial instead
  public void serials(IntUnaryOperator rule) {
    serials = rule;
  }

  /// Sets the signer for changes that are proposed on this node. Results from other nodes are
  /// already signed.
  public void signBy(ZoneSigner next) {
    signer = next;
  }

  /// Returns the serial that an edit assigns to a zone whose current serial is `last`.
  public int nextSerial(int last) {
    int next = serials.applyAsInt(last);
    return SerialArithmetic.isAbove(next, last) ? next : SerialArithmetic.next(last);
  }

  /// Returns the serial for a zone that is replaced from a zone file. If the file's serial `ofText`
  /// is greater than the current serial `last`, the result is `ofText`. Otherwise, the result is
  /// the next serial after `last`.
  public int serialAfter(int last, int ofText) {
    return SerialArithmetic.isAbove(ofText, last) ? ofText : nextSerial(last);
  }

  /// Returns a copy of the version with the given serial. Any ZONEMD record (RFC 8976) is removed,
  /// because the new serial would invalidate it.
  ///
  /// @param version the original; this method takes over the caller's reference, and the caller
  ///   owns one reference to the result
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

  public OverlayRegistry overlays() {
    return overlays;
  }

  /// Returns the [Epochs] that keep a zone version's memory valid while it is read.
  public Epochs epochs() {
    return epochs;
  }

  /// Returns the current table of zones. The caller must use the table's zone versions only inside
  /// an epoch ([Epochs]). A reader that uses a single table sees a change to several zones
  /// atomically.
  public ZoneTable current() {
    return publisher.current();
  }

  /// Leases the zone's current version, which stays valid until the lease is closed. Returns empty
  /// if the zone does not exist.
  public Optional<Lease<ZoneVersion>> lease(ZoneId zone) {
    // Read the table inside the callback. A table read earlier may contain a zone that has since
    // been removed and freed.
    return epochs.lease(() -> currentVersion(zone));
  }

  /// Returns the record types at a name, with one RRSIG entry for all signatures. The list is empty
  /// if the name or the zone does not exist.
  public List<Integer> types(ZoneId zone, DomainName owner) {
    var lease = lease(zone);
    if (lease.isEmpty()) {
      return List.of();
    }
    try (var held = lease.get()) {
      var version = held.get();
      return new ZoneDraft(version, new OwnerLookup(hasher), new NodeRRsets(zone.origin()))
          .types(owner);
    }
  }

  /// Sets the time since the zones were last confirmed to be current. If this time exceeds a zone's
  /// SOA EXPIRE ([ZoneVersion#hasExpired]), the zone is not served until a later call sets a
  /// shorter time.
  ///
  /// @param seconds 0 if the zones are current, which is always true on a standalone node
  /// @throws IllegalArgumentException if `seconds` is negative
  public void silentFor(int seconds) {
    if (seconds < 0) {
      throw new IllegalArgumentException(
          "the time since the zones were last confirmed must not be negative: " + seconds + " s");
    }
    group.silentSeconds(seconds);
    publisher.expiryChanged();
  }

  /// Sets the secondary zones that have expired because their primary servers have been unreachable
  /// for too long. These zones are not served, regardless of [#silentFor], until a later call omits
  /// them.
  public void expireZones(Set<ZoneId> zones) {
    var all = new HashSet<>(zones);
    zones.forEach(zone -> all.addAll(overlays.of(zone))); // Their inherited records are as old.
    group.expired(all);
    publisher.expiryChanged();
  }

  /// Returns the expire timers of the secondary zones, which the EDNS EXPIRE option reports.
  public ExpireTimers expireTimers() {
    return group.timers();
  }

  boolean mayHaveExpired() {
    return group.mayHaveExpired();
  }

  /// Returns the number of seconds since the zones were last confirmed to be current, as set by
  /// [#silentFor].
  public int silentSeconds() {
    return group.silentSeconds();
  }

  /// Returns the zones that are not served because [#silentSeconds] exceeds their SOA EXPIRE. Scans
  /// all zones, unless [#silentSeconds] is 0.
  public List<ZoneId> expiredZones() {
    return group.expiredBySilence(current());
  }

  /// Returns the publisher, whose table may only be changed under this store's commit lock.
  ZonePublisher publisher() {
    return publisher;
  }

  /// Adds this store's zones to `served` as placement group `number`.
  ///
  /// @throws IllegalStateException if the store has already joined another [ServedZones]
  synchronized void join(ServedZones served, int number) {
    publisher.join(served, number);
  }

  /// Removes this store's zones from `served`, undoing [#join].
  synchronized void leave(ServedZones served) {
    publisher.leave(served);
  }

  private @Nullable ZoneVersion currentVersion(ZoneId id) {
    var zone = current().get(id);
    return zone == null ? null : zone.current();
  }

  /// Returns the zone's newest proposed or published version, on which the next proposal builds.
  private @Nullable ZoneVersion newest(ZoneId zone) {
    var step = proposals.lastStep(zone);
    return step == null ? currentVersion(zone) : step.next();
  }

  /// Registers a listener for all subsequent changes.
  public void addListener(ZoneListener listener) {
    publisher.subscribe(listener);
  }

  /// Validates and publishes the changes atomically. The list must not contain more than one change
  /// per zone.
  ///
  /// The store takes over the references to the versions in the changes. If the changes are
  /// rejected, the store releases these references and no zone changes. The same applies if this
  /// method throws because memory is exhausted or a validator fails.
  ///
  /// @throws IllegalStateException if proposals are pending
  public synchronized Commit commit(List<ZoneChange> changes) {
    return commitNow(
        ZoneChange.versionsOf(changes), steps -> proposer.propose(changes, List.of(), steps));
  }

  /// Waits until no proposal is pending, and then calls [#commit].
  public synchronized Commit commitInTurn(List<ZoneChange> changes) {
    boolean interrupted = false;
    while (!proposals.isEmpty()) {
      try {
        wait();
      } catch (InterruptedException e) {
        // keep waiting: the wait is short, and giving up would leak the versions
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return commit(changes);
  }

  /// Atomically commits results that another node has computed. The results are rejected if a local
  /// zone differs from the version that a result is based on, or if applying a result does not
  /// produce the expected serial and digest. The [ZoneValidator] is not called.
  ///
  /// The store takes over the references to the versions in the results, as in [#commit].
  ///
  /// @throws IllegalStateException if proposals are pending; a node must discard its proposals when
  ///   it becomes a follower
  public Commit apply(List<ZoneResult> results) {
    results.forEach(result -> precomputeDigest(result.zone()));
    synchronized (this) {
      return commitNow(
          ResultAdopter.ownedVersionsOf(results),
          steps -> new ResultAdopter(proposer, this::newest).adopt(results, steps));
    }
  }

  /// Adds the steps of a commit to a list. Returns the refusal, or null on success.
  @FunctionalInterface
  private interface StepProducer {
    @Nullable Refusal make(List<ZoneStep> steps);
  }

  private Commit commitNow(List<ZoneVersion> given, StepProducer making) {
    List<ZoneStep> steps = new ArrayList<>();
    List<ZonePublisher.Event> events;
    boolean done = false;
    try {
      if (!proposals.isEmpty()) {
        throw new IllegalStateException(
            "cannot commit while "
                + proposals.size()
                + " proposals are waiting to be published or discarded");
      }
      var refusal = making.make(steps);
      if (refusal != null) {
        return new Commit.Refused(refusal);
      }
      events = publisher.makeVisible(steps);
      done = true;
    } finally {
      if (!done) {
        ZoneStep.discardAll(steps);
      }
      given.forEach(ZoneVersion::release);
    }
    events.forEach(publisher::notifyListeners);
    return new Commit.Done();
  }

  /// Validates the changes against the newest versions, including pending proposals, and queues the
  /// result. Nothing becomes visible yet.
  ///
  /// The store takes over the references to the versions in the changes, as in [#commit]. The first
  /// proposal for a zone computes the zone's digest, which reads the whole zone on the caller's
  /// thread.
  ///
  /// @param preconditions the conditions that must hold before the changes are applied
  /// @return a [Proposal], which the caller must publish or discard, or a [Refusal]
  public Proposed propose(List<ZoneChange> changes, List<Precondition> preconditions) {
    return withDigests(
        changes, () -> proposeDigested(changes, preconditions, proposer.overlays()::derive));
  }

  /// Performs a dry run: proposes the changes, passes the outcome to `reader`, and withdraws the
  /// proposal. Overlays follow their base zones, as they do in a commit. This also works on a node
  /// that is not the leader.
  ///
  /// @param reader receives the outcome; this function runs under the commit lock and so blocks all
  ///   zone changes
  public <T> T preview(
      List<ZoneChange> changes, List<Precondition> preconditions, Function<Proposed, T> reader) {
    Function<List<ZoneStep>, List<ZoneId>> withoutOutdated =
        steps -> {
          var _ = proposer.overlays().derive(steps);
          return List.of();
        };
    return withDigests(
        changes,
        () -> {
          synchronized (this) {
            var proposed = proposeDigested(changes, preconditions, withoutOutdated);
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

  /// Computes the zone digests that the changes need, and then runs `work`, which acquires the
  /// commit lock.
  private <T> T withDigests(List<ZoneChange> changes, Supplier<T> work) {
    var given = ZoneChange.versionsOf(changes);
    try {
      given.forEach(ZoneVersion::digest);
      changes.forEach(change -> precomputeDigest(change.zone()));
      return work.get();
    } finally {
      given.forEach(ZoneVersion::release);
    }
  }

  /// Computes the zone's digest before the commit lock is acquired, so that reading the whole zone
  /// does not block other changes.
  private void precomputeDigest(ZoneId zone) {
    var lease = lease(zone);
    if (lease.isPresent()) {
      try (var held = lease.get()) {
        held.get().digest();
      }
    }
  }

  /// @param derive appends the steps of overlays, and returns the overlays that stay outdated
  private synchronized Proposed proposeDigested(
      List<ZoneChange> changes,
      List<Precondition> preconditions,
      Function<List<ZoneStep>, List<ZoneId>> derive) {
    for (var change : changes) {
      var base = newest(change.zone());
      if (base != null) {
        base.digest(); // already cached, unless the zone was replaced in the meantime
      }
    }
    List<ZoneStep> steps = new ArrayList<>();
    boolean done = false;
    try {
      var refusal = proposer.propose(changes, preconditions, steps);
      refusal = refusal == null ? proposer.overlays().refusal(steps) : refusal;
      if (refusal != null) {
        return refusal;
      }
      var outdated = derive.apply(steps);
      var proposal = new Proposal(steps, outdated);
      proposals.add(proposal);
      // A new overlay is among them, and must follow the next proposals.
      outdated.forEach(zone -> overlays.update(zone, currentVersion(zone)));
      done = true;
      return proposal;
    } finally {
      if (!done) {
        ZoneStep.discardAll(steps);
      }
    }
  }

  /// Makes all changes of the oldest proposal visible atomically, and notifies the listeners.
  ///
  /// @throws IllegalStateException if `proposal` is not the oldest pending proposal
  public synchronized void publish(Proposal proposal) {
    proposals.requireOldest(proposal);
    var events = publisher.makeVisible(proposal.steps());
    proposals.removeOldest();
    notifyAll(); // wakes commitInTurn()
    events.forEach(publisher::notifyListeners);
    proposal.outdated().forEach(overlays::reportOutdated);
  }

  /// Replaces the newest pending proposal with one in which no overlay follows its base zone. The
  /// overlays are reported as outdated instead. Returns any other proposal unchanged.
  public synchronized Proposal withoutDerivedSteps(Proposal proposal) {
    return proposals.withoutDerivedSteps(proposal);
  }

  /// Passes the old and the new version of a zone that the newest proposal creates or changes to
  /// `reader`, under the commit lock.
  ///
  /// @return false if the proposal has been discarded
  public synchronized boolean inspect(
      Proposal newest,
      ZoneId zone,
      BiConsumer<@Nullable ZoneVersion, @Nullable ZoneVersion> reader) {
    if (!proposals.isNewest(newest)) {
      return false;
    }
    var previous = proposals.previousStep(zone);
    reader.accept(
        previous.isPresent() ? previous.get().next() : currentVersion(zone), newest.version(zone));
    return true;
  }

  /// Returns the results for a zone of the pending proposals other than the given one, oldest
  /// first.
  public synchronized List<ZoneResult> otherPendingResults(Proposal own, ZoneId zone) {
    return proposals.steps(zone).stream()
        .filter(step -> !own.steps().contains(step))
        .map(ZoneStep::result)
        .toList();
  }

  /// Whether a proposal has been neither published nor discarded.
  public synchronized boolean isPending(Proposal proposal) {
    return proposals.contains(proposal);
  }

  /// Waits until the changes of a zone that are pending now have been published or discarded. The
  /// listeners know the returned version, unless the wait has timed out.
  ///
  /// @return the zone's published serial; empty if the zone does not exist
  public synchronized OptionalInt awaitPending(ZoneId zone, Duration timeout)
      throws InterruptedException {
    var awaited = proposals.steps(zone);
    long endNanos = System.nanoTime() + timeout.toNanos();
    while (!Collections.disjoint(awaited, proposals.steps(zone))
        && endNanos - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
    }
    var version = currentVersion(zone);
    return version == null ? OptionalInt.empty() : OptionalInt.of(version.serial());
  }

  /// Drops the newest pending proposal. Does nothing if the proposal is no longer pending.
  ///
  /// @throws IllegalStateException if newer proposals are pending
  public synchronized void withdraw(Proposal proposal) {
    proposals.withdraw(proposal);
    notifyAll();
  }

  /// Drops all pending proposals. The next proposal builds on the published versions.
  public synchronized void discardProposals() {
    proposals.discardAll();
    notifyAll();
  }

  /// Returns the number of proposals that are waiting to be published.
  public synchronized int proposalCount() {
    return proposals.size();
  }

  /// Compacts a zone by merging its accumulated edits into a new base image, and publishes that
  /// image. The content and serial do not change, so listeners are not notified. The work runs on
  /// the caller's thread, while edits and proposals continue. Does nothing if the zone does not
  /// exist or has no edits.
  public void fold(ZoneId zone) {
    var lease = lease(zone);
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

  /// Replaces the base image of `before` with the compacted image, keeping any later edits.
  ///
  /// @param folded the compacted form of `before`; this method takes over the caller's reference
  synchronized void replaceImage(ZoneVersion before, ZoneVersion folded) {
    var zone = current().get(before.id());
    var latest = zone == null ? null : zone.current();
    if (zone == null || latest == null || latest.image() != before.image()) {
      folded.release(); // the zone was replaced or removed during compaction
      return;
    }
    var rebased = ImageCompaction.rebased(folded, before, latest);
    PendingSerial.prepare(rebased, hasher);
    proposals.rebase(before, rebased, workbench);
    zone.publish(rebased);
    epochs.retire(latest::release);
  }
}
