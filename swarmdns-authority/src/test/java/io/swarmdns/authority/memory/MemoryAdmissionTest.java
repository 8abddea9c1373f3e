package io.swarmdns.authority.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MemoryAdmissionTest {
  private static final long MIB = 1 << 20;
  private final AppliedReport.Builder follower = AppliedReport.newBuilder().setNode("n2");
  private final MemoryAdmission admission =
      new MemoryAdmission(
          new MemoryMonitor(Optional.empty(), () -> 0, () -> 0), () -> List.of(follower.build()));

  private void report(long freeMib, long compactionMib) {
    follower
        .getMemoryBuilder()
        .setLimitBytes(512 * MIB)
        .setFreeBytes(freeMib * MIB)
        .setCompactionBytes(compactionMib * MIB);
  }

  private MemoryAdmission.Reservation reserve(long mib) {
    return admission.reserve(mib * MIB, 0, "n1");
  }

  @Test
  void aFollowerKeepsMemoryForCompactingItsLargestZone() {
    report(100, 80);
    reserve(20).close();
    assertEquals(
        "not enough memory on n2: at least 101 MiB are needed, including working memory, but only"
            + " 100 MiB of the memory limit of 512 MiB are available; raise the memory limit, or delete zones",
        assertThrows(MemoryLimitException.class, () -> reserve(21)).getMessage());
  }

  @Test
  void aZoneIsReservedUntilTheFollowerHasAppliedIt() {
    report(100, 0);
    try (var first = reserve(30)) {
      first.committedAt(7);
    }
    assertThrows(MemoryLimitException.class, () -> reserve(30));
    follower.setIndex(7);
    reserve(30).close();
  }

  @Test
  void aReplacementOfEqualSizeNeedsOnlyWorkingMemory() {
    report(80, 90);
    admission.reserve(40 * MIB, 40 * MIB, "n1").close();
    assertThrows(MemoryLimitException.class, () -> admission.reserve(40 * MIB, 40 * MIB, "n2"));
  }

  @Test
  void aFullNodeAllowsOnlyDeletionsAndSmallChanges() {
    report(-5, 0);
    var add = Operation.newBuilder().setAdd(RRsetText.getDefaultInstance()).build();
    var remove = Operation.newBuilder().setRemoveName("www").build();
    assertTrue(
        admission
            .rejection(request(ZoneEdit.newBuilder().setRemove(true)).setBulk(true).build())
            .isEmpty());
    assertTrue(admission.rejection(repeated(remove, 10_000).build()).isEmpty());
    assertTrue(admission.rejection(repeated(add, 1).build()).isEmpty());
    assertTrue(admission.rejection(repeated(add, 1).setBulk(true).build()).isPresent());
    assertTrue(admission.rejection(repeated(add, 10_000).build()).isPresent());
    var creation = request(ZoneEdit.newBuilder().setCreate(ZoneText.getDefaultInstance()));
    assertEquals(
        Refused.Kind.HEAP_FULL, admission.rejection(creation.build()).orElseThrow().getKind());
  }

  private static SubmitRequest.Builder repeated(Operation operation, int count) {
    return request(
        ZoneEdit.newBuilder()
            .setOperations(
                Operations.newBuilder().addAllOperations(Collections.nCopies(count, operation))));
  }

  private static SubmitRequest.Builder request(ZoneEdit.Builder zone) {
    return SubmitRequest.newBuilder()
        .setChangeset(Changeset.newBuilder().addZones(zone.setOrigin("test.")));
  }
}
