package io.swarmdns.peer.enrolment;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.identity.ChainTrustManager;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.EnrolmentGrpc;
import io.swarmdns.proto.ProbeReply;
import io.swarmdns.proto.ProbeRequest;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// Requests the [PeerState] of bootstrap peers. Blocks. Thread-safe.
public record BootstrapProbe(BootstrapSecret secret) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int REPLY_MAX_BYTES = 64 * 1024;

  /// Probes the peers concurrently.
  public Map<BootstrapPeer, PeerState> probeAll(List<BootstrapPeer> peers)
      throws InterruptedException {
    var states = new ConcurrentHashMap<BootstrapPeer, PeerState>();
    var probes = new ArrayList<Callable<Object>>();
    for (var peer : peers) {
      probes.add(
          Executors.callable(() -> {
            states.put(peer, probe(peer.address()));
          }));
    }
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var _ = threads.invokeAll(probes);
    }
    return states;
  }

  PeerState probe(HostPort control) {
    var server = new AnyServer();
    try {
      var proof = secret.clientProof();
      var channel = PinnedRootTrust.connect(server, control, REPLY_MAX_BYTES);
      try {
        var reply =
            EnrolmentGrpc.newBlockingStub(channel)
                .withCallCredentials(proof)
                .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .probe(ProbeRequest.getDefaultInstance());
        return proof.accepts(reply.getProof())
            ? stateOf(reply)
            : server.unverified("it did not prove that it has the bootstrap secret");
      } finally {
        channel.shutdownNow();
      }
    } catch (StatusRuntimeException e) {
      return server.unverified(describe(e));
    } catch (IOException e) {
      return new PeerState.Unreachable("the probe failed: " + ExceptionText.of(e));
    }
  }

  private static String describe(StatusRuntimeException e) {
    var code = e.getStatus().getCode();
    if (code == Status.Code.UNIMPLEMENTED) {
      return "its version does not support bootstrap; upgrade it, or use swarmdnsd join";
    }
    return code == Status.Code.DEADLINE_EXCEEDED
        ? "no response within " + TIMEOUT.toSeconds() + " s"
        : EnrolmentClient.describe(e).replaceAll("\\p{Cntrl}", "?");
  }

  private static PeerState stateOf(ProbeReply reply) {
    var waiting = reply.getWaiting();
    return switch (reply.getStateCase()) {
      case ROOT_FINGERPRINT ->
          new PeerState.Member(HexFormat.of().formatHex(reply.getRootFingerprint().toByteArray()));
      case WAITING ->
          new PeerState.Waiting(
              waiting.getPeer(),
              waiting.getEnrolment(),
              List.copyOf(waiting.getFoundersList()),
              Optional.of(waiting.getObjection()).filter(text -> !text.isEmpty()));
      case STATE_NOT_SET ->
          new PeerState.UnverifiedMember("it reported a state that this version does not support");
    };
  }

  /// Accepts any server certificate, because the proof of the bootstrap secret authenticates the
  /// server. A cluster member presents a full chain, whereas a [BootstrapListener] presents a
  /// single certificate.
  private static final class AnyServer extends ChainTrustManager {
    private volatile boolean isMember;

    PeerState unverified(String reason) {
      return isMember ? new PeerState.UnverifiedMember(reason) : new PeerState.Unreachable(reason);
    }

    @Override
    protected void checkServer(List<X509Certificate> chain, String host) {
      isMember = chain.size() > 1;
    }

    @Override
    protected void checkClient(List<X509Certificate> chain) throws CertificateException {
      throw new CertificateException("this trust manager validates only server certificates");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
