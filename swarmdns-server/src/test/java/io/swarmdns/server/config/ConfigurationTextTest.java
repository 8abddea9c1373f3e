package io.swarmdns.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConfigurationTextTest {
  private static final Path FILE = Path.of("../config/swarmdns.yaml");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{}",
        "api:",
        "api: {}\n",
        "api: {enabled: false} # kept\n",
        "\ufeff# \ud83d\ude00 kept\r\napi:\r\n    addresses:\r\n    - 127.0.0.1\r\n    # kept\r\n    enabled:\r\n",
        "api: # kept\ntls:\n  #enabled: false kept\n"
      })
  void everyLayoutGivesTheSameConfiguration(String text) throws Exception {
    var changed =
        new ConfigurationText(FILE, text)
            .with("api.enabled", "true")
            .with("api.addresses", "[::1]:81, 0.0.0.0");
    assertEquals(
        new ConfigurationText(FILE, "api: {enabled: true, addresses: ['[::1]:81', 0.0.0.0]}")
            .read()
            .api(),
        changed.read().api());
    assertEquals(text.split("kept", -1).length, changed.text().split("kept", -1).length);
  }

  @Test
  void everyKeyReplacesItsLineInTheSampleFile() throws Exception {
    var sample = ConfigurationText.of(FILE);
    var changed = sample;
    for (var section : Configuration.SECTIONS) {
      for (var key : section.keys()) {
        changed = changed.with(key.path(), String.join(",", key.defaults()));
      }
    }
    assertEquals(sample.text().lines().count(), changed.text().lines().count());
    assertEquals(sample.read().listen(), changed.read().listen());
  }

  @Test
  void mistakesAreRefused() {
    var empty = new ConfigurationText(FILE, "");
    assertTrue(
        assertThrows(ConfigurationException.class, () -> empty.with("api.enable", "true"))
            .text()
            .contains("did you mean api.enabled"));
    assertThrows(
        ConfigurationException.class, () -> empty.with("api.enabled", "true', x: 'y").read());
  }
}
