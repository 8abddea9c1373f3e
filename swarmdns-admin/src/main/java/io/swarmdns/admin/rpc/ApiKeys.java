package io.swarmdns.admin.rpc;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.acl.ApiKeyScope;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SettingsLookup;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ListApiKeysReply;
import io.swarmdns.proto.NewApiKey;
import io.swarmdns.proto.PageLink;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TrustedTime;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Creates, finds and revokes the credentials of the HTTP API: API keys for programs, and sign-in
/// links and sessions for browsers. All are stored in the replicated settings, so they are valid on
/// every node. A secret has 166 random bits, so storing an unsalted SHA-256 hash is safe. Blocks.
public record ApiKeys(SettingsWriter settings, SecureRandom random, NodeClock clock) {

  /// The format of a secret. Home routers accept passwords of up to 32 characters, and some accept
  /// only letters and digits.
  public static final Pattern SECRET = Pattern.compile("swk[A-Za-z0-9]{28}");

  public static final String NO_CLUSTER_MANAGER =
      "this operation requires an API key that may manage the cluster; an owner creates one with: swarmctl api-key create NAME --level owner --manage-cluster";

  private static final String SECRET_ALPHABET =
      "abcdefghijklmnopqrstuvwxyz0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  public static final int KEYS_MAX = 100_000;
  private static final int SESSIONS_PER_USER_MAX = 20;
  private static final Duration LINK_LIFETIME = Duration.ofMinutes(10);
  private static final Duration SESSION_LIFETIME = Duration.ofHours(12);

  private static final SettingsLookup<Map<ByteString, ApiKey>> BY_HASH =
      new SettingsLookup<>(
          Kind.API_KEY,
          all ->
              all.stream()
                  .map(Setting::getApiKey)
                  .collect(Collectors.toMap(ApiKey::getSecretHash, key -> key)));
  private static final SettingsLookup<Map<String, List<Setting>>> BY_INVITER =
      new SettingsLookup<>(
          Kind.API_KEY,
          all ->
              all.stream().collect(Collectors.groupingBy(key -> key.getApiKey().getInvitedBy())));

  /// Returns the name under which changes made with this key appear in zone histories.
  public static String author(ApiKey key) {
    return key.getPurpose() == ApiKey.Purpose.PROGRAM
        ? "API key " + key.getName()
        : key.getCreatedBy();
  }

  /// Finds the key that a secret belongs to, even if the key has expired or was revoked; see
  /// [#isExpiredOrRevoked].
  public Optional<ApiKey> find(String secret) {
    return Optional.ofNullable(settings.state().settings().lookup(BY_HASH).get(hash(secret)));
  }

  public boolean isExpiredOrRevoked(ApiKey key) {
    return isExpiredOrRevoked(key, clock.millis());
  }

  private boolean isExpiredOrRevoked(ApiKey key, long nowMillis) {
    return key.getExpiresMillis() != 0 && key.getExpiresMillis() <= nowMillis
        || settings.state().settings().isRevoked(key.getEnrolment());
  }

  /// Creates an API key, or an invitation if the purpose of `wanted` is LINK.
  ///
  /// @param webUiUrl the URL at which the key can be used; empty if this node does not serve the
  ///   HTTP API
  public NewApiKey create(Actor actor, ApiKey wanted, Optional<String> webUiUrl)
      throws InterruptedException {
    if (wanted.getPurpose() == ApiKey.Purpose.LINK) {
      return new Invitations(this).create(actor, wanted);
    }
    var key =
        permissions(wanted)
            .setName(Arguments.name(wanted.getName()))
            .setExpiresMillis(wanted.getExpiresMillis())
            .setCreatedBy(actor.author());
    if (key.getManageCluster()) {
      requireClusterManager(settings.state().settings());
    }
    if (isExpiredOrRevoked(key.build())) {
      throw Arguments.invalid("the API key's expiry time is in the past");
    }
    return add(key, Optional.empty()).toBuilder().setUrl(webUiUrl.orElse("")).build();
  }

  /// Returns a key that has only the validated level and scope of `wanted`.
  public static ApiKey.Builder permissions(ApiKey wanted) {
    var scope = GrantValidator.validate(ApiKeyScope.asGrant(wanted));
    var key =
        ApiKey.newBuilder()
            .setLevel(
                switch (wanted.getLevel()) {
                  case READER, EDITOR, OWNER -> wanted.getLevel();
                  case LEVEL_UNSPECIFIED, UNRECOGNIZED ->
                      throw Arguments.invalid(
                          "specify the API key's level: READER, EDITOR or OWNER");
                })
            .addAllZones(scope.getZonesList())
            .setIncludePrivate(wanted.getIncludePrivate())
            .setManageCluster(wanted.getManageCluster())
            .addAllNames(scope.getNamesList())
            .addAllTrees(scope.getTreesList())
            .addAllTypes(scope.getTypesList());
    if (key.getLevel() == Level.OWNER && !new ApiKeyScope(key.build()).isUnrestricted()) {
      throw Arguments.invalid(
          "an API key with the level owner cannot be restricted to"
              + " zones, names or types; use the level editor or reader");
    }
    if (key.getManageCluster()
        && (key.getLevel() != Level.OWNER || wanted.getPurpose() == ApiKey.Purpose.LINK)) {
      throw Arguments.invalid("only an API key with the level owner can manage the cluster");
    }
    if (key.getIncludePrivate() && new ApiKeyScope(key.build()).isUnrestricted()) {
      throw Arguments.invalid(
          "--include-private requires a restriction to zones, names or types; an unrestricted key already covers all private zones");
    }
    return key;
  }

  /// Creates a sign-in link for the caller. The secret is in the URL fragment, which browsers do
  /// not send to the server.
  public PageLink createLink(Actor actor, Optional<String> webUiUrl) throws InterruptedException {
    if (webUiUrl.isEmpty()) {
      throw Arguments.failedPrecondition(
          "the web page is disabled on this node; set api.enabled: true"
              + " in the node's configuration and restart the node");
    }
    var link = add(forBrowser(keyOf(actor), ApiKey.Purpose.LINK, LINK_LIFETIME), Optional.empty());
    return PageLink.newBuilder()
        .setUrl(webUiUrl.get() + "/#/link/" + link.getSecret())
        .setExpiresMillis(link.getKey().getExpiresMillis())
        .build();
  }

  /// Starts a session from a sign-in link, and deletes the link so that it cannot be used again.
  public NewApiKey signIn(ApiKey link) throws InterruptedException {
    return startSession(link.toBuilder(), Optional.of(link));
  }

  /// @param administrator the subject of the client certificate that the browser presented
  public NewApiKey signIn(CertifiedSubject administrator) throws InterruptedException {
    var actor = new AccessControl(settings.state()::settings).adminActor(administrator);
    return startSession(keyOf(actor).setEnrolment(administrator.enrolment()), Optional.empty());
  }

  /// @param person the name of a user whom the OpenID provider has authenticated
  public NewApiKey signIn(String person, Level level) throws InterruptedException {
    return startSession(ApiKey.newBuilder().setCreatedBy(person).setLevel(level), Optional.empty());
  }

  private NewApiKey startSession(ApiKey.Builder key, Optional<ApiKey> link)
      throws InterruptedException {
    forBrowser(key, ApiKey.Purpose.SESSION, SESSION_LIFETIME);
    if (!key.getInvitedBy().isEmpty()) {
      key.setExpiresMillis(key.getSessionExpiresMillis());
    }
    return add(key, link);
  }

  private static ApiKey.Builder keyOf(Actor actor) {
    return ApiKey.newBuilder()
        .setCreatedBy(actor.author())
        .setLevel(actor.level())
        .addAllZones(actor.scope().zoneTexts())
        .setIncludePrivate(actor.scope().selection().includesPrivate())
        .setEnrolment(
            Caller.current() instanceof Caller.Certified(var subject) ? subject.enrolment() : "");
  }

  ApiKey.Builder forBrowser(ApiKey.Builder key, ApiKey.Purpose purpose, Duration life) {
    return key.setName((purpose + "-" + randomText(10)).toLowerCase(Locale.ROOT))
        .setPurpose(purpose)
        .setExpiresMillis(clock.millis() + life.toMillis());
  }

  /// @param link a sign-in link to delete in the same settings change
  NewApiKey add(ApiKey.Builder wanted, Optional<ApiKey> link) throws InterruptedException {
    var secret = "swk" + randomText(28);
    var key =
        wanted.setSecretHash(hash(secret)).setCreatedMillis(clock.notBehind().millis()).build();
    boolean isInvitation = link.isEmpty() && !key.getInvitedBy().isEmpty();
    settings.change(
        isInvitation ? key.getInvitedBy() : key.getCreatedBy(),
        now -> {
          if (now.get(Kind.API_KEY, key.getName()).isPresent()) {
            throw Arguments.alreadyExists(
                "API key "
                    + key.getName()
                    + " already exists; revoke it first, or choose another name");
          }
          var there = now.lookup(BY_HASH).values();
          if (there.size() >= KEYS_MAX) {
            throw Arguments.failedPrecondition(
                "the limit of "
                    + KEYS_MAX
                    + " API keys has been reached; revoke an unused key first");
          }
          var change = SettingsChanges.create(setting(key));
          link.map(ApiKeys::setting)
              .ifPresent(used -> change.addExpected(used).addRemove(used.getKey()));
          staleSessions(there, key.getCreatedBy())
              .forEach(old -> change.addRemove(setting(old).getKey()));
          return Optional.of(change);
        });
    return NewApiKey.newBuilder()
        .setKey(key.toBuilder().clearSecretHash())
        .setSecret(secret)
        .build();
  }

  /// Returns the sessions and sign-in links to delete: all expired or revoked ones, and the given
  /// user's oldest ones beyond the per-user limit.
  private Stream<ApiKey> staleSessions(Collection<ApiKey> all, String person) {
    var sessions = all.stream().filter(key -> key.getPurpose() != ApiKey.Purpose.PROGRAM).toList();
    return Stream.concat(
        clock.trustedTime().stream().flatMap(now -> endedSessions(sessions, now)),
        sessions.stream()
            .filter(key -> key.getCreatedBy().equals(person))
            .sorted(Comparator.comparingLong(ApiKey::getCreatedMillis).reversed())
            .skip(SESSIONS_PER_USER_MAX));
  }

  private Stream<ApiKey> endedSessions(List<ApiKey> sessions, TrustedTime now) {
    return sessions.stream().filter(key -> isExpiredOrRevoked(key, now.millis()));
  }

  public ListApiKeysReply list() {
    var reply = ListApiKeysReply.newBuilder();
    settings.state().settings().all(Kind.API_KEY).stream()
        .map(Setting::getApiKey)
        .filter(key -> key.getPurpose() == ApiKey.Purpose.PROGRAM || !isExpiredOrRevoked(key))
        .forEach(key -> reply.addKeys(key.toBuilder().clearSecretHash()));
    return reply.build();
  }

  /// Revokes a key. For an API key, this also ends the invitations that were made with it, and
  /// their sessions.
  public Done revoke(String author, String name) throws InterruptedException {
    settings.change(
        author,
        now ->
            Optional.of(
                revocation(
                    now, Arguments.existing(now, Kind.API_KEY, name, "API key", "api-key list"))));
    return Done.getDefaultInstance();
  }

  /// Returns the change that removes a key and its invitations.
  public static SettingsChange.Builder revocation(Settings now, Setting key) {
    var change = SettingsChange.newBuilder().addRemove(key.getKey());
    if (key.getApiKey().getPurpose() == ApiKey.Purpose.PROGRAM) {
      now.lookup(BY_INVITER)
          .getOrDefault(author(key.getApiKey()), List.of())
          .forEach(invited -> change.addExpected(invited).addRemove(invited.getKey()));
    }
    return change;
  }

  /// Rejects a caller whose API key or session may not manage nodes, certificates and private keys.
  public static void requireClusterManager(Settings now) {
    if (Caller.current() instanceof Caller.KeyHolder(var name)
        && now.get(Kind.API_KEY, name)
            .filter(key -> key.getApiKey().getManageCluster())
            .isEmpty()) {
      throw Arguments.denied(NO_CLUSTER_MANAGER);
    }
  }

  /// Records the current time as the last use of the given keys. A failure to commit is ignored.
  public void recordUse(Collection<String> names) throws InterruptedException {
    settings.tryChange(
        NodePermissions.LOCAL,
        now -> {
          var change = SettingsChange.newBuilder();
          names.stream()
              .flatMap(name -> now.get(Kind.API_KEY, name).stream())
              .forEach(seen ->
                  change
                      .addExpected(seen)
                      .addSet(
                          setting(
                              seen.getApiKey().toBuilder().setUsedMillis(clock.millis()).build())));
          return Optional.of(change).filter(made -> made.getSetCount() > 0);
        });
  }

  private static Setting.Builder setting(ApiKey key) {
    return SettingsChanges.setting(Kind.API_KEY, key.getName()).setApiKey(key);
  }

  private String randomText(int count) {
    var text = new StringBuilder();
    random
        .ints(count, 0, SECRET_ALPHABET.length())
        .forEach(i -> text.append(SECRET_ALPHABET.charAt(i)));
    return text.toString();
  }

  public static ByteString hash(String secret) {
    try {
      return ByteString.copyFrom(
          MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform supports SHA-256", e);
    }
  }
}
