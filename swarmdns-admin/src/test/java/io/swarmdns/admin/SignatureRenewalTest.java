package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.client.ClientSockets;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.authority.dnssec.ParentSides;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.dnssec.jobs.SigningScheduler;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.SigningPolicySetting;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.ValidityPeriod;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the signing scheduler on a node whose clock the tests change, and whose DS queries are
/// never answered.
@Tag("slow")
class SignatureRenewalTest {
  private static final String ZONE = "example.org.";

  private final SharedTimer timer = new SharedTimer();
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final SilentParent parent = new SilentParent();
  @TempDir Path directory;
  private TestNode node;

  private static final class SilentParent implements ClientSockets {
    final AtomicInteger queries = new AtomicInteger();
    final CompletableFuture<Void> end = new CompletableFuture<>();

    @Override
    public DatagramSocket openUdp(ServerAddress to) throws IOException {
      throw new IOException("the test supports only TCP");
    }

    @Override
    public Socket connect(ServerAddress to, Duration max) throws IOException {
      queries.incrementAndGet();
      end.join();
      throw new IOException("the test has ended");
    }
  }

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
    var context = node.context;
    var signer =
        new ClusterSigner(
            context::clusterSettings, node.zoneKeys.sealer(), node.store.hasher(), context.clock());
    node.store.signBy(signer);
    var jobs = node.jobContext(new JobScheduler(timer, workers));
    var client = new DnsClient(TransferLimits.DEFAULT, parent, context.clock(), context.random());
    var parents =
        new ParentZones(
            new ParentSides(
                jobs.locator(),
                jobs::heldGroup,
                _ -> List.of(),
                new DnskeyCheck(jobs::cluster, Map::of, new RRsetClient(client))));
    new SigningScheduler(jobs, signer, node.zoneKeys, parents, node.components.nameServers())
        .start();
  }

  @AfterEach
  void stop() {
    timer.shutdown();
    parent.end.complete(null);
    workers.shutdownNow();
    workers.close();
    node.close();
  }

  private void setPolicy(SigningPolicy.Builder policy) {
    var setting = SigningPolicySetting.newBuilder().setName("default").setPolicy(policy);
    var _ = node.admin().setSigningPolicy(setting.build());
  }

  private void sign(List<String> zones) throws Exception {
    for (var zone : zones) {
      assertCommitted(edit(node, createZone(zone)));
      var _ = node.admin().signZone(SignZoneRequest.newBuilder().setOrigin(zone).build());
    }
    awaitValid(zones);
  }

  private void awaitValid(List<String> zones) {
    Poll.until("all zones have valid signatures", () -> zones.stream().allMatch(this::isValid));
  }

  private boolean isValid(String origin) {
    var now = node.context.clock().instant();
    return read(origin, zone -> ValidityPeriod.of(zone, now))
        .filter(period -> period.secondsLeft(now) > 0)
        .isPresent();
  }

  private <T> T read(String origin, Function<ZoneVersion, T> reader) {
    try (var zone = node.store.lease(ZoneId.ofOrigin(origin)).orElseThrow()) {
      return reader.apply(zone.get());
    }
  }

  /// Returns the RDATA of all records of one type in the zone.
  private Set<ByteString> records(int type) {
    return read(
        ZONE,
        zone -> {
          var all = new HashSet<ByteString>();
          var rrsets = new NodeRRsets(zone.origin());
          var nodes = zone.nodes();
          for (long at = nodes.next(); at != 0; at = nodes.next()) {
            rrsets.read(at);
            Optional.ofNullable(rrsets.ofType(type))
                .ifPresent(rrset -> rrset.records().forEach(r -> all.add(ByteString.copyFrom(r))));
          }
          return all;
        });
  }

  private void moveClock(int days) {
    node.clockAheadMillis.set(Duration.ofDays(days).toMillis());
  }

  @Test
  void anUnreachableParentDelaysNoRenewal() throws Exception {
    var zones = IntStream.range(0, 20).mapToObj(i -> "z" + i + ".example.").toList();
    sign(zones);
    // The policy names the parent only now, because signZone would query it through real sockets.
    setPolicy(SigningPolicy.newBuilder().addParents("127.0.0.1:" + node.nameServerPort));
    Poll.until("DS queries occupy key maintenance", () -> parent.queries.get() >= 16);
    moveClock(60);
    awaitValid(zones);
  }

  @Test
  void signaturesAreReplacedAfterTheClockIsSetBack() throws Exception {
    moveClock(25);
    sign(List.of(ZONE));
    moveClock(0);
    awaitValid(List.of(ZONE));
  }

  @Test
  void resigningReplacesEverySignatureAndKeepsTheKeysAndTheDigest() throws Exception {
    setPolicy(SigningPolicy.newBuilder().setZonemd(true));
    sign(List.of(ZONE));
    var signatures = records(RrType.RRSIG);
    var keys = records(RrType.DNSKEY);
    var _ = node.admin().resignZone(ZoneRequest.newBuilder().setOrigin(ZONE).build());
    assertEquals(signatures.size(), records(RrType.RRSIG).size());
    assertTrue(Collections.disjoint(signatures, records(RrType.RRSIG)));
    assertEquals(keys, records(RrType.DNSKEY));
    assertEquals(1, records(RrType.ZONEMD).size());
  }

  @Test
  void resigningAnUnsignedZoneIsRefused() throws Exception {
    assertCommitted(edit(node, createZone(ZONE)));
    var request = ZoneRequest.newBuilder().setOrigin(ZONE).build();
    var failure =
        assertThrows(StatusRuntimeException.class, () -> node.admin().resignZone(request));
    assertEquals(Status.Code.NOT_FOUND, failure.getStatus().getCode());
  }
}
