package io.swarmdns.ctl.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Status;
import io.swarmdns.ctl.outcome.ExitCode;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class ClusterClientTest {
  private static AdminCallFailure failure(String node, Exception cause) {
    var status = Status.UNAVAILABLE.withDescription(cause.getMessage()).withCause(cause);
    return AdminCallFailure.of(new Endpoint.UnixSocket(Path.of(node)), status.asException());
  }

  @Test
  void aRejectedIdentityIsReportedFirstAndOnce() {
    var alert = new SSLException("Received fatal alert: certificate_unknown");
    var failure =
        ClusterClient.unreachable(
            List.of(
                failure("n1", new SocketException("Broken pipe")),
                failure("n2", new ConnectException("Connection refused")),
                failure("n3", alert),
                failure("n4", alert)));
    assertEquals(
        List.of(
            "n3: the node rejected this identity (Received fatal alert: certificate_unknown); it may be revoked, expired or issued by another cluster",
            "  n2: connection refused; check that the node is running"),
        failure.lines());
    assertEquals(ExitCode.UNREACHABLE, failure.exitCode());
  }
}
