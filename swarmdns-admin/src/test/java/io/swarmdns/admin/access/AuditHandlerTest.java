package io.swarmdns.admin.access;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.AuditEntry;
import org.junit.jupiter.api.Test;

class AuditHandlerTest {
  @Test
  void anUpdateIsFoundByTheNameOfItsKey() {
    var entry =
        AuditEntry.newBuilder().setAuthor("update from 192.0.2.1 with key dhcp.lan.").build();
    assertTrue(AuditHandler.hasAuthor(entry, "DHCP.lan"));
    assertTrue(AuditHandler.hasAuthor(entry, "dhcp.lan."));
    assertFalse(AuditHandler.hasAuthor(entry, "lan"));
  }
}
