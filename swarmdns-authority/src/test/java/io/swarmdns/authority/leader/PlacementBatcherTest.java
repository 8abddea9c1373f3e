package io.swarmdns.authority.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PlacementBatcherTest {
  private static final EditOutcome COMMITTED = new EditOutcome.Committed(1, List.of(), false);
  private static final EditOutcome REFUSED =
      new EditOutcome.Rejected(Refused.newBuilder().setKind(Refused.Kind.PRECONDITION).build());

  private final CompletableFuture<EditOutcome> first = new CompletableFuture<>();
  private final List<String> sent = new ArrayList<>();
  private final Set<ByteString> ids = new HashSet<>();
  private final PlacementBatcher changes = new PlacementBatcher(this::leaderReceives);

  private CompletableFuture<EditOutcome> leaderReceives(SettingsChange change) {
    var zones =
        change.getRemoveList().stream().map(SettingKey::getName).collect(Collectors.joining());
    sent.add(change.getAuthor() + ":" + zones);
    assertTrue(ids.add(change.getRequestId()));
    return sent.size() == 1
        ? first
        : CompletableFuture.completedFuture(zones.contains("x") ? REFUSED : COMMITTED);
  }

  /// Submits all changes while the first one is still in flight.
  private List<EditOutcome> submit(String... authorsAndZones) {
    var outcomes = new ArrayList<CompletableFuture<EditOutcome>>();
    for (var each : authorsAndZones) {
      outcomes.add(
          changes.submit(
              SettingsChange.newBuilder()
                  .setRequestId(ByteString.copyFromUtf8("" + outcomes.size()))
                  .setAuthor(each.substring(0, 1))
                  .addRemove(Settings.key(SettingKey.Kind.PLACED_ZONE, each.substring(2)))
                  .build()));
    }
    first.complete(COMMITTED);
    return outcomes.stream().map(CompletableFuture::resultNow).toList();
  }

  @Test
  void changesOfOneAuthorToDifferentZonesAreBatched() {
    assertEquals(Collections.nCopies(5, COMMITTED), submit("1:a", "1:b", "2:c", "1:d", "1:b"));
    assertEquals(List.of("1:a", "1:bd", "1:b", "2:c"), sent);
  }

  @Test
  void aRejectedChangeDoesNotFailItsBatch() {
    assertEquals(
        List.of(COMMITTED, COMMITTED, COMMITTED, COMMITTED, REFUSED),
        submit("1:a", "1:b", "1:c", "1:d", "1:x"));
    assertEquals(List.of("1:a", "1:bcdx", "1:bc", "1:dx", "1:d", "1:x"), sent);
  }
}
