package io.swarmdns.admin;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.time.Poll;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// Creates test nodes that transfer zones from primary servers and have the TSIG key of
/// [PrimaryServer].
final class SecondaryTestNodes {
  private SecondaryTestNodes() {}

  /// @param directory the node's data directory
  static TestNode start(Path directory) throws Exception {
    var node = new TestNode(directory);
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.TSIG_KEY, PrimaryServer.KEY))
            .setTsigKey(
                TsigKey.newBuilder()
                    .setAlgorithm("hmac-sha256")
                    .setSecret(
                        ByteString.copyFrom(Base64.getDecoder().decode(PrimaryServer.SECRET))))
            .build());
    refreshScheduler(node).start();
    return node;
  }

  /// Creates a scheduler that refreshes the node's secondary zones, but does not start it.
  static RefreshScheduler refreshScheduler(TestNode node) {
    var context = node.context;
    return new RefreshScheduler(
        jobContext(node),
        _ -> Optional.empty(),
        new DnsClient(
            TransferLimits.DEFAULT,
            new SystemSockets(List.of()),
            context.clock(),
            context.random()),
        context.clock());
  }

  static JobContext jobContext(TestNode node) {
    return node.jobContext(new JobScheduler(node.context.timer(), node.workers));
  }

  /// Waits until a requested refresh has finished, and returns the zone's status at that time.
  static PrimaryStatus awaitRefresh(TestNode node, PrimaryStatus asked) {
    var zone = ZoneRequest.newBuilder().setOrigin(asked.getOrigin()).build();
    var status = new AtomicReference<>(asked);
    Poll.until(
        "the primary servers of " + asked.getOrigin() + " were queried",
        () -> {
          status.set(node.admin().getPrimaries(zone));
          return status.get().getContact().getAnswered() >= asked.getSource().getAsked();
        });
    return status.get();
  }
}
