package io.swarmdns.server.it.recovery;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.memory.Memory;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// A build with injected exceptions, so that the product needs no test hooks. An entry fails if it
/// contains `fail-before` or `fail-after`, relative to its publication. A query fails if it has one
/// of two IDs.
public final class DefectiveBuild {
  static final int FAILING_LOOKUP_ID = 0x1111;
  static final int FAILING_RESPONSE_ID = 0x2222;
  private static final ClassDesc SELF = ClassDesc.of(DefectiveBuild.class.getName());

  private final Path classes;

  DefectiveBuild(Path home) throws IOException {
    classes = home.resolve("defective");
    var entry =
        MethodTypeDesc.ofDescriptor(
            "(" + LogEntry.class.descriptorString() + "Ljava/lang/String;)V");
    write(
        GroupState.class,
        beforeCall(
            "applyBody",
            "publishProposed",
            code -> code.aload(3).ldc("fail-before").invokestatic(SELF, "check", entry)),
        beforeCall(
            "applyBody",
            "end",
            code -> code.aload(3).ldc("fail-after").invokestatic(SELF, "check", entry)));
    var query = MethodTypeDesc.ofDescriptor("(" + Batch.class.descriptorString() + "II)V");
    write(
        Responder.class,
        beforeCall(
            "zoneFor",
            "find",
            code ->
                code.aload(1).iload(2).ldc(FAILING_LOOKUP_ID).invokestatic(SELF, "check", query)),
        beforeCall(
            "respond",
            "answerQuestion",
            code ->
                code.aload(1)
                    .iload(2)
                    .ldc(FAILING_RESPONSE_ID)
                    .invokestatic(SELF, "check", query)));
  }

  private static ClassTransform beforeCall(
      String caller, String callee, Consumer<CodeBuilder> injection) {
    CodeTransform transform =
        (code, element) -> {
          if (element instanceof InvokeInstruction call && call.name().equalsString(callee)) {
            injection.accept(code);
          }
          code.with(element);
        };
    return ClassTransform.transformingMethodBodies(
        method -> method.methodName().equalsString(caller), transform);
  }

  private void write(Class<?> type, ClassTransform... transforms) throws IOException {
    var name = type.getName().replace('.', '/') + ".class";
    var file = classes.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    try (var in = Objects.requireNonNull(type.getResourceAsStream("/" + name))) {
      byte[] bytes = in.readAllBytes();
      for (var transform : transforms) {
        bytes = ClassFile.of().transformClass(ClassFile.of().parse(bytes), transform);
      }
      Files.write(file, bytes);
    }
  }

  public static void check(LogEntry entry, String marker) {
    if (new String(entry.toByteArray(), StandardCharsets.ISO_8859_1).contains(marker)) {
      throw new IllegalStateException("injected defect");
    }
  }

  public static void check(Batch batch, int slot, int id) {
    if (Memory.getShort(batch.queryAddress(slot)) == id) {
      throw new IllegalStateException("injected defect");
    }
  }

  void start(TestNode node) throws IOException {
    var command =
        new ArrayList<>(
            JavaProgram.SWARMDNSD
                .from(Optional.empty())
                .command(List.of("run", "--config", node.configuration().toString())));
    command.set(command.indexOf("-cp") + 1, classes + ":" + JavaProgram.classPath());
    node.start(command);
  }
}
