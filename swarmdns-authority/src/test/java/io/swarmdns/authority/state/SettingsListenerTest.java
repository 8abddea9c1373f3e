package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SettingsListenerTest {
  private final NameHash hasher = new NameHash(5);
  private final ZoneStore store = new ZoneStore(hasher, new ZoneChecks(hasher));
  private final GroupState state = new GroupState(store, new ProposedVersions(store));

  private void place(long index, int group) {
    var placed =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PLACED_ZONE, "example."))
            .setPlacedZone(PlacedZone.newBuilder().setGroup(group));
    state.apply(
        1,
        index,
        LogEntry.newBuilder()
            .setFormat(FeatureLevel.CURRENT)
            .setSettings(
                SettingsChange.newBuilder()
                    .setRequestId(ByteString.copyFromUtf8("request " + index))
                    .addSet(placed))
            .build());
  }

  /// A starting node replays its log while other components subscribe to the settings.
  @Test
  void aConcurrentChangeFollowsTheInitialCallback() throws Exception {
    place(0, 1);
    var told = new ArrayList<Integer>();
    var first = new CountDownLatch(1);
    var applied = new CountDownLatch(1);
    var applying =
        Thread.ofPlatform()
            .start(() -> {
              try {
                first.await();
              } catch (InterruptedException e) {
                throw new AssertionError(e);
              }
              place(1, 2);
              applied.countDown();
            });
    state.subscribeSettings((now, _) -> {
      if (first.getCount() > 0) {
        first.countDown();
        await(applied); // Times out, because the change must wait for this callback.
      }
      told.add(now.placedZones().values().iterator().next().getGroup());
    });
    applying.join();
    assertEquals(2, told.getLast());
    assertEquals(2, told.size());
  }

  @Test
  void anEntryCountsAsVisibleBeforeThePositionAdvances() {
    place(0, 1);
    var indexes = new ArrayList<List<Long>>();
    state.subscribeSettings(
        (_, _) -> indexes.add(List.of(state.position().index(), state.visibleIndex())));
    place(1, 2);
    assertEquals(List.of(List.of(0L, 0L), List.of(0L, 1L)), indexes);
    state.clear();
    assertEquals(-1, state.visibleIndex());
  }

  private static void await(CountDownLatch applied) {
    try {
      var _ = applied.await(200, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
