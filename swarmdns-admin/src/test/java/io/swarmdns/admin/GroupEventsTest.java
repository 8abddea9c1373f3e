package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.testkit.time.Poll;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupEventsTest {
  private final AtomicBoolean awaitsSettings = new AtomicBoolean(true);
  private final List<Integer> gained = new CopyOnWriteArrayList<>();

  @Test
  void theJobsOfAPlacementGroupWaitForCurrentSettings(@TempDir Path directory) throws Exception {
    try (var node = new TestNode(directory)) {
      node.hold(1);
      var scheduler = new JobScheduler(node.context.timer(), node.workers);
      var events =
          new GroupEvents(node.state, node.context.groups(), awaitsSettings::get, scheduler);
      events.subscribe(
          new GroupEvents.Listener() {
            @Override
            public void leadershipGained(GroupContext group) {
              gained.add(group.number());
            }
          });
      Poll.until(() -> gained.contains(0));
      assertFalse(events.leads(1));

      awaitsSettings.set(false);
      events.refresh();
      Poll.until(() -> gained.contains(1));
      assertTrue(events.leads(1));

      awaitsSettings.set(true);
      events.refresh();
      Poll.until(() -> !events.leads(1));

      // The jobs have dropped their zones, so the group must be announced again.
      awaitsSettings.set(false);
      events.refresh();
      Poll.until(() -> gained.size() == 3);
      assertEquals(List.of(0, 1, 1), gained);
    }
  }
}
