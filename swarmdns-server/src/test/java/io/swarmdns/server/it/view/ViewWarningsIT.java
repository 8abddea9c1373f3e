package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.TsigRequester;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Type;

/// Tests that the warnings about views and private zones depend only on the state.
final class ViewWarningsIT {
  private static TestCluster cluster;
  private static TestNode node;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestCluster().inProcess();
    node = cluster.found("n1");
    ctl("view create office --from 10.0.0.0/8");
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static String ctl(String command) {
    return node.ctl(command.split(" ")).mustSucceed();
  }

  private static void assertRefused(String command, String reason) {
    var result = node.ctl(command.split(" "));
    assertTrue(result.code() != 0 && result.text().contains(reason), result.text());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          twin |  | zone sign Z | zone create Z..office --ns ns.example. | expect the signatures | zone delete Z..office --yes
          grant |  | grant update Z --from 10.1.0.1 | zone create Z..office --overlay | do not cover the overlay | grant update Z..office --from 10.1.0.1
          family | --overlay | record set Z a AAAA 2001:db8::1 | record set Z..office a A 10.0.0.1 | inherits the AAAA | record delete Z..office a AAAA
          deleted | --ns=ns.example. | grant update Z --from 10.1.0.1 | zone delete Z..office --yes | updates from its view change | zone undelete Z..office
          below | | record set Z a.lan A 10.0.0.1 | zone create lan.Z..office --ns ns.example. | missing in the view | record delete Z a.lan A
          server | --overlay | secondary add 127.0.0.9:5399 --zone Z | view set office --from 10.0.0.0/8 --from 127.0.0.9 | but selects | view set office --from 10.0.0.0/8
          child |  | record set Z a.lan A 10.0.0.1 | zone create lan.Z --private --ns ns.example. | inside the private zone | record delete Z a.lan A
          """)
  void eitherCommandWarnsIfItComesLast(
      String name, @Nullable String twin, String one, String other, String warning, String remedy) {
    for (var commands : List.of(List.of(one, other), List.of(other, one))) {
      var zone = name + commands.indexOf(one) + ".test";
      ctl("zone create " + zone + " --ns ns.example.");
      if (twin != null) {
        ctl("zone create " + zone + "..office " + twin);
      }
      assertFalse(
          ctl(commands.getFirst().replace("Z", zone))
              .lines()
              .anyMatch(line -> line.contains(warning) && line.contains(zone)));
      for (var command :
          List.of(
              commands.getLast(),
              name.equals("below") ? "zone show lan.Z..office" : "zone show Z",
              "status")) {
        var text = ctl(command.replace("Z", zone));
        assertTrue(text.contains(warning), command + ": " + text);
      }
      ctl(remedy.replace("Z", zone));
      assertFalse(ctl("status").contains(warning));
    }
  }

  @Test
  void aClasslessZoneWithAFreeNameNeedsItsNetwork() throws Exception {
    var reverse = "subnet128.100.51.198.in-addr.arpa.";
    var command = "zone ptr " + reverse + " --from hosts.test --strict";
    ctl("zone create hosts.test --ns ns.example.");
    ctl("zone create " + reverse + " --ns ns.example.");
    ctl("record set hosts.test a A 198.51.100.130 198.51.100.200");
    assertRefused(command, "--network");
    assertRefused(command + " --network 192.0.2.128/26", "not a classless zone");
    ctl(command + " --network 198.51.100.128/26");
    var client = new TsigRequester(node.dns(), "127.0.0.1", "");
    cluster.await(
        "the PTR record exists",
        () -> client.query("130." + reverse, Type.PTR).equals("NOERROR a.hosts.test."));
    assertEquals("NXDOMAIN", client.query("200." + reverse, Type.PTR));
  }

  @Test
  void anOverlayOfAPrivateZoneNeedsItsOwnQueryGrant() {
    var warning = "are answered from the base zone";
    ctl("zone create closed.test --private --ns ns.example.");
    ctl("grant query closed.test --from 10.1.0.0/16");
    for (var command :
        List.of(
            "zone create closed.test..office --overlay",
            "zone show closed.test..office",
            "status")) {
      var text = ctl(command);
      assertTrue(text.contains(warning), command + ": " + text);
    }
    ctl("grant query closed.test..office --from 10.1.0.0/16");
    assertFalse(ctl("status").contains(warning));
  }
}
