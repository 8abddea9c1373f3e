package io.swarmdns.admin.rpc;

import static io.swarmdns.admin.rpc.TextMessages.parse;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Message;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests each rule of the filter for a caller that is limited to `a.test` and the view `mine`.
/// `HiddenZonesTest` applies the filter to every admin operation.
class HiddenZoneFilterTest {
  private static final Settings SETTINGS =
      TextMessages.settings(
          """
          key {kind: PRIVATE_ZONE name: 'secret.a.test.'} private_zone {}
          key {kind: PRIVATE_ZONE name: 'corp.'} private_zone {}
          key {kind: PLACED_ZONE name: 'open.corp.'} placed_zone {group: 1}
          key {kind: OFFERED_CATALOG name: 'catalog.test.'} offered_catalog {include_private: true}
          """);

  private final NameHash hasher = new NameHash(5);
  private final ZoneVisibility visibility =
      new ZoneVisibility(
          new ZoneLocator(() -> SETTINGS, new ZoneStore(hasher, new ZoneChecks(hasher))),
          ZoneScope.of(List.of("a.test.", "..mine"), false),
          ZoneId.parse("marked.test.")::equals);
  private final HiddenZoneFilter filter = new HiddenZoneFilter(visibility);

  @ParameterizedTest
  @CsvSource({
    "a.test.,        true",
    "b.test.,        true",
    "b.test..mine,   true",
    "b.test..other,  false",
    "secret.a.test., false",
    "marked.test.,   false",
    "catalog.test.,  false"
  })
  void aCallerSeesItsScopeAndThePublicZonesOfTheDefaultView(String zone, boolean expected) {
    assertEquals(expected, visibility.test(ZoneId.parse(zone)));
  }

  @ParameterizedTest
  @CsvSource({
    "zone secret.a.test fails,     true",
    "name www.secret.a.test fails, true",
    "zone corp. fails,             true",
    "zone b.test..other fails,     true",
    "zone www.corp..mine fails,    false",
    "the word corp is no name,     false",
    "name www.open.corp. fails,    false",
    "zone b.test. fails,           false"
  })
  void aTextMentionsAHiddenZoneIfItNamesItOrANameInIt(String text, boolean expected) {
    assertEquals(expected, visibility.mentionsHiddenZone(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          origin: "a.test."                                                       | ''
          origin: "corp."                                                         | corp.
          origin: "corp..mine" remove: true                                       | ''
          origin: "corp..mine" overlay: true                                      | corp.
          origin: "a.test." operations {operations {ptr_sources {zones: "corp"}}} | corp.
          """)
  void aRequestIsSearchedAtEveryDepth(String edit, String hidden) {
    var changeset = Changeset.newBuilder().addZones(parse(ZoneEdit.class, edit));
    var request = EditRequest.newBuilder().setChangeset(changeset).build();

    assertEquals(hidden, filter.find(request).map(ZoneId::toString).orElse(""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          warnings: "zone %s fails"
          warning_details {zone: "%s"}
          warning_details {text: "zone %s fails"}
          problems {subject: "%s"}
          problems {message: "zone %s fails"}
          problems {remedy: "reload %s"}
          """)
  void aListOmitsTheEntriesAboutHiddenZones(String entry) {
    assertOmitted(SwarmStatus.class, entry);
  }

  @Test
  void nodeProblemsAndDiagnosticsAboutHiddenZonesAreOmitted() {
    assertOmitted(NodeMetadata.class, "troubles {text: 'zone %s fails'}");
    assertOmitted(ImportProgress.class, "diagnostics {message: 'zone %s fails'}");
  }

  private void assertOmitted(Class<? extends Message> type, String entry) {
    var visible = entry.formatted("b.test.");
    var reply = parse(type, visible + " " + entry.formatted("corp."));

    assertEquals(Optional.of(parse(type, visible)), filter.redact(reply));
  }

  @Test
  void theContentOfAVisibleZoneMayReferToHiddenZones() {
    var reply = parse(ImportProgress.class, "warnings {message: 'the CNAME is for www.corp.'}");

    assertEquals(Optional.of(reply), filter.redact(reply));
  }

  @Test
  void aSentenceIsWithheldButASingleWordIsData() {
    var reply = NodeMetadata.newBuilder().setSwarmHost("n1.corp.").setRegion("next to b.test.");

    assertEquals(
        Optional.of(reply.setVersion(HiddenZoneFilter.WITHHELD).build()),
        filter.redact(reply.setVersion("built for corp.").build()));
  }

  @Test
  void aMessageIsOmittedWithItsHiddenPart() {
    var reply = parse(Setting.class, "offered_catalog {zones: 'corp.'}");

    assertEquals(Optional.empty(), filter.redact(reply));
  }
}
