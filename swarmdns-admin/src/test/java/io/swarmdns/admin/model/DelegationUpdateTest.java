package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

class DelegationUpdateTest extends TimedChangesFixture {
  @Test
  void removingADelegationInAnOverlayHidesOnlyItsInheritedDsRRset() throws Exception {
    var record = "child 300 DS 1 13 2 " + "ab".repeat(32);
    zone("a.test", "child 300 NS ns.example.\n" + record);
    apply(0);
    ctl(0, "view create office --from 0.0.0.0/0");
    ctl(0, "zone create a.test..office --overlay");
    ctl(0, "grant update a.test..office --from 0.0.0.0/0");
    cluster.settle("");
    assertMentions(answer("child.a.test.", Type.DS), "1 13 2");

    var update = new Update(Name.fromString("a.test."));
    update.delete(Name.fromString("child.a.test."), Type.NS);
    assertEquals(Rcode.NOERROR, cluster.holder().request(update, Model.Client.OUTSIDE).getRcode());

    assertEquals("", answer("child.a.test.", Type.DS));
    assertMentions(ctl(0, "record list a.test child"), "1 13 2");
  }
}
