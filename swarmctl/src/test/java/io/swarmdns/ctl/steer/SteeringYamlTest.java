package io.swarmdns.ctl.steer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.yaml.YamlReader;
import io.swarmdns.ctl.yaml.YamlWriter;
import io.swarmdns.proto.SteeringDefinitions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SteeringYamlTest {
  private static SteeringDefinitions read(String text) {
    return new YamlReader("f.yaml").read(text, SteeringDefinitions.newBuilder()).build();
  }

  @Test
  void everyFieldSurvivesReadingAndWriting() {
    var text =
        """
        pools:
        - name: '123'
          zone: example.org.
          targets:
          - address: 2001:db8::1
            weight: 0
            state: down
          mode: hashed
          min-healthy: 2
          check:
            url: https://www.example.org/health
            interval: 5s
            timeout: 1500ms
            rise: 1
            fall: 4
            expect-status:
            - 204
            expect-text: 'status: ok'
            user-agent: probe
            insecure: true
            server-name: origin.example.org
        policies:
        - name: shop
          rules:
          - match: country=NO,SE
            pools:
            - eu
          default-pools:
          - us
        """;
    var definitions = read(text);
    assertEquals(1_500, definitions.getPools(0).getCheck().getTimeoutMillis());
    assertEquals(text, YamlWriter.write(definitions));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pool: []                                | f.yaml:1: unknown key 'pool'
          pools: eu                               | pools must be a list
          pools: [{name: a, name: b}]             | occurs twice
          pools: [{mode: random}]                 | not one of all, hashed, weighted
          pools: [{targets: [192.0.2.1]}]         | with the keys address, weight, state
          pools: [{targets: [{weight: -1}]}]      | is not a number
          pools: [{check: {interval: soon}}]      | is not a duration
          pools: [{check: {insecure: yes}}]       | is not true or false
          pools: [                                | invalid YAML
          """)
  void mistakesAreRejected(String text, String reason) {
    var failure = assertThrows(CommandFailure.class, () -> read(text));
    assertTrue(failure.lines().getFirst().contains(reason), failure.lines()::toString);
  }
}
