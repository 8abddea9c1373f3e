package io.swarmdns.server.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.swarmdns.system.Internal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Each line of a table is a test case, in which `«old|new»` marks the difference between two
/// releases.
@Tag("slow")
class JavaCompatibilityTest {
  private static final Pattern CHANGE = Pattern.compile("«(.*?)\\|(.*?)»");
  private static final String CLASS_PATH =
      ClassPathEntry.containing(Internal.class).path()
          + File.pathSeparator
          + ClassPathEntry.containing(Nullable.class).path();

  @TempDir Path directory;

  @TestFactory
  Stream<DynamicTest> incompatibleChangesAreReported() throws IOException {
    return cases(
        breaks -> assertFalse(breaks.isEmpty()),
        """
        «public class A {}|»
        «public|» class A {}
        «public|protected» interface A {}
        public «|final» class A {}
        public «|abstract» class A {}
        public «static|» class A {}
        public «interface|enum» A {}
        public «|sealed» interface A {} record B() implements A {}
        public class A «extends Exception|» {}
        public class A extends «RuntimeException|Exception» {}
        public class A extends B {} class B «implements Cloneable|» {}
        public interface A extends Comparable<«String|Long»> {}
        public class A<T «|extends Number»> {}
        public class A { «|public A(int i) {}» }
        public class A { «public void m() {}|» }
        public class A { «protected void m() {}|» }
        public class A extends B {} class B { «public void m() {}|» }
        public class A { «public|protected» void m() {} }
        public class A { public «|final» void m() {} }
        public class A { «|public final int hashCode() { return 1; }» }
        public class A { public «|static» void m() {} }
        public class A { public «static|» void m() {} }
        public class A { public void m(«int|long» i) {} }
        public class A { public void m(int«...|[]» i) {} }
        public class A { public native «Object|String» m(); }
        public class A { public native List<«String|Long»> m(); }
        public class A { public <T «|extends Number»> void m(T t) {} }
        public class A { public void m() «|throws IOException» {} }
        public class A { public void m() «throws IOException|» {} }
        public interface A extends B { «static void m() {}|» } interface B { static void m() {} }
        public interface A { «|void m();» }
        public interface A «|extends Runnable» {}
        public interface A { «default void m() {}|void m();» }
        public interface A { «void m();|default void m() {}» }
        public abstract class A { «|protected abstract void m();» }
        public abstract class A { «|abstract void m();» }
        public sealed interface A { «|void m();» } public non-sealed interface B extends A {}
        public class A { «public int f;|» }
        public class A { public «int|long» f; }
        public class A { public «|static» int f; }
        public final class A { public «|final» Object f = null; }
        public class A { public static final int F = «1|2»; }
        public enum A { X«, Y|» }
        public «record A()|static final class A» {}
        public record A(«int x, int y|int y, int x») {}
        public record A(int x«|, int y») { «|public A(int x) { this(x, 0); }» }
        «|@Internal» public class A {}
        public class A { «|@Internal» public A() {} }
        public class A { «|@Internal» public void m() {} }
        public class A { «|@Internal» public int f; }
        public interface A { «|@Internal void m();» }
        """);
  }

  @TestFactory
  Stream<DynamicTest> compatibleChangesAreAccepted() throws IOException {
    return cases(
        breaks -> assertEquals(List.of(), breaks),
        """
        «|public interface A { void m(); }»
        «class A { public void m() {} }|»
        public «final|» class A {}
        public «abstract|» class A {}
        public class A «|implements Cloneable» {}
        public class A { «|public int f; public void m() {}» }
        public class A { «private int f; void m() {}|» }
        public class A { «|@Deprecated» public void m(int «i|j») {} }
        public class A { public void m(«|@Nullable» String s, byte «|@Nullable» [] b) {} }
        public class A { public void m() «|throws IllegalStateException» {} }
        public class A { «public int hashCode() { return 1; }|» }
        public class A extends B { «public void m() {}|» } class B { «|public void m() {}» }
        public class A extends B «|implements Runnable» {} class B { public void run() {} }
        public final class A { public «|final» void m() {} }
        public interface A { void m(); «|default void n() {}» }
        public interface A { void m(); void n(); «void o();|default void o() {}» }
        public sealed interface A { «|int x();» } record B(int x) implements A {}
        public sealed interface A {} record B() implements A {} «|record C() implements A {}»
        public enum A { X«|, Y» }
        public «static final class A|record A()» {}
        «@Internal|» public class A {}
        """);
  }

  @Test
  void internalDeclarationsNeverEnterTheBaseline() throws IOException {
    var api =
        compile(
            """
            @Internal public static class Hidden { public void hidden() {} public class Nested {} }
            public static class A extends Hidden {
              @Internal public A() {}
              @Internal public int field;
              @Internal public void method() {}
              public void released() {}
            }
            """);
    assertEquals(
        """
        final p.Library class
        final p.Library.A class
          released(): void
        """,
        api.text());
  }

  @Test
  void aReportNamesTheTypeAndTheMember() throws IOException {
    var released = Api.parse("final p.Library class\n  size(): int\n");
    assertEquals(
        List.of("p.Library class: removed, changed or @Internal: size(): int"),
        released.breaksIn(compile("public native long size();")));
  }

  /// Compiles all cases together, because starting the compiler takes most of the time.
  private Stream<DynamicTest> cases(Consumer<List<String>> assertion, String table)
      throws IOException {
    var cases = table.lines().toList();
    var source = new StringBuilder();
    for (int i = 0; i < cases.size(); i++) {
      source.append("public static class Case%s { %s }\n".formatted(i, cases.get(i)));
    }
    var before = compile(CHANGE.matcher(source).replaceAll("$1"));
    var released = Api.parse(before.text());
    assertEquals(List.of(), released.breaksIn(before));
    var breaks = released.breaksIn(compile(CHANGE.matcher(source).replaceAll("$2")));
    return IntStream.range(0, cases.size())
        .mapToObj(i -> {
          var own = breaks.stream().filter(each -> each.contains(".Case" + i + ".")).toList();
          return dynamicTest(cases.get(i), () -> assertion.accept(own));
        });
  }

  private Api compile(String body) throws IOException {
    var output = Files.createTempDirectory(directory, "classes");
    var source =
        Files.writeString(
            output.resolve("Library.java"),
            """
            package p;
            import io.swarmdns.system.Internal;
            import java.io.IOException;
            import java.util.List;
            import org.jspecify.annotations.Nullable;
            public class Library { private Library() {} %s }
            """
                .formatted(body));
    String[] arguments = {"-cp", CLASS_PATH, "-d", output.toString(), source.toString()};
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
    return JavaApiReader.read(new ClassPathEntry(output), CLASS_PATH);
  }
}
