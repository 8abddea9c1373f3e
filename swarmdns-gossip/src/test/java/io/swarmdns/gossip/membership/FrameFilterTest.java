package io.swarmdns.gossip.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.gossip.membership.FrameFilter.Accepted;
import io.swarmdns.gossip.membership.FrameFilter.Dropped;
import io.swarmdns.gossip.membership.FrameFilter.Verdict;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.GossipBatch;
import io.swarmdns.proto.GossipFrame;
import io.swarmdns.proto.MemberId;
import io.swarmdns.proto.MembershipRecord;
import io.swarmdns.proto.MembershipRecord.Status;
import io.swarmdns.proto.MembershipTable;
import io.swarmdns.proto.MetadataReply;
import io.swarmdns.proto.MetadataRequest;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Ping;
import io.swarmdns.proto.Rumor;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which gossip claims [FrameFilter] accepts from a node with a valid certificate.
@Tag("slow")
class FrameFilterTest {
  private static final String CLUSTER = "0".repeat(32);
  private final GossipCounters counters = new GossipCounters();
  private final Set<String> revoked = new HashSet<>();
  private final MemberId self = member("self", 1);
  private final MemberId a = member("a", 7);
  private final MemberId m = member("m", 9);
  private final Set<MemberIdentity> members = new HashSet<>();
  private long nanos;
  private final FrameFilter filter =
      new FrameFilter(
          MemberIdentity.parse(self.getId()).orElseThrow(),
          CLUSTER,
          revoked::contains,
          members::contains,
          () -> nanos,
          counters);

  private static String enrolment(String name) {
    return "%032x".formatted(name.hashCode() & 0xffffffffL);
  }

  private static CertifiedSubject subject(String name) {
    return new CertifiedSubject(CLUSTER, CertifiedSubject.Kind.NODE, name, enrolment(name));
  }

  private static MemberId member(String name, long boot) {
    return MemberId.newBuilder()
        .setId(name + "/" + enrolment(name) + "/" + boot)
        .setName(name)
        .setAddress(name + "@127.0.0.1:" + (7000 + name.length()))
        .setNamespace(CLUSTER)
        .build();
  }

  private static MembershipRecord record(MemberId member, Status status, int incarnation) {
    return MembershipRecord.newBuilder()
        .setMember(member)
        .setStatus(status)
        .setIncarnation(incarnation)
        .build();
  }

  private static GossipFrame.Builder from(String name, String qualifier) {
    return GossipFrame.newBuilder()
        .setQualifier(qualifier)
        .setCorrelationId("c")
        .setSenderAddress(member(name, 1).getAddress());
  }

  private static GossipFrame sync(String name, MembershipRecord... records) {
    return from(name, Qualifiers.SYNC)
        .setMembership(MembershipTable.newBuilder().addAllRecords(List.of(records)))
        .build();
  }

  private static GossipFrame gossip(String name, MemberId gossiper, MembershipRecord record) {
    return from(name, Qualifiers.GOSSIP)
        .setGossip(
            GossipBatch.newBuilder()
                .setFrom(gossiper.getId())
                .addRumors(
                    Rumor.newBuilder()
                        .setGossiperId(gossiper.getId())
                        .setSequenceId(1)
                        .setMessage(
                            GossipFrame.newBuilder()
                                .setQualifier(Qualifiers.MEMBERSHIP_GOSSIP)
                                .setMembership(MembershipTable.newBuilder().addRecords(record)))))
        .build();
  }

  private static Ping ping(MemberId from, MemberId to) {
    return Ping.newBuilder().setFrom(from).setTo(to).build();
  }

  private Verdict evaluate(String sender, GossipFrame frame) {
    return filter.evaluate(subject(sender), frame);
  }

  private List<MembershipRecord> accepted(String sender, MembershipRecord... records) {
    Verdict verdict = evaluate(sender, sync(sender, records));
    return assertInstanceOf(Accepted.class, verdict).frame().getMembership().getRecordsList();
  }

  private void assertDropped(DropReason reason, String sender, GossipFrame frame) {
    assertEquals(new Dropped(reason), evaluate(sender, frame));
  }

  /// Makes node `a` a known member that has announced itself alive at incarnation 5.
  @BeforeEach
  void aIsKnown() {
    members.add(MemberIdentity.parse(a.getId()).orElseThrow());
    assertEquals(1, accepted("a", record(a, Status.ALIVE, 5)).size());
    filter.recordOwnIncarnation(3);
  }

  @Test
  void aNodesOwnRecordIsAccepted() {
    assertEquals(List.of(record(m, Status.ALIVE, 2)), accepted("m", record(m, Status.ALIVE, 2)));
    assertEquals(
        List.of(record(m, Status.LEAVING, 3)), accepted("m", record(m, Status.LEAVING, 3)));
    assertInstanceOf(Accepted.class, evaluate("m", gossip("m", m, record(m, Status.ALIVE, 4))));
  }

  /// Two nodes that consider each other dead stop pinging each other directly, but still send
  /// indirect pings on behalf of other nodes.
  @Test
  void aMemberDeclaredDeadIsRediscoveredThroughOthers() {
    var identity = MemberIdentity.parse(a.getId()).orElseThrow();
    assertEquals(List.of(), accepted("m", record(a, Status.ALIVE, 5)));
    members.remove(identity);
    filter.forget(identity);
    var ping = from("a", Qualifiers.PING).setPing(ping(a, self)).build();
    assertInstanceOf(Accepted.class, evaluate("a", ping));
    assertEquals(List.of(), accepted("m", record(a, Status.ALIVE, 5)));
    nanos += 30_000_000_000L;
    assertEquals(List.of(record(a, Status.ALIVE, 0)), accepted("m", record(a, Status.ALIVE, 5)));
    assertEquals(List.of(), accepted("m", record(member("a", 6), Status.ALIVE, 5)));
  }

  @Test
  void nobodyIsDeclaredDeadOrLeavingByAnother() {
    for (Status status : List.of(Status.DEAD, Status.LEAVING)) {
      assertEquals(List.of(), accepted("m", record(a, status, 5), record(a, status, 99)));
      assertEquals(List.of(), accepted("m", record(self, status, 3)));
      assertDropped(DropReason.THIRD_PARTY_CLAIM, "m", gossip("m", m, record(a, status, 6)));
    }
    assertTrue(counters.dropped(DropReason.THIRD_PARTY_CLAIM) > 0);
  }

  @Test
  void incarnationsCannotBeRaisedByAnother() {
    assertEquals(List.of(), accepted("m", record(a, Status.SUSPECT, 6)));
    assertEquals(List.of(), accepted("m", record(a, Status.ALIVE, Integer.MAX_VALUE)));
    assertEquals(List.of(), accepted("m", record(self, Status.SUSPECT, Integer.MAX_VALUE)));
    assertEquals(List.of(), accepted("m", record(self, Status.ALIVE, 4)));
    assertEquals(List.of(), accepted("m", record(a, Status.SUSPECT, -1)));
  }

  @Test
  void suspicionOfAKnownIncarnationIsAcceptedAndRefutable() {
    assertEquals(1, accepted("m", record(a, Status.SUSPECT, 5)).size());
    assertEquals(1, accepted("m", record(self, Status.SUSPECT, 3)).size());
    MemberId elsewhere = a.toBuilder().setAddress("a@10.9.9.9:1").build();
    assertEquals(List.of(), accepted("m", record(elsewhere, Status.SUSPECT, 5)));
  }

  @Test
  void discoveriesStartAtIncarnationZeroAndAreRateLimited() {
    assertEquals(
        List.of(record(member("b", 1), Status.ALIVE, 0)),
        accepted("m", record(member("b", 1), Status.ALIVE, 77)));
    int discovered = 0;
    for (int i = 0; i < 400; i++) {
      discovered += accepted("m", record(member("ghost" + i, 1), Status.ALIVE, 0)).size();
    }
    assertTrue(discovered < 150, "discovered " + discovered);
    assertTrue(counters.dropped(DropReason.RATE_LIMITED) > 200);
  }

  @Test
  void aNodeCannotImpersonateAnother() {
    assertDropped(
        DropReason.WRONG_SENDER, "m", from("m", Qualifiers.PING).setPing(ping(a, self)).build());
    assertDropped(DropReason.WRONG_SENDER, "m", sync("a", record(a, Status.ALIVE, 6)));
    assertDropped(DropReason.WRONG_SENDER, "m", gossip("m", a, record(a, Status.ALIVE, 6)));
    MemberId otherEnrolment = m.toBuilder().setId("m/" + enrolment("another") + "/9").build();
    assertEquals(List.of(), accepted("m", record(otherEnrolment, Status.ALIVE, 1)));
    GossipFrame forged =
        from("m", Qualifiers.METADATA_REPLY)
            .setMetadataReply(
                MetadataReply.newBuilder()
                    .setMember(a)
                    .setMetadata(NodeMetadata.newBuilder().setName("a")))
            .build();
    assertDropped(DropReason.WRONG_SENDER, "m", forged);
    GossipFrame otherName =
        from("m", Qualifiers.METADATA_REPLY)
            .setMetadataReply(
                MetadataReply.newBuilder()
                    .setMember(m)
                    .setMetadata(NodeMetadata.newBuilder().setName("a")))
            .build();
    assertDropped(DropReason.WRONG_SENDER, "m", otherName);
  }

  @Test
  void onlyANodeItselfMayReportItsProcessGone() {
    Ping gone = ping(self, a).toBuilder().setAckType(Qualifiers.ACK_GONE).build();
    assertDropped(
        DropReason.WRONG_SENDER, "m", from("m", Qualifiers.PING_ACK).setPing(gone).build());
    assertInstanceOf(
        Accepted.class, evaluate("a", from("a", Qualifiers.PING_ACK).setPing(gone).build()));
    Ping alive = gone.toBuilder().setAckType(Qualifiers.ACK_OK).build();
    assertInstanceOf(
        Accepted.class, evaluate("m", from("m", Qualifiers.PING_ACK).setPing(alive).build()));
    Ping before = ping(self, member("a", 6)).toBuilder().setAckType(Qualifiers.ACK_OK).build();
    assertInstanceOf(
        Dropped.class, evaluate("a", from("a", Qualifiers.PING_ACK).setPing(before).build()));
  }

  @Test
  void pingRequestsForUnknownAddressesAreDropped() {
    MemberId target = a.toBuilder().setAddress("a@10.9.9.9:22").build();
    assertDropped(
        DropReason.UNKNOWN_TARGET,
        "m",
        from("m", Qualifiers.PING_REQUEST).setPing(ping(m, target)).build());
    assertInstanceOf(
        Accepted.class,
        evaluate("m", from("m", Qualifiers.PING_REQUEST).setPing(ping(m, a)).build()));
    Ping issuedElsewhere =
        ping(self, m).toBuilder().setOriginalIssuer(target).setAckType(Qualifiers.ACK_OK).build();
    assertDropped(
        DropReason.UNKNOWN_TARGET,
        "m",
        from("m", Qualifiers.PING_ACK).setPing(issuedElsewhere).build());
  }

  @Test
  void unknownOversizeAndExcessiveFramesAreDropped() {
    assertDropped(DropReason.UNKNOWN_QUALIFIER, "m", from("m", "sc/other").build());
    assertDropped(DropReason.MALFORMED, "m", from("m", Qualifiers.PING).build());
    GossipFrame large = from("m", "x".repeat(FrameFilter.FRAME_MAX_BYTES)).build();
    assertDropped(DropReason.OVERSIZE, "m", large);
    GossipFrame sound = sync("m", record(m, Status.ALIVE, 0));
    int accepted = 0;
    for (int i = 0; i < 10_000; i++) {
      accepted += evaluate("m", sound) instanceof Accepted ? 1 : 0;
    }
    assertTrue(accepted < 2100, "accepted " + accepted);
    assertInstanceOf(
        Accepted.class, evaluate("a", sync("a")), "the rate limit must not affect other senders");
    nanos += 1_000_000_000L;
    assertInstanceOf(Accepted.class, evaluate("m", sound));
  }

  @Test
  void revokedMembersAreNotPassedOn() {
    revoked.add(enrolment("b"));
    assertEquals(List.of(), accepted("m", record(member("b", 1), Status.ALIVE, 0)));
    assertEquals(1, counters.dropped(DropReason.REVOKED));
  }

  @Test
  void oneNodeCannotBeManyProcesses() {
    int believed = 0;
    for (int boot = 10; boot < 200; boot++) {
      believed += accepted("m", record(member("m", boot), Status.ALIVE, 0)).size();
    }
    assertTrue(believed <= 11, "accepted " + believed + " processes");
  }

  @Test
  void aRemovedMemberIsRediscovered() {
    MembershipRecord record = record(a, Status.ALIVE, 5);
    assertEquals(List.of(), accepted("m", record));
    members.clear();
    filter.forget(MemberIdentity.parse(a.getId()).orElseThrow());
    assertEquals(List.of(record(a, Status.ALIVE, 0)), accepted("m", record));
  }

  private static GossipFrame frame(String qualifier, Ping ping) {
    return from("m", qualifier).setPing(ping).build();
  }

  private static GossipFrame ack(Ping.Builder ping) {
    return frame(Qualifiers.PING_ACK, ping.setAckType(Qualifiers.ACK_OK).build());
  }

  private static GossipFrame metadataRequest(MemberId member) {
    return from("m", Qualifiers.METADATA_REQUEST)
        .setMetadataRequest(MetadataRequest.newBuilder().setMember(member))
        .build();
  }

  private static GossipFrame metadataReply(MemberId member, NodeMetadata.Builder metadata) {
    return from("m", Qualifiers.METADATA_REPLY)
        .setMetadataReply(
            MetadataReply.newBuilder().setMember(member).setMetadata(metadata.setName("m")))
        .build();
  }

  /// Returns a valid batch of rumors from node `m`, after the given change.
  private GossipFrame gossipWith(Consumer<GossipBatch.Builder> change) {
    var frame = gossip("m", m, record(m, Status.ALIVE, 1)).toBuilder();
    change.accept(frame.getGossipBuilder());
    return frame.build();
  }

  @Test
  void everyFieldThatNamesTheSenderMustMatchTheCertificate() {
    for (var frame :
        List.of(
            frame(Qualifiers.PING_REQUEST, ping(a, a)),
            ack(ping(a, m).toBuilder()),
            ack(ping(self, a).toBuilder().setOriginalIssuer(a)),
            gossipWith(batch -> batch.setFrom(a.getId())),
            gossipWith(batch -> batch.getRumorsBuilder(0).setGossiperId(a.getId())),
            metadataReply(a, NodeMetadata.newBuilder()))) {
      assertDropped(DropReason.WRONG_SENDER, "m", frame);
    }
  }

  @Test
  void requestsMustBeForAKnownProcess() {
    assertInstanceOf(Accepted.class, evaluate("m", metadataRequest(self)));
    for (var frame :
        List.of(
            metadataRequest(a),
            frame(Qualifiers.PING_REQUEST, ping(m, member("a", 8))),
            frame(Qualifiers.PING_REQUEST, ping(m, member("b", 1))))) {
      assertDropped(DropReason.UNKNOWN_TARGET, "m", frame);
    }
  }

  @Test
  void anAckIsAcceptedForANewMemberButNeedsAKnownType() {
    assertInstanceOf(Accepted.class, evaluate("m", ack(ping(self, member("b", 1)).toBuilder())));
    var unknown = ping(self, m).toBuilder().setAckType(99).build();
    assertDropped(DropReason.MALFORMED, "m", frame(Qualifiers.PING_ACK, unknown));
  }

  @Test
  void aMalformedBatchOfRumorsIsDropped() {
    var second = record(a, Status.SUSPECT, 5);
    for (var frame :
        List.of(
            from("m", Qualifiers.SYNC).build(),
            sync("m", Collections.nCopies(513, second).toArray(MembershipRecord[]::new)),
            gossipWith(batch -> batch.addAllRumors(Collections.nCopies(64, batch.getRumors(0)))),
            gossipWith(batch -> batch.getRumorsBuilder(0).setSequenceId(-1)),
            gossipWith(batch -> batch.getRumorsBuilder(0).setSequenceId(1L << 48)),
            gossipWith(batch -> message(batch).getMembershipBuilder().addRecords(second)),
            sync("m").toBuilder().setCorrelationId("c".repeat(65)).build())) {
      assertDropped(DropReason.MALFORMED, "m", frame);
    }
    var nested = gossipWith(batch -> message(batch).setQualifier(Qualifiers.SYNC));
    assertDropped(DropReason.UNKNOWN_QUALIFIER, "m", nested);
  }

  private static GossipFrame.Builder message(GossipBatch.Builder batch) {
    return batch.getRumorsBuilder(0).getMessageBuilder();
  }

  @Test
  void theFieldsOfAMemberMustAgreeWithItsId() {
    var b = member("b", 1);
    for (var member :
        List.of(
            b.toBuilder().setName("a"),
            b.toBuilder().setAddress(a.getAddress()),
            b.toBuilder().setNamespace("1".repeat(32)))) {
      assertEquals(List.of(), accepted("m", record(member.build(), Status.ALIVE, 0)));
    }
  }

  @Test
  void metadataIsLimitedInSize() {
    var longest = "x".repeat(255);
    List<BiConsumer<NodeMetadata.Builder, String>> fields =
        List.of(
            NodeMetadata.Builder::addDnsAddresses,
            NodeMetadata.Builder::setRegion,
            NodeMetadata.Builder::setZoneLabel,
            NodeMetadata.Builder::setSwarmHost,
            NodeMetadata.Builder::setVersion,
            NodeMetadata.Builder::setLogPeerId);
    for (var field : fields) {
      var metadata = NodeMetadata.newBuilder();
      field.accept(metadata, longest);
      assertInstanceOf(Accepted.class, evaluate("m", metadataReply(m, metadata)));
      field.accept(metadata, longest + "x");
      assertDropped(DropReason.MALFORMED, "m", metadataReply(m, metadata));
    }
    for (var addresses : List.of(Collections.nCopies(33, "x"), Collections.nCopies(32, longest))) {
      var metadata = NodeMetadata.newBuilder().addAllDnsAddresses(addresses);
      assertDropped(DropReason.MALFORMED, "m", metadataReply(m, metadata));
    }
  }

  @Test
  void aRecordAboutAnotherProcessOfAKnownNodeIsAcceptedOnlyAsADiscovery() {
    nanos += 30_000_000_000L;
    assertEquals(1, accepted("m", record(member("a", 8), Status.ALIVE, 0)).size());
    for (var record :
        List.of(
            record(a, Status.ALIVE, 5),
            record(member("a", 8), Status.SUSPECT, 0),
            record(member("b", 1), Status.SUSPECT, 0),
            record(member("self", 2), Status.SUSPECT, 0))) {
      assertEquals(List.of(), accepted("m", record));
    }
  }

  @Test
  void aNodeCannotReportItselfSuspectOrDeadOrReturnToAnOlderProcess() {
    for (var record :
        List.of(
            record(a, Status.SUSPECT, 5),
            record(a, Status.DEAD, 5),
            record(member("a", 6), Status.ALIVE, 5))) {
      assertEquals(List.of(), accepted("a", record));
    }
  }

  @Test
  void aNodeMovesToAnotherAddressOnlyAfterItsProcessHasLeft() {
    var moved = member("a", 8).toBuilder().setAddress("a@192.0.2.1:7001").build();
    var ping = from("a", Qualifiers.PING).setPing(ping(moved, self)).build();
    assertDropped(DropReason.DUPLICATE, "a", ping);
    members.clear();
    assertInstanceOf(Accepted.class, evaluate("a", ping));
  }

  @Test
  void aRestartAtTheSameAddressOrANewEnrolmentIsNoDuplicate() {
    var enrolled =
        new CertifiedSubject(CLUSTER, CertifiedSubject.Kind.NODE, "a", enrolment("another"));
    var restarted = member("a", 8);
    assertEquals(1, accepted("a", record(restarted, Status.ALIVE, 0)).size());
    members.add(MemberIdentity.parse(restarted.getId()).orElseThrow());

    var replacement =
        a.toBuilder().setId("a/" + enrolled.enrolment() + "/9").setAddress("a@192.0.2.1:7001");
    var ping = from("a", Qualifiers.PING).setPing(ping(replacement.build(), self)).build();
    assertInstanceOf(Accepted.class, filter.evaluate(enrolled, ping));
  }

  @Test
  void theRemovalOfAnOlderProcessLeavesTheCurrentOneKnown() {
    filter.forget(MemberIdentity.parse(member("a", 6).getId()).orElseThrow());
    filter.forget(MemberIdentity.parse(member("b", 1).getId()).orElseThrow());
    assertEquals(1, accepted("m", record(a, Status.SUSPECT, 5)).size());
  }

  @Test
  void theNumberOfSendersIsLimited() {
    for (int i = 1; i < 1024; i++) {
      assertInstanceOf(Accepted.class, evaluate("n" + i, sync("n" + i)));
    }
    assertDropped(DropReason.RATE_LIMITED, "m", sync("m"));
  }

  @Test
  @Tag("no-mutants")
  void damagedFramesNeverThrow() {
    long seed = Long.getLong("tests.seed", 1);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<GossipFrame> sound =
        List.of(
            sync("m", record(m, Status.ALIVE, 1), record(a, Status.SUSPECT, 5)),
            gossip("m", m, record(m, Status.ALIVE, 1)),
            from("m", Qualifiers.PING).setPing(ping(m, self)).build(),
            from("m", Qualifiers.PING_ACK)
                .setPing(ping(self, m).toBuilder().setOriginalIssuer(a).setAckType(1))
                .build(),
            from("m", Qualifiers.METADATA_REQUEST)
                .setMetadataRequest(MetadataRequest.newBuilder().setMember(self))
                .build(),
            from("m", Qualifiers.METADATA_REPLY)
                .setMetadataReply(
                    MetadataReply.newBuilder()
                        .setMember(m)
                        .setMetadata(NodeMetadata.newBuilder().setName("m")))
                .build());
    int parsed = 0;
    for (int i = 0; i < 60_000; i++) {
      nanos += 10_000_000;
      byte[] bytes = sound.get(random.nextInt(sound.size())).toByteArray();
      for (int flips = 1 + random.nextInt(4); flips > 0; flips--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      }
      try {
        GossipFrame frame = GossipFrame.parseFrom(bytes);
        parsed++;
        if (evaluate("m", frame) instanceof Accepted(GossipFrame accepted)) {
          decode(accepted);
        }
      } catch (InvalidProtocolBufferException e) {
        // gRPC rejects such a frame before the filter sees it.
      }
    }
    assertTrue(parsed > 1000, "too few frames were well-formed: " + parsed);
  }

  /// Decodes a frame as the transport does. The transport catches and counts an
  /// `IllegalArgumentException`, so that exception is allowed.
  private static void decode(GossipFrame frame) {
    try {
      GossipFrame again = FrameCodec.encode(FrameCodec.decode(frame));
      assertEquals(frame.getQualifier(), again.getQualifier());
    } catch (IllegalArgumentException e) {
      assertTrue(e.getMessage() != null);
    }
  }
}
