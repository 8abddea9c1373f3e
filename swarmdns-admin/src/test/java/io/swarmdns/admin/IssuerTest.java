package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.ReplaceIssuerRequest;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ShowIssuerRequest;
import io.swarmdns.proto.StatusRequest;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests showing and replacing the cluster's issuing certificate.
class IssuerTest {
  private final ClusterCa.Founding founding = ClusterCa.found(InstantSource.system());
  private final ClusterCa next =
      ClusterCa.withNewIssuer(
          founding.rootKey(), founding.authority().root(), InstantSource.system());
  private TestNode node;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory, founding.authority());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static ReplaceIssuerRequest.Builder request(ClusterCa authority)
      throws CertificateEncodingException {
    var issuing = authority.issuing();
    return ReplaceIssuerRequest.newBuilder()
        .setCertificate(ByteString.copyFrom(issuing.certificate().getEncoded()))
        .setIssuerKey(ByteString.copyFrom(issuing.key().getEncoded()));
  }

  private void assertRejected(String reason, ReplaceIssuerRequest.Builder request) {
    var failure =
        assertThrows(
            StatusRuntimeException.class, () -> node.admin().replaceIssuer(request.build()));
    assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure.toString());
  }

  private void registerNodeKey() throws Exception {
    var enrolled = node.state.settings().get(Kind.NODE, "n1").orElseThrow();
    var withKey = enrolled.getNode().toBuilder().setKey(ByteString.copyFromUtf8("its hash"));
    node.set(enrolled.toBuilder().setNode(withKey).build());
  }

  @Test
  void anUnsafeOrInvalidReplacementIsRejected() throws Exception {
    assertRejected("would lock out node n1", request(next));
    node.hasIssuerKey = false;
    assertRejected("send the request to a primary node", request(next));
    node.hasIssuerKey = true;
    var foreign = ClusterCa.found(InstantSource.system()).authority();
    assertRejected("is not signed by this cluster's root key", request(foreign).setForce(true));
    assertRejected("a different subject name", request(founding.authority()).setForce(true));
    assertRejected(
        "invalid issuing certificate or key", request(next).clearIssuerKey().setForce(true));
    var tomorrow = InstantSource.offset(InstantSource.system(), Duration.ofDays(1));
    assertRejected(
        "check the clocks",
        request(ClusterCa.withNewIssuer(founding.rootKey(), next.root(), tomorrow)).setForce(true));
    assertTrue(node.state.settings().issuer().isEmpty());
  }

  @Test
  void theNewIssuerIsInstalledAndShown() throws Exception {
    registerNodeKey();
    var shown = node.admin().replaceIssuer(request(next).build());
    assertEquals(next.issuer().getSubjectX500Principal().getName(), shown.getName());
    assertEquals(
        List.of("n1"),
        List.copyOf(shown.getFormerAtList()),
        "n1 has not renewed its certificate yet");
    assertEquals(shown, node.admin().showIssuer(ShowIssuerRequest.getDefaultInstance()));
    assertEquals(next.issuing().key(), node.pendingIssuerKey.get());
  }

  @Test
  void statusWarnsAYearBeforeTheIssuerExpires() {
    assertTrue(warnings().stream().noneMatch(each -> each.contains("issuing certificate")));
    node.clockAheadMillis.set(ClusterCa.ISSUER_VALIDITY.minus(Duration.ofDays(364)).toMillis());
    assertTrue(warnings().stream().anyMatch(each -> each.contains("swarmctl issuer replace")));
  }

  @Test
  void statusWarnsTwoYearsBeforeTheRootExpires() {
    node.clockAheadMillis.set(ClusterCa.ROOT_VALIDITY.minusDays(731).toMillis());
    assertTrue(warnings().stream().noneMatch(each -> each.contains("root certificate")));
    node.clockAheadMillis.addAndGet(Duration.ofDays(2).toMillis());
    assertTrue(warnings().stream().anyMatch(each -> each.contains("root certificate")));
  }

  private List<String> warnings() {
    return node.admin().getStatus(StatusRequest.getDefaultInstance()).getWarningsList();
  }
}
