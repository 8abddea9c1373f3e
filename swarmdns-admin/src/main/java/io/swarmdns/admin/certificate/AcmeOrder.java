package io.swarmdns.admin.certificate;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.pki.TrustStore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Dns01Challenge;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/// Starts or continues an order at the CA (RFC 8555 §7.4), and saves the certificate. Blocks.
record AcmeOrder(
    OrderProgress progress, CertificateKeys keys, ChallengeRecords records, NodeClock clock) {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration POLL = Duration.ofSeconds(1);

  /// Stops a loop of orders if the clocks differ.
  private static final Duration RENEWAL_IF_OVERDUE = Duration.ofHours(12);

  /// Reports an order that cannot succeed any longer.
  static final class InvalidOrderException extends AcmeException {
    private static final long serialVersionUID = 1L;

    InvalidOrderException(String message) {
      super(message);
    }
  }

  void run() throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
    var request = progress.state().getRequest();
    records.check(request);
    var http =
        HttpClient.newBuilder()
            .connectTimeout(CONNECT_TIMEOUT)
            .followRedirects(HttpClient.Redirect.NORMAL)
            .sslContext(TrustStore.ofPem(request.getCaPem()).context())
            .build();
    try {
      var order =
          order(
              logIn(
                  new Session(URI.create(request.getDirectory()), new GenericAcmeProvider()) {
                    @Override
                    public HttpClient getHttpClient() {
                      return http;
                    }
                  }));
      if (order.getStatus() == Status.PENDING) {
        answerChallenges(order);
        waitWhile(order, Status.PENDING);
      }
      if (order.getStatus() == Status.READY) {
        order.execute(keys.open(progress.state().getOrderKey()));
      }
      waitWhile(order, Status.PROCESSING);
      if (order.getStatus() != Status.VALID) {
        throw new InvalidOrderException("the CA has rejected the order: " + problem(order));
      }
      order.getCertificate().download();
      store(order.getCertificate().getCertificateChain());
    } catch (AcmeLazyLoadingException e) {
      throw e.getCause() instanceof AcmeException cause
          ? cause
          : new AcmeException(ExceptionText.of(e), e);
    } finally {
      http.shutdownNow();
    }
  }

  private Login logIn(Session session)
      throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
    if (!progress.state().hasAccountKey()) {
      var generated = keys.generate();
      progress.save(next -> next.setAccountKey(generated));
    }
    var state = progress.state();
    var pair = keys.open(state.getAccountKey());
    if (!state.getAccountUrl().isEmpty()) {
      return session.login(URI.create(state.getAccountUrl()).toURL(), pair);
    }
    var request = state.getRequest();
    var account = new AccountBuilder().agreeToTermsOfService().useKeyPair(pair);
    if (!request.getEmail().isEmpty()) {
      account.addEmail(request.getEmail());
    }
    if (!request.getEabKeyId().isEmpty()) {
      // Some CAs accept no other algorithm, whatever the length of their key.
      account
          .withKeyIdentifier(request.getEabKeyId(), keys.openBinding(state.getSealedEabKey()))
          .withMacAlgorithm("HS256");
    }
    var login = account.createLogin(session);
    if (!request.getEmail().isEmpty()
        && !login.getAccount().getContacts().contains(URI.create("mailto:" + request.getEmail()))) {
      // RFC 8555 §7.3.1: the CA ignores the contact if the account exists.
      var edit = login.getAccount().modify();
      edit.getContacts().clear();
      edit.addEmail(request.getEmail()).commit();
    }
    progress.save(next -> next.setAccountUrl(login.getAccountLocation().toString()));
    return login;
  }

  private Order order(Login login)
      throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
    if (!progress.state().getOrderUrl().isEmpty()) {
      return login.bindOrder(URI.create(progress.state().getOrderUrl()).toURL());
    }
    var key = keys.generate();
    var order = login.newOrder().domains(progress.state().getRequest().getNamesList()).create();
    progress.save(next -> next.setOrderUrl(order.getLocation().toString()).setOrderKey(key));
    return order;
  }

  private void answerChallenges(Order order)
      throws AcmeException, IOException, InterruptedException {
    var open = new ArrayList<Dns01Challenge>();
    var wanted = new ArrayList<ManagedCertificate.Challenge>();
    for (var authorization : order.getAuthorizations()) {
      if (authorization.getStatus() == Status.PENDING) {
        var host = authorization.getIdentifier().getDomain();
        if (Collections.disjoint(
            progress.state().getRequest().getNamesList(), List.of(host, "*." + host))) {
          throw new InvalidOrderException(
              "the CA asks for a challenge for " + host + ", which was not requested");
        }
        var challenge =
            authorization
                .findChallenge(Dns01Challenge.class)
                .orElseThrow(() ->
                    new InvalidOrderException("the CA offers no DNS-01 challenge for " + host));
        open.add(challenge);
        wanted.add(records.locate(host).setDigest(challenge.getDigest()).build());
      }
    }
    progress.save(next ->
        next.addAllChallenges(
            wanted.stream().filter(each -> !next.getChallengesList().contains(each)).toList()));
    awaitSecondaries(records.publish(wanted));
    for (var challenge : open) {
      if (challenge.getStatus() == Status.PENDING) {
        challenge.trigger();
      }
    }
  }

  private void awaitSecondaries(Map<String, Integer> serials)
      throws IOException, InterruptedException {
    var deadline = clock.monotonic().instant().plus(STEP_TIMEOUT);
    for (var lagging = records.laggingServers(serials);
        !lagging.isEmpty();
        lagging = records.laggingServers(serials)) {
      if (clock.monotonic().instant().isAfter(deadline)) {
        throw new IOException(
            "these secondary servers have not transferred the challenge: "
                + String.join(", ", lagging));
      }
      progress.sleep(POLL);
    }
  }

  private void waitWhile(Order order, Status status)
      throws AcmeException, IOException, InterruptedException {
    var waited = Duration.ZERO;
    for (var retry = order.fetch(); order.getStatus() == status; retry = order.fetch()) {
      var pause =
          Collections.max(
              List.of(
                  POLL.plus(waited.dividedBy(2)), retry.map(clock.instant()::until).orElse(POLL)));
      waited = waited.plus(pause);
      if (waited.compareTo(STEP_TIMEOUT) > 0) {
        throw new IOException("the CA is still working on the order");
      }
      progress.sleep(pause);
    }
  }

  private static String problem(Order order) throws AcmeException {
    for (var authorization : order.getAuthorizations()) {
      var _ = authorization.fetch();
      var error =
          authorization.findChallenge(Dns01Challenge.class).flatMap(Dns01Challenge::getError);
      if (error.isPresent()) {
        return "%s: %s (check the delegation with swarmctl zone check --external)"
            .formatted(authorization.getIdentifier().getDomain(), error.get());
      }
    }
    return order.getError().map(Object::toString).orElse("its status is " + order.getStatus());
  }

  private void store(List<X509Certificate> chain)
      throws AcmeException, GeneralSecurityException, InterruptedException {
    var state = progress.state();
    var leaf = chain.getFirst();
    if (!ByteString.copyFrom(leaf.getPublicKey().getEncoded())
        .equals(state.getOrderKey().getPublicKey())) {
      throw new InvalidOrderException("the CA has returned a certificate for another key");
    }
    long endMillis = leaf.getNotAfter().toInstant().toEpochMilli();
    var issued =
        ManagedCertificate.Issued.newBuilder()
            .setKey(state.getOrderKey())
            .addAllNames(state.getRequest().getNamesList())
            .setExpiresMillis(endMillis);
    for (var certificate : chain) {
      issued.addChain(ByteString.copyFrom(certificate.getEncoded()));
    }
    // The last third of the validity is left for retries.
    long leftMillis = endMillis - clock.millis();
    long dueMillis =
        clock.millis() + (leftMillis > 0 ? leftMillis * 2 / 3 : RENEWAL_IF_OVERDUE.toMillis());
    progress.save(next ->
        next.setIssued(issued)
            .clearOrderUrl()
            .clearOrderKey()
            .clearFailure()
            .clearFailures()
            .setDueMillis(dueMillis));
  }
}
