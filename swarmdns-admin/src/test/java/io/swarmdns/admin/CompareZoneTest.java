package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.CompareZoneRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares zones with a BIND server that allows transfers only with a TSIG key.
@Tag("slow")
class CompareZoneTest {
  private static final String ZONE = "z.example.";
  private static final String TEXT =
      """
      $ORIGIN z.example.
      $TTL 300
      @ SOA ns hostmaster 7 7200 3600 1209600 300
      @ NS ns
      ns A 192.0.2.1
      www A 192.0.2.2
      www AAAA 2001:db8::2
      alias CNAME www
      *.deep.any MX 10 Mail.Example.NET.
      child NS ns.child
      ns.child A 192.0.2.3
      extra A 192.0.2.4
      @ A 192.0.2.5
      @ CAA 0 issue "ca.example"
      _dmarc TXT "v=DMARC1; p=reject"
      * A 192.0.2.6
      long TXT "%1$s" "%1$s" "%1$s"
      """
          .formatted("x".repeat(250));

  /// Has the same serial as [#TEXT].
  private static final String CHANGED =
      TEXT.replace("extra A 192.0.2.4\n", "")
          .replace("www AAAA 2001:db8::2\n", "")
          .replace("ns A", "ns 60 A")
          .replace("child NS ns.child", "child NS ns\nchild NS ns.child");

  private static RunningServer bind;
  private TestNode node;
  private PlanSummary summary = PlanSummary.getDefaultInstance();

  @BeforeAll
  static void startBind(@TempDir Path directory) throws Exception {
    PrimaryServer.BIND.program().assumeInstalled();
    var file = new TestZoneFile(ZONE, Files.writeString(directory.resolve("z.zone"), TEXT));
    bind = RunningServer.start(PrimaryServer.BIND, directory, FreePort.choose(), List.of(file));
  }

  @AfterAll
  static void stopBind() {
    if (bind != null) {
      bind.close();
    }
  }

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = SecondaryTestNodes.start(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static CompareZoneRequest.Builder request() {
    return CompareZoneRequest.newBuilder()
        .setOrigin(ZONE)
        .setAddress("127.0.0.1:" + bind.address().getPort());
  }

  private List<String> compare(CompareZoneRequest.Builder request) {
    var lines = new ArrayList<String>();
    node.admin()
        .compareZone(request.build())
        .forEachRemaining(piece -> {
          summary = piece.hasSummary() ? piece.getSummary() : summary;
          piece.getLines().lines().forEach(line -> lines.add(line.replaceAll("\\s+", " ")));
        });
    return lines;
  }

  private void load(String text) throws Exception {
    assertCommitted(node.importText(node.header(ZONE), text).getLast());
  }

  private void follow(String key) {
    var follow =
        FollowPrimariesRequest.newBuilder()
            .setOrigin(ZONE)
            .addAddresses(request().getAddress())
            .setKey(key)
            .setMustBeNew(true);
    var _ = SecondaryTestNodes.awaitRefresh(node, node.admin().followPrimaries(follow.build()));
  }

  private void becomeEditor() throws Exception {
    var enrolment = ClusterCa.newEnrolment();
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.ADMIN, "alice"))
            .setAdmin(
                AdminPolicy.newBuilder()
                    .setLevel(AdminPolicy.Level.EDITOR)
                    .setEnrolment(ByteString.copyFrom(HexFormat.of().parseHex(enrolment))))
            .build());
    node.caller = node.admin("alice", enrolment);
  }

  @Test
  void anAxfrFindsAllDifferencesUnderTheSameSerial() throws Exception {
    load(CHANGED);
    assertEquals(
        List.of(
            "+child.z.example. 300 IN NS ns.z.example.",
            "-extra.z.example. 300 IN A 192.0.2.4",
            "-ns.z.example. 300 IN A 192.0.2.1",
            "+ns.z.example. 60 IN A 192.0.2.1",
            "-www.z.example. 300 IN AAAA 2001:db8::2"),
        compare(request().setKey(PrimaryServer.KEY)));
    assertEquals(summary.getFromSerial(), summary.getToSerial());
    assertEquals("", summary.getWarning());
  }

  @Test
  void queriesReplaceARefusedAxfrUnlessTheRequestForbidsThem() throws Exception {
    load(CHANGED);
    assertEquals(
        List.of(
            "+child.z.example. 300 IN NS ns.z.example.",
            "-ns.z.example. 300 IN A 192.0.2.1",
            "+ns.z.example. 60 IN A 192.0.2.1",
            "-www.z.example. 300 IN AAAA 2001:db8::2"),
        compare(request()));
    assertTrue(summary.getWarning().contains("REFUSED"), summary::toString);
    assertFails(
        Status.Code.FAILED_PRECONDITION, "REFUSED", () -> compare(request().setAxfrOnly(true)));
  }

  @Test
  void queriesFindALostApexAddressAndTheCommonNames() throws Exception {
    load(TEXT.replaceAll("(?m)^(@ A|@ CAA|_dmarc|\\* A|www|alias) .*\n", ""));
    assertEquals(
        Set.of(
            "-z.example. 300 IN A 192.0.2.5",
            "-z.example. 300 IN CAA 0 issue \"ca.example\"",
            "-*.z.example. 300 IN A 192.0.2.6",
            "-_dmarc.z.example. 300 IN TXT \"v=DMARC1; p=reject\"",
            "-www.z.example. 300 IN A 192.0.2.2",
            "-www.z.example. 300 IN AAAA 2001:db8::2"),
        Set.copyOf(compare(request())));
    assertTrue(summary.getWarning().contains("REFUSED"), summary::toString);
  }

  @Test
  void neitherTheSerialNorTheCaseOfNamesIsADifference() throws Exception {
    load(TEXT.replace("hostmaster 7", "hostmaster 9").replace("Mail.Example", "mail.example"));
    assertEquals(List.of(), compare(request()));
    assertEquals(List.of(), compare(request().setKey(PrimaryServer.KEY)));
    assertEquals(List.of(7, 9), List.of(summary.getFromSerial(), summary.getToSerial()));
  }

  @Test
  void anEditorComparesWithThePrimaryServerAndTheZonesKey() throws Exception {
    follow(PrimaryServer.KEY);
    becomeEditor();
    assertEquals(List.of(), compare(request().setAxfrOnly(true)));
    assertFails(
        Status.Code.PERMISSION_DENIED, "owner", () -> compare(request().setKey(PrimaryServer.KEY)));
  }

  @Test
  void anEditorCannotChooseAnotherServer() throws Exception {
    load(TEXT);
    becomeEditor();
    assertFails(Status.Code.PERMISSION_DENIED, "owner", () -> compare(request()));
  }

  @Test
  void aZoneThatNeverArrivedCannotBeCompared() {
    follow("");
    assertFails(
        Status.Code.FAILED_PRECONDITION, "never been transferred", () -> compare(request()));
  }
}
