package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.steer.CommittedHealth;
import io.swarmdns.zone.steer.PlanCodec;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The stored state of one steered RRset. Its variants, which are the possible answers, are
/// computed from this state, so only their signatures are stored in addition.
///
/// @param plan a plan with only targets of this record type
/// @param healthy the IDs of the health checks that passed when the leader committed the RRset, and
///   marks for pending and drained targets
public record SteeredRRset(int type, int ttlSeconds, SteeringPlan plan, Set<Long> healthy) {
  /// One possible answer.
  ///
  /// @param signatures the RDATA of the RRSIG records; empty in an unsigned zone
  public record SignedVariant(RRsetData rrset, List<byte[]> signatures) {}

  public SteeredRRset {
    healthy = Set.copyOf(healthy);
    if (!plan.types().equals(List.of(type))) {
      throw new IllegalArgumentException("a steering plan has targets of another record type");
    }
  }

  /// Captures the health of those targets whose health affects the answers.
  public static SteeredRRset of(
      int type, int ttlSeconds, SteeringPlan plan, LongPredicate healthy) {
    var own = plan.only(type);
    var ids = new HashSet<Long>();
    for (var pool : own.pools()) {
      for (var target : pool.serving(healthy)) {
        if (target.state() == Target.State.AUTO) {
          pool.checkOf(target).ifPresent(check -> ids.add(check.id()));
        }
      }
    }
    return new SteeredRRset(type, ttlSeconds, own, ids);
  }

  /// Returns the IDs of the checks that passed in the stored RRsets, and of the checks in `plans`
  /// that replace another check, or no check, of a target that is up in those RRsets.
  public static Set<Long> inheritedHealth(List<SteeredRRset> stored, List<SteeringPlan> plans) {
    var ids = new HashSet<Long>();
    stored.forEach(rrset -> ids.addAll(rrset.healthy()));
    for (var pool : plans.stream().flatMap(plan -> plan.pools().stream()).toList()) {
      for (var rrset : stored) {
        rrset
            .upUnderOtherCheck(pool)
            .forEach(target -> pool.checkOf(target).ifPresent(check -> ids.add(check.id())));
      }
    }
    return ids;
  }

  private Stream<Target> upUnderOtherCheck(Pool edited) {
    return plan.pools().stream()
        .filter(pool -> pool.name().equals(edited.name()))
        .flatMap(pool ->
            pool.serving(healthy::contains).stream()
                .filter(target -> !pool.checkOf(target).equals(edited.checkOf(target))));
  }

  /// Decodes the RRset from the notes of its name. Returns null if the type is not steered.
  ///
  /// @throws IllegalArgumentException if the notes are malformed
  public static @Nullable SteeredRRset read(Map<Integer, RRsetData> notes, int type) {
    var plan = notes.get(NoteKind.PLAN.on(type));
    if (plan == null) {
      return null;
    }
    var healthy = new HashSet<Long>();
    records(notes, NoteKind.HEALTHY.on(type)).forEach(record -> healthy.add(id(record)));
    return new SteeredRRset(
        type, plan.ttlSeconds(), PlanCodec.decode(plan.records().getFirst()), healthy);
  }

  /// Decodes all steered RRsets from the notes of a name.
  public static List<SteeredRRset> in(Map<Integer, RRsetData> notes) {
    return SourceRecord.DERIVED_TYPES.stream()
        .map(type -> read(notes, type))
        .filter(Objects::nonNull)
        .toList();
  }

  public static List<SteeredRRset> at(ZoneVersion zone, DomainName owner) {
    return in(zone.notes().at(owner));
  }

  private static List<byte[]> records(Map<Integer, RRsetData> notes, int noteType) {
    var note = notes.get(noteType);
    return note == null ? List.of() : note.records();
  }

  /// Adds the default RRset and the notes that store this state.
  void writeTo(Map<Integer, RRsetData> rrsets, byte[] encodedPlan) {
    var health = new CommittedHealth(healthy);
    var pool = health.answering(plan, plan.rules().getLast());
    rrsets.put(type, rrset(pool, health.defaultTargets(pool)));
    rrsets.put(NoteKind.PLAN.on(type), new RRsetData(ttlSeconds, List.of(encodedPlan)));
    if (!healthy.isEmpty()) {
      int note = NoteKind.HEALTHY.on(type);
      var ids = healthy.stream().map(id -> withId(id, new byte[0])).toList();
      rrsets.put(note, RRsetData.of(note, 0, ids));
    }
  }

  private RRsetData rrset(Pool pool, List<Target> targets) {
    return RRsetData.of(type, ttlSeconds, pool.rdata(targets));
  }

  /// Returns the distinct variants: each target alone, and the full set and the healthy set of each
  /// pool that answers with all its targets.
  public List<RRsetData> variants() {
    var variants = new LinkedHashSet<RRsetData>();
    for (var pool : plan.pools()) {
      pool.targets().stream()
          .filter(target -> target.weight() > 0)
          .forEach(target -> variants.add(rrset(pool, List.of(target))));
      new CommittedHealth(healthy).signedSets(pool).forEach(set -> variants.add(rrset(pool, set)));
    }
    return List.copyOf(variants);
  }

  /// Returns the [#variants] with the signatures that the notes of the name have for them.
  public List<SignedVariant> signedVariants(Map<Integer, RRsetData> notes) {
    var stored = signatures(notes, type);
    return variants().stream()
        .map(rrset -> new SignedVariant(rrset, stored.getOrDefault(id(rrset), List.of())))
        .toList();
  }

  /// Returns the RDATA of the stored RRSIG records by variant ID, without decoding the plan.
  public static Map<Long, List<byte[]>> signatures(Map<Integer, RRsetData> notes, int type) {
    var signatures = new HashMap<Long, List<byte[]>>();
    for (byte[] record : records(notes, NoteKind.VARIANT_SIGNATURES.on(type))) {
      signatures
          .computeIfAbsent(id(record), _ -> new ArrayList<>())
          .add(Arrays.copyOfRange(record, Long.BYTES, record.length));
    }
    return signatures;
  }

  /// Returns the records of the [NoteKind#VARIANT_SIGNATURES] note for these variants.
  public static List<byte[]> signatureRecords(List<SignedVariant> variants) {
    var records = new ArrayList<byte[]>();
    for (var variant : variants) {
      long id = id(variant.rrset());
      variant.signatures().forEach(signature -> records.add(withId(id, signature)));
    }
    return records;
  }

  /// A variant's ID covers everything that its signatures cover, apart from the owner and type.
  private static long id(RRsetData variant) {
    var content = new ByteArrayOutputStream();
    content.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(variant.ttlSeconds()).array());
    variant.records().forEach(content::writeBytes);
    return PlanCodec.hash(content.toByteArray());
  }

  private static long id(byte[] record) {
    if (record.length < Long.BYTES) {
      throw new IllegalArgumentException("a note of a steered RRset is truncated");
    }
    return ByteBuffer.wrap(record).getLong();
  }

  private static byte[] withId(long id, byte[] rest) {
    return ByteBuffer.allocate(Long.BYTES + rest.length).putLong(id).put(rest).array();
  }
}
