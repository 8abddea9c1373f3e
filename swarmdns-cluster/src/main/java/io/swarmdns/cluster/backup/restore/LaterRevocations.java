package io.swarmdns.cluster.backup.restore;

import io.swarmdns.authority.settings.GrantNumbers;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.SettingKind;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.proto.View;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The credentials and permissions that were revoked after the restored point in time, and that the
/// restore would therefore bring back. API keys need no entry, because the newest ones are always
/// restored. Administrators and join tokens are never restored.
///
/// With the revocations applied, a request is allowed only if both the restored and the newest
/// settings allow it. A TSIG key has its newest secret.
public final class LaterRevocations {
  private static final String API = "HTTP API: %s /api/v1/servers/localhost/%s";

  // An empty list in the metadata imposes no condition, so these values stand for "nobody".
  private static final String NO_NETWORK = "255.255.255.255/32";
  private static final String NO_KEY = "revoked.invalid.";

  private final Settings restored;
  private final Settings newest;
  private final List<Revocation> all = new ArrayList<>();
  private final SettingsChange.Builder change = SettingsChange.newBuilder();

  /// @param command repeats the revocation in the restored cluster
  public record Revocation(String description, String command) {}

  LaterRevocations(Settings restored, Settings newest) {
    this.restored = restored;
    this.newest = newest;
    // The commands must work in this order: a key, for example, can only be deleted after its
    // grants.
    var finders = new LinkedHashMap<Kind, Runnable>();
    finders.put(
        Kind.GRANT,
        () -> {
          findGrants();
          findExceptions();
        });
    finders.put(Kind.VIEW, this::findViews);
    finders.put(Kind.TSIG_KEY, this::findTsigKeys);
    finders.put(Kind.ZONE_METADATA, this::findMetadata);
    finders.put(Kind.AUTO_PRIMARY, this::findAutoPrimaries);
    finders.put(Kind.BACKUP_RECIPIENT, this::findRecipients);
    finders.put(Kind.SWARM, this::findPolicy);
    if (!finders
        .keySet()
        .containsAll(SettingKinds.where(row -> row.restore() == SettingKind.Restore.REVOCABLE))) {
      throw new IllegalStateException("the revocations of a kind of setting are not defined");
    }
    finders.values().forEach(Runnable::run);
  }

  public List<Revocation> list() {
    return List.copyOf(all);
  }

  /// Returns the restored settings with all revocations applied.
  Settings applied() {
    return restored.with(change.build());
  }

  private void add(String description, ShellCommand command) {
    add(description, command.toString());
  }

  private void add(String description, String command) {
    all.add(new Revocation(description, command));
  }

  private void findGrants() {
    var current = grants(newest);
    for (var setting : restored.all(Kind.GRANT)) {
      if (!setting.getGrant().getException() && !current.contains(rule(setting))) {
        var number = setting.getKey().getName();
        add(
            "grant " + number + " was revoked (" + commands(setting.getGrant(), "") + ")",
            "swarmctl revoke " + ShellCommand.word(number));
        change.addRemove(setting.getKey());
      }
    }
  }

  private void findExceptions() {
    var former = grants(restored);
    int number = Math.max(GrantNumbers.last(restored), GrantNumbers.last(newest));
    for (var setting : newest.all(Kind.GRANT)) {
      if (setting.getGrant().getException() && !former.contains(rule(setting))) {
        add("an ACL exception was added", commands(setting.getGrant(), "swarmctl grant --except "));
        number++;
        change.addSet(
            setting.toBuilder().setKey(Settings.key(Kind.GRANT, Integer.toString(number))));
      }
    }
  }

  /// Grants are compared by content, because the number of a revoked grant can be used again.
  private static Set<Grant> grants(Settings settings) {
    return settings.all(Kind.GRANT).stream()
        .map(LaterRevocations::rule)
        .collect(Collectors.toSet());
  }

  private static Grant rule(Setting setting) {
    return setting.getGrant().toBuilder().clearCreatedMillis().build();
  }

  /// Formats a grant as arguments of `swarmctl grant`, once for each of its operations.
  private static String commands(Grant grant, String prefix) {
    var zones = grant.getZonesCount() == 0 ? List.of("--all-zones") : grant.getZonesList();
    var arguments =
        new ShellCommand(zones)
            .withOption("--key", grant.getKeysList())
            .withOption("--from", grant.getNetworksList())
            .withOption("--name", grant.getNamesList())
            .withOption("--below", grant.getTreesList())
            .withOption("--type", grant.getTypesList());
    var flags =
        (grant.getKeyName() ? " --self" : "")
            + (grant.getKeyTree() ? " --self-below" : "")
            + (grant.getIncludePrivate() ? " --include-private" : "");
    return grant.getVerbsList().stream()
        .map(verb -> prefix + verb.name().toLowerCase(Locale.ROOT) + " " + arguments + flags)
        .collect(Collectors.joining("; "));
  }

  private void findViews() {
    if (restored.views().equals(newest.views())) {
      return;
    }
    var clients = new RevokedClients(restored.views(), newest.views());
    var names =
        Stream.iterate(1, number -> number + 1)
            .map(number -> "revoked-" + number)
            .filter(name -> restored.get(Kind.VIEW, name).isEmpty())
            .iterator();
    var views = new ArrayList<View.Builder>();
    clients.interceptors().forEach(view -> views.add(view.toBuilder().setName(names.next())));
    int added = views.size();
    for (var name : clients.affected()) {
      add(
          (name.isEmpty() ? "the default view" : "view " + name)
              + " lost clients, because views were added, changed, reordered or deleted",
          name.isEmpty()
              ? "swarmctl view create NAME --no-inherit --from NETWORK"
              : "swarmctl view set "
                  + ShellCommand.word(name)
                  + (newest.get(Kind.VIEW, name).isPresent()
                      ? " --from NETWORK"
                      : " --not-from any"));
    }
    restored.views().forEach(view -> views.add(withRemainingZones(view)));
    for (int i = 0; i < views.size(); i++) {
      var view = views.get(i);
      view.setPosition(i < added ? i + 1 : view.getPosition() + added);
      change.addSet(
          Setting.newBuilder().setKey(Settings.key(Kind.VIEW, view.getName())).setView(view));
    }
  }

  private View.Builder withRemainingZones(View view) {
    var current = newest.get(Kind.VIEW, view.getName()).map(Setting::getView).orElse(view);
    var next = view.toBuilder().clearReferences();
    var command = ShellCommand.of("swarmctl view set", view.getName());
    if (current.getNoInherit() && !view.getNoInherit()) {
      add("view " + view.getName() + " stopped inheriting zones", command.with("--no-inherit"));
      next.setNoInherit(true);
    }
    for (var zone : view.getReferencesList()) {
      if (current.getReferencesList().contains(zone)) {
        next.addReferences(zone);
      } else {
        add(
            "view " + view.getName() + " stopped referring to " + zone,
            command.with("--remove-reference", zone));
      }
    }
    return next;
  }

  private void findTsigKeys() {
    for (var setting : restored.all(Kind.TSIG_KEY)) {
      var name = setting.getKey().getName();
      var current = newest.get(Kind.TSIG_KEY, name);
      if (current.isEmpty()) {
        add(
            "TSIG key " + name + " was deleted",
            ShellCommand.of("swarmctl key delete --force", name));
        change.addRemove(setting.getKey());
      } else if (!isSameKey(setting.getTsigKey(), current.get().getTsigKey())) {
        add("TSIG key " + name + " got a new secret", "swarmctl key import --replace NEW-KEY-FILE");
        change.addSet(current.get());
      }
    }
  }

  private static boolean isSameKey(TsigKey one, TsigKey other) {
    return one.getSecret().equals(other.getSecret())
        && one.getAlgorithm().equals(other.getAlgorithm());
  }

  private void findMetadata() {
    var zones = new TreeSet<String>();
    restored.all(Kind.ZONE_METADATA).forEach(setting -> zones.add(setting.getKey().getName()));
    newest.all(Kind.ZONE_METADATA).forEach(setting -> zones.add(setting.getKey().getName()));
    // A list of UPDATE keys also restricts the grants that need no key.
    boolean hasKeylessGrant =
        grants(restored).stream()
            .anyMatch(grant ->
                !grant.getException()
                    && grant.getKeysCount() == 0
                    && grant.getVerbsList().contains(Grant.Verb.UPDATE));
    for (var zone : zones) {
      var before = MetadataEntries.of(restored, zone);
      var current = MetadataEntries.of(newest, zone);
      if (before.all().equals(current.all())) {
        continue;
      }
      var after = before.all();
      for (var kind : List.of(MetadataEntries.TRANSFER_NETWORKS, MetadataEntries.TRANSFER_KEYS)) {
        var removed =
            before.values(kind).stream().filter(it -> !current.values(kind).contains(it)).toList();
        if (!removed.isEmpty()) {
          var kept = before.values(kind).stream().filter(current.values(kind)::contains).toList();
          add(
              removed + " was removed from " + kind + " of zone " + zone,
              request(zone, kind, kept));
          after.put(kind, kept);
        }
      }
      var keys = commonKeys(before, current);
      var networks = commonNetworks(before, current);
      if (networks.equals(List.of(NO_NETWORK)) && (keys.isEmpty() || !hasKeylessGrant)) {
        keys = List.of();
        networks = List.of();
      }
      for (var list :
          List.of(
              Map.entry(MetadataEntries.UPDATE_NETWORKS, networks),
              Map.entry(MetadataEntries.UPDATE_KEYS, keys))) {
        if (!list.getValue().equals(before.values(list.getKey()))) {
          add(
              list.getKey() + " of zone " + zone + " was changed",
              request(zone, list.getKey(), list.getValue()));
          after.put(list.getKey(), list.getValue());
        }
      }
      after.values().removeIf(List::isEmpty);
      if (!after.equals(before.all())) {
        change.addSet(MetadataEntries.setting(ZoneId.parse(zone), after));
      }
    }
  }

  private static List<String> commonKeys(MetadataEntries one, MetadataEntries other) {
    var kind = MetadataEntries.UPDATE_KEYS;
    return common(
        one.values(kind),
        other.values(kind),
        (a, b) -> DomainName.parse(a).equals(DomainName.parse(b)),
        NO_KEY);
  }

  private static List<String> commonNetworks(MetadataEntries one, MetadataEntries other) {
    var kind = MetadataEntries.UPDATE_NETWORKS;
    if (Stream.of(one, other)
        .anyMatch(
            it -> it.values(kind).isEmpty() && it.values(MetadataEntries.UPDATE_KEYS).isEmpty())) {
      return List.of(NO_NETWORK);
    }
    return common(
        one.values(kind),
        other.values(kind),
        (a, b) ->
            Prefix.parse(a).length() <= Prefix.parse(b).length()
                && Prefix.parse(a).contains(Prefix.parse(b).address()),
        NO_NETWORK);
  }

  /// Returns the condition that a request meets if it meets both conditions.
  private static List<String> common(
      List<String> one, List<String> other, BiPredicate<String, String> covers, String nobody) {
    if (one.isEmpty() || other.isEmpty()) {
      return one.isEmpty() ? other : one;
    }
    var both =
        Stream.concat(one.stream(), other.stream())
            .distinct()
            .filter(value ->
                Stream.of(one, other)
                    .allMatch(list -> list.stream().anyMatch(it -> covers.test(it, value))))
            .toList();
    return both.isEmpty() ? List.of(nobody) : both;
  }

  /// Formats the HTTP request that sets one kind of metadata.
  private static String request(String zone, String kind, List<String> values) {
    var path = "zones/" + zone + "/metadata/" + kind;
    return values.isEmpty()
        ? API.formatted("DELETE", path)
        : API.formatted("PUT", path) + " with the values " + values;
  }

  private void findAutoPrimaries() {
    for (var setting : restored.all(Kind.AUTO_PRIMARY)) {
      var name = setting.getKey().getName();
      if (newest.get(Kind.AUTO_PRIMARY, name).isEmpty()) {
        add(
            "autoprimary " + name + " was removed",
            API.formatted("DELETE", "autoprimaries/" + name.replace(' ', '/')));
        change.addRemove(setting.getKey());
      }
    }
  }

  /// If no recipient remains, the newest ones are used, because a cluster without recipients makes
  /// no backups.
  private void findRecipients() {
    var current = newest.all(Kind.BACKUP_RECIPIENT);
    var keys = current.stream().map(it -> it.getBackupRecipient().getRecipient()).toList();
    var removed =
        restored.all(Kind.BACKUP_RECIPIENT).stream()
            .filter(setting -> !keys.contains(setting.getBackupRecipient().getRecipient()))
            .toList();
    for (var setting : removed) {
      var name = setting.getKey().getName();
      add(
          "backup recipient " + name + " was removed or got a new key",
          ShellCommand.of("swarmctl backup recipients remove", name));
    }
    removed.forEach(setting -> change.addRemove(setting.getKey()));
    if (!removed.isEmpty() && removed.size() == restored.all(Kind.BACKUP_RECIPIENT).size()) {
      change.addAllSet(current);
    }
  }

  private void findPolicy() {
    var policy = policy(restored).toBuilder();
    if (newest.isGuarded() && !restored.isGuarded()) {
      add(
          "the sockets of witnesses and backup nodes were restricted",
          "swarmctl admin sockets guarded");
      policy.setGuarded(true);
    }
    if (policy.getHmacMd5Allowed() && !policy(newest).getHmacMd5Allowed()) {
      add("hmac-md5 was forbidden", "swarmctl key hmac-md5 deny");
      policy.setHmacMd5Allowed(false);
    }
    if (!policy.build().equals(policy(restored))) {
      change.addSet(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
              .setSwarm(policy));
    }
  }

  private static SwarmPolicy policy(Settings settings) {
    return settings
        .get(Kind.SWARM, Settings.SINGLETON)
        .orElse(Setting.getDefaultInstance())
        .getSwarm();
  }
}
