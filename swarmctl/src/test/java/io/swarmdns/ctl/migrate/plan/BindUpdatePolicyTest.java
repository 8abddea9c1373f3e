package io.swarmdns.ctl.migrate.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.ctl.migrate.UpdateAcl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the grants and exceptions that result from BIND's `update-policy`.
class BindUpdatePolicyTest {
  private static final String KEY =
      "key %s { algorithm hmac-sha256; secret \"c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=\"; };";

  @TempDir Path directory;

  /// @param expected the rules, where `-` is an exception, `+` a grant, and `*` all subdomains
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          grant *.h.z self . A;                                          | +a.h.z.,b.h.z. self A                     | 0
          grant * name www.z;                                            | +a.h.z.,b.h.z.,k. www.z.                  | 0
          grant * selfwild *;                                            | -any self; +any *self                     | 0
          grant k self . A; grant k selfwild . A;                        | +k. self A                                | 1
          deny k name www.z A; grant k zonesub;                          | -k. www.z. A; +k. *z.                     | 0
          deny k name www.z; grant k zonesub ANY;                        | -k. www.z.; +k. *z. ANY                   | 1
          deny k name www.z A; grant k zonesub TXT;                      | +k. *z. TXT                               | 0
          deny a.h.z zonesub ANY; grant * self *;                        | -a.h.z. *z. ANY; +any self                | 0
          grant k name a.z; deny k zonesub ANY;                          | +k. a.z.                                  | 0
          grant k name a.d.z; deny k subdomain d.z; grant k zonesub;     | +k. a.d.z.                                | 1
          grant k name a.d.z; deny k subdomain d.z; grant k name www.z;  | +k. a.d.z.; +k. www.z.                    | 0
          grant k name a.z; deny k wildcard *.z; grant k zonesub;        | +k. a.z.                                  | 1
          """)
  void theFirstMatchingRuleDecides(String policy, String expected, int notes) throws IOException {
    var keys = Stream.of("k", "a.h.z", "b.h.z").map(KEY::formatted).collect(Collectors.joining());
    var text =
        "zone z { type primary; allow-transfer { none; }; update-policy { " + policy + " }; };";
    var server = new ConfigFixture(directory).with("named.conf", keys + text).read("named.conf");
    var rules = server.zones().getFirst().updates().restricted();
    assertEquals(
        expected,
        rules.stream().map(BindUpdatePolicyTest::describe).collect(Collectors.joining("; ")));
    assertEquals(notes, server.remarks().messages().size(), ConfigFixture.remarks(server));
  }

  private static String describe(UpdateAcl.RestrictedRule rule) {
    var grant = rule.records();
    var who =
        rule.requesters().isAnybody()
            ? "any"
            : String.join(",", rule.requesters().byKey().keySet());
    var words = new ArrayList<>(List.of((grant.getException() ? "-" : "+") + who));
    words.addAll(grant.getNamesList());
    grant.getTreesList().forEach(tree -> words.add("*" + tree));
    if (grant.getKeyName() || grant.getKeyTree()) {
      words.add(grant.getKeyTree() ? "*self" : "self");
    }
    words.addAll(grant.getTypesList());
    return String.join(" ", words);
  }
}
