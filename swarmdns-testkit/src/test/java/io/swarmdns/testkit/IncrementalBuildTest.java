package io.swarmdns.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks which classes `track_changes` of `scripts/lib/build.sh` deletes, in a project whose
/// modules `proto`, `zone` and `server` each depend on the preceding ones.
final class IncrementalBuildTest {
  private static final List<String> MODULES = List.of("proto", "zone", "server");
  private static final FileTime PAST = FileTime.fromMillis(1_000_000);

  @TempDir Path project;

  @BeforeEach
  void buildOnce() throws Exception {
    Files.createSymbolicLink(project.resolve("scripts"), Path.of("../scripts").toAbsolutePath());
    write("pom.xml", "<module>proto</module>\n<module>zone</module>\n<module>server</module>\n");
    for (var module : MODULES) {
      write(module + "/pom.xml", "");
      write(module + "/src/main/java/Main.java", "");
      write(module + "/src/test/java/MainTest.java", "");
    }
    trackChanges();
    for (var module : MODULES) {
      Files.createDirectories(project.resolve(module + "/target/quick/classes"));
      Files.createDirectories(project.resolve(module + "/target/quick/test-classes"));
    }
    Files.setLastModifiedTime(project.resolve("target/quick/stamp"), PAST);
  }

  @Test
  void nothingIsDeletedIfNothingHasChanged() throws Exception {
    assertDeletes();
  }

  @Test
  void aNewClassInvalidatesItsModuleAndTheLaterOnes() throws Exception {
    Files.createFile(project.resolve("zone/src/main/java/Added.java"));
    assertDeletes("zone/classes", "zone/test-classes", "server/classes", "server/test-classes");
  }

  @Test
  void aNewTestInvalidatesOnlyTests() throws Exception {
    Files.createFile(project.resolve("zone/src/test/java/AddedTest.java"));
    assertDeletes("zone/test-classes", "server/test-classes");
  }

  @Test
  void aDeletedSourceInvalidatesItsModule() throws Exception {
    Files.delete(project.resolve("server/src/main/java/Main.java"));
    assertDeletes("server/classes", "server/test-classes");
  }

  @Test
  void allClassesAreDeletedIfTheStampIsMissing() throws Exception {
    Files.delete(project.resolve("target/quick/stamp"));
    assertDeletes(outputDirectories().toArray(String[]::new));
  }

  private void assertDeletes(String... expected) throws Exception {
    trackChanges();
    var deleted =
        outputDirectories()
            .filter(name -> Files.notExists(project.resolve(name.replace("/", "/target/quick/"))));
    assertEquals(List.of(expected), deleted.toList());
  }

  private static Stream<String> outputDirectories() {
    return MODULES.stream()
        .flatMap(module -> Stream.of(module + "/classes", module + "/test-classes"));
  }

  private void trackChanges() throws Exception {
    new Program("bash", "bash")
        .run(project, List.of("-euo", "pipefail", "-c", ". scripts/lib/build.sh; track_changes"))
        .mustSucceed();
  }

  private void write(String name, String content) throws IOException {
    var file = project.resolve(name);
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.writeString(file, content), PAST);
  }
}
