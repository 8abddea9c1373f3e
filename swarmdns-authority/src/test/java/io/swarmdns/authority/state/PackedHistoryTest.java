package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.memory.Region;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

final class PackedHistoryTest {
  @Test
  void snapshotsAreUnaffectedByLaterChanges() {
    long before = Region.bytesInUse();
    var random = new Random(1);
    var model = new ArrayDeque<byte[]>();
    var frozen = new LinkedHashMap<PackedHistory, List<byte[]>>();
    try (var steps = new PackedHistory()) {
      for (int i = 0; i < 5_000; i++) {
        if (i % 50 == 0) {
          frozen.put(steps.snapshot(), List.copyOf(model));
        }
        if (model.isEmpty() || random.nextBoolean()) {
          model.addLast(new byte[random.nextInt(300)]);
          random.nextBytes(model.getLast());
          steps.addLast(model.getLast());
        } else {
          assertArrayEquals(model.removeFirst(), steps.removeFirst());
        }
      }
    }
    frozen.forEach((steps, expected) -> {
      try (steps) {
        assertEquals(hex(expected), hex(steps.oldestFirst()));
        assertEquals(hex(expected.reversed()), hex(steps.newestFirst()));
        assertEquals(expected.size(), steps.count());
        assertEquals(expected.stream().mapToLong(step -> step.length).sum(), steps.bytes());
      }
    });
    assertEquals(before, Region.bytesInUse());
  }

  private static List<String> hex(Iterable<byte[]> steps) {
    return StreamSupport.stream(steps.spliterator(), false).map(HexFormat.of()::formatHex).toList();
  }
}
