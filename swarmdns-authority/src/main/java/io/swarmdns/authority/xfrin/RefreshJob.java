package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.PrimaryServer;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.XotAuthentication;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.authority.xfrin.ZoneRefresh.Outcome;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks a zone's primaries as the swarm's settings name them, and says how the zone stands then.
/// Blocks.
///
/// @param counts how often each outcome has come
record RefreshJob(
    DnsClient client,
    PrimaryProxies proxies,
    PrimaryReachability reachability,
    ZoneLocks locks,
    Semaphore transfers,
    Map<RefreshResult, Long> counts) {
  private static final Logger LOG = LoggerFactory.getLogger(RefreshJob.class);

  /// Zones that are on their way at the same time.
  private static final int TRANSFERS_MAX = 32;

  RefreshJob(
      DnsClient client, PrimaryProxies proxies, PrimaryReachability reachability, ZoneLocks locks) {
    this(
        client,
        proxies,
        reachability,
        locks,
        new Semaphore(TRANSFERS_MAX),
        new ConcurrentHashMap<>());
  }

  /// @param before how the zone stood
  /// @param received run when the zone has come and no primary is needed any more
  PrimaryContact run(
      DomainName origin,
      PrimarySource source,
      PrimaryContact before,
      Settings cluster,
      TransferSubmitter submitter,
      Runnable received)
      throws InterruptedException {
    var inlineSigned = inlineSigned(origin, source, before, cluster, submitter);
    var outcome = refresh(origin, source, before, cluster, submitter, inlineSigned, received);
    log(origin, before, outcome);
    counts.merge(
        outcome instanceof Outcome.Current current ? current.result() : RefreshResult.FAILED,
        1L,
        Long::sum);
    return contact(source, before, inlineSigned.isPresent(), outcome);
  }

  private static boolean isForced(PrimarySource source, PrimaryContact before) {
    return before.getTaken() < source.getGiven();
  }

  /// Who was signed here keeps its serials, or secondaries would wait for the primary's to rise.
  private Optional<InlineSignedZone> inlineSigned(
      DomainName origin,
      PrimarySource source,
      PrimaryContact before,
      Settings cluster,
      TransferSubmitter submitter) {
    boolean isKept = before.hasSerial() && !isForced(source, before);
    return cluster.signedZone(origin).isPresent() || isKept
        ? Optional.of(new InlineSignedZone(primarySerial(before), submitter.group(), locks))
        : Optional.empty();
  }

  private Outcome refresh(
      DomainName origin,
      PrimarySource source,
      PrimaryContact before,
      Settings cluster,
      TransferSubmitter submitter,
      Optional<InlineSignedZone> inlineSigned,
      Runnable received)
      throws InterruptedException {
    var name = Optional.of(source.getKey()).filter(key -> !key.isEmpty()).map(DomainName::parse);
    var key = name.flatMap(known -> TsigSharedKey.of(cluster, known));
    if (name.isPresent() && key.isEmpty()) {
      return new Outcome.Failed("this cluster has no key " + name.get() + " (any more)");
    }
    var job =
        new ZoneRefresh.Job(
            origin,
            primaries(source, key),
            isForced(source, before),
            source.getZonemd(),
            submitter,
            inlineSigned,
            received);
    var transfer = new XfrClient(submitter.group().store().hasher(), client);
    return new ZoneRefresh(proxies, transfer, reachability, transfers).run(job);
  }

  private static OptionalInt primarySerial(PrimaryContact contact) {
    return contact.hasSerial() ? OptionalInt.of(contact.getSerial()) : OptionalInt.empty();
  }

  private static List<PrimaryServer> primaries(PrimarySource source, Optional<TsigSharedKey> key) {
    return source.getAddressesList().stream()
        .map(address ->
            new PrimaryServer(ServerAddress.parse(address), key, XotAuthentication.of(source)))
        .toList();
  }

  private PrimaryContact contact(
      PrimarySource source, PrimaryContact before, boolean hasOwnSerials, Outcome outcome) {
    var after = before.toBuilder().setAnswered(source.getAsked());
    long now = client.clock().millis();
    return switch (outcome) {
      case Outcome.Current(var by, int serial, var fetched, var warning) ->
          (hasOwnSerials ? after.setSerial(serial) : after.clearSerial())
              .setConfirmedMillis(now)
              .setPrimary(by.toString())
              .setTaken(source.getAsked())
              .setWarning(fetched == RefreshResult.UP_TO_DATE ? before.getWarning() : warning)
              .clearFailure()
              .clearFailedMillis()
              .build();
      case Outcome.Failed(var reason) ->
          after
              .setFailure(reason)
              .setFailedMillis(before.getFailure().isEmpty() ? now : before.getFailedMillis())
              .build();
    };
  }

  private static void log(DomainName origin, PrimaryContact before, Outcome outcome) {
    switch (outcome) {
      case Outcome.Current(var by, int serial, var fetched, var warning) -> {
        if (fetched != RefreshResult.UP_TO_DATE || !before.getFailure().isEmpty()) {
          LOG.info(
              "{} is what its primary {} has, serial {}{}{}",
              origin,
              by,
              Integer.toUnsignedString(serial),
              switch (fetched) {
                case IXFR -> ", by IXFR";
                case AXFR -> ", by AXFR";
                case UP_TO_DATE, FAILED -> "";
              },
              warning.isEmpty() ? "" : ": " + warning);
        }
      }
      case Outcome.Failed(var reason) -> {
        if (!reason.equals(before.getFailure())) {
          LOG.warn("{} cannot be had from its primaries: {}", origin, reason);
        }
      }
    }
  }
}
