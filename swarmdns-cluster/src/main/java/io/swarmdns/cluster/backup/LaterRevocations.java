package io.swarmdns.cluster.backup;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.state.ZoneMetadataView;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.proto.View;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// The credentials and permissions that were revoked after the restored point in time, and that the
/// restore would therefore bring back. API keys need no entry, because the newest ones are always
/// restored. Administrators and join tokens are never restored.
public final class LaterRevocations {
  private static final String API = "HTTP API: %s /api/v1/servers/localhost/%s";

  private final Settings restored;
  private final Settings newest;
  private final List<Revocation> all = new ArrayList<>();
  private final SettingsChange.Builder change = SettingsChange.newBuilder();

  /// @param command repeats the revocation in the restored cluster
  public record Revocation(String description, String command) {}

  LaterRevocations(Settings restored, Settings newest) {
    this.restored = restored;
    this.newest = newest;
    findGrants();
    findExceptions();
    findViews();
    findTsigKeys();
    findMetadata();
    findAutoPrimaries();
    findRecipients();
    findGuard();
  }

  public List<Revocation> list() {
    return List.copyOf(all);
  }

  /// Returns the restored settings with all revocations applied.
  Settings applied() {
    return restored.with(change.build());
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
            "swarmctl revoke " + number);
        change.addRemove(setting.getKey());
      }
    }
  }

  private void findExceptions() {
    var former = grants(restored);
    int number =
        restored.all(Kind.GRANT).stream()
            .mapToInt(setting -> Integer.parseInt(setting.getKey().getName()))
            .max()
            .orElse(0);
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
    var arguments =
        (grant.getZonesCount() == 0 ? " --all-zones" : options(" ", grant.getZonesList()))
            + options(" --key ", grant.getKeysList())
            + options(" --from ", grant.getNetworksList())
            + options(" --name ", grant.getNamesList())
            + options(" --below ", grant.getTreesList())
            + options(" --type ", grant.getTypesList())
            + (grant.getKeyName() ? " --self" : "")
            + (grant.getKeyTree() ? " --self-below" : "")
            + (grant.getIncludePrivate() ? " --include-private" : "");
    return grant.getVerbsList().stream()
        .map(verb -> prefix + verb.name().toLowerCase(Locale.ROOT) + arguments)
        .collect(Collectors.joining("; "));
  }

  private static String options(String option, List<String> values) {
    return values.stream().map(value -> option + quoted(value)).collect(Collectors.joining());
  }

  /// Quotes a value for a shell, because a domain name can contain any character.
  private static String quoted(String value) {
    return value.matches("[\\w.:/-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
  }

  /// A deleted view returns with its zones, but matches no client. Match lists are ordered and can
  /// negate, so a changed view gets its newest definition instead of an intersection.
  private void findViews() {
    for (var setting : restored.all(Kind.VIEW)) {
      var view = setting.getView();
      var current = newest.get(Kind.VIEW, view.getName()).map(Setting::getView);
      var next =
          current
              .map(View::toBuilder)
              .orElseGet(() -> view.toBuilder().clearClients())
              .setPosition(view.getPosition())
              .build();
      if (!next.equals(view)) {
        add(
            "view " + view.getName() + (current.isPresent() ? " was changed" : " was deleted"),
            "swarmctl view set "
                + view.getName()
                + (current.isPresent() ? " --from NETWORK" : " --not-from any"));
        change.addSet(setting.toBuilder().setView(next));
      }
    }
  }

  private void findTsigKeys() {
    for (var setting : restored.all(Kind.TSIG_KEY)) {
      var name = setting.getKey().getName();
      var current = newest.get(Kind.TSIG_KEY, name);
      if (current.isEmpty()) {
        add("TSIG key " + name + " was deleted", "swarmctl key delete --force " + quoted(name));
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
    for (var setting : restored.all(Kind.ZONE_METADATA)) {
      var zone = setting.getKey().getName();
      var before = ZoneMetadataView.of(restored, zone);
      var current = ZoneMetadataView.of(newest, zone);
      var after = before.all();
      for (var kind : List.of(ZoneMetadataView.TRANSFER_NETWORKS, ZoneMetadataView.TRANSFER_KEYS)) {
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
      // These lists restrict each other, so keeping only their common values could allow more.
      var updateKinds = List.of(ZoneMetadataView.UPDATE_NETWORKS, ZoneMetadataView.UPDATE_KEYS);
      boolean allowsUpdates = updateKinds.stream().anyMatch(after::containsKey);
      for (var kind : updateKinds) {
        if (allowsUpdates && !before.values(kind).equals(current.values(kind))) {
          add(
              kind + " of zone " + zone + " was changed",
              request(zone, kind, current.values(kind)));
          after.put(kind, current.values(kind));
        }
      }
      after.values().removeIf(List::isEmpty);
      if (!after.equals(before.all())) {
        change.addSet(ZoneMetadataView.setting(ZoneId.parse(zone), after));
      }
    }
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

  /// The newest recipients replace the removed ones, because a cluster without recipients makes no
  /// backups.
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
          "swarmctl backup recipients remove " + quoted(name));
    }
    if (!removed.isEmpty()) {
      restored.all(Kind.BACKUP_RECIPIENT).forEach(setting -> change.addRemove(setting.getKey()));
      change.addAllSet(current);
    }
  }

  private void findGuard() {
    if (newest.isGuarded() && !restored.isGuarded()) {
      add(
          "the sockets of witnesses and backup nodes were restricted",
          "swarmctl admin sockets guarded");
      var policy =
          restored.get(Kind.SWARM, Settings.SINGLETON).orElse(Setting.getDefaultInstance());
      change.addSet(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
              .setSwarm(policy.getSwarm().toBuilder().setGuarded(true)));
    }
  }
}
