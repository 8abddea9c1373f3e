package io.swarmdns.authority.update;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.swarmdns.testkit.cost.LargeInputs;
import io.swarmdns.testkit.cost.LinearCost;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.text.RecordTable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Fuzzes the UPDATE parser. Any input must either be rejected or yield operations that are valid
/// for the zone.
class UpdateFuzzTest {
  private static final int MESSAGE_BYTES_MAX = 0xffff;

  static Stream<byte[]> updates() throws IOException {
    var zone = Name.fromConstantString("example.org.");
    var www = Name.fromConstantString("www.example.org.");
    var update = new Update(zone);
    update.absent(www);
    update.present(www, Type.A, "192.0.2.1");
    update.add(www, Type.MX, 60, "10 mail.example.org.");
    update.add(www, Type.TXT, 60, "text");
    update.delete(www, Type.A);
    update.delete(www, Type.A, "192.0.2.2");
    update.delete(www);
    return Stream.concat(Stream.of(update.toWire()), LargeInputs.messages(LargeInputs.UPDATE));
  }

  @MethodSource("updates")
  @FuzzTest
  void anyBytesAreReadOrRefused(byte[] bytes) {
    byte[] message = Arrays.copyOf(bytes, Math.min(bytes.length, MESSAGE_BYTES_MAX));
    LinearCost.WIRE.check(message, () -> UpdateMessage.of(message, ZoneId.DEFAULT_VIEW));
    try {
      var update = UpdateMessage.of(message, ZoneId.DEFAULT_VIEW);
      for (var step : update.operations()) {
        assertTrue(step.owner().isAtOrBelow(update.zone().origin()));
        switch (step) {
          case EditOperation.AddRecords add -> fits(add.type(), add.records());
          case EditOperation.RemoveRecords remove -> fits(remove.type(), remove.records());
          case EditOperation.DeleteRRset delete -> assertTrue(delete.type() != RrType.ANY);
          case EditOperation.DeleteName _ -> {}
          case EditOperation.SetRRset _, EditOperation.Derive _ ->
              throw new AssertionError("an UPDATE must not produce " + step);
        }
      }
      assertEquals(update.zone(), ZoneId.ofOrigin(update.zone().toString()));
    } catch (UpdateRefused e) {
      assertTrue(e.rcode() != 0);
    }
  }

  private static void fits(int type, List<byte[]> records) {
    assertTrue(records.stream().allMatch(data -> RecordTable.form(type).fits(data, data.length)));
  }
}
