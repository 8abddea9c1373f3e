package io.swarmdns.ctl.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.Declarations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlReaderTest {
  private static Declarations read(String text) {
    return new YamlReader("f.yaml").read(text, Declarations.newBuilder()).build();
  }

  @Test
  void anExpiryHasTheSpellingsOfOptions() {
    assertEquals(
        read("api-keys: [{name: a, expires: '2030-01-31T00:00:00Z'}]"),
        read("api-keys: [{name: a, expires: '2030-01-31 09:00+09:00'}]"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "api-keys: [{name: a, expires: 2h}] | is not a time",
        "version:\u00a0swarmdns/1 | no-break spaces (U+00A0)",
        "views: [{name:\u00a0a}] | unknown key 'name:<U+00A0>a'",
        "views: [{name: B\ufffdro}] | not valid UTF-8",
        "views: [{name: a, from: !10.0.0.0/8 any}] | in quotes",
        "views: [{name: a, from: &x [*x]}] | nested more than 32"
      })
  void anErrorNamesTheLineAndTheCause(String text, String cause) {
    var message = assertThrows(CommandFailure.class, () -> read(text)).lines().getFirst();
    assertTrue(message.startsWith("f.yaml:1: ") && message.contains(cause), message);
  }
}
