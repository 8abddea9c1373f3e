package io.swarmdns.admin.acme;

import io.swarmdns.admin.acme.AcmeOrder.InvalidOrderException;
import io.swarmdns.admin.check.ChallengePropagation;
import io.swarmdns.admin.check.ClusterRecords;
import io.swarmdns.proto.ManagedCertificate;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Dns01Challenge;
import org.shredzone.acme4j.exception.AcmeException;

/// Answers the DNS-01 challenges of one order, and reads their errors. Blocks; not thread-safe.
final class OrderChallenges {
  private static final Duration PROPAGATION_MAX = Duration.ofMinutes(5);
  private static final Duration POLL = Duration.ofSeconds(2);

  private final OrderProgress progress;
  private final ClusterRecords cluster;

  /// The possible causes of a failed validation.
  private final Set<String> obstacles = new LinkedHashSet<>();

  OrderChallenges(OrderProgress progress, ClusterRecords cluster) {
    this.progress = progress;
    this.cluster = cluster;
  }

  void answer(Order order) throws AcmeException, IOException, InterruptedException {
    var request = progress.state().getRequest();
    var open = new ArrayList<Dns01Challenge>();
    var wanted = new ArrayList<ManagedCertificate.Challenge>();
    for (var authorization : order.getAuthorizations()) {
      if (authorization.getStatus() == Status.PENDING) {
        var host = authorization.getIdentifier().getDomain();
        if (Collections.disjoint(request.getNamesList(), List.of(host, "*." + host))) {
          throw new InvalidOrderException(
              "the CA requires a challenge for " + host + ", which was not requested");
        }
        var challenge =
            authorization
                .findChallenge(Dns01Challenge.class)
                .orElseThrow(() ->
                    new InvalidOrderException("the CA offers no DNS-01 challenge for " + host));
        open.add(challenge);
        for (var location : new ChallengeLocator(cluster, request).locate(host, obstacles::add)) {
          wanted.add(location.toBuilder().setDigest(challenge.getDigest()).build());
        }
      }
    }
    progress.save(next ->
        next.addAllChallenges(
            wanted.stream().filter(each -> !next.getChallengesList().contains(each)).toList()));
    publish(wanted);
    for (var challenge : open) {
      if (challenge.getStatus() == Status.PENDING) {
        challenge.trigger();
      }
    }
  }

  /// The order continues after the deadline, because the CA may query another server.
  private void publish(List<ManagedCertificate.Challenge> wanted)
      throws IOException, InterruptedException {
    var clock = cluster.context().clock().monotonic();
    var deadline = clock.instant().plus(PROPAGATION_MAX);
    var records = new ChallengeRecords(cluster.context(), cluster.admin());
    while (!records.publish(wanted)) {
      if (clock.instant().isAfter(deadline)) {
        obstacles.add("not all nodes have confirmed the challenge");
        break;
      }
      progress.sleep(POLL);
    }
    var servers = new ChallengePropagation(cluster, wanted);
    for (var outdated = servers.outdated(); !outdated.isEmpty(); outdated = servers.outdated()) {
      if (clock.instant().isAfter(deadline)) {
        obstacles.add(
            "these name servers did not serve the challenge: " + String.join(", ", outdated));
        break;
      }
      progress.sleep(POLL);
    }
  }

  /// Returns the error of a validation that the CA is retrying (RFC 8555 §8.2), or an empty string.
  ///
  /// @throws InvalidOrderException if the CA does not retry; step-ca leaves such a challenge
  ///   pending
  String checkErrors(Order order) throws AcmeException {
    for (var authorization : order.getAuthorizations()) {
      var _ = authorization.fetch();
      var challenge = authorization.findChallenge(Dns01Challenge.class).orElse(null);
      if (challenge == null
          || challenge.getStatus() == Status.VALID
          || challenge.getError().isEmpty()) {
        continue;
      }
      var error =
          "the CA cannot validate %s: %.500s (%.500s)"
              .formatted(
                  authorization.getIdentifier().getDomain(),
                  challenge.getError().get(),
                  obstacles.isEmpty()
                      ? "check the delegation with swarmctl zone check --external"
                      : String.join("; ", obstacles));
      if (challenge.getStatus() != Status.PROCESSING || order.getStatus() != Status.PENDING) {
        throw new InvalidOrderException(error);
      }
      return error;
    }
    return "";
  }
}
