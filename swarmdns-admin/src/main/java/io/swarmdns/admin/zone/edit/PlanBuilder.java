package io.swarmdns.admin.zone.edit;

import io.swarmdns.authority.submit.RrsigLookup;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.CanonicalRdata;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Converts RRset changes to a readable diff of removed and added records. All records are counted,
/// but the number of lines is limited. Not thread-safe.
public final class PlanBuilder {
  /// The target size of a response message. A message is extended to the end of its last line.
  private static final int CHUNK_CHARS = 64 << 10;

  private final DiffLines lines = new DiffLines();
  private final SignatureTtls before;
  private final SignatureTtls after;
  private final CommentDiff comments;
  private long added;
  private long removed;
  private long dnssecRecords;

  /// Supplies the RRsets that RRSIG records cover. A change does not carry the TTL of each RRSIG
  /// record, so the TTL is taken from the covered RRset.
  @FunctionalInterface
  interface SignatureTtls {
    /// Returns the RRsets at an owner name, by type.
    Map<Integer, RRsetData> at(DomainName owner);
  }

  /// @param before looks up the covered RRsets of removed RRSIG records
  /// @param after looks up the covered RRsets of added RRSIG records
  PlanBuilder(SignatureTtls before, SignatureTtls after, CommentDiff comments) {
    this.comments = comments;
    this.before = before;
    this.after = after;
  }

  public static PlanPiece refusal(Refused refused) {
    return PlanPiece.newBuilder().setRefused(refused).build();
  }

  public static PlanBuilder empty() {
    return new PlanBuilder(_ -> Map.of(), _ -> Map.of(), CommentDiff.WITHOUT_RECORDS);
  }

  /// Builds the diff for the changes of one zone.
  ///
  /// @param there looks up the RRsets, by type, at the names whose RRSIG records change
  public static PlanBuilder of(
      List<RRsetChange> changes,
      CommentDiff comments,
      Function<Set<DomainName>, Map<DomainName, Map<Integer, RRsetData>>> there) {
    var signed =
        changes.stream()
            .filter(change -> change.type() == RrType.RRSIG)
            .map(RRsetChange::owner)
            .collect(Collectors.toSet());
    var others = there.apply(signed);
    SignatureTtls ttls = name -> others.getOrDefault(name, Map.of());
    var plan = new PlanBuilder(ttls, ttls, comments);
    plan.addAll(DerivedData.authored(changes));
    return plan;
  }

  /// Builds a diff that adds all records of a zone.
  static PlanBuilder ofNewZone(ZoneVersion version) {
    return ofWholeZone(version, (owner, type, data) -> new RRsetChange(owner, type, null, data));
  }

  /// Builds a diff that removes all records of a zone.
  static PlanBuilder ofDeletedZone(ZoneVersion version) {
    return ofWholeZone(version, (owner, type, data) -> new RRsetChange(owner, type, data, null));
  }

  @FunctionalInterface
  private interface Change {
    RRsetChange of(DomainName owner, int type, RRsetData data);
  }

  private static PlanBuilder ofWholeZone(ZoneVersion version, Change change) {
    var plan = empty();
    plan.lines.omitEntries();
    try {
      ZoneContent.of(version, List.of())
          .forEach((owner, rrsets) -> {
            plan.add(
                rrsets.entrySet().stream()
                    .filter(rrset ->
                        !version.isOverlay()
                            || !Placeholders.matches(rrset.getKey(), rrset.getValue()))
                    .map(rrset -> change.of(owner, rrset.getKey(), rrset.getValue()))
                    .toList());
            if (version.isSigned()) {
              plan.dnssecRecords += countDnssec(version.origin(), owner, rrsets);
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Cannot happen, because the visitor performs no I/O.
    }
    return plan;
  }

  private static long countDnssec(
      DomainName origin, DomainName owner, Map<Integer, RRsetData> rrsets) {
    return rrsets.entrySet().stream()
        .filter(rrset -> SigningPlan.isOurs(rrset.getKey(), owner.equals(origin)))
        .mapToLong(rrset -> rrset.getValue().records().size())
        .sum();
  }

  /// Adds all RRset changes of one owner name. Call this once for each name, in output order.
  public void add(List<RRsetChange> ofName) {
    for (var change : ofName) {
      if (NoteKind.OVERRIDE.has(change.type())) {
        var sign = change.after() == null ? "-" : "+";
        lines.addComment(sign, change.owner(), NoteKind.recordType(change.type()), "override");
        continue;
      }
      if (NoteKind.TIMED.has(change.type())) {
        addTimedChanges("-", change, change.before(), change.after());
        addTimedChanges("+", change, change.after(), change.before());
        continue;
      }
      if (NoteKind.COMMENTS.has(change.type())) {
        comments.addTo(lines, change);
        continue;
      }
      var from = change.before();
      var to = change.after();
      var kept =
          from != null && to != null && from.ttlSeconds() == to.ttlSeconds()
              ? common(change.type(), from, to)
              : Set.<ByteBuffer>of();
      removed += addLines('-', change, from, kept, before, ofName);
      added += addLines('+', change, to, kept, after, ofName);
    }
  }

  private void addTimedChanges(
      String sign, RRsetChange change, @Nullable RRsetData note, @Nullable RRsetData other) {
    var unchanged = TimedNotes.parts(change.owner(), change.type(), other);
    for (var part : TimedNotes.parts(change.owner(), change.type(), note)) {
      if (!unchanged.contains(part)) {
        lines.addComment(sign, change.owner(), NoteKind.recordType(change.type()), part.toString());
      }
    }
  }

  public void addComment(DomainName owner, int type, String comment) {
    lines.addComment("", owner, type, comment);
  }

  private long addLines(
      char sign,
      RRsetChange change,
      @Nullable RRsetData data,
      Set<ByteBuffer> kept,
      SignatureTtls elsewhere,
      List<RRsetChange> ofName) {
    if (data == null
        || NoteKind.SPELLING.has(change.type())
        || NoteKind.DYNAMIC.has(change.type())
        || NoteKind.RESTRICTED.has(change.type())) {
      return 0;
    }
    long count = 0;
    for (byte[] record : data.records()) {
      if (!kept.contains(canonical(change.type(), record))) {
        int ttl = ttlSeconds(sign, change, data, record, elsewhere, ofName);
        lines.add(sign, change.owner(), change.type(), ttl, record);
        count++;
      }
    }
    return NoteKind.isNote(change.type()) && !RrType.isPseudo(change.type()) ? 0 : count;
  }

  private static int ttlSeconds(
      char sign,
      RRsetChange change,
      RRsetData data,
      byte[] record,
      SignatureTtls elsewhere,
      List<RRsetChange> ofName) {
    if (change.type() != RrType.RRSIG) {
      return data.ttlSeconds();
    }
    int covered = RRsetData.covered(record);
    for (var other : ofName) {
      var signed = sign == '-' ? other.before() : other.after();
      if (other.type() == covered && covered != RrType.RRSIG && signed != null) {
        return signed.ttlSeconds();
      }
    }
    return RrsigLookup.ttlSeconds(RrType.RRSIG, data, record, elsewhere.at(change.owner()));
  }

  private static Set<ByteBuffer> common(int type, RRsetData a, RRsetData b) {
    var both = new HashSet<ByteBuffer>();
    a.records().forEach(record -> both.add(canonical(type, record)));
    var other = new HashSet<ByteBuffer>();
    b.records().forEach(record -> other.add(canonical(type, record)));
    both.retainAll(other);
    return both;
  }

  private static ByteBuffer canonical(int type, byte[] record) {
    byte[] folded = record.clone();
    CanonicalRdata.fold(type, folded, 0, folded.length);
    return ByteBuffer.wrap(folded);
  }

  /// Adds changes that may be in any order, and sorts them by owner name and type.
  void addAll(List<RRsetChange> changes) {
    var byName = new TreeMap<DomainName, List<RRsetChange>>();
    changes.forEach(
        change -> byName.computeIfAbsent(change.owner(), _ -> new ArrayList<>()).add(change));
    for (var ofName : byName.values()) {
      ofName.sort(Comparator.comparingInt(RRsetChange::type));
      add(ofName);
    }
  }

  /// Adds the record counts to the summary, sends the summary, and then sends the diff lines.
  public void send(PlanSummary.Builder summary, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    summary
        .setRecordsAdded(added)
        .setRecordsRemoved(removed)
        .setDnssecRecords(dnssecRecords)
        .addAllEntries(lines.entries())
        .setLinesLeftOut(summary.getLinesLeftOut() || lines.truncated());
    responses.sendBlocking(PlanPiece.newBuilder().setSummary(summary).build());
    var text = lines.text();
    int from = 0;
    while (from < text.length()) {
      int end = Math.min(text.length(), from + CHUNK_CHARS);
      end = text.indexOf('\n', end - 1) + 1;
      responses.sendBlocking(PlanPiece.newBuilder().setLines(text.substring(from, end)).build());
      from = end;
    }
  }
}
