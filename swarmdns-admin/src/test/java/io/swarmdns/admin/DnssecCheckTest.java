package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.swarmdns.proto.CheckSigningRequest;
import io.swarmdns.proto.EndSigningRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.RollKeysRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SigningCheck;
import io.swarmdns.proto.SigningCheck.ChainOfTrust;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `swarmctl dnssec check` on zones that BIND has signed, and the checks against a parent
/// zone in the same cluster.
@Tag("slow")
class DnssecCheckTest {
  private static final Program KEYGEN = new Program("dnssec-keygen", "bind9-utils");
  private static final Program SIGNZONE = new Program("dnssec-signzone", "bind9-utils");
  private static final String PARENT = "test.";
  private static final String ZONE = "child.test.";
  private static final String OTHER_DS = "4711 13 2 " + "ab".repeat(32);
  private static final String TEXT =
      AdminRequests.ZONE
          + """
          www 300 A 192.0.2.80
          *.wild 300 MX 10 Mail.Example.
          insecure.empty 300 NS ns.insecure.empty
          ns.insecure.empty 300 A 192.0.2.53
          secure.other 300 NS ns.example.
          secure.other 300 DS %s
          """
              .formatted(OTHER_DS);

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void run(Program program, String arguments) throws Exception {
    program.assumeInstalled();
    program.run(directory, List.of(arguments.split(" ", -1))).mustSucceed();
  }

  /// Returns the records of the zone, one per line, signed with two algorithms.
  private List<String> signed(String options) throws Exception {
    Files.writeString(directory.resolve("plain"), TEXT);
    run(KEYGEN, "-q -a 13 -f KSK " + ZONE);
    run(KEYGEN, "-q -a 15 -f KSK " + ZONE);
    run(SIGNZONE, "-S -z -O full -f signed " + options + "-o " + ZONE + " plain");
    return Files.readAllLines(directory.resolve("signed")).stream()
        .map(line -> line.replaceAll("\\s+", " "))
        .toList();
  }

  private SigningCheck check(Stream<String> lines, String... ds) throws Exception {
    edit(node, AdminRequests.remove(ZONE));
    var text = lines.collect(Collectors.joining("\n", "", "\n"));
    assertCommitted(node.importText(node.header(ZONE), text).getLast());
    return check(ds);
  }

  private SigningCheck check(String... ds) {
    return node.admin()
        .checkSigning(
            CheckSigningRequest.newBuilder().setOrigin(ZONE).addAllDs(List.of(ds)).build());
  }

  private static Stream<String> without(List<String> lines, String pattern) {
    assertTrue(lines.stream().anyMatch(line -> line.matches(pattern)), pattern);
    return lines.stream().filter(line -> !line.matches(pattern));
  }

  private static void assertMentions(String part, List<String> texts) {
    assertTrue(texts.stream().anyMatch(text -> text.contains(part)), texts.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-3 - ", "-3 aabb -H 3 -A "})
  void aValidZonePassesAndEachDefectIsNamed(String options) throws Exception {
    var lines = signed(options);
    var valid = check(lines.stream());
    assertEquals(List.of(), valid.getProblemsList());
    assertEquals(valid.getRrsets(), valid.getVerifiedRrsets());
    assertEquals(ChainOfTrust.UNKNOWN, valid.getChainOfTrust());
    assertMentions("DS records were not checked", valid.getWarningsList());

    assertEquals(
        List.of("www.child.test. A has no signature by a published key for algorithm 15"),
        check(without(lines, "www.* RRSIG A 15 .*")).getProblemsList());
    assertMentions(
        "www.child.test. A has a signature that does not verify",
        check(lines.stream().map(line -> line.replace("192.0.2.80", "192.0.2.81")))
            .getProblemsList());
    var type = options.isEmpty() ? "NSEC" : "NSEC3";
    var owner =
        lines.stream()
            .filter(line -> line.matches(".* IN NSEC3? .* MX RRSIG.*"))
            .findFirst()
            .orElseThrow()
            .split(" ", 2)[0];
    var broken =
        check(without(lines, Pattern.quote(owner) + " .* IN (RRSIG )?NSEC3? .*")).getProblemsList();
    assertMentions("*.wild.child.test. " + type + " is missing", broken);
    assertMentions("wrong next owner name", broken);
    assertMentions(
        "www.child.test. " + type + " does not list the types",
        check(Stream.concat(lines.stream(), Stream.of("www 300 TXT new"))).getProblemsList());
  }

  @Test
  void signaturesMustBeValidNow() throws Exception {
    check(signed("").stream());
    node.clockAheadMillis.addAndGet(Duration.ofDays(31).toMillis());
    assertMentions("has an expired signature", check().getProblemsList());
    node.clockAheadMillis.addAndGet(Duration.ofDays(-32).toMillis());
    assertMentions("not yet valid", check().getProblemsList());
  }

  @Test
  void theDsRecordsAreComparedByDigest() throws Exception {
    var lines = signed("");
    var dsSet = Files.readString(directory.resolve("dsset-" + ZONE));
    assertEquals(ChainOfTrust.SECURE, check(lines.stream(), dsSet).getChainOfTrust());
    var wrong = check(dsSet.replaceAll("(?m)[0-9A-F]{4}$", "0000"));
    assertEquals(ChainOfTrust.BOGUS, wrong.getChainOfTrust());
    assertMentions("match no key", wrong.getProblemsList());
    assertEquals(ChainOfTrust.INSECURE, check("4711 13 99 00").getChainOfTrust());
    assertFails(Status.Code.INVALID_ARGUMENT, "invalid DS record", () -> check("4711"));
    assertFails(Status.Code.INVALID_ARGUMENT, "--ds is empty", () -> check(""));
  }

  @Test
  void aRolloverThatCannotStartIsReported() throws Exception {
    assertCommitted(node.importText(node.header(ZONE), TEXT).getLast());
    var signed = node.admin().signZone(SignZoneRequest.newBuilder().setOrigin(ZONE).build());
    var request = RollKeysRequest.newBuilder().setOrigin(ZONE).setWhich(RollKeysRequest.Which.ZONE);
    var rolled = node.admin().rollKeys(request.build());
    assertEquals(signed.getKeysCount(), rolled.getKeysCount());
    assertMentions("no rollover was started", rolled.getWarningsList());
  }

  @Test
  void anImportRejectsAnEmptyDsOption() throws Exception {
    var pair = SigningAlgorithm.ED25519.generate();
    var publicKey =
        Base64.getEncoder()
            .encodeToString(SigningAlgorithm.ED25519.publicKeyData(pair.getPublic()));
    assertCommitted(
        node.importText(node.header(ZONE), TEXT + "@ 300 DNSKEY 257 3 15 " + publicKey + "\n")
            .getLast());
    var key =
        ZoneKeyPair.newBuilder().setPrivateKey(ByteString.copyFrom(pair.getPrivate().getEncoded()));
    var request =
        SignZoneRequest.newBuilder().setOrigin(ZONE).addKeys(key).addDelegation("").build();
    assertFails(
        Status.Code.INVALID_ARGUMENT, "--ds is empty", () -> node.admin().signZone(request));
  }

  private void setInParent(String type, String data) {
    var set = RRsetText.newBuilder().setOwner(ZONE).setType(type).addRecords(data);
    assertCommitted(
        edit(
            node,
            ZoneEdit.newBuilder()
                .setOrigin(PARENT)
                .setOperations(
                    Operations.newBuilder().addOperations(Operation.newBuilder().setSet(set)))));
  }

  private ZoneSigning sign(String zone, boolean ignoreDs) {
    return node.admin()
        .signZone(SignZoneRequest.newBuilder().setOrigin(zone).setIgnoreDs(ignoreDs).build());
  }

  private List<String> statusWarnings() {
    return node.admin().getStatus(StatusRequest.getDefaultInstance()).getWarningsList();
  }

  @Test
  void aChildThatItsSignedParentDoesNotDelegateIsReported() throws Exception {
    var warning = "the signed zone test. does not delegate child.test.";
    assertCommitted(edit(node, createZone(PARENT), createZone(ZONE)));
    assertFalse(statusWarnings().toString().contains(warning), "the parent is not signed yet");
    assertMentions(warning, sign(PARENT, false).getWarningsList());
    assertRaised("missing-delegation", node.service.problems());
    assertMentions(warning, statusWarnings());
    assertMentions(warning, check().getProblemsList());
    var created = edit(node, createZone("new.test."));
    assertTrue(
        created.getImporting().getWarning().contains("does not delegate new.test."),
        created.toString());
    assertMentions(
        warning,
        node.importWithProgress(node.header(ZONE), TEXT).stream()
            .map(each -> each.getImporting().getWarning())
            .toList());
    setInParent("NS", "ns.example.");
    assertFalse(statusWarnings().toString().contains(warning));
    assertEquals(List.of(), check().getProblemsList());
    assertEquals(ChainOfTrust.INSECURE, check().getChainOfTrust());
  }

  @Test
  void theParentInTheClusterOverridesTheOperator() {
    assertCommitted(edit(node, createZone(PARENT), createZone(ZONE)));
    setInParent("NS", "ns.example.");
    setInParent("DS", OTHER_DS);
    assertEquals(ChainOfTrust.BOGUS, check().getChainOfTrust());
    assertFails(Status.Code.FAILED_PRECONDITION, "--ignore-ds", () -> sign(ZONE, false));
    assertTrue(node.state.settings().signedZone(ZoneId.ofOrigin(ZONE)).isEmpty());

    sign(ZONE, true);
    var _ = node.admin().endSigning(EndSigningRequest.newBuilder().setOrigin(ZONE).build());
    var request = ZoneRequest.newBuilder().setOrigin(ZONE).build();
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "(key tags 4711) are still published",
        () -> node.admin().confirmDelegation(request));
  }
}
