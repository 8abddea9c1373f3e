package io.swarmdns.system;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Builds the command line of a JVM that a SwarmDNS program starts without a launcher script.
public final class ChildJvm {
  private ChildJvm() {}

  /// Returns a command that uses the Java runtime and the native libraries of this process. The
  /// jars of a package contain no native libraries, so the child cannot find them by itself.
  ///
  /// The child JVM writes its own messages to standard error, so that the parent can parse standard
  /// output.
  ///
  /// @param arguments further JVM options, then the main class and its arguments
  public static List<String> command(String classPath, String... arguments) {
    var jvm =
        Stream.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--sun-misc-unsafe-memory-access=allow",
            "--enable-native-access=ALL-UNNAMED",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            "-Xlog:all=warning:stderr",
            "-Djava.library.path=" + System.getProperty("java.library.path"),
            "-cp",
            classPath);
    return Stream.concat(jvm, Stream.of(arguments)).toList();
  }
}
