package io.swarmdns.admin.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.zone.name.ZoneId;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the permissions, zones and history of each kind of caller.
class AccessControlTest {
  private static final String ALICE = "61".repeat(16);
  private static final Settings SETTINGS =
      TextMessages.settings(
          """
          key {kind: ADMIN name: 'adam'} admin {level: OWNER enrolment: 'bbbbbbbbbbbbbbbb' created_millis: 100}
          key {kind: ADMIN name: 'alice'} admin {level: EDITOR enrolment: 'aaaaaaaaaaaaaaaa' zones: 'a.test.' created_millis: 100}
          key {kind: ADMIN name: 'newer'} admin {enrolment: 'cccccccccccccccc'}
          key {kind: API_KEY name: 'owner'} api_key {name: 'owner' level: OWNER created_millis: 300}
          key {kind: API_KEY name: 'manager'} api_key {name: 'manager' level: OWNER manage_cluster: true}
          key {kind: API_KEY name: 'reader'} api_key {name: 'reader' level: READER zones: 'a.test.' created_millis: 300}
          key {kind: API_KEY name: 'session'} api_key {purpose: SESSION level: EDITOR zones: 'a.test.' created_millis: 300 enrolment: '%1$s'}
          key {kind: API_KEY name: 'guest'} api_key {purpose: SESSION level: EDITOR zones: 'a.test.' created_millis: 300 enrolment: '%1$s' invited_by: 'alice'}
          """
              .formatted(ALICE));

  private final AccessControl access = new AccessControl(() -> SETTINGS);

  private static Caller certified(CertifiedSubject.Kind kind, String name, String enrolment) {
    return new Caller.Certified(new CertifiedSubject("0".repeat(32), kind, name, enrolment));
  }

  private static <T> T as(String name, Callable<T> call) throws Exception {
    var admin = CertifiedSubject.Kind.ADMIN;
    var caller =
        switch (name) {
          case "socket" -> new Caller.LocalOwner();
          case "anonymous" -> new Caller.Anonymous();
          case "node" -> certified(CertifiedSubject.Kind.NODE, "adam", "62".repeat(16));
          case "adam" -> certified(admin, name, "62".repeat(16));
          case "alice" -> certified(admin, name, ALICE);
          case "newer" -> certified(admin, name, "63".repeat(16));
          case "former adam" -> certified(admin, "adam", ALICE);
          default -> new Caller.KeyHolder(name);
        };
    return Context.current().withValue(Caller.KEY, caller).call(call);
  }

  private boolean has(Permission permission) {
    try {
      var _ = access.require(permission);
      return true;
    } catch (StatusRuntimeException _) {
      return false;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "socket,      STATUS READ EDIT MANAGE, a.test. b.test. a.test..lab",
    "adam,        STATUS READ EDIT MANAGE, a.test. b.test. a.test..lab",
    "owner,       STATUS READ EDIT MANAGE, a.test. b.test. a.test..lab",
    "alice,       STATUS READ EDIT,        a.test.",
    "reader,      STATUS READ,             a.test.",
    "node,        STATUS,                  a.test. b.test. a.test..lab",
    "former adam, '',                      ''",
    "newer,       '',                      ''",
    "revoked,     '',                      ''",
    "anonymous,   '',                      ''"
  })
  void aCallerHasThePermissionsOfItsLevelAndTheZonesOfItsScope(
      String caller, String permissions, String zones) throws Exception {
    var all = Stream.of(Permission.STATUS, Permission.READ, Permission.EDIT, Permission.MANAGE);
    var granted = as(caller, () -> all.filter(this::has).map(Permission::name).toList());
    var scope = as(caller, access::callerScope);
    var allowed =
        Stream.of("a.test.", "b.test.", "a.test..lab").filter(id -> scope.allows(ZoneId.parse(id)));

    assertEquals(permissions, String.join(" ", granted));
    assertEquals(zones, String.join(" ", allowed.toList()));
  }

  @Test
  void onlyAProgramActsInTheNameOfItsApiKey() throws Exception {
    assertEquals("reader", as("reader", () -> access.require(Permission.READ)).apiKey());
    assertEquals("", as("session", () -> access.require(Permission.READ)).apiKey());
  }

  @Test
  void anApiKeyManagesTheClusterOnlyWithTheExplicitPermission() throws Exception {
    Callable<Boolean> check =
        () -> {
          ApiKeys.requireClusterManager(SETTINGS);
          return true;
        };
    for (var caller : new String[] {"socket", "adam", "manager"}) {
      as(caller, check);
    }
    for (var caller : new String[] {"owner", "revoked"}) {
      assertThrows(StatusRuntimeException.class, () -> as(caller, check), caller);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          adam    | deleted: true time_millis: 50                                       | false
          owner   | deleted: true time_millis: 50                                       | false
          alice   | deleted: true time_millis: 100                                      | true
          alice   | deleted: true time_millis: 101                                      | false
          alice   | time_millis: 50                                                     | false
          alice   | deleted: true time_millis: 900 deletion_time {earliest_millis: 50}  | true
          alice   | deleted: true time_millis: 900 deletion_time {earliest_millis: 200} | false
          reader  | deleted: true time_millis: 200                                      | true
          session | deleted: true time_millis: 50                                       | true
          session | deleted: true time_millis: 200                                      | false
          guest   | deleted: true time_millis: 200                                      | true
          revoked | deleted: true time_millis: 900                                      | true
          """)
  void aDeletionBeforeAScopedCredentialEndsItsHistory(String caller, String record, boolean hidden)
      throws Exception {
    var history = as(caller, () -> HistoryAccess.ofCaller(SETTINGS));

    assertEquals(hidden, history.hides(TextMessages.parse(HistoryRecord.class, record)));
  }
}
