package io.swarmdns.server.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swarmdns.testkit.time.Poll;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/// Runs the parameterized tests of a class in a second JVM, which has a [FakeClock]. The tests can
/// then use [InProcessNode]s at another date, and their clients and child processes share that
/// date.
///
/// The parameters of a test must be strings. The second JVM calls only the test method, on a new
/// instance of its class, so the method cannot rely on other JUnit features.
public final class FakeClockJvm implements InvocationInterceptor, AfterAllCallback {
  private static final Duration TEST_TIMEOUT = Duration.ofMinutes(9);
  private static final String SEPARATOR = "\t";

  private final Instant startTime;
  private final Map<String, String> variables;
  private @Nullable Child child;

  /// @param startTime the time at the start of the first test
  /// @param variables additional environment variables
  public FakeClockJvm(Instant startTime, Map<String, String> variables) {
    this.startTime = startTime;
    this.variables = variables;
  }

  private record Child(Process process, Path directory) {
    /// Returns the stack trace of the test's failure, or an empty string.
    String run(Method test, List<Object> arguments) throws IOException {
      var result = directory.resolve("result");
      Files.deleteIfExists(result);
      var request = new ArrayList<>(List.of(test.getDeclaringClass().getName(), test.getName()));
      arguments.forEach(argument -> request.add((String) argument));
      process.getOutputStream().write((String.join(SEPARATOR, request) + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();

      if (Poll.holdsWithin(TEST_TIMEOUT, () -> Files.exists(result) || !process.isAlive())
          && Files.exists(result)) {
        return Files.readString(result);
      }
      return "the test hangs, or its JVM has exited:\n"
          + Files.readString(directory.resolve("output"));
    }

    void kill() throws IOException {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
      ReleasedCluster.deleteRecursively(directory);
    }
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws IOException {
    invocation.skip();
    if (child == null) {
      child = start();
    }
    boolean passed = false;
    try {
      String failure = child.run(call.getExecutable(), call.getArguments());
      if (!failure.isEmpty()) {
        throw new AssertionError(failure);
      }
      passed = true;
    } finally {
      if (!passed) {
        afterAll(context); // The test may have left nodes behind.
      }
    }
  }

  private Child start() throws IOException {
    var directory = Files.createTempDirectory("jvm");
    var clock = new FakeClock(directory.resolve("clock"));
    clock.set(startTime);

    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.add("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"));
    command.addAll(
        List.of(
            "-cp", JavaProgram.classPath(), FakeClockJvm.class.getName(), directory.toString()));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.redirectOutput(directory.resolve("output").toFile());
    builder.environment().putAll(clock.environment());
    builder.environment().putAll(variables);
    return new Child(builder.start(), directory);
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    if (child != null) {
      child.kill();
      child = null;
    }
  }

  /// Runs the test that each line of the standard input names.
  ///
  /// @param arguments the directory for the results
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    var directory = Path.of(arguments[0]);
    var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      var result = Files.writeString(directory.resolve("new"), invoke(line.split(SEPARATOR, -1)));
      Files.move(result, directory.resolve("result"), StandardCopyOption.ATOMIC_MOVE);
    }
    System.exit(0);
  }

  private static String invoke(String[] request) throws ReflectiveOperationException {
    Object[] arguments = Arrays.copyOfRange(request, 2, request.length);
    var types = new Class<?>[arguments.length];
    Arrays.fill(types, String.class);
    var constructor = Class.forName(request[0]).getDeclaredConstructor();
    var test = constructor.getDeclaringClass().getDeclaredMethod(request[1], types);
    constructor.setAccessible(true);
    test.setAccessible(true);
    try {
      test.invoke(constructor.newInstance(), arguments);
      return "";
    } catch (InvocationTargetException e) {
      var trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      return trace.toString();
    }
  }
}
