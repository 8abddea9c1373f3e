package io.swarmdns.gossip.membership;

import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.ClusterImpl;
import io.scalecube.cluster.ClusterMessageHandler;
import io.scalecube.cluster.membership.MembershipEvent;
import io.swarmdns.gossip.membership.MembershipListener.Departure;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Implements [Membership] with the SWIM protocol (Das, Gupta, Motivala 2002) of scalecube-cluster:
/// periodic pings, indirect probes, a suspicion period before a member is declared dead, and
/// dissemination by gossip.
public final class SwimMembership implements Membership {
  private static final Logger LOG = LoggerFactory.getLogger(SwimMembership.class);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  /// The time beyond the planned gossip rounds for announcing a departure.
  private static final Duration LEAVE_MARGIN = Duration.ofSeconds(3);

  private final ClusterTrust trust;
  private final MembershipSettings settings;
  private final GossipService service;
  private final PeerChannels channels;
  private final InstantSource clock;
  private final MemberIdentity identity;
  private final MemberFile file;
  private final FrameFilter filter;
  private final ClusterTransport transport;
  private final GossipCounters counters = new GossipCounters();
  private final MemberTable table = new MemberTable();
  private final MembershipNotifier listeners;
  private final Cluster cluster;
  private NodeMetadata metadata;

  /// Starts gossip, connects to the reachable members, and continues to discover other members.
  /// Blocks for up to a few seconds during the initial exchange with the seeds. It is not an error
  /// if no seed responds.
  ///
  /// @param service must be registered on a peer server that is already listening
  /// @throws IOException if gossip cannot start because of a local problem
  public static SwimMembership start(
      MembershipSettings settings,
      ClusterTrust trust,
      GossipService service,
      PeerChannels channels,
      InstantSource clock)
      throws IOException {
    SwimMembership membership = new SwimMembership(settings, trust, service, channels, clock);
    membership.startCluster();
    return membership;
  }

  /// Returns the members' peer addresses that were last saved in the member file.
  public static List<HostPort> lastKnown(Path memberFile) {
    return new MemberFile(memberFile).read().members().stream().map(MemberAddress::at).toList();
  }

  /// Returns the peer addresses that were last saved in the member file, by node name.
  public static Map<String, HostPort> lastKnownByName(Path memberFile) {
    var members = new TreeMap<String, HostPort>();
    for (var member : new MemberFile(memberFile).read().members()) {
      member.name().ifPresent(name -> members.put(name, member.at()));
    }
    return members;
  }

  private SwimMembership(
      MembershipSettings settings,
      ClusterTrust trust,
      GossipService service,
      PeerChannels channels,
      InstantSource clock)
      throws IOException {
    CertifiedSubject subject = trust.identity().subject();
    if (!settings.self().getName().equals(subject.name())) {
      throw new IllegalArgumentException(
          "the node name in the gossip metadata does not match this node's certificate");
    }
    this.trust = trust;
    this.settings = settings;
    this.service = service;
    this.channels = channels;
    this.clock = clock;
    this.metadata = settings.self();
    this.file = new MemberFile(settings.memberFile());
    MemberFile.Content last = file.read();
    long boot = Math.max(clock.millis(), last.boot() + 1);
    this.identity = new MemberIdentity(subject.name(), subject.enrolment(), boot);
    try {
      file.write(boot, last.members());
    } catch (IOException e) {
      // A node must start even with a full disk. The boot number still increases, because it is
      // also derived from the clock.
      LOG.warn("cannot write {}; starting anyway: {}", settings.memberFile(), ExceptionText.of(e));
    }
    MemberAddress address = new MemberAddress(Optional.of(subject.name()), settings.advertised());
    this.filter =
        new FrameFilter(
            identity,
            subject.cluster(),
            trust::isRevoked,
            this::isMember,
            System::nanoTime,
            counters);
    this.transport =
        new ClusterTransport(identity, address, channels, filter, counters, System::nanoTime);
    this.listeners = new MembershipNotifier(table, "membership-listeners-" + subject.name());
    this.cluster =
        new ClusterImpl(config(subject, seeds(last.members(), address)))
            .transportFactory(() -> ignored -> transport)
            .handler(ignored ->
                new ClusterMessageHandler() {
                  @Override
                  public void onMembershipEvent(MembershipEvent event) {
                    onEvent(event);
                  }
                });
  }

  private boolean isMember(MemberIdentity id) {
    Member known = table.get(id.name());
    return known != null && known.boot() == id.boot();
  }

  private List<String> seeds(List<MemberAddress> last, MemberAddress own) {
    Set<String> seeds = new LinkedHashSet<>();
    for (HostPort seed : settings.seeds()) {
      if (!seed.equals(own.at())) {
        seeds.add(new MemberAddress(Optional.empty(), seed).toString());
      }
    }
    for (MemberAddress member : last) {
      if (!member.at().equals(own.at()) && !member.name().equals(own.name())) {
        seeds.add(member.toString());
      }
    }
    return new ArrayList<>(seeds);
  }

  private ClusterConfig config(CertifiedSubject subject, List<String> seeds) {
    DetectionProfile profile = settings.profile();
    return ClusterConfig.defaultConfig()
        .memberId(identity.toString())
        .memberAlias(subject.name())
        .metadata(metadata)
        .metadataCodec(new NodeMetadataCodec())
        .metadataTimeout(profile.metadataTimeout())
        .transport(options -> options.messageCodec(new RefusingCodec()))
        .failureDetector(options ->
            options
                .pingInterval(profile.pingInterval())
                .pingTimeout(profile.pingTimeout())
                .pingReqMembers(profile.pingHelpers()))
        .gossip(options ->
            options
                .gossipInterval(profile.gossipInterval())
                .gossipFanout(profile.gossipFanout())
                .gossipRepeatMult(profile.gossipRepeat()))
        .membership(options ->
            options
                .namespace(subject.cluster())
                .seedMembers(seeds)
                .syncInterval(profile.syncInterval())
                .syncTimeout(profile.syncTimeout())
                .suspicionMult(profile.suspicionMultiplier()));
  }

  private void startCluster() throws IOException {
    listeners.start();
    service.attach(transport::receive);
    try {
      ((ClusterImpl) cluster).start().block(START_TIMEOUT);
    } catch (RuntimeException e) {
      service.detach();
      listeners.close();
      // Scalecube resolves no other name. This needs a JVM that ignores the LocalHostResolver.
      var reason =
          e.getCause() instanceof UnknownHostException
              ? "this machine's host name does not resolve; add it to the hosts file"
              : ExceptionText.of(e);
      throw new IOException("cannot start gossip: " + reason, e);
    }
  }

  /// Handles a membership event on scalecube's thread.
  private void onEvent(MembershipEvent event) {
    Optional<MemberIdentity> parsed = MemberIdentity.parse(event.member().id());
    Optional<MemberAddress> at = MemberAddress.parse(event.member().address());
    if (parsed.isEmpty() || at.isEmpty()) {
      return; // Not expected: FrameFilter drops malformed members.
    }
    MemberIdentity id = parsed.get();
    switch (event.type()) {
      case ADDED, UPDATED -> put(id, at.get(), event.newMetadata());
      case LEAVING -> remove(id, Departure.LEAVING);
      case REMOVED -> {
        if (remove(id, Departure.DEAD)) {
          transport.search(id, at.get());
        }
        filter.forget(id);
        if (table.get(id.name()) == null) {
          transport.forget(at.get());
        }
      }
    }
    listeners.changed();
  }

  private void put(MemberIdentity id, MemberAddress at, @Nullable ByteBuffer bytes) {
    if (bytes == null || trust.isRevoked(id.enrolment())) {
      return; // The member left before its metadata was fetched, or is revoked.
    }
    NodeMetadata reported = new NodeMetadataCodec().deserialize(bytes);
    Member known = table.get(id.name());
    boolean same = known != null && known.boot() == id.boot();
    Member member =
        new Member(
            id.name(),
            id.enrolment(),
            id.boot(),
            at.at(),
            reported,
            same && known != null ? known.aliveSince() : clock.instant());
    if (table.hasAlreadyLeft(member)) {
      return;
    }
    if (table.put(member)) {
      if (!same) {
        transport.abandon((name, _) -> name.equals(id.name()));
        LOG.info("member {} at {} is alive", id.name(), at.at());
      }
      saveMembers();
    } else {
      LOG.warn(
          "two processes claim to be node {}: ignoring the older one at {}; stop one of them",
          id.name(),
          at.at());
    }
  }

  /// Returns whether the process was a member.
  private boolean remove(MemberIdentity id, Departure why) {
    Member gone = table.remove(id.name(), id.boot(), why);
    if (gone != null) {
      LOG.info(
          "member {} at {} {}",
          id.name(),
          gone.address(),
          why == Departure.LEAVING ? "is leaving" : "was declared dead");
    }
    return gone != null;
  }

  /// Saves the current members' addresses to the member file. The file is not rewritten when a
  /// member leaves, so even the last node to stop still has its peers' addresses after a restart.
  private void saveMembers() {
    List<MemberAddress> members =
        table.all().stream()
            .map(member -> new MemberAddress(Optional.of(member.name()), member.address()))
            .toList();
    file.writeInBackground(identity.boot(), members);
  }

  /// Removes revoked members and closes the connections to them. Call this method whenever the
  /// revocations change.
  public void removeRevoked() {
    transport.abandon((_, enrolment) -> trust.isRevoked(enrolment));
    List<Member> revoked =
        table.removeIf(member -> trust.isRevoked(member.enrolment()), Departure.DEAD);
    for (Member member : revoked) {
      transport.forget(new MemberAddress(Optional.of(member.name()), member.address()));
      channels.disconnect(member.name());
      LOG.info("member {} at {} was revoked", member.name(), member.address());
    }
    listeners.changed();
  }

  /// Contacts a node's peer port now, because gossip would select it only by chance.
  public void contact(HostPort address) {
    transport.contact(new MemberAddress(Optional.empty(), address));
  }

  public GossipCounters counters() {
    return counters;
  }

  @Override
  public synchronized NodeMetadata self() {
    return metadata;
  }

  @Override
  public synchronized void update(UnaryOperator<NodeMetadata> change) {
    NodeMetadata changed = change.apply(metadata);
    if (!changed.getName().equals(metadata.getName())) {
      throw new IllegalArgumentException("a metadata update must not change the node name");
    }
    if (!FrameFilter.isValid(changed)) {
      throw new IllegalArgumentException("this node's gossip metadata is too large");
    }
    if (changed.equals(metadata)) {
      return;
    }
    metadata = changed;
    var unused =
        cluster
            .updateMetadata(changed)
            .subscribe(
                null,
                e ->
                    LOG.warn(
                        "cannot gossip this node's updated metadata: {}", ExceptionText.of(e)));
  }

  @Override
  public Collection<Member> members() {
    return table.all();
  }

  @Override
  public void subscribe(MembershipListener listener) {
    listeners.subscribe(listener);
  }

  @Override
  public void close() {
    var timeout = settings.profile().disseminationTime(table.all().size() + 1).plus(LEAVE_MARGIN);
    cluster.shutdown();
    try {
      cluster.onShutdown().block(timeout);
    } catch (RuntimeException e) {
      LOG.warn(
          "cannot confirm that other nodes were notified of this node's departure: {}",
          ExceptionText.of(e));
    }
    service.detach();
    listeners.close();
    file.close();
  }
}
