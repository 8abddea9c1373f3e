package io.swarmdns.gossip.membership;

import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.GossipFrame;
import io.swarmdns.proto.MembershipRecord;
import io.swarmdns.proto.MembershipTable;
import io.swarmdns.proto.Rumor;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/// A scalecube transport that uses gRPC streams on the peer port instead of its own sockets. Every
/// incoming frame passes through the [FrameFilter].
final class ClusterTransport implements Transport {
  private static final int OUTBOXES_MAX = 256;
  private static final long UNUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

  /// The time that a starting node waits for the other seeds after the first one has responded.
  private static final Duration SEED_GRACE = Duration.ofMillis(500);

  /// The interval at which a starting node repeats its SYNC to a seed that has not responded.
  private static final Duration SEED_RETRY = Duration.ofMillis(250);

  private final MemberIdentity self;
  private final MemberAddress address;
  private final PeerChannels channels;
  private final FrameFilter filter;
  private final GossipCounters counters;
  private final LongSupplier nanoClock;
  private final OutdatedMembers outdated;
  private final PendingRequests pending = new PendingRequests();
  private final Map<MemberAddress, PeerOutbox> outboxes = new HashMap<>();

  // Each subscriber has its own bounded queue. A slow subscriber misses messages.
  private final Sinks.Many<Message> inbound = Sinks.many().multicast().directBestEffort();

  /// The members that were declared dead, by name.
  private final Map<String, LostMember> lost = new ConcurrentHashMap<>();

  private final Sinks.Empty<Void> firstSeedResponse = Sinks.empty();

  private volatile boolean stopped;
  private volatile @Nullable GossipFrame lastSync;

  ClusterTransport(
      MemberIdentity self,
      MemberAddress address,
      PeerChannels channels,
      FrameFilter filter,
      GossipCounters counters,
      LongSupplier nanoClock) {
    this.self = self;
    this.address = address;
    this.channels = channels;
    this.filter = filter;
    this.counters = counters;
    this.nanoClock = nanoClock;
    this.outdated = new OutdatedMembers(self);
  }

  /// Handles a frame from another node. Never throws.
  void receive(CertifiedSubject sender, GossipFrame frame) {
    if (stopped) {
      return;
    }
    switch (filter.evaluate(sender, frame)) {
      case FrameFilter.Dropped(DropReason reason) -> counters.drop(reason);
      case FrameFilter.Accepted(GossipFrame accepted) -> {
        if (frame.hasMembership()) {
          outdated.recordTable(sender.name(), frame.getMembership());
        }
        deliver(sender, accepted);
      }
    }
  }

  private void deliver(CertifiedSubject sender, GossipFrame frame) {
    boolean answer =
        switch (frame.getQualifier()) {
          // An ack with an original issuer belongs to another node's indirect probe (ping-req).
          case Qualifiers.PING_ACK -> !frame.getPing().hasOriginalIssuer();
          case Qualifiers.METADATA_REPLY -> true;
          case Qualifiers.SYNC_ACK -> !frame.getCorrelationId().isEmpty();
          default -> false;
        };
    try {
      if (!answer) {
        emit(FrameCodec.decode(frame));
      } else if (!pending.complete(sender.name(), frame)) {
        if (!frame.getQualifier().equals(Qualifiers.SYNC_ACK)) {
          counters.drop(DropReason.UNSOLICITED);
          return;
        }
        // The late response of a seed counts as a periodic one, which has no correlation ID.
        emit(FrameCodec.decode(frame.toBuilder().clearCorrelationId().build()));
      }
      counters.received().increment();
    } catch (IllegalArgumentException e) {
      counters.drop(DropReason.MALFORMED);
    }
  }

  /// Synchronized because a Reactor sink does not allow concurrent emission.
  private synchronized void emit(Message message) {
    var unused = inbound.tryEmitNext(message);
  }

  @Override
  public String address() {
    return address.toString();
  }

  @Override
  public Mono<Transport> start() {
    return Mono.just(this);
  }

  @Override
  public Mono<Void> stop() {
    return Mono.fromRunnable(() -> {
      stopped = true;
      synchronized (outboxes) {
        outboxes.values().forEach(PeerOutbox::close);
        outboxes.clear();
      }
      synchronized (this) {
        var unused = inbound.tryEmitComplete();
      }
    });
  }

  @Override
  public boolean isStopped() {
    return stopped;
  }

  @Override
  public Mono<Void> send(String to, Message message) {
    return Mono.defer(() -> {
      GossipFrame frame = FrameCodec.encode(message);
      return frame.getQualifier().equals(Qualifiers.SYNC)
          ? syncWithLostMember(frame).then(syncWithOutdatedMembers(frame, to)).then(send(to, frame))
          : send(to, frame);
    });
  }

  /// Copies a periodic SYNC to one lost member. Scalecube contacts only members and its initial
  /// seeds, so two nodes that have declared each other dead would otherwise stay apart while the
  /// seeds are down.
  private Mono<Void> syncWithLostMember(GossipFrame sync) {
    var peers = List.copyOf(lost.values());
    return peers.isEmpty()
        ? Mono.empty()
        : send(peers.get(ThreadLocalRandom.current().nextInt(peers.size())).at().toString(), sync)
            .onErrorComplete();
  }

  /// Copies a periodic SYNC to all [OutdatedMembers] except its original recipient.
  private Mono<Void> syncWithOutdatedMembers(GossipFrame sync, String recipient) {
    return Flux.fromIterable(outdated.addresses(sync.getMembership()))
        .filter(to -> !to.equals(recipient))
        .flatMap(to -> send(to, sync).onErrorComplete())
        .then();
  }

  /// Repeats the last SYNC to an address.
  void contact(MemberAddress at) {
    var sync = lastSync;
    if (sync != null) {
      var _ =
          send(at.toString(), sync.toBuilder().clearCorrelationId().build())
              .onErrorComplete()
              .subscribe();
    }
  }

  /// Starts to contact a member that was declared dead, until [#abandon] is called for it.
  void search(MemberIdentity member, MemberAddress at) {
    lost.put(member.name(), new LostMember(member.enrolment(), at));
  }

  /// Stops contacting the lost members whose name and enrolment ID match.
  void abandon(BiPredicate<String, String> matches) {
    lost.entrySet().removeIf(each -> matches.test(each.getKey(), each.getValue().enrolment()));
  }

  private record LostMember(String enrolment, MemberAddress at) {}

  @Override
  public Mono<Message> requestResponse(String to, Message request) {
    return Mono.defer(() -> {
      GossipFrame frame = FrameCodec.encode(request);
      return MemberAddress.parse(to)
          .map(peer -> pending.request(frame, peer.name(), send(to, frame)))
          .map(response ->
              frame.getQualifier().equals(Qualifiers.SYNC)
                  ? limitSeedWait(response.or(repeatUntilCancelled(to, frame)))
                  : response)
          .orElseGet(
              () -> Mono.error(new IllegalArgumentException("invalid gossip address: " + to)));
    });
  }

  /// A seed drops its first response if its last attempt to connect to this node failed, which is
  /// usual after a restart. Without the repetition, the start would wait for the whole SYNC
  /// timeout.
  private Mono<Message> repeatUntilCancelled(String seed, GossipFrame sync) {
    return Flux.interval(SEED_RETRY)
        .onBackpressureDrop()
        .concatMap(_ -> send(seed, sync).onErrorComplete())
        .then(Mono.never());
  }

  /// Scalecube would delay the start until every seed has responded. All known members are seeds,
  /// so in a large cluster one of them is often down, or has not reconnected yet.
  private Mono<Message> limitSeedWait(Mono<Message> response) {
    return response
        .doOnNext(_ -> {
          var _ = firstSeedResponse.tryEmitEmpty();
        })
        .takeUntilOther(firstSeedResponse.asMono().then(Mono.delay(SEED_GRACE)));
  }

  @Override
  public Flux<Message> listen() {
    return inbound.asFlux();
  }

  private Mono<Void> send(String to, GossipFrame frame) {
    return Mono.fromRunnable(() -> {
      if (isRelayed(frame)) {
        return; // Receivers would drop a rumour that originates from another node.
      }
      recordOwnIncarnation(frame);
      MemberAddress peer =
          MemberAddress.parse(to)
              .orElseThrow(() -> new IllegalArgumentException("invalid gossip address: " + to));
      if (frame.getQualifier().equals(Qualifiers.PING)) {
        counters.pings().increment();
      } else if (frame.getQualifier().equals(Qualifiers.SYNC)) {
        lastSync = frame;
      }
      if (!stopped && outbox(peer).isRepetition(frame)) {
        return;
      }
      if (stopped || !outbox(peer).send(frame)) {
        counters.unsent().increment();
        throw new IllegalStateException("not connected to " + to);
      }
      counters.sent().increment();
    });
  }

  private boolean isRelayed(GossipFrame frame) {
    return frame.hasGossip()
        && frame.getGossip().getRumorsList().stream()
            .anyMatch(rumor -> !rumor.getGossiperId().equals(self.toString()));
  }

  /// Records the highest incarnation number that this node has announced for itself.
  private void recordOwnIncarnation(GossipFrame frame) {
    if (frame.hasMembership()) {
      recordOwnIncarnation(frame.getMembership());
    }
    for (Rumor rumor : frame.getGossip().getRumorsList()) {
      recordOwnIncarnation(rumor.getMessage().getMembership());
    }
  }

  private void recordOwnIncarnation(MembershipTable table) {
    for (MembershipRecord record : table.getRecordsList()) {
      if (record.getMember().getId().equals(self.toString())) {
        filter.recordOwnIncarnation(record.getIncarnation());
      }
    }
  }

  private PeerOutbox outbox(MemberAddress peer) {
    synchronized (outboxes) {
      PeerOutbox known = outboxes.get(peer);
      if (known != null) {
        return known;
      }
      closeUnused();
      if (outboxes.size() >= OUTBOXES_MAX) {
        throw new IllegalStateException("cannot gossip with more than " + OUTBOXES_MAX + " peers");
      }
      PeerOutbox made =
          new PeerOutbox(
              () ->
                  peer.name().isPresent()
                      ? channels.toNode(peer.name().get(), peer.at())
                      : channels.toAnyNode(peer.at()),
              nanoClock);
      outboxes.put(peer, made);
      return made;
    }
  }

  private void closeUnused() {
    long now = nanoClock.getAsLong();
    outboxes
        .entrySet()
        .removeIf(entry -> {
          boolean unused = entry.getValue().unusedNanos(now) > UNUSED_NANOS;
          if (unused) {
            entry.getValue().close();
            channels.disconnect(entry.getKey().name(), entry.getKey().at());
          }
          return unused;
        });
  }

  /// Closes the outbox and the channel for an address that a member no longer uses.
  void forget(MemberAddress peer) {
    synchronized (outboxes) {
      PeerOutbox outbox = outboxes.remove(peer);
      if (outbox != null) {
        outbox.close();
        channels.disconnect(peer.name(), peer.at());
      }
    }
  }
}
