package io.swarmdns.zone.steer;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck.Timing;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.TestDerivations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LuaScriptTest {
  private static String describe(SteeringPlan plan) {
    return plan.rules().stream()
        .map(rule ->
            rule.match()
                + ": "
                + rule.pools().stream()
                    .map(name -> describe(plan.pool(name)))
                    .collect(joining(", ")))
        .collect(joining("; "));
  }

  private static String describe(Pool pool) {
    return pool.targets().stream()
        .map(target -> target.host() + (target.weight() == 1 ? "" : "=" + target.weight()))
        .collect(joining(" ", pool.mode() + " ", ""));
  }

  private static HealthCheck check(String script) {
    return LuaScript.translate(RrType.A, script, _ -> "").pools().getFirst().check().orElseThrow();
  }

  private static void assertRejected(int type, String script, String reason) {
    var failure =
        assertThrows(
            IllegalArgumentException.class, () -> LuaScript.translate(type, script, _ -> ""));
    assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure.getMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          '::1'                                         | default: ALL ::1
          {'::1', "::2",}                               | default: ALL ::1 ::2
          pickrandom({'::1', '::2', '::1'})             | default: WEIGHTED ::1=2 ::2
          pickwrandom({{90, '::1'}, {'10', '::2'}})     | default: WEIGHTED ::1=90 ::2=10
          pickwhashed({{2, '::1'}, {3, '0::1'}})        | default: HASHED ::1=5
          ifportup(443, {'::1', '::2'})                 | default: WEIGHTED ::1 ::2
          ifportup(1, {{'::1'}, {'::2'}}, {selector='all'}) | default: ALL ::1, ALL ::2
          ifurlup('http://a', {'::1'}, {selector='hashed', backupSelector='hashed'}) | default: HASHED ::1
          ifurlup('http://a', {{'::1', '::2'}, {'::3'}}, {selector='all'}) | default: ALL ::1 ::2, ALL ::3, WEIGHTED ::1 ::2
          ifportup(1, {'::1', '::2'}, {backupSelector='all'}) | default: WEIGHTED ::1 ::2, ALL ::1 ::2
          view({{{'10.1.2.3/8'}, {'::1'}}, {{'0.0.0.0/0'}, {'::2'}}}) | network=10.0.0.0/8: WEIGHTED ::1; default: WEIGHTED ::2
          view({{{'::/0'}, {'::1'}}, {{'10.0.0.1'}, {'::2'}}}) | network=::/0: WEIGHTED ::1; network=10.0.0.1/32: WEIGHTED ::2; default: WEIGHTED ::1
          ;if(continent('eu')) then return '::1' else return '::2' end | continent=EU: ALL ::1; default: ALL ::2
          ;if country('de') then return view({{{'::/1'}, {'::1'}}, {{'::/0'}, {'::2'}}}) end return '::3'; | (country=DE and network=::/1): WEIGHTED ::1; country=DE: WEIGHTED ::2; default: ALL ::3
          ;if country({'de', 'fr'}) or country('us') and region('ca') then return '::1' end return '::2' | (country=DE,FR or (country=US and subdivision=CA)): ALL ::1; default: ALL ::2
          """)
  void supportedScriptsBecomeRules(String script, String rules) {
    assertEquals(rules, describe(LuaScript.translate(RrType.AAAA, script, _ -> "")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          pickclosest({'::1'})                                | pickclosest() is not supported
          ;if asnum(1) then return '::1' end return '::2'     | asnum() is not supported
          pickrandom(pickwrandom({{1, '::1'}}))               | not a call of pickwrandom()
          ;local a = '::1' return b                           | 'b' is not supported
          ;if not country('de') then return '::1' end         | 'not' is not supported
          ;if countryCode() == 'de' then return '::1' end     | '==' is not supported
          ;if country('de') then if region('by') then         | 'if' is not supported
          bestwho:toString()                                  | 'bestwho' is not supported
          '::' .. '1'                                         | '..' is not supported
          ;return '::1' return '::2'                          | 'return' is not supported
          ;if country('de') then return '::1' end             | does not answer every client
          view({{{'10.0.0.0/8'}, {'::1'}}})                   | does not answer every client
          ifportup(1, {'::1'}, {source='::2', stringmatch=''}) | options: source, stringmatch
          ifurlup('http://a', {'::1'}, {headers={host='b'}})  | options: headers
          ifportup(1, {'::1'}, {selector='pickclosest'})      | selector='pickclosest'
          ifportup(1, {'::1'}, {backupSelector='empty'})      | backupSelector='empty'
          ifurlup('http://a', {'::1'}, {byteslimit=9, failOnIncompleteCheck='true'}) | options: byteslimit, failOnIncompleteCheck
          ifportup(1, {'::1'}, {timeout=1, timeout=2})        | 'timeout' is set twice
          ifportup(1, {'::1'}, {timeout=0.5})                 | '0.5' is not supported
          ifportup(0, {'::1'})                                | port
          ifportup(1)                                         | two or three arguments
          ifurlup('http://user:secret@a/', {'::1'})           | the URL of ifurlup()
          pickrandom({'::1'}, {'::2'})                        | exactly one argument
          pickrandom({})                                      | non-empty list
          pickwrandom({{1, '::1', '::2'}})                    | two values
          '192.0.2.1'                                         | not valid in a record of type AAAA
          ;if netmask({'::/129'}) then return '::1' end return '::2' | '::/129' is not a valid network
          '::1                                                | no closing quote
          '::1' --[==[ ]]                                     | not closed with ]==]
          """)
  void otherScriptsAreRejectedByName(String script, String reason) {
    assertRejected(RrType.AAAA, script, reason);
  }

  @Test
  void onlyAddressesAndSingleCnamesAreSupported() {
    var plan = LuaScript.translate(RrType.CNAME, "pickrandom({'a.test', 'b.test.'})", _ -> "");
    assertEquals("default: WEIGHTED a.test. b.test.", describe(plan));
    assertRejected(RrType.CNAME, "{'a.test', 'b.test'}", "only one target");
    assertRejected(RrType.CNAME, "ifportup(1, {'a.test'})", "returns addresses");
    assertRejected(RrType.TXT, "'text'", "type TXT");
  }

  @Test
  void checksHaveTheDefaultsOfPowerDns() {
    var check = check("ifurlup('https://www.test', {'192.0.2.1'})");
    assertEquals(new Timing(Duration.ofSeconds(5), Duration.ofSeconds(2), 1, 1), check.timing());
    assertEquals(
        List.of(
            HealthCheck.Protocol.HTTPS, 443, "/", List.of(200), HealthCheck.Certificate.UNVERIFIED),
        List.of(
            check.protocol(), check.port(), check.path(), check.statuses(), check.certificate()));
  }

  @Test
  void anIntervalOfZeroSelectsTheDefault() {
    var check = check("ifportup(1, {'192.0.2.1'}, {interval=0})");
    assertEquals(Duration.ofSeconds(5), check.timing().interval());
  }

  @Test
  void theBackupSelectorAppliesOnlyIfAllAddressesAreDown() {
    var script = "ifportup(1, {{'192.0.2.1', '192.0.2.2'}, {'192.0.2.3'}}, {backupSelector='all'})";
    var plan = LuaScript.translate(RrType.A, script, _ -> "");
    var second = check(script).id(new Target("192.0.2.3"));
    assertEquals(2, defaultRecords(plan, _ -> false));
    assertEquals(1, defaultRecords(plan, id -> id == second));
  }

  private static int defaultRecords(SteeringPlan plan, LongPredicate healthy) {
    var data = new RRsetData(60, List.of(new byte[] {0, RrType.A, 0}));
    var source = new SourceRecord(DomainName.ROOT, RrType.LUA, data, HealthCheck.Reach.ANY);
    var rrsets = TestDerivations.steered(source, 60, List.of(plan), healthy).rrsets();
    return Objects.requireNonNull(rrsets.get(RrType.A)).records().size();
  }

  @Test
  void optionsConfigureTheCheck() {
    var check =
        check(
            """
            ifurlup('http://www.test:81/up?a=b', {'192.0.2.1'}, {stringmatch='it\\'s -- up',
              httpcode=204, useragent='probe', timeout='3', interval=30, minimumFailures=4})
            """);
    assertEquals(new Timing(Duration.ofSeconds(30), Duration.ofSeconds(3), 1, 4), check.timing());
    assertEquals(
        List.of("www.test", 81, "/up?a=b", "it's -- up", List.of(204), "probe"),
        List.of(
            check.host(),
            check.port(),
            check.path(),
            check.text(),
            check.statuses(),
            check.userAgent()));
  }

  @Test
  void deepNestingIsRejectedWithoutAStackOverflow() {
    for (var open : List.of("(", "{", "f(", "{a=")) {
      assertRejected(RrType.A, open.repeat(20_000), "nested");
    }
  }

  @Test
  void constantsAndIncludesEqualTheirValues() {
    assertEquals(
        LuaScript.translate(RrType.A, "pickwhashed({{1, '192.0.2.1'}, {1, '192.0.2.2'}})", _ -> ""),
        LuaScript.translate(
            RrType.A,
            ";include('config') local web = {first, '192.0.2.2'}; return pickhashed(web)",
            _ -> "first = '192.0.2.1'"));
    assertEquals(
        LuaScript.translate(RrType.A, "{'192.0.2.1', '192.0.2.2'}", _ -> ""),
        LuaScript.translate(RrType.A, "all({'192.0.2.1', '192.0.2.2'})", _ -> ""));
  }

  @Test
  void theExpansionOfAScriptIsBounded() {
    Map.of(
            "include('self')",
            "loop",
            "a = {} " + "a = {a, a} ".repeat(40),
            "too long",
            "a = pickrandom({'192.0.2.1'})",
            "must be a constant")
        .forEach((included, problem) -> {
          var error =
              assertThrows(
                  IllegalArgumentException.class,
                  () -> LuaScript.translate(RrType.A, ";include('other') return a", _ -> included));
          assertTrue(error.toString().contains(problem), error::toString);
        });
  }
}
