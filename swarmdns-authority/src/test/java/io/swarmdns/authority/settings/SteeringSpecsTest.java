package io.swarmdns.authority.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.restore.SnapshotStreams;
import io.swarmdns.proto.CheckSpec;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.zone.steer.ClientMatch;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.PlanCodec;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SteeringSpecsTest {
  private static HealthCheck check(CheckSpec.Builder check) {
    var setting = SteeringSetting.newBuilder().setRestricted(true);
    setting
        .getPoolBuilder()
        .setName("eu")
        .setCheck(check)
        .addTargetsBuilder()
        .setAddress("192.0.2.1");
    return SteeringSpecs.pool(setting.build()).check().orElseThrow();
  }

  private static CheckSpec.Builder url(String url) {
    return CheckSpec.newBuilder().setUrl(url);
  }

  private static ClientMatch match(String text) {
    var policy = SteeringPolicySpec.newBuilder().addDefaultPools("eu");
    policy.addRulesBuilder().setMatch(text).addPools("eu");
    return SteeringSpecs.rules(policy.build()).getFirst().match();
  }

  private static void assertRejected(String reason, Executable conversion) {
    var message =
        String.valueOf(assertThrows(IllegalArgumentException.class, conversion).getMessage());
    assertTrue(message.contains(reason), message);
  }

  @ParameterizedTest
  @CsvSource({
    "tcp://:25, TCP 25  / 6",
    "tls://mail.example.org:993, TLS 993 mail.example.org / 6",
    "http://:8080, HTTP 8080  / 6",
    "HTTPS://www.example.org/health?full=1, HTTPS 443 www.example.org /health?full=1 6",
    "dns:///example.org, DNS 53 example.org. / 6",
    "dns://:5353/www.example.org?type=AAAA, DNS 5353 www.example.org. / 28"
  })
  void aUrlDefinesTheCheck(String url, String expected) {
    var it = check(url(url));
    assertEquals(
        expected,
        "%s %d %s %s %d".formatted(it.protocol(), it.port(), it.host(), it.path(), it.queryType()));
    assertEquals(HealthCheck.Reach.PUBLIC_ONLY, it.reach());
  }

  @ParameterizedTest
  @CsvSource({
    "tcp:443, must be one of",
    "https://user@www.example.org/, must be one of",
    "tcp://, needs a port",
    "tcp://192.0.2.1:443, has no host",
    "tls://:443/health, has no path",
    "dns://, needs a query name",
    "dns:///example.org?type=NOPE, type is unknown",
    "http://:0/, port must be"
  })
  void anInvalidUrlIsRejected(String url, String reason) {
    assertRejected(reason, () -> check(url(url)));
  }

  @Test
  void optionsThatTheProtocolWouldIgnoreAreRejected() {
    assertRejected("only to HTTP", () -> check(url("tcp://:80").setExpectText("ok")));
    assertRejected("only TLS and HTTPS", () -> check(url("http://").setInsecure(true)));
    assertRejected("have a server name", () -> check(url("http://").setServerName("a.test")));
  }

  @Test
  void theServerNameIsStoredAndBelongsToTheId() {
    var check = check(url("https://a.test/").setServerName("b-1.test"));
    var target = new Target("192.0.2.1");
    var plan =
        SteeringPlan.of(new Pool("eu", List.of(target), Optional.of(check), 1, Pool.Mode.ALL));
    assertEquals("b-1.test", check.serverName());
    assertEquals(plan, PlanCodec.decode(PlanCodec.encode(plan)));
    assertNotEquals(check(url("https://a.test/")).id(target), check.id(target));
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.1", "2001:db8::1", "a.test:443", "a.test.", "a..test", "-a.test", "a b"})
  void theServerNameMustBeAHostName(String name) {
    assertRejected("server name must be", () -> check(url("https://").setServerName(name)));
  }

  @Test
  void theDefaultTimeoutFitsAShortInterval() {
    var timing = check(url("tcp://:80").setIntervalMillis(1_000)).timing();
    assertEquals(Duration.ofSeconds(1), timing.timeout());
  }

  @Test
  void poolsAndPoliciesAreRestoredFromABackup() {
    var saved =
        SteeringSettings.KINDS.stream()
            .map(kind -> Setting.newBuilder().setKey(Settings.key(kind, "eu")).build())
            .toList();
    var restored = SnapshotStreams.restoredSettings(Settings.of(saved), Settings.EMPTY);
    assertTrue(restored.containsAll(saved), restored::toString);
  }

  @Test
  void conditionsAreCombined() {
    assertEquals("(country=DE,AT and region=fra)", match("country=de,AT+region=fra").toString());
  }

  @ParameterizedTest
  @CsvSource({
    "EU, not a condition",
    "city=Paris, not a condition",
    "region=, not a condition",
    "continent=Europe, not a continent",
    "network=192.0.2.1/24, write 192.0.2.0/24"
  })
  void anInvalidConditionIsRejected(String text, String reason) {
    assertRejected(reason, () -> match(text));
  }
}
