package io.swarmdns.ctl.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class AddressSetTest {
  @Test
  void neighbouringNetworksMerge() {
    var halves =
        List.of(
            AddressSet.network("192.0.2.128/25"), AddressSet.between("192.0.2.0", "192.0.2.127"));
    assertEquals(AddressSet.network("192.0.2.0/24"), AddressSet.union(halves));
    assertEquals(AddressSet.ALL, AddressSet.network("::/0").or(AddressSet.network("0.0.0.0/0")));
  }

  @Test
  void aDifferenceIsTheShortestListOfNetworks() {
    var rest = AddressSet.ALL.minus(AddressSet.network("64.0.0.0/2"));
    assertEquals(List.of("::/0", "0.0.0.0/2", "128.0.0.0/1"), rest.networks());
    assertTrue(AddressSet.network("192.0.2.1").isWithin(rest));
    assertEquals(AddressSet.NONE, rest.and(AddressSet.network("64.0.0.1")));
  }
}
