package io.swarmdns.cluster.backup.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.ObjectName.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JournalSegmentTest {
  private final List<JournalSegment> segments = new ArrayList<>();

  /// Adds segments of ten entries each.
  private void add(int count, long plainBytes) {
    for (int i = 0; i < count; i++) {
      long after = 10L * segments.size();
      segments.add(
          new JournalSegment(
              ObjectName.ofJournal(0, 1, after, after + 10),
              ObjectName.ofKey(ByteString.copyFrom(new byte[16])),
              new Span(after, after + 10),
              1,
              2,
              plainBytes,
              4000));
    }
  }

  @Test
  void manySmallSegmentsAreCompactable() {
    add(JournalSegment.COMPACTION_THRESHOLD - 1, 200);
    assertEquals(Optional.empty(), JournalSegment.compactableSpan(segments));
    add(1, 200);
    assertEquals(Optional.of(new Span(0, 1000)), JournalSegment.compactableSpan(segments));
  }

  @Test
  void segmentsBeforeALargeOneAreNotCompacted() {
    add(70, 200);
    add(1, JournalSegment.SMALL_BYTES_MAX + 1);
    add(70, 200);
    assertEquals(Optional.empty(), JournalSegment.compactableSpan(segments));
    add(30, 200);
    assertEquals(Optional.of(new Span(710, 1710)), JournalSegment.compactableSpan(segments));
  }
}
