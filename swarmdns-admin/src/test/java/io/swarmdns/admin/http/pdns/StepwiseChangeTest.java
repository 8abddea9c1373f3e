package io.swarmdns.admin.http.pdns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.swarmdns.admin.AdminRequests;
import io.swarmdns.admin.TestNode;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepwiseChangeTest {
  private static final String NAME = "example.";
  private static final ZoneId ZONE = ZoneId.ofOrigin(NAME);

  private TestNode node;
  private StepwiseChange change;
  private int attempts;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory);
    node.hold(1);
    AdminRequests.assertCommitted(AdminRequests.edit(node, AdminRequests.createZone(NAME)));
    change = new StepwiseChange(node.context.rootGroup(), ZONE);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void stepsThatMeetAMoveAreRepeated() throws Exception {
    var move = MoveZoneRequest.newBuilder().setOrigin(NAME).setGroup(1).build();
    change.run(() -> {
      if (++attempts == 1) {
        var _ = node.admin().moveZone(move);
        throw ApiException.of(ZoneMessages.moving(ZONE));
      }
    });
    assertEquals(2, attempts);
  }

  @Test
  void otherFailuresAreReportedAtOnce() {
    StepwiseChange.Steps invalid =
        () -> {
          attempts++;
          throw ApiException.invalid("invalid");
        };
    assertThrows(ApiException.class, () -> change.run(invalid));
    assertEquals(1, attempts);
  }
}
