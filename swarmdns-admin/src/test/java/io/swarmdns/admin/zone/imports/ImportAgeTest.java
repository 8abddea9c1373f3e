package io.swarmdns.admin.zone.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.RequestLedger;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how the request timestamp of an import is advanced and validated.
class ImportAgeTest {
  private static final ByteString REQUEST = ByteString.copyFromUtf8("an import's id..");
  private static final long MADE = 1_000_000_000_000L;
  private static final long STEP = RequestLedger.RETENTION_MILLIS / 3;

  private final ZoneStore store = new ZoneStore(new NameHash(5), ZoneValidator.NONE);
  private final GroupState state = new GroupState(store, new ProposedVersions(store));
  private final ImportAge age = new ImportAge(state);
  private int entries;

  private void applyRequest(ByteString request, long timeMillis) {
    var entry =
        LogEntry.newBuilder()
            .setFormat(FeatureLevel.CURRENT)
            .setTimeMillis(timeMillis)
            .setSettings(SettingsChange.newBuilder().setRequestId(request));
    state.apply(1, ++entries, entry.build().toByteArray());
  }

  private void applyOtherRequest(long timeMillis) {
    applyRequest(ByteString.copyFromUtf8("request " + entries), timeMillis);
  }

  private void begin() {
    applyOtherRequest(MADE - 1);
    age.begin(ImportHeader.newBuilder().setRequestId(REQUEST).setMadeMillis(MADE).build());
  }

  @Test
  void anUploadMayOutlastTheRequestRetention() {
    begin();
    for (int i = 1; i <= 9; i++) {
      applyOtherRequest(MADE + i * STEP);
      age.refresh();
    }
    assertEquals(MADE + 9 * STEP, age.currentHeader().getMadeMillis());
  }

  /// Another attempt commits the same request. Its outcome may have expired when this upload ends,
  /// so a newer timestamp could apply the import twice.
  @Test
  void anImportCommittedMeanwhileKeepsItsTimestamp() {
    begin();
    applyRequest(REQUEST, MADE + 1);
    for (int i = 1; i <= 9; i++) {
      applyOtherRequest(MADE + i * STEP);
      age.refresh();
    }
    assertEquals(MADE, age.currentHeader().getMadeMillis());
  }

  @Test
  void anImportWithoutATimestampGetsNone() {
    applyOtherRequest(MADE);
    age.begin(ImportHeader.newBuilder().setRequestId(REQUEST).build());
    applyOtherRequest(MADE + STEP);
    assertEquals(0, age.currentHeader().getMadeMillis());
  }

  @Test
  void aFutureTimestampIsRejectedForAnySize(@TempDir Path directory) throws Exception {
    Files.createDirectories(directory.resolve("imports"));
    var node = new TestNode(directory);
    try {
      var small = "@ 300 SOA ns hostmaster 1 7200 3600 1209600 300\n@ 300 NS ns.example.net.\n";
      var large = new StringBuilder(small);
      for (int i = 0; i < 10_000; i++) {
        large.append("t" + i + " 300 TXT \"" + "x".repeat(200) + "\"\n");
      }
      for (var text : new String[] {small, large.toString()}) {
        long tomorrow = System.currentTimeMillis() + 86_400_000;
        var end = node.importText(node.header("example.").setMadeMillis(tomorrow), text).getLast();
        assertEquals(Refused.Kind.EXPIRED, end.getRefused().getKind(), end.toString());
        assertTrue(end.getRefused().getNowMillis() < tomorrow);
      }
    } finally {
      node.close();
    }
  }
}
