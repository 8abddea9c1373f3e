package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogUnavailableException;
import io.swarmdns.raft.log.LogUnavailableException.Reason;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.NotLeaderException;
import io.swarmdns.raft.log.OutcomeUnknownException;
import io.swarmdns.raft.log.Successors;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.AlreadyExistsException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.StagedListeners;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Performs membership changes on the leader, one at a time.
///
/// A new node first receives a Ratis group-add request with its future role; until then the node
/// would ignore the leader. A configuration entry then changes the membership. A removed node
/// receives a group-remove request. If that node is unreachable, it learns of its removal when it
/// next requests votes.
///
/// Ratis 3.3 ignores a configuration change that affects only addresses. [RaftConnections] makes
/// such a change unnecessary, except for a sole member.
final class MemberChanger {
  private static final Logger LOG = LoggerFactory.getLogger(MemberChanger.class);
  private static final int CALL_ATTEMPTS = 3;

  /// Leadership is transferred only to a voter that has responded within this time.
  private static final long CONTACT_MAX_MILLIS = 1_000;

  private static final Duration CALL_PAUSE = Duration.ofMillis(200);

  private final RatisLogOptions options;
  private final RatisRequests requests;
  private final RaftConnections connections;
  private final AtomicBoolean busy = new AtomicBoolean();

  MemberChanger(RatisLogOptions options, RatisRequests requests, RaftConnections connections) {

    this.connections = connections;
    this.options = options;
    this.requests = requests;
  }

  /// Starts a membership change. The future completes on a dedicated thread.
  CompletableFuture<Void> begin(
      RaftServer server, RaftServer.Division division, MemberChange change) {
    if (!busy.compareAndSet(false, true)) {
      return CompletableFuture.failedFuture(
          new LogUnavailableException(Reason.BUSY, "another membership change is in progress"));
    }
    var done = new CompletableFuture<Void>();
    // Use a platform thread. The threads that Ratis starts for a new member inherit the caller's
    // priority, and the carriers of virtual threads have a low priority.
    Thread.ofPlatform()
        .daemon()
        .name(options.peerId() + "-log-members")
        .start(() -> {
          RuntimeException failure = null;
          try {
            run(server, division, change);
          } catch (RuntimeException e) {
            failure = e;
          } finally {
            busy.set(false);
          }
          if (failure == null) {
            done.complete(null);
          } else {
            done.completeExceptionally(failure);
          }
        });
    return done;
  }

  private void run(RaftServer server, RaftServer.Division division, MemberChange change) {
    if (!division.getInfo().isLeader()) {
      throw new NotLeaderException(
          Optional.ofNullable(division.getInfo().getLeaderId()).map(Object::toString));
    }
    StagedListeners.settle(division);
    var before = RatisPeers.members(division.getRaftConf());
    if (change instanceof MemberChange.Move) {
      moveLeader(server, division, before, change.apply(before, options.peerId()));
    } else {
      apply(server, change, before);
    }
  }

  /// Handles a change of the leader's own address. If the other voters can form a majority,
  /// transfers leadership so that the next leader removes this node. Otherwise records the new
  /// address in the configuration, so that at least new members can reach this node.
  private void moveLeader(
      RaftServer server,
      RaftServer.Division division,
      Set<LogMember> before,
      Set<LogMember> after) {
    var followers = RatisPeers.followers(division);
    var responsive =
        before.stream()
            .filter(member -> member.vote().isVoting())
            .map(LogMember::peerId)
            .filter(peer ->
                followers.containsKey(peer)
                    && followers.get(peer).lastContactMillis() < CONTACT_MAX_MILLIS)
            .toList();
    long voters = before.stream().filter(member -> member.vote().isVoting()).count();
    // A witness is the last resort, because Ratis accepts it only if no voter has a higher
    // priority.
    if (responsive.size() > voters / 2) {
      var successor =
          Successors.choose(before, followers, responsive::contains).orElse(responsive.getFirst());
      await(
          server,
          () ->
              server.transferLeadershipAsync(
                  requests.transfer(successor, options.timing().requestTimeout())));
      return;
    }
    var weighed = new TreeSet<LogMember>();
    for (var member : after) {
      boolean leads = member.peerId().equals(options.peerId());
      weighed.add(leads ? member.with(LogMember.Vote.WITNESS) : member);
    }
    setConfiguration(server, before, weighed); // Ratis ignores changes of addresses alone.
    setConfiguration(server, weighed, after);
  }

  private void apply(RaftServer server, MemberChange change, Set<LogMember> before) {
    var after = change.apply(before, options.peerId());
    if (change instanceof MemberChange.Add(var listener)) {
      requestJoin(listener, after);
    }
    setConfiguration(server, before, after);
    before.stream()
        .filter(member -> after.stream().noneMatch(sameIdAs(member)))
        // Send no leave request if a remaining member has the same address. That node has rejoined
        // with a new peer ID, and the request would make it leave again.
        .filter(member -> after.stream().noneMatch(sameAddressAs(member)))
        .forEach(this::requestLeave);
  }

  private static java.util.function.Predicate<LogMember> sameIdAs(LogMember member) {
    return other -> other.peerId().equals(member.peerId());
  }

  private static java.util.function.Predicate<LogMember> sameAddressAs(LogMember member) {
    return other -> other.host().equals(member.host()) && other.port() == member.port();
  }

  private void setConfiguration(RaftServer server, Set<LogMember> before, Set<LogMember> after) {
    await(server, () -> server.setConfigurationAsync(requests.members(before, after)));
  }

  /// A request to the Ratis server.
  private interface Call {
    CompletableFuture<RaftClientReply> send() throws IOException;
  }

  private void await(RaftServer server, Call call) {
    try {
      RatisErrors.requireSuccess(
          call.send()
              .get(options.timing().memberChangeTimeout().toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new OutcomeUnknownException("interrupted", e);
    } catch (TimeoutException e) {
      stepDown(server);
      throw new OutcomeUnknownException("the membership change timed out", e);
    } catch (ExecutionException | IOException | RuntimeException e) {
      throw RatisErrors.translate(e);
    }
  }

  /// Steps down as leader to abort a stuck membership change. If leadership is lost and regained
  /// during a change, Ratis 3.3 can stop contacting the new member and yet wait for that member
  /// forever. Ratis then rejects all other changes for as long as this node is the leader.
  private void stepDown(RaftServer server) {
    LOG.warn(
        "a membership change timed out: stepping down as"
            + " leader to unblock further membership changes");
    try {
      var _ = server.transferLeadershipAsync(requests.stepDown(options.timing().requestTimeout()));
    } catch (IOException e) {
      LOG.warn("cannot step down as leader: {}", ExceptionText.of(e));
    }
  }

  private void requestJoin(LogMember joiner, Collection<LogMember> after) {
    try {
      connections.update(joiner);
      send(requests.join(joiner.peerId(), after));
    } catch (AlreadyExistsException _) {
      LOG.info("{} has already joined the Raft group", joiner.peerId());
    } catch (IOException | RuntimeException e) {

      throw new LogUnavailableException(
          Reason.TIMEOUT,
          "cannot add "
              + joiner.peerId()
              + " to the replicated log: the join request to "
              + joiner.host()
              + " port "
              + joiner.port()
              + " failed: "
              + ExceptionText.of(e),
          e);
    }
  }

  private void requestLeave(LogMember leaver) {
    try {
      send(requests.leave(leaver.peerId()));
    } catch (IOException | RuntimeException e) {
      LOG.info(
          "member {} was removed from the Raft group, but could not be notified: {}",
          leaver.peerId(),
          ExceptionText.of(e));
    }
  }

  private void send(GroupManagementRequest request) throws IOException {
    var message = ClientProtoUtils.toGroupManagementRequestProto(request);
    for (int attempt = 1; ; attempt++) {
      try {
        var reply = connections.call(RaftMethods.JOIN_OR_LEAVE, message.getRpcRequest(), message);
        if (!reply.getRpcReply().getSuccess()) {
          throw new IOException("the node rejected the request");
        }
        return;
      } catch (IOException e) {
        if (e instanceof AlreadyExistsException || attempt == CALL_ATTEMPTS) {
          throw e;
        }
        LockSupport.parkNanos(CALL_PAUSE.toNanos());
      }
    }
  }
}
