package io.swarmdns.authority.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.TextFormat;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiKeyScopeTest {
  private static final ZoneId PRIVATE = ZoneId.parse("in.a.test.");

  private static ApiKeyScope scope(String key) throws TextFormat.ParseException {
    return new ApiKeyScope(TextFormat.parse(key, ApiKey.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                     | a.test. sub.a.test. in.a.test. b.test. a.test..lab
          zones: "a.test."                       | a.test. sub.a.test.
          zones: "a.test." include_private: true | a.test. sub.a.test. in.a.test.
          zones: "in.a.test."                    | in.a.test.
          types: "TXT"                           | a.test. sub.a.test. b.test.
          names: "a.test."                       | a.test.
          trees: "a.test."                       | a.test. sub.a.test.
          trees: "www.a.test."                   | a.test.
          """)
  void aKeyCoversTheZonesThatCanContainItsRecords(String key, String expected) throws Exception {
    var scope = scope(key);

    var covered =
        Stream.of("a.test.", "sub.a.test.", "in.a.test.", "b.test.", "a.test..lab")
            .filter(zone -> scope.coversZone(ZoneId.parse(zone), PRIVATE::equals))
            .toList();

    assertEquals(expected, String.join(" ", covered));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # key                | unrestricted | whole zones | A records of www.a.test
          ''                   | true         | true        | true
          zones: "a.test."     | false        | true        | true
          names: "www.a.test." | false        | false       | true
          names: "a.test."     | false        | false       | false
          types: "A"           | false        | false       | true
          types: "TXT"         | false        | false       | false
          """)
  void namesAndTypesLimitTheRecords(
      String key, boolean isUnrestricted, boolean coversWholeZones, boolean coversAddress)
      throws Exception {
    var scope = scope(key);

    assertEquals(isUnrestricted, scope.isUnrestricted());
    assertEquals(coversWholeZones, scope.coversWholeZones());
    assertEquals(coversAddress, scope.covers(DomainName.parse("www.a.test"), RrType.A));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          names: "_acme-challenge.a.test."                  | true
          trees: "_acme-challenge.a.test."                  | true
          names: "_acme-challenge.a.test." trees: "a.test." | false
          names: "x_acme-challenge.a.test."                 | false
          types: "TXT"                                      | false
          """)
  void aKeyIsLimitedToChallengesIfAllItsNamesAre(String key, boolean expected) throws Exception {
    assertEquals(expected, ApiKeyScope.isLimitedToChallenges(TextFormat.parse(key, ApiKey.class)));
  }

  @ParameterizedTest
  @CsvSource({
    "_acme-challenge.a.test,                       true",
    "_abcdefgh234567zz._acme-challenge.a.test,     true",
    "_abcdefgh234567zz._acme-challenge.www.a.test, false",
    "_abcdefgh._acme-challenge.a.test,             false",
    "*._acme-challenge.a.test,                     false",
    "_validation-persist.a.test,                   false",
    "_validation-persist._acme-challenge.a.test,   false"
  })
  void anAcmeKeyCoversBothChallengesOfItsHost(String owner, boolean expected) throws Exception {
    var scope = scope("names: '_acme-challenge.a.test.' types: 'TXT'");
    assertEquals(expected, scope.covers(DomainName.parse(owner), RrType.TXT));
    assertFalse(scope.covers(DomainName.parse(owner), RrType.CNAME));
  }
}
