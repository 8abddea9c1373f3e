package io.swarmdns.admin.declare;

import io.swarmdns.admin.access.GrantEditor;
import io.swarmdns.admin.view.ViewHandler;
import io.swarmdns.admin.view.ViewOrder;
import io.swarmdns.admin.view.ViewValidator;
import io.swarmdns.authority.settings.SettingReferences;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Adds the declared views and grants to a draft.
record AccessDeclarations(Draft draft) {
  void add() {
    var views = new ArrayList<String>();
    draft.each("views", draft.wanted().getViewsList(), view -> views.add(addView(view)));
    draft.pruning.select("views", Kind.VIEW).forEach(draft::remove);
    draft.check("views", 0, () -> order(views));

    var grants = new GrantEditor(draft.before);
    draft.each(
        "grants",
        draft.wanted().getGrantsList(),
        grant -> {
          var put = grants.put(draft.now(), grant, draft.context.clock().millis());
          put.change().ifPresent(draft::apply);
          put.keys().forEach(draft::keep);
        });
    draft.pruning.select("grants", Kind.GRANT).forEach(draft::remove);
    draft.requireAtMost(GrantEditor.GRANTS_MAX, Kind.GRANT, "grants");
  }

  private String addView(View wanted) {
    var view = ViewValidator.validate(wanted).toBuilder();
    var old = draft.claim(Settings.key(Kind.VIEW, view.getName())).orElse(SettingDifference.ABSENT);
    view.setPosition(old.getView().getPosition());
    ViewHandler.store(draft.now(), List.of(view.build())).ifPresent(draft::apply);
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
    ViewHandler.store(draft.now(), all).ifPresent(draft::apply);
  }

  static List<String> names(List<View> views) {
    return views.stream().map(View::getName).toList();
  }

  /// Checks the complete draft for references to pruned settings.
  void checkResult() {
    var removed =
        draft.differences().stream()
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
  }
}
