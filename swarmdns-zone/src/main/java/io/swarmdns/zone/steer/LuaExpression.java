package io.swarmdns.zone.steer;

import java.util.List;
import java.util.Map;

/// An expression in a Lua script. Each accessor throws an `IllegalArgumentException` if the
/// expression has another form; its argument names the expression in the message.
sealed interface LuaExpression {
  /// A string or a whole number. Lua converts between the two as needed.
  record Literal(String value) implements LuaExpression {}

  /// @param items the values without a key, in order
  record Table(List<LuaExpression> items, Map<String, LuaExpression> fields)
      implements LuaExpression {}

  record Call(String function, List<LuaExpression> arguments) implements LuaExpression {
    /// Returns the only argument.
    LuaExpression argument() {
      if (arguments.size() != 1) {
        throw new IllegalArgumentException(function + "() takes exactly one argument");
      }
      return arguments.getFirst();
    }
  }

  record And(List<LuaExpression> operands) implements LuaExpression {}

  record Or(List<LuaExpression> operands) implements LuaExpression {}

  default String text(String name) {
    if (this instanceof Literal(var value)) {
      return value;
    }
    throw mismatch(name, "a string");
  }

  default int number(String name) {
    if (this instanceof Literal(var value) && value.matches("\\d{1,9}")) {
      return Integer.parseInt(value);
    }
    throw mismatch(name, "a whole number");
  }

  default List<LuaExpression> list(String name) {
    if (this instanceof Table(var items, var fields) && fields.isEmpty() && !items.isEmpty()) {
      return items;
    }
    throw mismatch(name, "a non-empty list in braces");
  }

  default List<LuaExpression> pair(String name) {
    if (list(name).size() != 2) {
      throw mismatch(name, "a list of two values");
    }
    return list(name);
  }

  /// Returns a list of strings, or a single string as a list.
  default List<String> texts(String name) {
    return this instanceof Literal(var value)
        ? List.of(value)
        : list(name).stream().map(item -> item.text("each of " + name)).toList();
  }

  default Map<String, LuaExpression> fields(String name) {
    if (this instanceof Table(var items, var fields) && items.isEmpty()) {
      return fields;
    }
    throw mismatch(name, "a table of the form {name=value}");
  }

  private IllegalArgumentException mismatch(String name, String form) {
    var found = this instanceof Call call ? ", not a call of " + call.function() + "()" : "";
    return new IllegalArgumentException(name + " must be " + form + found);
  }
}
