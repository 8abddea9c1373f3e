package io.swarmdns.authority.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.EditOperation.AddRecords;
import io.swarmdns.zone.store.EditOperation.DeleteRRset;
import io.swarmdns.zone.store.EditOperation.SetRRset;
import io.swarmdns.zone.store.NoteKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RestrictedSourcesTest {
  private static final ZoneId ZONE = ZoneId.parse("a.test.");
  private static final DomainName OWNER = ZONE.origin();
  private static final ZoneScope LIMITED = ZoneScope.of(List.of("a.test."), false);
  private static final ZoneEditRequest EDIT =
      new ZoneEditRequest.DnsUpdate(ZONE, List.of(), OptionalLong.empty());
  private static final List<byte[]> DATA = List.of(new byte[] {0});
  private static final EditOperation SET_ALIAS = new SetRRset(OWNER, RrType.ALIAS, 60, DATA);
  private static final EditOperation ADD_ALIAS = new AddRecords(OWNER, RrType.ALIAS, 60, DATA);
  private static final EditOperation SET_TEXT = new SetRRset(OWNER, RrType.TXT, 60, DATA);

  /// Returns the effect of an operation on the restriction mark of its RRset.
  private static String effect(ZoneScope scope, ZoneEditRequest request, EditOperation operation) {
    int mark = NoteKind.RESTRICTED.on(RestrictedSources.writtenType(operation));
    for (var added : RestrictedSources.mark(scope, request, List.of(operation))) {
      if (added instanceof SetRRset set && set.type() == mark) {
        return "set";
      } else if (added instanceof DeleteRRset delete && delete.type() == mark) {
        return "cleared";
      }
    }
    return "unchanged";
  }

  @Test
  void aLimitedAuthorMarksOnlySourceRecords() {
    assertEquals("set", effect(LIMITED, EDIT, SET_ALIAS));
    assertEquals("set", effect(LIMITED, EDIT, ADD_ALIAS));
    assertEquals("unchanged", effect(LIMITED, EDIT, SET_TEXT));
  }

  @Test
  void anUnlimitedAuthorClearsTheMarkOnlyByReplacingTheRRset() {
    var all = ZoneScope.ALL;
    assertEquals("cleared", effect(all, EDIT, SET_ALIAS));
    assertEquals("unchanged", effect(all, EDIT, ADD_ALIAS));
    assertEquals("unchanged", effect(all, EDIT, SET_TEXT));
    assertEquals("unchanged", effect(all, new ZoneEditRequest.RollBack(ZONE, 1), SET_ALIAS));
    assertEquals(
        "unchanged",
        effect(
            all, new ZoneEditRequest.Undo(ZONE, OptionalInt.of(1), ByteString.EMPTY), SET_ALIAS));
  }

  private static boolean isPublicOnly(ZoneScope scope, String source) {
    var record = source.getBytes(StandardCharsets.US_ASCII);
    var sources = new SetRRset(OWNER, AutomaticPtrs.SOURCES, 0, List.of(record));
    var stored = (SetRRset) RestrictedSources.mark(scope, EDIT, List.of(sources)).getFirst();
    return Arrays.equals(AutomaticPtrs.asPublicOnly(record), stored.records().getFirst());
  }

  @Test
  void aPtrSourceOutsideTheAuthorsScopeIsLimitedToPublicNames() {
    assertTrue(isPublicOnly(LIMITED, "b.test."));
    assertFalse(isPublicOnly(LIMITED, "a.test."));
    assertFalse(isPublicOnly(ZoneScope.ALL, "b.test."));
  }
}
