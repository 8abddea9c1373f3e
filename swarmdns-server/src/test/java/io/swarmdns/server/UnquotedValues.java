package io.swarmdns.server;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the run-time values that Java source code inserts into the text of a command without
/// `ShellCommand`. A command starts with the name of a program, and ends with its clause.
final class UnquotedValues extends TreeScanner<@Nullable Void, @Nullable Void> {
  /// Stands for a value in a text.
  private static final char VALUE = '\0';

  private static final Pattern COMMAND =
      Pattern.compile(
          "\\b(swarmctl|swarmdnsd|dig|chmod) .*?(?=(?<!\\.\\.)[.,;:](\\s|$)|[()\\n]|$"
              + "| (again|and|before|did|failed|first|for|if|instead|on|or|then|to|when|which) )");
  private static final Pattern SPECIFIER = Pattern.compile("%(?:(\\d+)\\$)?[-,\\d.]*([a-z%])|\\{}");

  /// Quoted values, constants and numbers.
  private static final Pattern SAFE =
      Pattern.compile(
          "(ShellCommand\\.|Integer\\.toUnsignedString\\().*|(\\w+\\.)?[A-Z_]+", Pattern.DOTALL);

  private final Set<ExpressionTree> found = new LinkedHashSet<>();

  private UnquotedValues() {}

  static Set<ExpressionTree> in(CompilationUnitTree source) {
    var scanner = new UnquotedValues();
    scanner.scan(source, null);
    return scanner.found;
  }

  /// Skips the help texts, which are constant.
  @Override
  public @Nullable Void visitAnnotation(AnnotationTree annotation, @Nullable Void unused) {
    return null;
  }

  @Override
  public @Nullable Void visitLiteral(LiteralTree literal, @Nullable Void unused) {
    check(literal, List.of());
    return null;
  }

  @Override
  public @Nullable Void visitBinary(BinaryTree operation, @Nullable Void unused) {
    if (operation.getKind() != Tree.Kind.PLUS) {
      return super.visitBinary(operation, null);
    }
    check(operation, List.of());
    return null;
  }

  /// Treats the arguments after a text as the arguments of a format string.
  @Override
  public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
    var arguments = call.getArguments();
    if (call.getMethodSelect() instanceof MemberSelectTree method
        && method.getIdentifier().contentEquals("formatted")) {
      check(method.getExpression(), arguments);
      return scan(arguments, null);
    }
    scan(call.getMethodSelect(), null);
    for (int i = 0; i < arguments.size(); i++) {
      check(arguments.get(i), arguments.subList(i + 1, arguments.size()));
    }
    return null;
  }

  private void check(ExpressionTree expression, List<? extends ExpressionTree> formatArguments) {
    var text = new Text(formatArguments);
    text.append(expression);
    var commands = COMMAND.matcher(text.characters);
    while (commands.find()) {
      text.values.subMap(commands.start(), commands.end()).values().forEach(this::requireSafe);
    }
  }

  private void requireSafe(ExpressionTree value) {
    switch (value) {
      case LiteralTree literal when !SPECIFIER.matcher(literal.toString()).find() -> {}
      case ParenthesizedTree inner -> requireSafe(inner.getExpression());
      case ConditionalExpressionTree choice -> {
        requireSafe(choice.getTrueExpression());
        requireSafe(choice.getFalseExpression());
      }
      case BinaryTree sum when sum.getKind() == Tree.Kind.PLUS -> {
        requireSafe(sum.getLeftOperand());
        requireSafe(sum.getRightOperand());
      }
      default -> {
        if (!SAFE.matcher(value.toString()).matches()) {
          found.add(value);
        }
      }
    }
  }

  /// A concatenation or a format string, with its values by position.
  private final class Text {
    private final StringBuilder characters = new StringBuilder();
    private final TreeMap<Integer, ExpressionTree> values = new TreeMap<>();
    private final List<? extends ExpressionTree> arguments;
    private int nextArgument;

    Text(List<? extends ExpressionTree> arguments) {
      this.arguments = arguments;
    }

    void append(ExpressionTree expression) {
      switch (expression) {
        case LiteralTree literal -> appendFormat(literal);
        case ParenthesizedTree inner -> append(inner.getExpression());
        case BinaryTree sum when sum.getKind() == Tree.Kind.PLUS -> {
          append(sum.getLeftOperand());
          append(sum.getRightOperand());
        }
        default -> {
          scan(expression, null);
          appendValue(expression);
        }
      }
    }

    /// A format string whose arguments are elsewhere counts as an unquoted value itself.
    private void appendFormat(LiteralTree literal) {
      var specifiers = SPECIFIER.matcher(String.valueOf(literal.getValue()));
      while (specifiers.find()) {
        var conversion = Objects.requireNonNullElse(specifiers.group(2), "s");
        specifiers.appendReplacement(characters, conversion.equals("n") ? "\n" : "");
        if (conversion.equals("n") || conversion.equals("%")) {
          continue;
        }
        int index =
            specifiers.group(1) == null
                ? nextArgument++
                : Integer.parseInt(specifiers.group(1)) - 1;
        if (conversion.equals("s")) {
          appendValue(index < arguments.size() ? arguments.get(index) : literal);
        }
      }
      specifiers.appendTail(characters);
    }

    private void appendValue(ExpressionTree value) {
      values.put(characters.length(), value);
      characters.append(VALUE);
    }
  }
}
