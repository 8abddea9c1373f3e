package io.swarmdns.admin;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotifyForwardingTest {
  @Test
  void aNodeOutsideTheGroupForwardsNotifyForAZoneThatHasNotArrived(@TempDir Path directory)
      throws Exception {
    try (var node = new TestNode(directory)) {
      node.set(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.PLACED_GROUP, "1"))
              .setPlacedGroup(
                  PlacedGroup.newBuilder().addNodes("n2").addNodes("n3").setFounded(true))
              .build());
      node.set(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.PRIMARY_SOURCE, "late.example."))
              .setPrimarySource(PrimarySource.newBuilder().addAddresses("127.0.0.1:1").setGroup(1))
              .build());
      Set<String> contacted = ConcurrentHashMap.newKeySet();
      var client =
          new DnsClient(
              TransferLimits.SMALL,
              new SystemSockets(List.of()),
              node.context.clock(),
              node.context.random());
      var scheduler =
          new RefreshScheduler(
              SecondaryTestNodes.jobContext(node),
              name -> {
                contacted.add(name);
                return Optional.empty();
              },
              client,
              new AlwaysTrustedClock(client.clock()));
      scheduler.start();

      scheduler.requestRefresh(ZoneId.ofOrigin("late.example."));

      Poll.until("the group's nodes are contacted", () -> contacted.equals(Set.of("n2", "n3")));
    }
  }
}
