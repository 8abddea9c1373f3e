package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.JavaProgram.Result;
import io.swarmdns.server.it.Swarmctl;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests bulk commands on two nodes, each of which holds a placement group that the other does not.
final class ManyZonesIT {
  private static final String TEXT =
      "$TTL 60\n@ SOA ns.example. h.example. 1 4h 1h 2w 5m\n@ NS ns.example.\nwww A 192.0.2.1\n";

  @Test
  void bulkCommandsWorkAcrossPlacementGroups(@TempDir Path home) throws Exception {
    Path zones = Files.createDirectory(home.resolve("zones"));
    for (int i = 0; i < 300; i++) {
      Files.writeString(zones.resolve("z" + i + ".test.zone"), TEXT);
    }
    Files.writeString(zones.resolve("large.test.zone"), TEXT + "$GENERATE 1-3000 h$ A 192.0.2.2\n");
    Files.writeString(zones.resolve("0\\04725.2.0.192.in-addr.arpa.zone"), TEXT);
    try (var cluster = new TestCluster().inProcess()) {
      var first = cluster.found("n1");
      var node = cluster.join(first, "n2");
      cluster.await("n2 has joined", node::isReady);
      ctl(node, "group spread 2 --copies 1");
      ctl(node, "apply --yes " + zones.resolve("z7.test.zone"));
      assertEquals(301, count(ctl(node, "apply --yes -o json " + zones), "\"committed\""));
      changeAll(node);
      assertEquals(
          1,
          count(
              ctl(first, "zone move --zones " + list(home) + " 0"),
              "31 zones in placement group 0"));
      assertEquals(
          1, count(run(node, "zone move --zones * 7").text(), "placement group 7 does not exist"));
      assertEquals(302, count(ctl(node, "zone move --zones * 2 -o json"), "\"done\""));

      Path exported = home.resolve("exported");
      ctl(node, "zone export --all " + exported);
      assertTrue(
          Files.readString(exported.resolve("z299.test.zone")).contains("mail.example.net."));
      var again = run(first, "apply " + exported);
      assertEquals(302, count(again.mustSucceed(), "no changes"));
      assertEquals(1, count(again.text(), "0 of 302 zones would change"));

      assertEquals(2, run(node, "zone delete --zones *").code());
      assertEquals(
          31, count(ctl(node, "zone delete --yes --zones " + list(home)), "deleted, committed"));
      changeWithLimitedPermissions(node, home);
      var witness = cluster.join(first, "w", "--role", "witness");
      cluster.await("the witness has joined", witness::isReady);
      assertEquals(
          1,
          count(
              run(witness, "zone delete --yes --zones z20?.test").text(),
              "0 zones done, 10 not completed"));
      runTheExample(node, home);
    }
  }

  private static void changeAll(TestNode node) throws Exception {
    var set = "record set --zones * @ MX 10 mail.example.net";
    assertEquals(
        2, run(node, set + " --yes").code(), "a target without a trailing dot must be rejected");
    var mistyped = run(node, "record set --zones * @ MX mail.example.net. --yes");
    assertEquals(3, mistyped.code());
    assertEquals(1, count(mistyped.text(), "expected preference"), mistyped.toString());
    assertEquals(1, count(run(node, "record set *.test @ TXT x").text(), "put --zones before"));
    assertEquals(302, count(ctl(node, set + ". --dry-run"), "mail.example.net."));
    assertEquals(302, count(ctl(node, set + ". --yes --wait live"), "serial 2 committed"));
    assertEquals(302, count(ctl(node, set + ". --yes"), "no changes were needed"));
    ctl(node, "record set z3.test ftp CNAME www");
    var partly = run(node, "record add ftp A 192.0.2.3 --zones=Z?.test --yes");
    assertEquals(3, partly.code());
    assertEquals(1, count(partly.text(), "9 zones done, 1 not completed"), partly.toString());
  }

  private static void changeWithLimitedPermissions(TestNode node, Path home) throws Exception {
    Path identity = home.resolve("kim.pem");
    ctl(node, "admin create kim --level editor --zone z100.test --out " + identity);
    var asKim = " --server " + node.control() + " --identity " + identity;
    for (var command :
        List.of("zone move --zones z10?.test 0", "zone delete --yes --zones z10?.test")) {
      var ran = Swarmctl.run(List.of((command + asKim).split(" ", -1)));
      assertEquals(1, count(ran.text(), ", 9 not completed"), ran.toString());
    }
    var apply = "apply --yes " + home.resolve("zones") + asKim;
    assertEquals(3, Swarmctl.run(List.of(apply.split(" ", -1))).code());
  }

  /// Writes a zone list in Windows format: UTF-16 with a byte order mark and CRLF line ends.
  private static Path list(Path home) throws IOException {
    var names =
        IntStream.range(0, 30)
            .mapToObj(" Z%d.Test\t# a customer\r\n"::formatted)
            .collect(Collectors.joining());
    return Files.writeString(
        home.resolve("list"),
        "\uFEFF" + names + "\r\nlarge.test.\r\nz1.test",
        StandardCharsets.UTF_16LE);
  }

  private static void runTheExample(TestNode node, Path home) throws Exception {
    new Program("grpc_python_plugin", "protobuf-compiler-grpc").assumeInstalled();
    var blocks = Files.readString(Path.of("../docs/grpc.md")).split("```\\w*", -1);
    Files.writeString(home.resolve("create.py"), blocks[3]);
    var shell =
        new ProcessBuilder("sh", "-ec", blocks[1])
            .directory(home.toFile())
            .redirectErrorStream(true);
    shell.environment().put("PROTO", Path.of("../proto/src/main/proto").toRealPath().toString());
    shell.environment().put("SWARMCTL_SOCKET", node.data().resolve("admin.sock").toString());
    assertEquals(
        "one.example committed\ntwo.example committed\n",
        new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8));
  }

  private static Result run(TestNode node, String words) throws Exception {
    return node.ctl(words.split(" ", -1));
  }

  private static String ctl(TestNode node, String words) throws Exception {
    return run(node, words).mustSucceed();
  }

  private static int count(String text, String part) {
    return text.split(Pattern.quote(part), -1).length - 1;
  }
}
