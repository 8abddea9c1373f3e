package io.swarmdns.zone.sign;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Signs a whole zone in parallel, on all processors, and writes the result to a new zone image.
/// Existing DNSSEC records are discarded.
public final class WholeSigner {
  /// The number of names signed in one task.
  private static final int NAMES_PER_BATCH = 512;

  /// The maximum number of batches in flight. The limit bounds memory use, because each batch keeps
  /// its records on the heap.
  private static final int BATCHES_MAX = 4 * Runtime.getRuntime().availableProcessors();

  private final ZoneVersion zone;
  private final Optional<ZoneVersion> base;
  private final OwnerLookup lookup;
  private final NodeRRsets baseRRsets;
  private final int serial;
  private final SigningPlan plan;
  private final DenialChain chain;
  private final NameSignatures signatures;
  private final ZoneBuilder builder;
  private final Executor workers;
  private final ArrayDeque<CompletableFuture<List<SignedName>>> inFlight = new ArrayDeque<>();
  private List<Unsigned> batch = new ArrayList<>(NAMES_PER_BATCH);

  /// For NSEC3: the sorted hashes of all names that get an NSEC3 record.
  private byte[][] hashes = new byte[0][];

  /// A name that is waiting to be signed, with its NSEC or NSEC3 RRset.
  private record Unsigned(NameContent name, Map<Integer, RRsetData> link) {}

  private record SignedName(Unsigned name, List<byte[]> signatures) {}

  private WholeSigner(
      ZoneVersion zone,
      Optional<ZoneVersion> base,
      int serial,
      SigningPlan plan,
      NameHash hasher,
      Executor workers) {
    this.zone = zone;
    this.base = base;
    lookup = new OwnerLookup(hasher);
    baseRRsets = new NodeRRsets(zone.origin());
    this.serial = serial;
    this.plan = plan;

    this.workers = workers;
    chain = DenialChain.of(plan.denial(), plan.nsec3(), zone);
    signatures = new NameSignatures(zone.origin(), plan);
    builder = new ZoneBuilder(zone.id(), hasher);
  }

  /// Returns a signed copy of the zone. The caller owns one reference to the result.
  ///
  /// @param zone the zone version, which the caller must keep from being freed during the call
  /// @param serial the SOA serial of the signed zone
  /// @param hasher the name hasher of the store that will serve the zone
  /// @param workers runs the signing tasks, possibly on many threads
  public static ZoneVersion sign(
      ZoneVersion zone, int serial, SigningPlan plan, NameHash hasher, Executor workers) {
    return new WholeSigner(zone, Optional.empty(), serial, plan, hasher, workers).build();
  }

  /// Like [#sign], but keeps the serial, and reuses the base zone's fresh signatures of identical
  /// RRsets.
  public static ZoneVersion signOverlay(
      ZoneVersion overlay, ZoneVersion base, SigningPlan plan, NameHash hasher, Executor workers) {
    // Signatures are matched to keys by their key tags.
    var keys = plan.keys().get(RrType.DNSKEY);
    var source =
        Optional.of(base).filter(_ -> keys != null && !KeyData.hasTagCollision(keys.records()));
    return new WholeSigner(overlay, source, overlay.serial(), plan, hasher, workers).build();
  }

  private ZoneVersion build() {
    try (builder) {
      run();
      var notes = signVariants();
      var signed = builder.build();
      signed.rememberUpdated(zone.updated());
      signed.rememberNotes(notes);
      return signed;
    }
  }

  /// Returns the zone's notes, with new signatures for the variants of all steered names.
  private ZoneNotes signVariants() {
    var variants = new VariantSignatures(signatures);
    var tasks = new ArrayList<CompletableFuture<List<RRsetEdit>>>();
    for (var source : SourceRecord.in(zone)) {
      var notes = zone.notes().at(source.owner());
      tasks.add(
          CompletableFuture.supplyAsync(
              () -> variants.edits(source.owner(), notes, _ -> false), workers));
    }
    var notes = zone.notes();
    for (var task : tasks) {
      for (var edit : task.join()) {
        var data = edit.records().isEmpty() ? null : RRsetData.of(edit.type(), 0, edit.records());
        notes = notes.with(edit.owner(), edit.type(), data);
      }
    }
    if (notes.bytes() > ZoneNotes.BYTES_MAX) {
      throw new IllegalStateException(
          "with signatures, the steering data of the zone exceeds the limit of 64 MiB");
    }
    return notes;
  }

  private void run() {
    if (chain.type() == RrType.NSEC) {
      signWithNsec();
    } else {
      signWithNsec3();
    }
    submitBatch();
    while (!inFlight.isEmpty()) {
      collectBatch();
    }
  }

  /// Visits every name in the zone, without its existing DNSSEC records.
  private void forEachName(Consumer<NameContent> visitor) {
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      var name = NameContent.read(NodeNames.absolute(node, zone.origin()), node, rrsets);
      if (name.exists()) {
        visitor.accept(name.isApex() ? apex(name) : name.unsigned());
      }
    }
  }

  private NameContent apex(NameContent name) {
    var data = new TreeMap<>(name.data());
    data.keySet().removeIf(type -> SigningPlan.isOurs(type, /* atApex= */ true));
    data.computeIfPresent(RrType.SOA, (_, soa) -> Soa.withSerial(soa, serial));
    data.putAll(plan.keys());
    if (chain.type() == RrType.NSEC3) {
      data.put(RrType.NSEC3PARAM, new RRsetData(0, List.of(Nsec3Chain.nsec3Param(plan.nsec3()))));
    }
    return name.unsigned(data);
  }

  /// Signs the zone with an NSEC chain. An NSEC record contains the next owner name, so each name
  /// is held back until its successor has been visited.
  private void signWithNsec() {
    // The last name that needs an NSEC record, and the following names that need none.
    var waiting = new ArrayList<NameContent>();
    forEachName(name -> {
      if (chain.covers(name) && !waiting.isEmpty()) {
        addWaiting(waiting, name.owner());
      }
      waiting.add(name);
    });
    addWaiting(waiting, zone.origin());
  }

  private void addWaiting(List<NameContent> waiting, DomainName next) {
    for (var name : waiting) {
      add(name, chain.covers(name) ? link(name, chain.key(next)) : Map.of());
    }
    waiting.clear();
  }

  private Map<Integer, RRsetData> link(NameContent name, byte[] next) {
    byte[] data = chain.data(next, name.bitmap(chain.type()));
    return Map.of(chain.type(), new RRsetData(zone.negativeTtlSeconds(), List.of(data)));
  }

  private void signWithNsec3() {
    var all = new ArrayList<byte[]>();
    forEachName(name -> {
      if (chain.covers(name)) {
        all.add(chain.key(name.owner()));
      }
    });
    hashes = all.toArray(new byte[0][]);
    Arrays.parallelSort(hashes, Arrays::compareUnsigned);
    forEachName(name -> {
      add(name, Map.of());
      if (chain.covers(name)) {
        byte[] hash = chain.key(name.owner());
        int at = Arrays.binarySearch(hashes, hash, Arrays::compareUnsigned);
        var owner = NameContent.read(chain.owner(hash), 0, new NodeRRsets(zone.origin()));
        add(owner, link(name, hashes[(at + 1) % hashes.length]));
      }
    });
  }

  private void add(NameContent name, Map<Integer, RRsetData> link) {
    long node = base.map(version -> lookup.find(version, name.owner())).orElse(0L);
    var content =
        node == 0
            ? name
            : name.withSignaturesOf(NameContent.read(name.owner(), node, baseRRsets), link);
    batch.add(new Unsigned(content, link));
    if (batch.size() == NAMES_PER_BATCH) {
      submitBatch();
    }
  }

  private void submitBatch() {
    var names = batch;
    batch = new ArrayList<>(NAMES_PER_BATCH);
    inFlight.addLast(
        CompletableFuture.supplyAsync(
            () ->
                names.stream()
                    .map(each -> new SignedName(each, signatures.of(each.name(), each.link())))
                    .toList(),
            workers));
    if (inFlight.size() == BATCHES_MAX) {
      collectBatch();
    }
  }

  /// Waits for the oldest batch and adds its records to the zone image.
  private void collectBatch() {
    for (var signed : inFlight.removeFirst().join()) {
      var name = signed.name().name();
      byte[] owner = name.owner().wire();
      name.data().forEach((type, rrset) -> record(owner, type, rrset));
      signed.name().link().forEach((type, rrset) -> record(owner, type, rrset));
      record(owner, RrType.RRSIG, new RRsetData(0, signed.signatures()));
    }
  }

  private void record(byte[] owner, int type, RRsetData rrset) {
    for (byte[] data : rrset.records()) {
      builder.record(owner, owner.length, type, rrset.ttlSeconds(), data, 0, data.length, 0);
    }
  }
}
