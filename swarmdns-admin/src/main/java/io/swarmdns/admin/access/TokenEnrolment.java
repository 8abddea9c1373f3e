package io.swarmdns.admin.access;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.enrolment.EnrolmentHandler;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.JoinToken;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.message.MessageRdata.Verdict;
import io.swarmdns.zone.store.Refusal;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/// Enrols nodes that present a join token. A single change of the replicated settings marks the
/// token as used and enrols the node. That change fails if the token or the node's name was changed
/// concurrently, so a token admits only one node, even if it is presented to several members at
/// once. Thread-safe.
public record TokenEnrolment(AdminContext context) implements EnrolmentHandler {
  private static final int ID_BYTES = 8;

  /// Returns the ID under which operators see a token: the first bytes of its secret's hash, in
  /// hexadecimal.
  public static String id(byte[] secretHash) {
    return HexFormat.of().formatHex(secretHash, 0, ID_BYTES);
  }

  @Override
  public Verdict redeemToken(byte[] secretHash, String node, String enrolment) {
    var verdict = new Verdict[1];
    try {
      var outcome =
          context
              .settings()
              .tryChange(
                  "node " + node,
                  now -> {
                    var decided = decide(now, secretHash, node, enrolment);
                    verdict[0] = decided.verdict();
                    return decided.change();
                  });
      // If the outcome of the commit is unknown, the joining node can learn it by retrying with the
      // same key.
      return outcome instanceof SettingsWriter.Outcome.Committed
          ? verdict[0]
          : new Refused(Refusal.NO_QUORUM);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Refused(Refusal.NO_QUORUM);
    }
  }

  /// @param change the settings change that must be committed for the verdict to apply; empty if
  ///   none is needed
  private record Decision(Verdict verdict, Optional<SettingsChange.Builder> change) {}

  private static Decision refused(Refusal refusal) {
    return new Decision(new Refused(refusal), Optional.empty());
  }

  private Decision decide(Settings now, byte[] secretHash, String node, String enrolment) {
    var setting = now.get(Kind.TOKEN, id(secretHash));
    if (setting.isEmpty()
        || !MessageDigest.isEqual(
            setting.get().getToken().getSecretHash().toByteArray(), secretHash)) {
      return refused(Refusal.UNKNOWN_TOKEN);
    }
    var token = setting.get().getToken();
    var enrolmentBytes = ByteString.fromHex(enrolment);
    if (!token.getUsedByEnrolment().isEmpty()) {
      return isRetry(now, token, node, enrolmentBytes)
          ? new Decision(granted(now, token.getRole(), node), Optional.empty())
          : refused(Refusal.USED_TOKEN);
    }
    if (context.clock().millis() >= token.getExpiresMillis()) {
      return refused(Refusal.EXPIRED_TOKEN);
    }
    if (!token.getNode().isEmpty() && !token.getNode().equals(node)) {
      return refused(Refusal.OTHER_NAME);
    }
    if (now.isRevoked(enrolment)) {
      return refused(Refusal.REVOKED_KEY);
    }
    if (now.nodes().containsKey(node)) {
      return refused(Refusal.NAME_TAKEN);
    }
    return new Decision(
        granted(now, token.getRole(), node),
        Optional.of(enrolChange(setting.get(), token, node, enrolmentBytes)));
  }

  private static boolean isRetry(Settings now, JoinToken token, String node, ByteString enrolment) {
    var enrolled = now.nodes().get(node);
    return token.getUsedByNode().equals(node)
        && token.getUsedByEnrolment().equals(enrolment)
        && enrolled != null
        && enrolled.getEnrolment().equals(enrolment);
  }

  private SettingsChange.Builder enrolChange(
      Setting seen, JoinToken token, String node, ByteString enrolment) {
    var enrolled =
        EnrolledNode.newBuilder()
            .setRole(token.getRole())
            .setEnrolment(enrolment)
            .setEnrolledMillis(context.clock().millis());
    var used = token.toBuilder().setUsedByEnrolment(enrolment).setUsedByNode(node);
    return SettingsChanges.create(SettingsChanges.setting(Kind.NODE, node).setNode(enrolled))
        .addExpected(seen)
        .addSet(seen.toBuilder().setToken(used));
  }

  private Granted granted(Settings now, Role role, String node) {
    return new Granted(
        role,
        context.nodes().gossipAddresses(context.clusterSettings()),
        Math.min(now.revocationCount(node), Admission.PREDECESSORS_MAX));
  }
}
