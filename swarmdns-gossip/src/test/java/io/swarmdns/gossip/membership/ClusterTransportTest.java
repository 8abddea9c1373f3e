package io.swarmdns.gossip.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.peer.channel.ClusterServer;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.proto.GossipFrame;
import io.swarmdns.proto.MemberId;
import io.swarmdns.proto.MembershipRecord;
import io.swarmdns.proto.MembershipRecord.Status;
import io.swarmdns.proto.MembershipTable;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests which of scalecube's messages the transport copies or omits.
class ClusterTransportTest {
  private final TestCluster cluster = new TestCluster();
  private final GossipCounters counters = new GossipCounters();
  private Peer self;
  private Peer partner;
  private Peer other;
  private PeerChannels channels;
  private ClusterTransport transport;

  /// A peer port that only counts the frames that it receives.
  private record Peer(
      ClusterTrust trust, ClusterServer server, GossipService service, AtomicInteger frames) {
    CertifiedSubject subject() {
      return trust.identity().subject();
    }

    MemberIdentity id() {
      return new MemberIdentity(subject().name(), subject().enrolment(), 1);
    }

    MemberAddress address() {
      return new MemberAddress(
          Optional.of(subject().name()), new HostPort("127.0.0.1", server.port()));
    }

    MembershipRecord record(Status status, int incarnation) {
      var member =
          MemberId.newBuilder()
              .setId(id().toString())
              .setName(subject().name())
              .setAddress(address().toString())
              .setNamespace(subject().cluster());
      return MembershipRecord.newBuilder()
          .setMember(member)
          .setStatus(status)
          .setIncarnation(incarnation)
          .build();
    }
  }

  @BeforeEach
  void start() throws IOException {
    self = listen("self");
    partner = listen("partner");
    other = listen("other");
    channels = new PeerChannels(self.trust());
    var filter =
        new FrameFilter(
            self.id(), self.subject().cluster(), _ -> false, _ -> true, System::nanoTime, counters);
    transport =
        new ClusterTransport(
            self.id(), self.address(), channels, filter, counters, System::nanoTime);
  }

  @AfterEach
  void stop() {
    transport.stop().block();
    channels.close();
    List.of(self, partner, other).forEach(peer -> peer.server().closeNow());
  }

  @Test
  void aMemberReceivesEverySyncUntilItConfirmsTheCurrentIncarnation() {
    assertEquals(2, sendSync(Status.ALIVE, 3));
    acknowledge(Status.ALIVE, 2);
    assertEquals(2, sendSync(Status.ALIVE, 3));
    acknowledge(Status.ALIVE, 3);
    assertEquals(1, sendSync(Status.ALIVE, 3));
    assertEquals(2, sendSync(Status.ALIVE, 4));
    Poll.until("the frames arrive", () -> partner.frames().get() == 4 && other.frames().get() == 3);
  }

  @Test
  void aSuspicionIsNoConfirmation() {
    acknowledge(Status.SUSPECT, 3);
    assertEquals(2, sendSync(Status.ALIVE, 3));
  }

  @Test
  void aLeavingNodeSendsNoCopies() {
    assertEquals(1, sendSync(Status.LEAVING, 3));
  }

  @Test
  void aRumourIsRepeatedOnlyOnANewStream() {
    sendRumour(1);
    sendRumour(2);
    sendRumour(1);
    assertEquals(2, counters.sent().sum());
    Poll.until("both rumours arrive", () -> partner.frames().get() == 2);

    partner.service().detach();
    partner.service().attach((_, _) -> partner.frames().incrementAndGet());
    Poll.until(
        "the rumour arrives again",
        () -> {
          sendRumour(1);
          return partner.frames().get() == 3;
        });
  }

  private void sendRumour(long sequence) {
    var id = self.id().toString();
    var update =
        GossipFrame.newBuilder()
            .setQualifier(Qualifiers.MEMBERSHIP_GOSSIP)
            .setMembership(MembershipTable.newBuilder().addRecords(self.record(Status.ALIVE, 1)));
    var gossip = GossipFrame.newBuilder().setQualifier(Qualifiers.GOSSIP);
    gossip
        .getGossipBuilder()
        .setFrom(id)
        .addRumorsBuilder()
        .setGossiperId(id)
        .setSequenceId(sequence)
        .setMessage(update);
    transport
        .send(partner.address().toString(), FrameCodec.decode(gossip.build()))
        .onErrorComplete()
        .block();
  }

  private Peer listen(String name) throws IOException {
    var trust = cluster.trust(cluster.node(name));
    var frames = new AtomicInteger();
    var service = new GossipService();
    service.attach((_, _) -> frames.incrementAndGet());
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return new Peer(
        trust, ClusterServer.peer(address, trust, List.of(service.definition())), service, frames);
  }

  /// Sends a SYNC to `partner`, and returns the total number of recipients.
  private long sendSync(Status status, int incarnation) {
    long before = counters.sent().sum();
    var sync = frame(self, Qualifiers.SYNC, self.record(status, incarnation));
    transport.send(partner.address().toString(), FrameCodec.decode(sync)).block();
    return counters.sent().sum() - before;
  }

  /// Delivers a SYNC_ACK in which `other` reports the state of `self`.
  private void acknowledge(Status status, int incarnation) {
    transport.receive(
        other.subject(), frame(other, Qualifiers.SYNC_ACK, self.record(status, incarnation)));
  }

  private GossipFrame frame(Peer sender, String qualifier, MembershipRecord aboutSelf) {
    var table =
        MembershipTable.newBuilder()
            .addRecords(aboutSelf)
            .addRecords(partner.record(Status.ALIVE, 0))
            .addRecords(other.record(Status.ALIVE, 0));
    return GossipFrame.newBuilder()
        .setQualifier(qualifier)
        .setSenderAddress(sender.address().toString())
        .setMembership(table)
        .build();
  }
}
