package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.RRsetData;
import io.swarmdns.proto.ZoneState;
import io.swarmdns.zone.name.RrType;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that automatic changes have their own limits in a zone's history.
class AutomaticHistoryTest {
  private final ZoneHistory history = new ZoneHistory();
  private int serial = 1;

  @AfterEach
  void close() {
    history.close();
  }

  /// Adds a change of an A record as an automatic change, and any other type as a person's change.
  private void add(int type, int bytes) {
    var record = HistoryRecord.newBuilder().setAutomatic(type == RrType.A);
    record.setBefore(ZoneState.newBuilder().setSerial(serial));
    record.setAfter(ZoneState.newBuilder().setSerial(serial + 1));
    var changes = record.getChangesBuilder();
    changes.addChangesBuilder().setType(RrType.SOA).setBefore(soa(serial)).setAfter(soa(++serial));
    var data = RRsetData.newBuilder().addRecords(ByteString.copyFrom(new byte[bytes]));
    changes.addChangesBuilder().setType(type).setAfter(data);
    history.add(record.build());
  }

  private static RRsetData soa(int serial) {
    return RRsetData.newBuilder().addRecords(ByteString.copyFromUtf8("serial " + serial)).build();
  }

  @ParameterizedTest
  @CsvSource({"2500, 4", "40, 300000"})
  void automaticChangesNeverEvictOthers(int count, int bytes) {
    for (int i = 0; i < count; i++) {
      add(i % (count / 2) == 0 ? RrType.TXT : RrType.A, i % (count / 2) == 0 ? 4 : bytes);
    }
    assertTrue(history.newestFirst().size() <= ZoneHistory.COUNT_MAX + 4);
    assertTrue(history.bytes() <= ZoneHistory.BYTES_MAX + 1_000);

    var back = history.backTo(1).orElseThrow();
    assertEquals(
        List.of(RrType.TXT, RrType.TXT),
        back.stream().map(RRsetChange::getType).filter(type -> type != RrType.SOA).toList());
    assertEquals(soa(1), back.getLast().getAfter());
    assertTrue(HistoryMerger.between(history.newestFirst(), serial - 5, serial, 9).isPresent());
    assertTrue(HistoryMerger.between(history.newestFirst(), 1, serial, 9).isEmpty());
  }

  @Test
  void eachRunOfAutomaticChangesCanBeSummarized() {
    List.of(RrType.A, RrType.A, RrType.TXT, RrType.A).forEach(type -> add(type, 4));
    assertEquals(
        List.of("4 to 5", "3 to 4", "1 to 3"),
        AutomaticChanges.abridgeAll(history.newestFirst()).stream()
            .map(record -> record.getBefore().getSerial() + " to " + record.getAfter().getSerial())
            .toList());
  }

  @Test
  void aHistoryFromASnapshotContinuesLikeTheOriginal() {
    for (int i = 0; i < 3_100; i++) {
      add(i % 3 == 0 ? RrType.TXT : RrType.A, 4);
    }
    try (var restored = new ZoneHistory()) {
      history.forwards().forEach(restored::add);
      for (int i = 0; i < 600; i++) {
        add(i % 3 == 0 ? RrType.TXT : RrType.A, 4);
        restored.add(history.newest().orElseThrow());
      }
      assertEquals(history.newestFirst(), restored.newestFirst());
    }
    assertEquals(
        ZoneHistory.COUNT_MAX,
        history.newestFirst().stream().filter(record -> !record.getAutomatic()).count());
  }
}
