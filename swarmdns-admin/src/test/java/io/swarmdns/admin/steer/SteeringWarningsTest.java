package io.swarmdns.admin.steer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the warnings as a pure function, without any connection.
class SteeringWarningsTest {
  private static final AddressGuard GUARD =
      new AddressGuard(List.of(Prefix.parse("127.0.0.2")), _ -> false);

  private static Pool pool(Optional<HealthCheck> check) {
    var targets =
        Stream.of("127.0.0.1", "127.0.0.2", "192.0.2.1").map(host -> new Target(host)).toList();
    return new Pool("eu", targets, check, 1, Pool.Mode.ALL);
  }

  @Test
  void eachTargetThatTheGuardRefusesHasAWarning() {
    var check = HealthCheck.of(HealthCheck.Protocol.TCP, 443);
    assertEquals(
        List.of(
            "pool eu has a target that cannot be checked: 127.0.0.1 is a loopback address; to"
                + " check it, add the address to health.allow-networks on every node"),
        SteeringWarnings.of(pool(Optional.of(check)), GUARD));
  }

  @Test
  void aPoolWithoutACheckHasNoWarnings() {
    assertEquals(List.of(), SteeringWarnings.of(pool(Optional.empty()), GUARD));
  }
}
