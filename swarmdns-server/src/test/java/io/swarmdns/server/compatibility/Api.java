package io.swarmdns.server.compatibility;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The types and members that users can depend on, each identified by its declaration. A compatible
/// successor keeps every declaration and adds no [Restriction] to it.
///
/// The text form has one line for each type, followed by an indented line for each member.
final class Api {
  private static final String INDENT = "  ";

  private final Map<String, Type> types = new TreeMap<>();

  /// A modifier that a later release can remove, but not add.
  enum Restriction {
    PROTECTED,
    ABSTRACT,
    /// On a type, this stands for anything that prevents users from writing a subtype.
    FINAL;

    String keyword() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  record Declaration(Set<Restriction> restrictions, String text) {
    static Declaration parse(String line) {
      var restrictions = EnumSet.noneOf(Restriction.class);
      var text = line.strip();
      for (var restriction : Restriction.values()) {
        if (text.startsWith(restriction.keyword() + " ")) {
          restrictions.add(restriction);
          text = text.substring(restriction.keyword().length() + 1);
        }
      }
      return new Declaration(restrictions, text);
    }

    String line() {
      var line = new StringBuilder();
      restrictions.stream().sorted().forEach(each -> line.append(each.keyword()).append(' '));
      return line + text;
    }
  }

  static final class Type {
    private final Declaration declaration;
    private final Map<String, Declaration> members = new TreeMap<>();
    private final Map<String, Declaration> implied = new TreeMap<>();

    private Type(Declaration declaration) {
      this.declaration = declaration;
    }

    void add(String member) {
      add(new Declaration(Set.of(), member));
    }

    void add(Declaration member) {
      members.put(member.text(), member);
    }

    /// Adds a member that the text form omits, because a supertype in the JDK guarantees it.
    void addImplied(Declaration member) {
      implied.put(member.text(), member);
    }

    private List<String> breaksIn(Type successor) {
      List<String> breaks = new ArrayList<>();
      if (!declaration.restrictions().containsAll(successor.declaration.restrictions())) {
        breaks.add("restricted to: " + successor.declaration.line());
      }
      var available = new TreeMap<>(successor.implied);
      available.putAll(successor.members);
      for (var member : members.values()) {
        var current = available.remove(member.text());
        if (current == null) {
          breaks.add("removed, changed or @Internal: " + member.text());
        } else if (!tolerated(member).containsAll(current.restrictions())) {
          breaks.add("restricted to: " + current.line());
        }
      }
      for (var added : available.values()) {
        if (isExtensible() && added.restrictions().contains(Restriction.ABSTRACT)) {
          breaks.add("subtypes must now implement: " + added.text());
        }
      }
      return breaks;
    }

    /// Only subtypes are affected if a method becomes abstract or final.
    private Set<Restriction> tolerated(Declaration member) {
      var tolerated = EnumSet.noneOf(Restriction.class);
      tolerated.addAll(member.restrictions());
      if (!isExtensible() && member.text().contains("(")) {
        tolerated.addAll(EnumSet.of(Restriction.ABSTRACT, Restriction.FINAL));
      }
      return tolerated;
    }

    private boolean isExtensible() {
      return !declaration.restrictions().contains(Restriction.FINAL);
    }
  }

  static Api parse(String text) {
    var api = new Api();
    for (var block : text.split("\\R(?=\\S)", -1)) {
      var declarations = block.lines().map(Declaration::parse).toList();
      var type = api.add(declarations.getFirst());
      declarations.stream().skip(1).forEach(type::add);
    }
    return api;
  }

  Type add(String type) {
    return add(new Declaration(Set.of(), type));
  }

  Type add(Declaration type) {
    return types.computeIfAbsent(type.text(), _ -> new Type(type));
  }

  /// Describes each change in the successor that can break a user of this API.
  List<String> breaksIn(Api successor) {
    List<String> breaks = new ArrayList<>();
    types.forEach((name, type) -> {
      var current = successor.types.get(name);
      if (current == null) {
        breaks.add(name + ": removed, changed or @Internal");
      } else {
        type.breaksIn(current).forEach(change -> breaks.add(name + ": " + change));
      }
    });
    return breaks;
  }

  String text() {
    var text = new StringBuilder();
    for (var type : types.values()) {
      text.append(type.declaration.line()).append('\n');
      type.members.values().forEach(each -> text.append(INDENT).append(each.line()).append('\n'));
    }
    return text.toString();
  }
}
