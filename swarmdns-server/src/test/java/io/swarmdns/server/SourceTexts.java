package io.swarmdns.server;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/// Extracts the texts that Java source code builds from literals, concatenations, format strings
/// and `ShellCommand`s. Each value that is known only at run time becomes [#VALUE].
final class SourceTexts extends TreeScanner<@Nullable Void, @Nullable Void> {
  static final String VALUE = "VALUE";

  private static final String FORMAT_SPECIFIER = "%[0-9$,]*[sd]|\\{}";

  private final List<String> texts = new ArrayList<>();

  private SourceTexts() {}

  /// A `ShellCommand` appears as an instruction: `run: swarmctl ...`.
  static List<String> of(Path source) throws IOException {
    var compiler = ToolProvider.getSystemJavaCompiler();
    try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var task =
          compiler.getTask(
              null, files, null, List.of("-proc:none"), null, files.getJavaFileObjects(source));
      var scanner = new SourceTexts();
      scanner.scan(((JavacTask) task).parse(), null);
      return scanner.texts;
    }
  }

  /// Skips the help texts, which refer to other commands by name.
  @Override
  public @Nullable Void visitAnnotation(AnnotationTree annotation, @Nullable Void unused) {
    return null;
  }

  @Override
  public @Nullable Void visitLiteral(LiteralTree literal, @Nullable Void unused) {
    texts.add(text(literal));
    return null;
  }

  @Override
  public @Nullable Void visitBinary(BinaryTree operation, @Nullable Void unused) {
    if (operation.getKind() != Tree.Kind.PLUS) {
      return super.visitBinary(operation, null);
    }
    texts.add(text(operation));
    return null;
  }

  @Override
  public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
    var command = shellCommand(call);
    if (command.isEmpty()) {
      return super.visitMethodInvocation(call, null);
    }
    texts.add("run: " + command.get());
    return null;
  }

  /// Also collects the texts inside the parts that it replaces with [#VALUE].
  private String text(ExpressionTree expression) {
    return switch (expression) {
      case LiteralTree literal ->
          String.valueOf(literal.getValue())
              .replaceAll(FORMAT_SPECIFIER, VALUE)
              .replace("%n", "\n");
      case ParenthesizedTree inner -> text(inner.getExpression());
      case BinaryTree sum when sum.getKind() == Tree.Kind.PLUS ->
          text(sum.getLeftOperand()) + text(sum.getRightOperand());
      default -> {
        scan(expression, null);
        yield VALUE;
      }
    };
  }

  /// Returns the words of `ShellCommand.of(...)` and of the calls that are chained to it.
  private Optional<String> shellCommand(ExpressionTree expression) {
    if (!(expression instanceof MethodInvocationTree call
        && call.getMethodSelect() instanceof MemberSelectTree method)) {
      return Optional.empty();
    }
    if (method.toString().equals("ShellCommand.of")) {
      return Optional.of(words(call));
    }
    return shellCommand(method.getExpression()).map(start -> start + " " + words(call));
  }

  private String words(MethodInvocationTree call) {
    return String.join(" ", call.getArguments().stream().map(this::text).toList());
  }
}
