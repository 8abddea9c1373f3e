package io.swarmdns.admin.protection;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.proto.ProtectionChange;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneProtection;
import io.swarmdns.system.ShellCommand;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// The exempt keys of one kind in a zone's protection. A key has at most one exemption.
record Exemptions(Set<String> full, Set<String> controllers) {
  private Exemptions(List<String> full, List<String> controllers) {
    this(new TreeSet<>(full), new TreeSet<>(controllers));
  }

  static ZoneProtection.Builder change(
      Protection before, ProtectionChange request, ZoneProtection.Builder next) {
    var tsig = new Exemptions(next.getExemptKeysList(), next.getControllerKeysList());
    var api = new Exemptions(next.getExemptApiKeysList(), next.getControllerApiKeysList());
    for (var name : request.getEndExemptionsList()) {
      boolean wasApiKey = api.remove(name);
      if (!tsig.remove(Arguments.origin(name).toString()) && !wasApiKey) {
        throw Arguments.notFound(
            "key %s is not exempt; see swarmctl zone show %s"
                .formatted(Arguments.printable(name), ShellCommand.word(before.zone())));
      }
    }
    tsig.add(
        request.getExemptKeysList(),
        request.getControllerKeysList(),
        name -> Arguments.tsigKey(before.settings(), name));
    api.add(
        request.getExemptApiKeysList(),
        request.getControllerApiKeysList(),
        name ->
            Arguments.existing(before.settings(), Kind.API_KEY, name, "API key", "api-key list"));
    return next.clearExemptKeys()
        .addAllExemptKeys(tsig.full)
        .clearControllerKeys()
        .addAllControllerKeys(tsig.controllers)
        .clearExemptApiKeys()
        .addAllExemptApiKeys(api.full)
        .clearControllerApiKeys()
        .addAllControllerApiKeys(api.controllers);
  }

  private boolean remove(String name) {
    boolean wasFull = full.remove(name);
    return controllers.remove(name) || wasFull;
  }

  private void add(
      List<String> newFull, List<String> newControllers, Function<String, Setting> find) {
    newFull.forEach(name -> move(find.apply(name), full));
    newControllers.forEach(name -> move(find.apply(name), controllers));
  }

  private void move(Setting key, Set<String> target) {
    remove(key.getKey().getName());
    target.add(key.getKey().getName());
  }
}
