package io.swarmdns.authority.xfrout;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// A zone that is edited on a leader and replicated to a follower, which serves the zone transfers.
final class EditedZone {
  private static final NameHash HASHER = new NameHash(11);

  final DomainName origin;
  private final ZoneId id;
  private final ZoneStore leader = new ZoneStore(HASHER, ZoneValidator.NONE);
  private ZoneStore store = new ZoneStore(HASHER, ZoneValidator.NONE);
  private GroupState state = new GroupState(store, new ProposedVersions(store));
  private Optional<Path> ixfrJournal = Optional.empty();
  private long index;

  /// The feature level of the next log entries.
  int featureLevel = FeatureLevel.CURRENT;

  /// @param before the zone's history from another placement group, oldest first
  EditedZone(String origin, String text, List<HistoryRecord> before) {
    this.origin = DomainName.parse(origin);
    id = ZoneId.of(this.origin);
    replace(text, before);
  }

  void setIxfrJournalFile(Path file) {
    ixfrJournal = Optional.of(file);
    state.setIxfrJournalFile(file);
  }

  /// An action that runs while the node is down.
  @FunctionalInterface
  interface WhileDown {
    void run() throws IOException;
  }

  void restart() throws IOException {
    restart(() -> {});
  }

  /// Restarts the follower from a snapshot of its state.
  void restart(WhileDown meanwhile) throws IOException {
    var snapshot = new ByteArrayOutputStream();
    try (var frozen = state.snapshot().orElseThrow()) {
      frozen.writeTo(snapshot);
    }
    state.clear();
    meanwhile.run();
    store = new ZoneStore(HASHER, ZoneValidator.NONE);
    state = new GroupState(store, new ProposedVersions(store));
    ixfrJournal.ifPresent(state::setIxfrJournalFile);
    state.restore(new ByteArrayInputStream(snapshot.toByteArray()), index, 1);
  }

  static ZoneVersion load(DomainName origin, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    var source = new TextSource("text", bytes.length, () -> new ByteArrayInputStream(bytes));
    return new ZoneTextLoader(HASHER, InstantSource.system())
        .load(source, ZoneId.of(origin), _ -> {})
        .version()
        .orElseThrow();
  }

  XfrResponder responder() {
    return responder(state::changesBetween);
  }

  XfrResponder responder(IxfrSource differences) {
    return new XfrResponder(HASHER, differences, ZoneVersion::expireSeconds);
  }

  Optional<List<RRsetChange>> changes(int fromSerial, int toSerial) throws InterruptedException {
    return state.changesBetween(id, fromSerial, toSerial);
  }

  Lease<ZoneVersion> lease() {
    return store.lease(id).orElseThrow();
  }

  int serial() {
    try (var lease = lease()) {
      return lease.get().serial();
    }
  }

  /// Returns the history records that snapshots contain, oldest first.
  List<HistoryRecord> history() {
    return state.history(id).orElseThrow().reversed();
  }

  /// Replaces the whole content of the zone.
  void replace(String text, List<HistoryRecord> before) {
    apply(new ZoneChange.Replace(load(origin, text)), before);
  }

  void delete() {
    apply(new ZoneChange.Remove(ZoneId.of(origin)), List.of());
  }

  boolean hadHigherSerial() {
    return state.hadHigherSerial(id, serial());
  }

  void edit(List<RRsetEdit> edits) {
    apply(new ZoneChange.Edit(ZoneId.of(origin), edits), List.of());
  }

  private void apply(ZoneChange change, List<HistoryRecord> before) {
    var proposed = leader.propose(List.of(change), List.of());
    var proposal = assertInstanceOf(Proposal.class, proposed);
    for (var result : proposal.results()) {
      var message = ZoneMessages.message(result).addAllHistory(before);
      if (result instanceof ZoneResult.Replaced replaced) {
        message.setStream(stream(replaced.version()));
      }
      var changeset = FinishedChangeset.newBuilder().setAuthor("alice").addZones(message);
      var entry =
          LogEntry.newBuilder()
              .setFormat(featureLevel)
              .setTimeMillis(1_000)
              .setChangesets(ChangesetBatch.newBuilder().addChangesets(changeset));
      state.apply(1, ++index, entry.build().toByteArray());
    }
    leader.publish(proposal);
  }

  private static ByteString stream(ZoneVersion version) {
    var bytes = new ByteArrayOutputStream();
    try {
      CanonicalZoneWriter.write(version, bytes);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return ByteString.copyFrom(bytes.toByteArray());
  }
}
