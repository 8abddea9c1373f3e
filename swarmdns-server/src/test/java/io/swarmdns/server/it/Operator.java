package io.swarmdns.server.it;

import static io.swarmdns.server.it.Operator.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.testkit.junit.RaisedProblems;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs command lines at one node, and checks their output.
///
/// @param home a directory for temporary files
public record Operator(TestNode node, Path home) {
  public static final String APEX =
      "$TTL 300\n@ SOA ns.example.net. hostmaster 1 7200 3600 1209600 300\n@ NS ns.example.net.\n";

  /// Runs a command that must succeed, and whose output must contain all parts.
  public String run(String line, String... parts) {
    return expect(0, line, parts);
  }

  public String expect(int code, String line, String... parts) {
    var result = node.ctl(line.split(" "));
    assertEquals(code, result.code(), () -> line + ": " + result);
    return assertHas(result, parts);
  }

  public static String assertHas(Object output, String... parts) {
    var text = output.toString().replace('"', '\'');
    Stream.of(parts)
        .forEach(part -> assertTrue(text.contains(part), () -> part + " is not in: " + text));
    return text;
  }

  public Path file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(home, "input", ""), text);
  }

  public void load(String zoneAndOptions, String records) throws IOException {
    run("zone import " + zoneAndOptions + " " + file(APEX + records) + " --yes --wait live");
  }

  public void await(String line, String part) throws InterruptedException {
    Poll.until(line + " shows " + part, () -> node.ctl(line.split(" ")).toString().contains(part));
  }

  public List<JsonObject> problems() {
    var status =
        JsonParser.parseString(node.ctl("status", "-o", "json").mustSucceed()).getAsJsonObject();
    return status.getAsJsonArray("problems").asList().stream()
        .map(JsonElement::getAsJsonObject)
        .toList();
  }

  /// Returns a problem with this code that mentions all parts.
  public Optional<JsonObject> problem(String code, String... parts) {
    return problems().stream()
        .filter(problem ->
            RaisedProblems.isRaised(code, problem)
                && Stream.of(parts).allMatch(problem.toString()::contains))
        .findFirst();
  }

  public JsonObject awaitRaised(String code, String... parts) {
    var found = new ArrayList<JsonObject>();
    Poll.until(
        () -> code + List.of(parts) + " is raised: " + problems() + node.logTail(),
        Poll.TIMEOUT,
        () -> problem(code, parts).map(found::add).isPresent());
    return found.getFirst();
  }

  public void awaitResolved(String code) {
    Poll.until(
        () -> code + " ends: " + problems() + node.logTail(),
        Poll.TIMEOUT,
        () -> problem(code).isEmpty());
  }
}
