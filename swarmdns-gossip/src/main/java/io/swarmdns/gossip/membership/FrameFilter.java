package io.swarmdns.gossip.membership;

import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.TokenBucket;
import io.swarmdns.proto.GossipBatch;
import io.swarmdns.proto.GossipFrame;
import io.swarmdns.proto.MemberId;
import io.swarmdns.proto.MembershipRecord;
import io.swarmdns.proto.MembershipTable;
import io.swarmdns.proto.MetadataReply;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Ping;
import io.swarmdns.proto.Rumor;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Filters incoming gossip frames, based on the sender's identity in the connection's certificate.
///
/// Plain SWIM trusts every member, so one member could declare others dead or raise their
/// incarnation numbers until they overflow. This filter trusts a node only about itself: its
/// liveness, incarnation number, address, departure and metadata. Only two claims about another
/// member are accepted:
///
/// - The member exists at an address. This node then contacts the member directly before adding it.
/// - The member is SUSPECT, at an incarnation number that the member itself has announced. A live
///   member refutes the suspicion.
///
/// A malicious node with a valid certificate can therefore cause pings and refutations, within its
/// rate limit. It cannot remove or invent a member, or alter a member's own data.
///
/// Thread-safe, and performs no I/O. Memory is bounded to one entry per authenticated node name.
final class FrameFilter {
  static final int FRAME_MAX_BYTES = 64 * 1024;
  static final int RECORDS_MAX = 512;
  static final int RUMORS_MAX = 64;
  static final int METADATA_MAX_BYTES = 8 * 1024;
  static final int DNS_ADDRESSES_MAX = 32;
  private static final int TEXT_MAX = 255;
  private static final int CORRELATION_MAX = 64;
  private static final long SEQUENCE_MAX = 1L << 48;
  private static final int SENDERS_MAX = 1024;

  // In a cluster of 100 nodes, a node sends about 100 frames per second at peak.
  private static final double FRAMES_BURST = 2000;
  private static final double FRAMES_PER_SECOND = 500;

  // Each report of a new member may cause a connection attempt.
  private static final double DISCOVERIES_BURST = 128;
  private static final double DISCOVERIES_PER_SECOND = 4;

  // A node that restarts more often than this is readmitted with a delay.
  private static final double BOOTS_BURST = 10;
  private static final double BOOTS_PER_SECOND = 0.1;

  /// The delay before other nodes can reintroduce a member that this node has removed. Until the
  /// delay has passed, their ALIVE records about that member are dropped. The delay starts at the
  /// first frame received from the member after its removal.
  private static final long REDISCOVERY_NANOS = 20_000_000_000L;

  /// The result of filtering a frame.
  sealed interface Verdict {}

  /// The frame was accepted.
  ///
  /// @param frame the frame, with the rejected records removed
  record Accepted(GossipFrame frame) implements Verdict {}

  record Dropped(DropReason reason) implements Verdict {}

  private static final class SenderState {
    private final TokenBucket frames;
    private final TokenBucket discoveries;
    private final TokenBucket boots;
    private final long sinceNanos;
    private String id = "";
    private String address = "";
    private long boot;
    private int incarnation;

    SenderState(long nowNanos) {
      sinceNanos = nowNanos;
      frames = new TokenBucket(FRAMES_BURST, FRAMES_PER_SECOND, nowNanos);
      discoveries = new TokenBucket(DISCOVERIES_BURST, DISCOVERIES_PER_SECOND, nowNanos);
      boots = new TokenBucket(BOOTS_BURST, BOOTS_PER_SECOND, nowNanos);
    }
  }

  private static final class Refused extends Exception {
    private static final long serialVersionUID = 1L;
    private final DropReason reason;

    Refused(DropReason reason) {
      super(reason.name(), null, false, false);
      this.reason = reason;
    }
  }

  private final MemberIdentity self;
  private final String namespace;
  private final Predicate<String> revoked;
  private final Predicate<MemberIdentity> members;
  private final LongSupplier nanoClock;
  private final GossipCounters counters;
  private final Map<String, SenderState> byName = new HashMap<>();
  private int ownIncarnation;

  /// @param namespace the scalecube namespace of all members, which is the cluster ID
  /// @param revoked tests whether an enrolment ID is revoked
  /// @param members tests whether a process is currently a member
  FrameFilter(
      MemberIdentity self,
      String namespace,
      Predicate<String> revoked,
      Predicate<MemberIdentity> members,
      LongSupplier nanoClock,
      GossipCounters counters) {
    this.self = self;
    this.namespace = namespace;
    this.revoked = revoked;
    this.members = members;
    this.nanoClock = nanoClock;
    this.counters = counters;
  }

  /// Records an incarnation number that this node has announced for itself.
  synchronized void recordOwnIncarnation(int incarnation) {
    ownIncarnation = Math.max(ownIncarnation, incarnation);
  }

  /// Discards the state of a removed member, so that the member can be discovered again.
  synchronized void forget(MemberIdentity member) {
    SenderState known = byName.get(member.name());
    if (known != null && known.id.equals(member.toString())) {
      byName.remove(member.name());
    }
  }

  synchronized Verdict evaluate(CertifiedSubject sender, GossipFrame frame) {
    try {
      if (frame.getSerializedSize() > FRAME_MAX_BYTES) {
        throw new Refused(DropReason.OVERSIZE);
      }
      if (frame.getCorrelationId().length() > CORRELATION_MAX) {
        throw new Refused(DropReason.MALFORMED);
      }
      SenderState known = stateOf(sender);
      if (!known.frames.tryAcquire(nanoClock.getAsLong())) {
        throw new Refused(DropReason.RATE_LIMITED);
      }
      MemberAddress address =
          MemberAddress.parse(frame.getSenderAddress())
              .orElseThrow(() -> new Refused(DropReason.MALFORMED));
      require(address.isOf(sender.name()), DropReason.WRONG_SENDER);
      return new Accepted(evaluateContent(sender, known, frame));
    } catch (Refused e) {
      return new Dropped(e.reason);
    }
  }

  private SenderState stateOf(CertifiedSubject sender) throws Refused {
    SenderState known = byName.get(sender.name());
    if (known == null) {
      require(byName.size() < SENDERS_MAX, DropReason.RATE_LIMITED);
      known = new SenderState(nanoClock.getAsLong());
      byName.put(sender.name(), known);
    }
    return known;
  }

  private GossipFrame evaluateContent(CertifiedSubject sender, SenderState known, GossipFrame frame)
      throws Refused {
    return switch (frame.getQualifier()) {
      case Qualifiers.PING -> {
        require(frame.hasPing(), DropReason.MALFORMED);
        requireSender(sender, known, frame.getPing().getFrom());
        requireWellFormed(frame.getPing().getTo());
        yield frame;
      }
      case Qualifiers.PING_REQUEST -> {
        require(frame.hasPing(), DropReason.MALFORMED);
        requireSender(sender, known, frame.getPing().getFrom());
        requireKnown(frame.getPing().getTo());
        yield frame;
      }
      case Qualifiers.PING_ACK -> {
        require(frame.hasPing(), DropReason.MALFORMED);
        checkAck(sender, frame.getPing());
        yield frame;
      }
      case Qualifiers.GOSSIP -> {
        require(frame.hasGossip(), DropReason.MALFORMED);
        yield frame.toBuilder().setGossip(evaluate(sender, known, frame.getGossip())).build();
      }
      case Qualifiers.SYNC, Qualifiers.SYNC_ACK -> {
        require(frame.hasMembership(), DropReason.MALFORMED);
        yield frame.toBuilder()
            .setMembership(evaluate(sender, known, frame.getMembership()))
            .build();
      }
      case Qualifiers.METADATA_REQUEST -> {
        require(frame.hasMetadataRequest(), DropReason.MALFORMED);
        boolean ours = frame.getMetadataRequest().getMember().getId().equals(self.toString());
        requireWellFormed(frame.getMetadataRequest().getMember());
        require(ours, DropReason.UNKNOWN_TARGET);
        yield frame;
      }
      case Qualifiers.METADATA_REPLY -> {
        require(frame.hasMetadataReply(), DropReason.MALFORMED);
        evaluate(sender, known, frame.getMetadataReply());
        yield frame;
      }
      default -> throw new Refused(DropReason.UNKNOWN_QUALIFIER);
    };
  }

  /// Validates an ack for this node's probe. The ack comes either from the probed member or from
  /// the intermediary of an indirect probe. Only the probed node itself may report that its
  /// previous process is gone.
  private void checkAck(CertifiedSubject sender, Ping ping) throws Refused {
    require(ping.getFrom().getId().equals(self.toString()), DropReason.WRONG_SENDER);
    requireWellFormed(ping.getFrom());
    MemberIdentity pinged = requireWellFormed(ping.getTo());
    boolean itself = pinged.belongsTo(sender);
    // Reject an ack that reports a process as alive after a newer process of the same node has
    // replaced it.
    SenderState known = byName.get(pinged.name());
    boolean current = known != null && known.id.equals(ping.getTo().getId());
    if (ping.hasOriginalIssuer()) {
      require(itself, DropReason.WRONG_SENDER);
      requireKnown(ping.getOriginalIssuer());
    }
    boolean sound =
        (ping.getAckType() == Qualifiers.ACK_OK && (current || known == null))
            || (ping.getAckType() == Qualifiers.ACK_GONE && itself);
    require(sound, itself ? DropReason.MALFORMED : DropReason.WRONG_SENDER);
  }

  private GossipBatch evaluate(CertifiedSubject sender, SenderState known, GossipBatch batch)
      throws Refused {
    require(batch.getRumorsCount() <= RUMORS_MAX, DropReason.MALFORMED);
    requireSenderId(sender, batch.getFrom());
    GossipBatch.Builder kept = batch.toBuilder().clearRumors();
    for (Rumor rumor : batch.getRumorsList()) {
      // Accept a rumour only from its originator. A forwarded rumour could use up the originator's
      // sequence numbers and suppress its real updates.
      requireSenderId(sender, rumor.getGossiperId());
      long sequence = rumor.getSequenceId();
      require(sequence >= 0 && sequence < SEQUENCE_MAX, DropReason.MALFORMED);
      GossipFrame update = rumor.getMessage();
      require(
          update.getQualifier().equals(Qualifiers.MEMBERSHIP_GOSSIP), DropReason.UNKNOWN_QUALIFIER);
      require(
          update.hasMembership() && update.getMembership().getRecordsCount() == 1,
          DropReason.MALFORMED);
      MembershipTable table = evaluate(sender, known, update.getMembership());
      if (table.getRecordsCount() == 1) {
        kept.addRumors(
            rumor.toBuilder()
                .setMessage(
                    GossipFrame.newBuilder()
                        .setQualifier(Qualifiers.MEMBERSHIP_GOSSIP)
                        .setMembership(table)));
      }
    }
    require(kept.getRumorsCount() > 0, DropReason.THIRD_PARTY_CLAIM);
    return kept.build();
  }

  private MembershipTable evaluate(
      CertifiedSubject sender, SenderState known, MembershipTable table) throws Refused {
    require(table.getRecordsCount() <= RECORDS_MAX, DropReason.MALFORMED);
    MembershipTable.Builder kept = MembershipTable.newBuilder();
    for (MembershipRecord record : table.getRecordsList()) {
      try {
        kept.addRecords(evaluate(sender, known, record));
      } catch (Refused e) {
        counters.drop(e.reason);
      }
    }
    return kept.build();
  }

  private MembershipRecord evaluate(
      CertifiedSubject sender, SenderState known, MembershipRecord record) throws Refused {
    MemberIdentity about = requireWellFormed(record.getMember());
    require(record.getIncarnation() >= 0, DropReason.MALFORMED);
    require(!revoked.test(about.enrolment()), DropReason.REVOKED);
    if (about.name().equals(sender.name())) {
      requireSender(sender, known, record.getMember());
      boolean sayable =
          record.getStatus() == MembershipRecord.Status.ALIVE
              || record.getStatus() == MembershipRecord.Status.LEAVING;
      require(sayable, DropReason.MALFORMED);
      known.incarnation = Math.max(known.incarnation, record.getIncarnation());
      return record;
    }
    if (about.name().equals(self.name())) {
      // An incarnation number higher than any that this node has announced is forged.
      boolean refutable =
          about.equals(self)
              && record.getStatus() == MembershipRecord.Status.SUSPECT
              && record.getIncarnation() <= ownIncarnation;
      require(refutable, DropReason.THIRD_PARTY_CLAIM);
      return record;
    }
    return evaluateThirdParty(known, about, record);
  }

  /// Validates a record about a member that is neither the sender nor this node.
  private MembershipRecord evaluateThirdParty(
      SenderState reporter, MemberIdentity about, MembershipRecord record) throws Refused {
    SenderState known = byName.get(about.name());
    boolean sameProcess = known != null && known.id.equals(about.toString());
    return switch (record.getStatus()) {
      case SUSPECT -> {
        require(
            sameProcess
                && known != null
                && known.address.equals(record.getMember().getAddress())
                && record.getIncarnation() <= known.incarnation,
            DropReason.THIRD_PARTY_CLAIM);
        yield record;
      }
      case ALIVE -> {
        require(known == null || isDiscovery(about, known), DropReason.THIRD_PARTY_CLAIM);
        require(reporter.discoveries.tryAcquire(nanoClock.getAsLong()), DropReason.RATE_LIMITED);
        // Only the member itself may raise its incarnation number.
        yield record.toBuilder().setIncarnation(0).build();
      }
      case LEAVING, DEAD -> throw new Refused(DropReason.THIRD_PARTY_CLAIM);
      case UNRECOGNIZED -> throw new Refused(DropReason.MALFORMED);
    };
  }

  /// Returns whether a third-party ALIVE record refers to a process that should be discovered: a
  /// newer process, or a known process that is no longer a member.
  ///
  /// The second case arises if two live nodes have declared each other dead. They can still
  /// exchange indirect probes, but neither sends the other an ALIVE record, so a third node must
  /// reintroduce them. The reintroduction is delayed, because frequent membership changes add load
  /// to machines that are already overloaded.
  private boolean isDiscovery(MemberIdentity about, SenderState known) {
    return known.boot < about.boot()
        || (known.boot == about.boot()
            && !members.test(about)
            && nanoClock.getAsLong() - known.sinceNanos > REDISCOVERY_NANOS);
  }

  private void evaluate(CertifiedSubject sender, SenderState known, MetadataReply reply)
      throws Refused {
    requireSender(sender, known, reply.getMember());
    NodeMetadata metadata = reply.getMetadata();
    require(metadata.getName().equals(sender.name()), DropReason.WRONG_SENDER);
    require(isValid(metadata), DropReason.MALFORMED);
  }

  /// Returns whether the metadata is within the size limits that members accept.
  static boolean isValid(NodeMetadata metadata) {
    return metadata.getSerializedSize() <= METADATA_MAX_BYTES
        && metadata.getDnsAddressesCount() <= DNS_ADDRESSES_MAX
        && metadata.getDnsAddressesList().stream().allMatch(text -> text.length() <= TEXT_MAX)
        && metadata.getRegion().length() <= TEXT_MAX
        && metadata.getZoneLabel().length() <= TEXT_MAX
        && metadata.getSwarmHost().length() <= TEXT_MAX
        && metadata.getVersion().length() <= TEXT_MAX
        && metadata.getLogPeerId().length() <= TEXT_MAX;
  }

  /// Verifies that a member ID belongs to the sender, and stores the ID and address in the sender's
  /// state. Rejects the frame if a newer process of the same node has already been seen.
  private void requireSender(CertifiedSubject sender, SenderState known, MemberId member)
      throws Refused {
    MemberIdentity identity = requireWellFormed(member);
    require(identity.belongsTo(sender), DropReason.WRONG_SENDER);
    require(identity.boot() >= known.boot, DropReason.WRONG_SENDER);
    if (!known.id.equals(member.getId())) {
      require(!isDuplicate(identity, member.getAddress(), known), DropReason.DUPLICATE);
      require(known.boots.tryAcquire(nanoClock.getAsLong()), DropReason.RATE_LIMITED);
      known.id = member.getId();
      known.boot = identity.boot();
      known.incarnation = 0;
    }
    known.address = member.getAddress();
  }

  /// Detects a new process of the same node at another address, which may be running from a copy of
  /// the node's disk. The new process is accepted only after the known process has left or has
  /// stopped responding to pings.
  private boolean isDuplicate(MemberIdentity process, String address, SenderState known) {
    return !address.equals(known.address)
        && MemberIdentity.parse(known.id)
            .filter(first -> first.enrolment().equals(process.enrolment()))
            .filter(members)
            .isPresent();
  }

  private static void requireSenderId(CertifiedSubject sender, String id) throws Refused {
    MemberIdentity identity =
        MemberIdentity.parse(id).orElseThrow(() -> new Refused(DropReason.MALFORMED));
    require(identity.belongsTo(sender), DropReason.WRONG_SENDER);
  }

  /// Requires that the member has contacted this node directly, and that the address is the one
  /// that the member announced.
  private void requireKnown(MemberId member) throws Refused {
    MemberIdentity identity = requireWellFormed(member);
    SenderState known = byName.get(identity.name());
    require(
        known != null
            && known.id.equals(member.getId())
            && known.address.equals(member.getAddress()),
        DropReason.UNKNOWN_TARGET);
  }

  private MemberIdentity requireWellFormed(MemberId member) throws Refused {
    MemberIdentity identity =
        MemberIdentity.parse(member.getId()).orElseThrow(() -> new Refused(DropReason.MALFORMED));
    MemberAddress address =
        MemberAddress.parse(member.getAddress())
            .orElseThrow(() -> new Refused(DropReason.MALFORMED));
    require(
        address.isOf(identity.name())
            && member.getName().equals(identity.name())
            && member.getNamespace().equals(namespace),
        DropReason.MALFORMED);
    return identity;
  }

  private static void require(boolean condition, DropReason otherwise) throws Refused {
    if (!condition) {
      throw new Refused(otherwise);
    }
  }
}
