package io.swarmdns.authority.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.SnapshotFrames;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// Checks that log entries and snapshots record the feature level at which they were written.
final class FeatureLevelTest {
  private final GroupState state = state();
  private long index;

  private static GroupState state() {
    var store = new ZoneStore(new NameHash(5), ZoneValidator.NONE);
    return new GroupState(store, new ProposedVersions(store));
  }

  private void apply(int format, int level) {
    var key = Settings.key(Kind.FEATURE_LEVEL, Settings.SINGLETON);
    state.apply(
        1,
        ++index,
        LogEntry.newBuilder()
            .setFormat(format)
            .setSettings(
                SettingsChange.newBuilder()
                    .setRequestId(ByteString.copyFromUtf8("request " + index))
                    .addSet(Setting.newBuilder().setKey(key).setFeatureLevel(level)))
            .build()
            .toByteArray());
  }

  private static byte[] snapshot(GroupState of) throws IOException {
    var out = new ByteArrayOutputStream();
    try (var frozen = of.snapshot().orElseThrow()) {
      frozen.writeTo(out);
    }
    return out.toByteArray();
  }

  private static int format(byte[] snapshot) throws IOException {
    SnapshotPart first = new SnapshotFrames.Reader(new ByteArrayInputStream(snapshot)).read();
    return first.getHeader().getFormat();
  }

  @Test
  void aSnapshotKeepsTheOldFormatUntilTheLevelRises() throws IOException {
    apply(8, 8);
    assertEquals(8, state.settings().featureLevel());
    assertEquals(8, format(snapshot(state)));

    apply(FeatureLevel.CURRENT, FeatureLevel.CURRENT);

    assertEquals(FeatureLevel.CURRENT, state.settings().featureLevel());
    var written = snapshot(state);
    assertEquals(FeatureLevel.CURRENT, format(written));

    var another = state();
    another.restore(new ByteArrayInputStream(written), index, 1);
    assertEquals(FeatureLevel.CURRENT, format(snapshot(another)));
  }

  @Test
  void aNodeStopsApplyingAtAnUnknownLevel() {
    apply(FeatureLevel.CURRENT, FeatureLevel.CURRENT);
    assertFalse(state.upgradeNeeded());

    apply(FeatureLevel.CURRENT + 1, FeatureLevel.CURRENT + 1);
    assertTrue(state.upgradeNeeded());

    apply(FeatureLevel.CURRENT, 1);
    assertEquals(FeatureLevel.CURRENT, state.settings().featureLevel());
    assertEquals(1, state.position().index());
  }
}
