package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.TextFormat;
import io.grpc.Status;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.NewApiKey;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init") // initialized by start()
class ApiKeysTest {
  private TestNode node;
  private ApiKeys keys;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory);
    keys = new ApiKeys(node.context.settings(), node.context.random(), node.context.clock());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private NewApiKey create(String key) throws Exception {
    return node.admin().createApiKey(TextFormat.parse(key, ApiKey.class));
  }

  private void assertRejected(Status.Code code, String reason, String key) throws Exception {
    var wanted = TextFormat.parse(key, ApiKey.class);
    assertFails(code, reason, () -> node.admin().createApiKey(wanted));
  }

  private boolean exists(NewApiKey key) {
    return keys.find(key.getSecret()).isPresent();
  }

  @Test
  void contradictoryPermissionsAreRejected() throws Exception {
    for (var row :
        List.of(
            "level: OWNER zones: 'a.test' | cannot be restricted",
            "level: EDITOR manage_cluster: true | only an API key with the level owner",
            "level: EDITOR include_private: true | requires a restriction",
            "level: EDITOR expires_millis: 1 | in the past")) {
      var cells = row.split(" \\| ", -1);
      assertRejected(Status.Code.INVALID_ARGUMENT, cells[1], "name: 'k' " + cells[0]);
    }
    long tomorrow = node.context.clock().millis() + Duration.ofDays(1).toMillis();
    assertRejected(
        Status.Code.INVALID_ARGUMENT,
        "can manage the cluster",
        "name: 'Lee' purpose: LINK level: OWNER manage_cluster: true expires_millis: " + tomorrow);
    assertTrue(exists(create("name: 'k' level: EDITOR zones: 'a.test' include_private: true")));
  }

  @Test
  void aKeyCannotReplaceAnotherOneOrGrantMoreThanItHas() throws Exception {
    var manager = create("name: 'manager' level: OWNER manage_cluster: true");
    create("name: 'owner' level: OWNER");
    node.caller = new Caller.KeyHolder("owner");

    assertRejected(Status.Code.ALREADY_EXISTS, "revoke it first", "name: 'manager' level: OWNER");
    assertRejected(
        Status.Code.PERMISSION_DENIED,
        "may manage the cluster",
        "name: 'k' level: OWNER manage_cluster: true");
    assertTrue(exists(manager));
    assertTrue(exists(create("name: 'k' level: OWNER")));
  }

  @Test
  void anExpiredSessionIsHiddenAndDeletedButAnExpiredProgramKeyStays() throws Exception {
    long expiry = node.context.clock().millis() + Duration.ofHours(1).toMillis();
    var program = create("name: 'program' level: READER expires_millis: " + expiry);
    var session = keys.signIn("kim", Level.READER);
    assertFalse(keys.isExpiredOrRevoked(session.getKey()));

    node.clockAheadMillis.set(Duration.ofHours(13).toMillis());
    assertEquals(List.of(program.getKey()), keys.list().getKeysList());
    keys.signIn("lee", Level.READER);

    assertFalse(exists(session));
    assertTrue(exists(program));
  }

  @Test
  void noSessionIsDeletedWhileTheClockIsInDoubt() throws Exception {
    var session = keys.signIn("kim", Level.READER);
    node.clockAheadMillis.set(Duration.ofHours(13).toMillis());
    var clock =
        new AlwaysTrustedClock(node.context.clock()) {
          @Override
          public OptionalLong checkedMillis() {
            return OptionalLong.empty();
          }
        };

    new ApiKeys(node.context.settings(), node.context.random(), clock).signIn("lee", Level.READER);

    assertTrue(exists(session));
  }

  @Test
  void theLimitOfSessionsEndsOnlyTheOldestOnesOfTheSameUser() throws Exception {
    var other = keys.signIn("lee", Level.READER);
    var sessions = new ArrayList<NewApiKey>();
    for (int i = 0; i < 22; i++) {
      node.clockAheadMillis.addAndGet(1_000);
      sessions.add(keys.signIn("kim", Level.READER));
    }

    assertFalse(exists(sessions.getFirst()));
    assertTrue(exists(sessions.get(2)));
    assertTrue(exists(other));
  }

  @Test
  void signingOutLeavesTheUsersInvitations() throws Exception {
    var session = keys.signIn("kim", Level.OWNER).getKey();
    node.caller = new Caller.KeyHolder(session.getName());
    var invitation =
        create(
            "purpose: LINK name: 'Lee' level: READER expires_millis: "
                + session.getExpiresMillis());

    keys.revoke("kim", session.getName());

    assertTrue(exists(invitation));
  }
}
