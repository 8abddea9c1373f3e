package io.swarmdns.server.it.monitoring;

import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.FreePort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Raises the problems of views, steering and guards with an operator's commands.
class ZoneProblemsIT {
  private TestCluster cluster;
  private Operator owner;

  @BeforeEach
  void start(@TempDir Path home) throws Exception {
    cluster = new TestCluster().withFastFailover().inProcess();
    cluster.configure("health: {allow-networks: [127.0.0.0/8]}\n");
    owner = new Operator(cluster.found("n1"), home);
    owner.load("a.test", "a AAAA 2001:db8::1\na.lan A 10.0.0.1\na.lab A 10.0.0.1\n");
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private void assertRaised(String code, String... commands) {
    Stream.of(commands).forEach(owner::run);
    owner.awaitRaised(code);
  }

  @Test
  void riskyViewsAreReported() {
    owner.run("view create office --from 10.0.0.0/8 --from 127.0.0.9");
    assertRaised(
        "inherited-address",
        "zone create a.test..office --overlay",
        "record set a.test..office a A 10.0.0.1");
    assertRaised("overlay-refuses-updates", "grant update a.test --from 10.1.0.1");
    assertRaised("secondary-in-view", "secondary add 127.0.0.9:5399 --zone a.test");
    assertRaised("updates-reach-inherited-zone", "zone delete a.test..office --yes");
    assertRaised("public-in-private-zone", "zone create lan.a.test --private --ns ns.example.");
    assertRaised(
        "overlay-lacks-query-grant",
        "grant query lan.a.test --from 10.1.0.0/16",
        "zone create lan.a.test..office --overlay");
    assertRaised("public-in-view-zone", "zone create lab.a.test..office --ns ns.example.");
    assertRaised(
        "unsigned-twin", "zone sign a.test", "zone create a.test..office --ns ns.example.");
    assertRaised(
        "ptr-range",
        "zone create lan.2.0.192.in-addr.arpa --ns ns.example.",
        "zone ptr lan.2.0.192.in-addr.arpa --from a.test");
  }

  @Test
  void targetsOutOfServiceAreReported() throws Exception {
    owner.run("pool create one --target 192.0.2.1 --target 192.0.2.2");
    owner.run("pool create two --target 192.0.2.1 --target 192.0.2.3");
    assertRaised(
        "rule-cannot-match",
        "steering create web --rule region=nowhere two --default one,two",
        "record set a.test www STEER web");
    assertRaised("target-forced", "pool force one 192.0.2.2 down");
    assertRaised("drain", "pool drain one --reason test --yes");
    assertRaised("drain-bypassed");
    assertRaised("node-drains", "pool drain 192.0.2.3 --this-node --reason test --yes");
    assertRaised(
        "target-down",
        "pool create dead --target 127.0.0.1 --check tcp://:" + FreePort.choose(),
        "record set a.test dead POOL dead");
    assertRaised("no-healthy-target");
    var others = List.of(cluster.join(owner.node(), "n2"), cluster.join(owner.node(), "n3"));
    cluster.awaitStable();
    others.forEach(TestNode::close);
    assertRaised("no-leader");
    assertRaised("lifted-drains", "pool undrain one --this-node");
  }
}
