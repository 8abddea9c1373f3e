package io.swarmdns.zone.steer;

import io.swarmdns.zone.steer.LuaTokenizer.Kind;
import io.swarmdns.zone.steer.LuaTokenizer.Token;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Parses the script of a LUA record in linear time and with bounded recursion. The grammar is:
///
/// ```
/// script     = expression | ";" {constant} {"if" branch {"elseif" branch} "end"} (return | chain)
/// constant   = ["local"] name "=" expression | "include" "(" string ")"
/// chain      = "if" branch {"elseif" branch} "else" return "end"
/// branch     = expression "then" return
/// return     = "return" expression
/// expression = operand {("and" | "or") operand}
/// operand    = string | number | table | name ["(" arguments ")"] | "(" expression ")"
/// ```
final class LuaParser {
  private static final int DEPTH_MAX = 16;
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /// Counts each use of a constant with its full size, because constants can contain each other.
  private static final int TOKENS_MAX = 200_000;

  private record Constant(LuaExpression value, int tokens) {}

  /// The state that a script shares with the scripts that it includes.
  private static final class Scope {
    final Map<String, Constant> constants = new HashMap<>();
    final UnaryOperator<String> includes;
    int tokens;
    int includeCount;

    Scope(UnaryOperator<String> includes) {
      this.includes = includes;
    }
  }

  private final Scope scope;
  private final LuaTokenizer tokenizer;
  private Token token;
  private Token following;
  private int depth;

  /// @param branches the conditional results, of which the first match applies
  /// @param fallback the result if no condition matches
  record Script(List<Branch> branches, LuaExpression fallback) {}

  record Branch(LuaExpression condition, LuaExpression result) {}

  private LuaParser(String statements, Scope scope) {
    this.scope = scope;
    tokenizer = new LuaTokenizer(statements);
    token = tokenizer.next();
    following = tokenizer.next();
  }

  /// Parses a script that other scripts include.
  static void parseConstants(String script, UnaryOperator<String> includes) {
    parseConstants(script, new Scope(includes));
  }

  private static void parseConstants(String script, Scope scope) {
    if (++scope.includeCount > DEPTH_MAX) {
      throw new IllegalArgumentException(
          "include() forms a loop, or is used more than " + DEPTH_MAX + " times");
    }
    var parser = new LuaParser(script, scope);
    parser.accept(";");
    parser.constants();
    if (parser.token.kind() != Kind.END) {
      throw parser.unexpected("the assignment of a constant");
    }
  }

  /// @param includes returns the script for an argument of `include()`
  /// @throws IllegalArgumentException naming the first token that is not supported
  static Script parse(String script, UnaryOperator<String> includes) {
    // As in PowerDNS, a script is one expression unless it starts with a semicolon.
    var parser =
        new LuaParser(
            script.startsWith(";") ? script.substring(1) : "return " + script, new Scope(includes));
    parser.constants();
    var parsed = parser.statements();
    if (parser.token.kind() != Kind.END) {
      throw parser.unexpected("the end of the script");
    }
    return parsed;
  }

  private void constants() {
    while (token.is("include") || token.is("local") || (token.matches(NAME) && following.is("="))) {
      if (accept("include")) {
        parseConstants(scope.includes.apply(operand().text("the argument of include()")), scope);
      } else {
        accept("local");
        assignment();
      }
      accept(";");
    }
  }

  private void assignment() {
    if (!token.matches(NAME) || !following.is("=")) {
      throw unexpected("the assignment of a constant");
    }
    var name = advance();
    expect("=");
    int before = scope.tokens;
    var value = expression();
    if (!(value instanceof LuaExpression.Literal || value instanceof LuaExpression.Table)) {
      throw new IllegalArgumentException(
          "the variable " + name + " must be a constant: a string, a number or a table");
    }
    scope.constants.put(name, new Constant(value, scope.tokens - before));
  }

  private Script statements() {
    var branches = new ArrayList<Branch>();
    while (accept("if")) {
      do {
        var condition = expression();
        expect("then");
        branches.add(new Branch(condition, returned()));
      } while (accept("elseif"));
      if (accept("else")) {
        var fallback = returned();
        expect("end");
        accept(";");
        return new Script(branches, fallback);
      }
      expect("end");
      accept(";");
    }
    if (token.kind() == Kind.END) {
      throw new IllegalArgumentException(
          "the script does not answer every client; end it with a return statement");
    }
    return new Script(branches, returned());
  }

  private LuaExpression returned() {
    expect("return");
    var result = expression();
    accept(";");
    return result;
  }

  private LuaExpression expression() {
    if (++depth > DEPTH_MAX) {
      throw new IllegalArgumentException(
          "parentheses and braces are nested more than " + DEPTH_MAX + " deep");
    }
    var parsed =
        joined(
            "or",
            LuaExpression.Or::new,
            () -> joined("and", LuaExpression.And::new, this::operand));
    depth--;
    return parsed;
  }

  private LuaExpression joined(
      String operator,
      Function<List<LuaExpression>, LuaExpression> join,
      Supplier<LuaExpression> operand) {
    var operands = separated(operator, operand);
    return operands.size() == 1 ? operands.getFirst() : join.apply(operands);
  }

  private List<LuaExpression> separated(String separator, Supplier<LuaExpression> item) {
    var items = new ArrayList<LuaExpression>();
    do {
      items.add(item.get());
    } while (accept(separator));
    return items;
  }

  private LuaExpression operand() {
    if (token.kind() == Kind.STRING || token.matches(NUMBER)) {
      return new LuaExpression.Literal(advance());
    }
    if (token.matches(NAME) && following.is("(")) {
      var function = advance();
      expect("(");
      var arguments = token.is(")") ? List.<LuaExpression>of() : separated(",", this::expression);
      expect(")");
      return new LuaExpression.Call(function, arguments);
    }
    var constant = token.matches(NAME) ? scope.constants.get(token.text()) : null;
    if (constant != null) {
      scope.tokens += constant.tokens();
      advance();
      return constant.value();
    }
    if (accept("{")) {
      return table();
    }
    if (!accept("(")) {
      throw unexpected("a string, a number, a table or a function call with parentheses");
    }
    var inner = expression();
    expect(")");
    return inner;
  }

  private LuaExpression table() {
    var items = new ArrayList<LuaExpression>();
    var fields = new LinkedHashMap<String, LuaExpression>();
    while (!token.is("}")) {
      if (token.matches(NAME) && following.is("=")) {
        var key = advance();
        expect("=");
        if (fields.put(key, expression()) != null) {
          throw new IllegalArgumentException("'" + key + "' is set twice");
        }
      } else {
        items.add(expression());
      }
      if (!accept(",") && !accept(";")) {
        break;
      }
    }
    expect("}");
    return new LuaExpression.Table(items, fields);
  }

  private String advance() {
    if (++scope.tokens > TOKENS_MAX) {
      throw new IllegalArgumentException("the script is too long once its constants are expanded");
    }
    var text = token.text();
    token = following;
    following = tokenizer.next();
    return text;
  }

  private boolean accept(String text) {
    boolean isFound = token.is(text);
    if (isFound) {
      advance();
    }
    return isFound;
  }

  private void expect(String text) {
    if (!accept(text)) {
      throw unexpected("'" + text + "'");
    }
  }

  private IllegalArgumentException unexpected(String expected) {
    return new IllegalArgumentException(token + " is not supported here; expected " + expected);
  }
}
