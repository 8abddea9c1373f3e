package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostChangesReportTest {
  @Test
  void aRejectionIsNoLostChange(@TempDir Path directory) throws IOException {
    var store = new ZoneStore(new NameHash(1), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    var entry = LogEntry.newBuilder();
    entry
        .getChangesetsBuilder()
        .addChangesets(
            FinishedChangeset.newBuilder()
                .setRefused(Refused.newBuilder().setKind(Refused.Kind.PRECONDITION)));
    LostChangesReport.export(directory, 1, state, store, sink -> sink.accept(7, entry.build()));
    assertEquals(List.of(), LostChangesReport.reports(directory));
  }
}
