package io.swarmdns.ctl.migrate.bind;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Copies the options of `template` statements (BIND 9.21) into the zones that refer to them.
record BindTemplates(Map<String, BindStatement> byName) {
  private static final String KEYWORD = "template";

  /// Returns the configuration with complete zones, and without templates.
  static List<BindStatement> expand(List<BindStatement> all) {
    var byName = new HashMap<String, BindStatement>();
    var others = new ArrayList<BindStatement>();
    for (var statement : all) {
      if (!statement.is(KEYWORD)) {
        others.add(statement);
      } else if (byName.put(nameIn(statement), statement) != null) {
        throw statement.place().failure("template " + statement.word(1) + " is defined twice");
      }
    }
    return others.stream().map(new BindTemplates(byName)::expand).toList();
  }

  private BindStatement expand(BindStatement statement) {
    if (!statement.hasBlock() || !(statement.is("view") || statement.is("zone"))) {
      return statement;
    }
    var block =
        statement.is("view")
            ? statement.block().stream().map(this::expand).toList()
            : options(statement);
    return new BindStatement(
        statement.place(), statement.words(), List.of(block), statement.blockPositions());
  }

  /// Returns the zone's own options, followed by those of its templates. The first occurrence of an
  /// option takes effect ([BindOptionScope]).
  private List<BindStatement> options(BindStatement zone) {
    var options = new ArrayList<>(zone.block());
    var used = new HashSet<String>();
    for (int i = 0; i < options.size(); i++) {
      var option = options.get(i);
      if (option.is(KEYWORD)) {
        var template = byName.get(nameIn(option));
        if (template == null) {
          throw option.place().failure("no template named " + option.word(1) + " is defined");
        }
        if (!used.add(nameIn(option))) {
          throw option
              .place()
              .failure("template " + option.word(1) + " is used twice by zone " + zone.word(1));
        }
        options.addAll(template.block());
      }
    }
    return options;
  }

  private static String nameIn(BindStatement statement) {
    return statement.word(1).toLowerCase(Locale.ROOT);
  }
}
