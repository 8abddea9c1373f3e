package io.swarmdns.cluster.node;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.edit.FoundingGate;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.settings.ExpiredJoinTokens;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.CookieSecretList;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.zone.cookie.CookieSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the leader's automatic changes to the cluster's settings: the initial settings of a new
/// cluster, the feature level, the rollover of DNS cookie secrets, the removal of expired tokens,
/// and the assignment of placement groups to nodes. Only one change is in flight at a time. Called
/// by one thread.
final class SettingsReconciler {
  /// The age at which DNS cookie secrets are rolled over. RFC 9018 §5 suggests a lifetime of weeks
  /// at most.
  private static final Duration COOKIE_ROLLOVER_INTERVAL = Duration.ofDays(7);

  /// How long a new secret is accepted before it is used to generate cookies, and how long the old
  /// secret is still accepted afterwards.
  private static final Duration COOKIE_ROLLOVER_STEP = Duration.ofHours(1);

  private static final Logger LOG = LoggerFactory.getLogger(SettingsReconciler.class);

  private final ClusterContext context;
  private final Editor editor;
  private final Admission admission;
  private final ClusterFiles files;
  private @Nullable CompletableFuture<EditOutcome> inFlight;

  SettingsReconciler(
      ClusterContext context, Editor editor, Admission admission, ClusterFiles files) {
    this.context = context;
    this.editor = editor;
    this.admission = admission;
    this.files = files;
  }

  void tick() {
    if (inFlight != null && !inFlight.isDone()) {
      return;
    }
    var settings = context.state().settings();
    if (!editor.isLeader()) {
      // A leader of the previous release would wait for the nodes that are down.
      if (settings.isBelowFloor() && canProposeAsFollower(settings)) {
        floor(settings).ifPresent(change -> inFlight = context.rootGroup().leader().change(change));
      }
      return;
    }
    founding(settings)
        .or(() -> floor(settings))
        .or(() -> foundersJoined(settings))
        .or(() -> featureLevel(settings))
        .or(() -> cookieRollover(settings))
        .or(() -> expiredTokens(settings))
        .or(() -> placement(settings))
        .ifPresent(change -> inFlight = editor.submit(change));
  }

  private boolean canProposeAsFollower(Settings settings) {
    var self = settings.nodes().get(context.name());
    var log = context.log().status();
    return self != null
        && self.getRole() == Role.PRIMARY
        && log.appliedIndex() >= log.committedIndex()
        && context.rootGroup().reachableLeader().filter(context.peers()::isAlive).isPresent();
  }

  private SettingsChange.Builder change() {
    return SettingsChange.newBuilder()
        .setRequestId(EditRequest.newId(context.random()))
        .setAuthor("node " + context.name())
        .setNode(context.name());
  }

  /// Enrols this node and the first administrator in a new cluster. The same change sets the
  /// feature level, so that every command works as soon as the node is ready.
  private Optional<SettingsChange> founding(Settings settings) {
    if (!settings.nodes().isEmpty() || !admission.peers().isEmpty()) {
      return Optional.empty();
    }
    var subject = context.trust().identity().subject();
    var change =
        change()
            .addAbsent(Settings.key(Kind.NODE, context.name()))
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.NODE, context.name()))
                    .setNode(
                        EnrolledNode.newBuilder()
                            .setRole(admission.role())
                            .setEnrolment(bytes(subject.enrolment()))
                            .setEnrolledMillis(context.clock().millis())));
    if (settings.all().isEmpty()) { // settings that were restored from a backup are kept
      change.addSet(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
              .setSwarm(SwarmPolicy.newBuilder().setGuarded(true)));
    }
    firstAdmin().ifPresent(change::addSet);
    if (settings.featureLevel() < FeatureLevel.CURRENT) {
      setFeatureLevel(change, settings, FeatureLevel.CURRENT);
    }
    return Optional.of(change.build());
  }

  /// Records that all founders of a bootstrapped cluster have become voters. From then on, the
  /// cluster accepts changes even if the number of voters falls again.
  private Optional<SettingsChange> foundersJoined(Settings settings) {
    if (settings.awaitedFounders() == 0
        || !FoundingGate.isOpen(settings, context.rootGroup().log().status().members())) {
      return Optional.empty();
    }
    LOG.info("all founders have joined: the cluster now accepts changes");
    var policy = settings.get(Kind.SWARM, Settings.SINGLETON).orElseThrow();
    return Optional.of(
        change()
            .addExpected(policy)
            .addSet(
                policy.toBuilder().setSwarm(policy.getSwarm().toBuilder().clearAwaitedFounders()))
            .build());
  }

  /// Raises the feature level to the floor, unless a running node is too old. A node that is down
  /// does not delay this, because the cluster accepts no changes meanwhile.
  private Optional<SettingsChange> floor(Settings settings) {
    if (!settings.isBelowFloor()
        || settings.nodes().keySet().stream().anyMatch(context.peers()::mayRunBelowFloor)) {
      return Optional.empty();
    }
    LOG.info("raising the cluster to feature level {}", FeatureLevel.FLOOR);
    var change = change();
    setFeatureLevel(change, settings, FeatureLevel.FLOOR);
    return Optional.of(change.build());
  }

  /// Raises the feature level to the highest level that every enrolled node supports. An
  /// unreachable node blocks the change, because that node may return with an older version that
  /// cannot apply newer entries.
  private Optional<SettingsChange> featureLevel(Settings settings) {
    int known =
        settings.nodes().keySet().stream()
            .mapToInt(node -> context.peers().featureLevel(node))
            .min()
            .orElse(0);
    if (known <= Math.max(FeatureLevel.FLOOR, settings.featureLevel())) {
      return Optional.empty();
    }
    LOG.info("every node knows feature level {}: raising the cluster to this level", known);
    var change = change();
    setFeatureLevel(change, settings, known);
    return Optional.of(change.build());
  }

  private static void setFeatureLevel(SettingsChange.Builder change, Settings settings, int level) {
    var key = Settings.key(Kind.FEATURE_LEVEL, Settings.SINGLETON);
    change.addSet(Setting.newBuilder().setKey(key).setFeatureLevel(level));
    settings
        .get(Kind.FEATURE_LEVEL, Settings.SINGLETON)
        .ifPresentOrElse(change::addExpected, () -> change.addAbsent(key));
  }

  /// Returns the next change in the assignment of placement groups to nodes.
  private Optional<SettingsChange> placement(Settings settings) {
    if (settings.placedGroups() == 0 && settings.groups().isEmpty()) {
      return Optional.empty();
    }
    var peers = context.peers();
    return GroupPlacement.next(
            settings,
            peers.placementNodes(),
            peers::isDeadVoter,
            group -> GroupQuorum.of(settings, group, peers::holder).isLeaderless())
        .map(next -> change().mergeFrom(next.buildPartial()).build());
  }

  private static ByteString bytes(String hexadecimal) {
    return ByteString.copyFrom(HexFormat.of().parseHex(hexadecimal));
  }

  /// Returns the setting for an administrator with all permissions.
  static Setting owner(CertifiedSubject admin, ByteString key, long nowMillis) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.ADMIN, admin.name()))
        .setAdmin(
            AdminPolicy.newBuilder()
                .setLevel(AdminPolicy.Level.OWNER)
                .setEnrolment(bytes(admin.enrolment()))
                .setKey(key)
                .setCreatedMillis(nowMillis))
        .build();
  }

  /// Returns the setting for the administrator that `swarmdnsd init` created.
  private Optional<Setting> firstAdmin() {
    if (!Files.exists(files.firstAdmin())) {
      return Optional.empty();
    }
    try {
      String[] words = PrivateFiles.read(files.firstAdmin()).strip().split(" ", -1);
      if (words.length >= 2 && words[1].matches("[0-9a-f]{32}")) {
        var subject =
            new CertifiedSubject(
                context.trust().identity().subject().cluster(),
                CertifiedSubject.Kind.ADMIN,
                words[0],
                words[1]);
        // The first release did not write the key to this file.
        var key = words.length > 2 ? bytes(words[2]) : ByteString.EMPTY;
        return Optional.of(owner(subject, key, context.clock().millis()));
      }
      LOG.error(
          ProblemMarkers.UNTIL_RESTART,
          "{} is malformed: expected an administrator's name and enrolment ID",
          files.firstAdmin());
    } catch (IOException e) {
      LOG.error(
          ProblemMarkers.UNTIL_RESTART,
          "cannot read the identity of the first administrator: {}",
          ExceptionText.of(e));
    }
    return Optional.empty();
  }

  /// Returns the next step in the rollover of the DNS cookie secrets: create the first secret, add
  /// a new secret, activate the new secret, or remove the old secret.
  private Optional<SettingsChange> cookieRollover(Settings settings) {
    long now = context.clock().millis();
    var present = settings.cookieSecrets();
    if (present.isEmpty()) {
      return Optional.of(
          secrets(Optional.empty(), CookieSecretList.newBuilder().addSecrets(secret()), now));
    }
    var list = present.get();
    long age = now - list.getRolledMillis();
    var first = list.getSecrets(0);
    if (list.getSecretsCount() == 1) {
      var both = CookieSecretList.newBuilder().addSecrets(first).addSecrets(secret());
      return ifDue(age, COOKIE_ROLLOVER_INTERVAL, () -> secrets(present, both, now));
    }
    var next =
        list.getSecondIsFormer()
            ? CookieSecretList.newBuilder().addSecrets(first)
            : CookieSecretList.newBuilder()
                .addSecrets(list.getSecrets(1))
                .addSecrets(first)
                .setSecondIsFormer(true);
    return ifDue(age, COOKIE_ROLLOVER_STEP, () -> secrets(present, next, now));
  }

  /// Returns the change if the current rollover step has lasted for at least `wait`.
  ///
  /// @param ageMillis the age of the current step. A large negative age means that the clock was
  ///   wrong when the step was recorded, and also makes the change due
  private static Optional<SettingsChange> ifDue(
      long ageMillis, Duration wait, Supplier<SettingsChange> change) {
    return Math.abs(ageMillis) < wait.toMillis() ? Optional.empty() : Optional.of(change.get());
  }

  private ByteString secret() {
    byte[] secret = new byte[CookieSecrets.SECRET_BYTES];
    context.random().nextBytes(secret);
    return ByteString.copyFrom(secret);
  }

  private SettingsChange secrets(
      Optional<CookieSecretList> before, CookieSecretList.Builder after, long now) {
    var key = Settings.key(Kind.COOKIE_SECRETS, Settings.SINGLETON);
    var change =
        change()
            .addSet(Setting.newBuilder().setKey(key).setCookieSecrets(after.setRolledMillis(now)));
    before.ifPresentOrElse(
        list -> change.addExpected(Setting.newBuilder().setKey(key).setCookieSecrets(list)),
        () -> change.addAbsent(key));
    return change.build();
  }

  private Optional<SettingsChange> expiredTokens(Settings settings) {
    var expired =
        context.clock().trustedTime().stream()
            .flatMap(now -> ExpiredJoinTokens.deletable(settings, now).stream())
            .map(Setting::getKey)
            .toList();
    return expired.isEmpty()
        ? Optional.empty()
        : Optional.of(change().addAllRemove(expired).build());
  }
}
