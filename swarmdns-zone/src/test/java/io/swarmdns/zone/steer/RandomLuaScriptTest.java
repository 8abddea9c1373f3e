package io.swarmdns.zone.steer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.RrType;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Generates scripts together with their meaning in Lua, and compares the translated plans with it.
final class RandomLuaScriptTest {
  private static final List<String> SEPARATORS =
      List.of(" ", "\n", "\t", " -- it's ]] return\r\n", "--[[ '\n]]", "--[=[ ]] end ]=]");

  /// Each property of a client is 0 or 1.
  private record Client(int continent, int country, int region, int network) {}

  private record Condition(String text, Predicate<Client> meaning) {}

  private record Script(String text, List<Predicate<Client>> branches) {}

  private static final List<String> CONTINENTS = List.of("EU", "NA");
  private static final List<String> COUNTRIES = List.of("DE", "US");
  private static final List<String> REGIONS = List.of("BY", "CA");

  private static Condition condition(Random random, int depth) {
    var any = conjunction(random, depth);
    while (random.nextInt(3) == 0) {
      var next = conjunction(random, depth);
      any = new Condition(any.text + " or " + next.text, any.meaning.or(next.meaning));
    }
    return any;
  }

  private static Condition conjunction(Random random, int depth) {
    var all = operand(random, depth);
    while (random.nextInt(3) == 0) {
      var next = operand(random, depth);
      all = new Condition(all.text + " and " + next.text, all.meaning.and(next.meaning));
    }
    return all;
  }

  private static Condition operand(Random random, int depth) {
    int n = random.nextInt(2);
    return switch (random.nextInt(depth == 0 ? 4 : 5)) {
      case 0 -> new Condition("continent( '" + CONTINENTS.get(n) + "' )", c -> c.continent == n);
      case 1 -> new Condition("country({ 'jp', '" + COUNTRIES.get(n) + "' })", c -> c.country == n);
      case 2 -> new Condition("region (\"" + REGIONS.get(n) + "\")", c -> c.region == n);
      case 3 -> new Condition("netmask({'10." + n + ".9.9/16' , })", c -> c.network == n);
      default -> {
        var inner = condition(random, depth - 1);
        yield new Condition("( " + inner.text + " )", inner.meaning);
      }
    };
  }

  /// The branch with index `n` returns 192.0.2.`n`.
  private static Script script(Random random) {
    var text = new StringBuilder(";");
    var branches = new ArrayList<Predicate<Client>>();
    for (int n = 0, count = 1 + random.nextInt(5); n < count; n++) {
      var condition = condition(random, 3);
      text.append(n == 0 ? " if " : random.nextBoolean() ? " elseif " : " end if ");
      text.append(condition.text).append(" then return pickwhashed({{ 1, '192.0.2." + n + "'}})");
      branches.add(condition.meaning);
    }
    var last = " return '192.0.2." + branches.size() + "'";
    text.append(random.nextBoolean() ? " else" + last + " end" : " end" + last);
    branches.add(_ -> true);
    var spaced = new StringBuilder();
    for (var word : text.toString().split(" ", -1)) {
      spaced.append(word).append(SEPARATORS.get(random.nextInt(SEPARATORS.size())));
    }
    return new Script(spaced.toString(), branches);
  }

  private static boolean matches(ClientMatch match, Client client) {
    var address = InetAddress.ofLiteral("10." + client.network + ".0.1");
    return switch (match) {
      case ClientMatch.Everyone _ -> true;
      case ClientMatch.Continents(var codes) -> codes.contains(CONTINENTS.get(client.continent));
      case ClientMatch.Countries(var codes) -> codes.contains(COUNTRIES.get(client.country));
      case ClientMatch.Subdivisions(var codes) -> codes.contains(REGIONS.get(client.region));
      case ClientMatch.Networks(var all) -> all.stream().anyMatch(each -> each.contains(address));
      case ClientMatch.And(var all) -> all.stream().allMatch(each -> matches(each, client));
      case ClientMatch.Or(var all) -> all.stream().anyMatch(each -> matches(each, client));
      case ClientMatch.Not _, ClientMatch.NodeRegions _ -> throw new AssertionError(match);
    };
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everyClientGetsTheResultOfItsFirstMatchingBranch(long seed) {
    var random = new Random(seed);
    for (int round = 0; round < 50; round++) {
      var script = script(random);
      var plan = LuaScript.translate(RrType.A, script.text, _ -> "");
      for (int bits = 0; bits < 16; bits++) {
        var client = new Client(bits & 1, bits >> 1 & 1, bits >> 2 & 1, bits >> 3);
        long branch = script.branches.stream().takeWhile(each -> !each.test(client)).count();
        var rule = plan.rules().stream().filter(each -> matches(each.match(), client)).findFirst();
        assertEquals(
            List.of(new Target("192.0.2." + branch)),
            plan.pool(rule.orElseThrow().pools().getFirst()).targets(),
            () -> "seed " + seed + ", " + client + ": " + script.text);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aDamagedScriptIsTranslatedOrRejectedWithAReason(long seed) {
    var random = new Random(seed);
    var characters = "(){}[]'\"\\,;=-./ \n0a";
    for (int round = 0; round < 300; round++) {
      var text = new StringBuilder(script(random).text);
      int at = random.nextInt(text.length());
      text.delete(at, at + random.nextInt(4));
      text.insert(at, characters.charAt(random.nextInt(characters.length())));
      try {
        assertEquals(
            List.of(RrType.A), LuaScript.translate(RrType.A, text.toString(), _ -> "").types());
      } catch (IllegalArgumentException e) {
        assertTrue(
            String.valueOf(e.getMessage()).startsWith("cannot translate"),
            "seed " + seed + ": " + e);
      }
    }
  }
}
