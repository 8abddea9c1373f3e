package io.swarmdns.authority.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.TextFormat;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Setting;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RecordTypes;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the rules that keep the names of a private zone out of catalogs and parent zones.
class PrivateZoneAclTest {
  private static final ZoneId PARENT = ZoneId.parse("test.");
  private static final ZoneId CHILD = ZoneId.parse("in.test.");
  private static final Requester REQUESTER =
      new Requester(
          InetAddress.ofLiteral("192.0.2.7"), Optional.of(DomainName.parse("pc.in.test")));

  /// Returns the given settings, in which `CHILD` is also private.
  private static Settings settings(String... texts) throws TextFormat.ParseException {
    var all = new ArrayList<Setting>();
    all.add(TextFormat.parse(privateZone(CHILD.toString()), Setting.class));
    for (var text : texts) {
      all.add(TextFormat.parse(text, Setting.class));
    }
    return Settings.of(all);
  }

  private static String privateZone(String zone) {
    return "key {kind: PRIVATE_ZONE name: '%s'} private_zone {}".formatted(zone);
  }

  private static String grant(String fields) {
    return "key {kind: GRANT name: '1'} grant {%s}".formatted(fields);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zones: "test."                       | true
          zones: "test." include_private: true | false
          zones: "test." listed_private: true  | false
          zones: ["test.", "in.test."]         | false
          """)
  void aGrantForPublicZonesCoversOnlyACatalogWithoutPrivateZones(String members, boolean expected)
      throws Exception {
    var catalog = "key {kind: OFFERED_CATALOG name: 'catalog.'} offered_catalog {" + members + "}";
    var acl = new Acl(settings(catalog, grant("verbs: TRANSFER")));

    assertEquals(
        expected, acl.decide(Verb.TRANSFER, ZoneId.parse("catalog."), REQUESTER).allowed());
  }

  @ParameterizedTest
  @CsvSource({"QUERY, false", "TRANSFER, true"})
  void anInvalidExceptionDeniesQueriesOnlyIfItListsThem(Verb verb, boolean expected)
      throws Exception {
    var exception =
        "key {kind: GRANT name: '2'} grant {exception: true networks: 'nowhere' verbs: %s}"
            .formatted(verb);
    var acl = new Acl(settings(grant("verbs: QUERY zones: 'in.test.'"), exception));

    assertEquals(expected, acl.decide(Verb.QUERY, CHILD, REQUESTER).allowed());
  }

  @Test
  void theAclForMissingZonesDoesNotRevealThatAZoneIsPrivate() throws Exception {
    var acl = new Acl(settings(grant("verbs: TRANSFER")));

    assertFalse(acl.decide(Verb.TRANSFER, CHILD, REQUESTER).allowed());
    assertTrue(acl.forMissingZones().decide(Verb.TRANSFER, CHILD, REQUESTER).allowed());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          names: "pc.in.test."                                   | true
          names: "pc.in.test." exception: true                   | false
          names: "pc.in.test." keys: "other."                    | false
          names: "pc.in.test." types: "TXT"                      | false
          trees: "in.test." zones: "test."                       | true
          trees: "in.test."                                      | false
          trees: "in.test." zones: ["test.", "in.test."]         | false
          trees: "in.test." zones: "test." include_private: true | false
          trees: "test." zones: "test."                          | false
          zones: "test."                                         | false
          zones: "test." key_name: true                          | false
          """)
  void onlyAnExplicitGrantPutsAPrivateNameIntoTheParent(String fields, boolean expected)
      throws Exception {
    var acl = new Acl(settings(grant("verbs: UPDATE " + fields)));
    var owner = DomainName.parse("pc.in.test");

    assertEquals(expected, acl.grantsInParent(PARENT, CHILD, REQUESTER, owner, RrType.A));
  }

  @ParameterizedTest
  @CsvSource({
    "_acme-challenge.pc.in.test, TXT,  true",
    "pc.in.test,                 TXT,  false",
    "in.test,                    NS,   true",
    "in.test,                    DS,   true",
    "in.test,                    MX,   false",
    "sub.in.test,                NS,   false",
    "ns.in.test,                 A,    true",
    "ns.in.test,                 AAAA, true",
    "pc.in.test,                 A,    false"
  })
  void onlyDelegationsGlueAndChallengesBelongInTheParent(
      String owner, String type, boolean expected) {
    var nameServers = List.of(DomainName.parse("ns.in.test"));
    int code = RecordTypes.parse(type).orElseThrow();

    assertEquals(
        expected,
        PrivateChildren.belongsInParent(CHILD, DomainName.parse(owner), code, nameServers));
  }

  @ParameterizedTest
  @CsvSource({
    "test.,       in.test. lab.test..lab",
    "test..lab,   in.test. lab.test..lab",
    "test..alone, own.test..alone",
    "in.test.,    ''"
  })
  void aPrivateChildIsBelowItsParentAndSharesAViewWithIt(String parent, String children)
      throws Exception {
    var settings =
        settings(
            "key {kind: VIEW name: 'lab'} view {name: 'lab'}",
            "key {kind: VIEW name: 'alone'} view {name: 'alone' position: 1 no_inherit: true}",
            privateZone("lab.test..lab"),
            privateZone("own.test..alone"),
            privateZone("unrelated."));

    var found = PrivateChildren.of(settings, ZoneId.parse(parent)).map(ZoneId::toString).toList();

    assertEquals(children, String.join(" ", found));
  }
}
