package io.swarmdns.admin.declare;

import io.swarmdns.admin.access.GrantAdvice;
import io.swarmdns.admin.access.GrantHandler;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.GrantValidator;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneListCheck;
import io.swarmdns.admin.view.ViewHandler;
import io.swarmdns.admin.view.ViewOrder;
import io.swarmdns.admin.view.ViewValidator;
import io.swarmdns.authority.settings.GrantNumbers;
import io.swarmdns.authority.settings.SettingReferences;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Adds the declared views and grants to a draft.
final class AccessDeclarations {
  /// Each piece of advice takes a pass over the grants and the zones.
  private static final int ADVISED_GRANTS_MAX = 100;

  private final Draft draft;
  private final Map<Grant, List<SettingKey>> grants = new HashMap<>();
  private int lastGrant;

  AccessDeclarations(Draft draft) {
    this.draft = draft;
  }

  void add() {
    var views = new ArrayList<String>();
    draft.each("views", draft.wanted().getViewsList(), view -> views.add(addView(view)));
    draft.pruning.select("views", Kind.VIEW).forEach(draft::remove);
    draft.check("views", 0, () -> order(views));

    for (var setting : draft.before.all(Kind.GRANT)) {
      grants
          .computeIfAbsent(
              setting.getGrant().toBuilder().clearCreatedMillis().build(), _ -> new ArrayList<>())
          .add(setting.getKey());
    }
    lastGrant = GrantNumbers.last(draft.before);
    draft.each(
        "grants",
        draft.wanted().getGrantsList(),
        grant ->
            grants
                .computeIfAbsent(
                    grants.containsKey(grant) ? grant : GrantValidator.validate(grant),
                    added -> List.of(addGrant(added)))
                .forEach(draft::keep));
    draft.pruning.select("grants", Kind.GRANT).forEach(draft::remove);
    draft.requireAtMost(GrantHandler.GRANTS_MAX, Kind.GRANT, "grants");
  }

  private String addView(View wanted) {
    var view = ViewValidator.validate(wanted).toBuilder();
    var setting = SettingsChanges.setting(Kind.VIEW, view.getName());
    var old = draft.claim(setting.getKey()).orElse(SettingDifference.ABSENT).getView();
    draft.set(setting.setView(view.setPosition(old.getPosition())));
    if (!view.build().equals(old)) {
      view.getClientsList().stream()
          .map(ViewMatch::getKey)
          .filter(key -> !key.isEmpty())
          .forEach(key -> Arguments.tsigKey(draft.now(), key));
    }
    return view.getName();
  }

  /// Puts each declared view after its predecessor. Undeclared views keep their places.
  private void order(List<String> declared) {
    ViewValidator.checkLimits(draft.now().views());
    var all =
        draft.now().views().stream()
            .filter(view -> draft.before.get(Kind.VIEW, view.getName()).isPresent())
            .toList();
    for (int i = 0; i < declared.size(); i++) {
      var name = declared.get(i);
      var names = names(all);
      if (names.contains(name)
          && (i == 0 || names.indexOf(name) > names.indexOf(declared.get(i - 1)))) {
        continue;
      }
      var others = all.stream().filter(view -> !view.getName().equals(name)).toList();
      int index =
          i > 0
              ? names(others).indexOf(declared.get(i - 1)) + 1
              : (int) names.stream().takeWhile(other -> !declared.contains(other)).count();
      all =
          ViewOrder.insert(others, index, draft.now().get(Kind.VIEW, name).orElseThrow().getView());
    }
    all.forEach(
        view -> draft.set(SettingsChanges.setting(Kind.VIEW, view.getName()).setView(view)));
  }

  static List<String> names(List<View> views) {
    return views.stream().map(View::getName).toList();
  }

  private SettingKey addGrant(Grant grant) {
    ZoneListCheck.requireViews(draft.now(), grant.getZonesList());
    grant.getKeysList().forEach(key -> Arguments.tsigKey(draft.now(), key));
    var setting = SettingsChanges.setting(Kind.GRANT, Integer.toString(++lastGrant));
    draft.set(setting.setGrant(grant.toBuilder().setCreatedMillis(draft.context.clock().millis())));
    return setting.getKey();
  }

  /// Checks the complete draft for references to pruned settings, and for grants without effect.
  void checkResult() {
    var differences = draft.differences();
    var removed =
        differences.stream()
            .filter(SettingDifference::isRemoval)
            .map(SettingDifference::key)
            .filter(key ->
                Set.of(Kind.TSIG_KEY, Kind.VIEW, Kind.SIGNING_POLICY).contains(key.getKind()))
            .collect(Collectors.toSet());
    for (var user : removed.isEmpty() ? List.<Setting>of() : draft.now().all()) {
      SettingReferences.of(user)
          .filter(removed::contains)
          .findFirst()
          .ifPresent(key ->
              draft.error(
                  user.getKey(),
                  "%s is not declared, but %s still uses it"
                      .formatted(
                          SettingDifference.subject(key),
                          SettingDifference.storedSubject(user.getKey()))));
    }
    for (var key : removed) {
      if (key.getKind() == Kind.VIEW) {
        draft.check(
            "", 0, () -> new ViewHandler(draft.context).requireEmpty(draft.now(), key.getName()));
      }
    }

    var privacy = SettingsChange.newBuilder();
    draft.newZones.entrySet().stream()
        .filter(Map.Entry::getValue)
        .forEach(zone -> privacy.addSet(ZonePrivacy.setting(zone.getKey())));
    var advice =
        new GrantAdvice(
            draft.context.locator(), draft.now().with(privacy.build()), draft.newZones.keySet());
    differences.stream()
        .map(SettingDifference::after)
        .filter(Setting::hasGrant)
        .map(Setting::getGrant)
        .limit(ADVISED_GRANTS_MAX)
        .forEach(grant -> advice.of(grant).forEach(warning -> warn(grant, warning)));
  }

  private void warn(Grant grant, TextProblem warning) {
    var text =
        "new grant for %s: %s"
            .formatted(
                grant.getZonesCount() == 0 ? "all zones" : grant.getZones(0), warning.getMessage());
    draft.reply.addDiagnostics(warning.toBuilder().setMessage(text));
  }
}
