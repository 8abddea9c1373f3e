package io.swarmdns.admin.access;

import com.google.protobuf.ByteString;
import io.netty.bootstrap.Bootstrap;
import io.swarmdns.admin.node.NodeHandler;
import io.swarmdns.admin.node.NodeRemovalCheck;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.peer.enrolment.EnrolmentHandler;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.message.MessageRdata.Verdict;
import io.swarmdns.zone.store.Refusal;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Enrols nodes that have proven knowledge of the bootstrap secret, as well as nodes with a join
/// token. If a bootstrapping node has the name of an existing member, the same committed change
/// revokes that member, so replacing a member requires a quorum. Thread-safe.
///
/// @param tokens the handler for nodes that present a join token
public record BootstrapEnrolment(AdminContext context, BootstrapPlan plan, EnrolmentHandler tokens)
    implements EnrolmentHandler, EnrolmentHandler.Bootstrap {
  private static final Logger LOG = LoggerFactory.getLogger(BootstrapEnrolment.class);

  @Override
  public Verdict redeemToken(byte[] secretHash, String node, String enrolment) {
    return tokens.redeemToken(secretHash, node, enrolment);
  }

  @Override
  public Optional<Bootstrap> bootstrap() {
    return Optional.of(this);
  }

  @Override
  public byte[] rootFingerprint() {
    return ClusterId.fingerprint(context.rootCertificate());
  }

  @Override
  public Verdict admit(String node, Role role, String enrolment) {
    var verdict = new AtomicReference<Verdict>(new Refused(Refusal.NO_QUORUM));
    try {
      var outcome =
          context
              .settings()
              .tryChange(
                  "node " + node,
                  now -> {
                    var rejection = checkAdmissible(now, node, enrolment);
                    if (rejection.isPresent()) {
                      verdict.set(rejection.get());
                      return Optional.empty();
                    }
                    var change = change(now, node, role, enrolment);
                    verdict.set(granted(now, node, role, change));
                    return change;
                  });
      if (outcome instanceof SettingsWriter.Outcome.Failed(var _, var reason)) {
        return new Deferred("the cluster cannot commit the enrolment: " + reason);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Refused(Refusal.NO_QUORUM);
    }
    var result = Objects.requireNonNull(verdict.get());
    if (result instanceof Granted) {
      LOG.info("enrolled node {} as {} with the bootstrap secret", node, role);
    }
    return result;
  }

  private Optional<Verdict> checkAdmissible(Settings now, String node, String enrolment) {
    if (!now.nodes().containsKey(context.node())) {
      // The founding node enrols itself only while the cluster has no nodes, so no other node may
      // be enrolled before it.
      return Optional.of(new Deferred("the contacted cluster member is still starting"));
    }
    if (now.isRevoked(enrolment)) {
      return Optional.of(
          new Deferred("the joining node's key was revoked; restart the joining node"));
    }
    var member = now.nodes().get(node);
    if (member == null || member.getEnrolment().equals(ByteString.fromHex(enrolment))) {
      return Optional.empty();
    }
    if (context.nodes().isAlive(node)) {
      return Optional.of(
          new Deferred("the existing member " + node + " is still reported as alive"));
    }
    // The old member's disk may only be unmounted rather than lost, and a revocation cannot be
    // undone. So apply the same checks as for removing a node.
    return NodeRemovalCheck.of(context)
        .blocker(node, now)
        .map(reason ->
            new Deferred(
                ("cannot replace the existing member %s, because %s. Start the other"
                        + " members; if they are permanently lost, see docs/recovery.md")
                    .formatted(node, reason)));
  }

  /// Returns the change that enrols the node. Returns empty if the node is already enrolled with
  /// this key, which happens when the previous reply was lost.
  private Optional<SettingsChange.Builder> change(
      Settings now, String node, Role role, String enrolment) {
    var member = now.get(Kind.NODE, node);
    if (member.isPresent()
        && member.get().getNode().getEnrolment().equals(ByteString.fromHex(enrolment))) {
      return Optional.empty();
    }
    var key = Settings.key(Kind.NODE, node);
    var change =
        member
            .map(old ->
                NodeHandler.removalChange(now, old, "the node was replaced", context.clock())
                    .clearRemove())
            .orElseGet(() -> SettingsChange.newBuilder().addAbsent(key));
    var enrolled =
        EnrolledNode.newBuilder()
            .setRole(role)
            .setNonVoting(plan.isRemovable(node))
            .setEnrolment(ByteString.fromHex(enrolment))
            .setEnrolledMillis(context.clock().millis());
    return Optional.of(change.addSet(Setting.newBuilder().setKey(key).setNode(enrolled)));
  }

  private Granted granted(
      Settings now, String node, Role role, Optional<SettingsChange.Builder> change) {
    boolean replaces = change.isPresent() && now.nodes().containsKey(node);
    int predecessors = now.revocationCount(node) + (replaces ? 1 : 0);
    return new Granted(
        role,
        context.nodes().gossipAddresses(now),
        Math.min(predecessors, Admission.PREDECESSORS_MAX));
  }
}
