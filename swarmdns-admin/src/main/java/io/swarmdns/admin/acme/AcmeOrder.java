package io.swarmdns.admin.acme;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.NodeClock;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;

/// Starts or continues an order at the CA (RFC 8555 §7.4), and saves the certificate. Blocks.
record AcmeOrder(
    AcmeSession ca,
    OrderProgress progress,
    CertificateKeys keys,
    OrderChallenges challenges,
    NodeClock clock) {
  /// A validation usually ends within this time, so the challenges are not fetched earlier.
  private static final Duration VALIDATION_USUAL = Duration.ofSeconds(5);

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
    try {
      var order = order(logIn(ca.session()));
      if (order.getStatus() == Status.PENDING) {
        challenges.answer(order);
        waitWhile(order, Status.PENDING);
      }
      if (order.getStatus() == Status.READY) {
        order.execute(keys.open(progress.state().getOrderKey()));
      }
      waitWhile(order, Status.PROCESSING);
      if (order.getStatus() != Status.VALID) {
        challenges.checkErrors(order);
        throw new InvalidOrderException(
            "the CA has rejected the order: "
                + order
                    .getError()
                    .map(Object::toString)
                    .orElse("its status is " + order.getStatus()));
      }
      order.getCertificate().download();
      store(order.getCertificate().getCertificateChain());
    } catch (AcmeLazyLoadingException e) {
      throw e.getCause() instanceof AcmeException cause
          ? cause
          : new AcmeException(ExceptionText.of(e), e);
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
    progress.save(next -> next.setAccountUrl(login.getAccount().getLocation().toString()));
    return login;
  }

  private Order order(Login login)
      throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
    if (!progress.state().getOrderUrl().isEmpty()) {
      return login.bindOrder(URI.create(progress.state().getOrderUrl()).toURL());
    }
    var key = keys.generate();
    var order = create(login);
    progress.save(next -> next.setOrderUrl(order.getLocation().toString()).setOrderKey(key));
    return order;
  }

  /// Names the replaced certificate, which exempts the order from some rate limits (RFC 9773 §5).
  private Order create(Login login) throws AcmeException, GeneralSecurityException {
    var names = progress.state().getRequest().getNamesList();
    var issued = progress.state().getIssued();
    if (!Collections.disjoint(names, issued.getNamesList()) && ca.hasRenewalInfo()) {
      try {
        return login.newOrder().domains(names).replaces(CertificateSetting.leaf(issued)).create();
      } catch (AcmeServerException | AcmeProtocolException e) {
        // Another CA or account may have issued the certificate, or an abandoned order may have
        // named it.
        if (e instanceof AcmeRateLimitedException || ca.lastResponse().retryAfter().isPositive()) {
          throw e;
        }
      }
    }
    return login.newOrder().domains(names).create();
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
      var error =
          status == Status.PENDING && waited.compareTo(VALIDATION_USUAL) > 0
              ? challenges.checkErrors(order)
              : "";
      if (waited.compareTo(STEP_TIMEOUT) > 0) {
        throw new IOException(error.isEmpty() ? "the CA is still working on the order" : error);
      }
      if (!error.isEmpty() && !error.equals(progress.state().getFailure())) {
        progress.save(next -> next.setFailure(error));
      }
      progress.sleep(pause);
    }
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
            .clearRefusals()
            .setDueMillis(dueMillis));
  }
}
