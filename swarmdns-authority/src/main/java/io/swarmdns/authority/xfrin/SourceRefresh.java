package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.PrimaryServer;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.XotAuthentication;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.state.Settings;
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
record SourceRefresh(
    DnsClient line,
    Detours ways,
    SilentPrimaries silent,
    ZoneLocks turns,
    Semaphore transfers,
    Map<Fetched, Long> counts) {
  private static final Logger LOG = LoggerFactory.getLogger(SourceRefresh.class);

  /// Zones that are on their way at the same time.
  private static final int TRANSFERS_MAX = 32;

  SourceRefresh(DnsClient line, Detours ways, SilentPrimaries silent, ZoneLocks turns) {
    this(line, ways, silent, turns, new Semaphore(TRANSFERS_MAX), new ConcurrentHashMap<>());
  }

  /// @param before how the zone stood
  /// @param received run when the zone has come and no primary is needed any more
  PrimaryContact run(
      DomainName origin,
      PrimarySource source,
      PrimaryContact before,
      Settings swarm,
      TransferSubmitter door,
      Runnable received)
      throws InterruptedException {
    var own = own(origin, source, before, swarm, door);
    var outcome = outcome(origin, source, before, swarm, door, own, received);
    log(origin, before, outcome);
    counts.merge(
        outcome instanceof Outcome.Current current ? current.fetched() : Fetched.FAILED,
        1L,
        Long::sum);
    return contact(source, before, own.isPresent(), outcome);
  }

  private static boolean isAnyVersionNew(PrimarySource source, PrimaryContact before) {
    return before.getTaken() < source.getGiven();
  }

  /// Who was signed here keeps its serials, or secondaries would wait for the primary's to rise.
  private Optional<OwnSerials> own(
      DomainName origin,
      PrimarySource source,
      PrimaryContact before,
      Settings swarm,
      TransferSubmitter door) {
    boolean isKept = before.hasSerial() && !isAnyVersionNew(source, before);
    return swarm.signedZone(origin).isPresent() || isKept
        ? Optional.of(new OwnSerials(taken(before), door.group(), turns))
        : Optional.empty();
  }

  private Outcome outcome(
      DomainName origin,
      PrimarySource source,
      PrimaryContact before,
      Settings swarm,
      TransferSubmitter door,
      Optional<OwnSerials> own,
      Runnable received)
      throws InterruptedException {
    var name = Optional.of(source.getKey()).filter(key -> !key.isEmpty()).map(DomainName::parse);
    var key = name.flatMap(known -> TsigSharedKey.of(swarm, known));
    if (name.isPresent() && key.isEmpty()) {
      return new Outcome.Failed("this cluster has no key " + name.get() + " (any more)");
    }
    var order =
        new ZoneRefresh.Order(
            origin,
            primaries(source, key),
            isAnyVersionNew(source, before),
            source.getZonemd(),
            door,
            own,
            received);
    var transfer = new Transfer(door.group().store().hasher(), line);
    return new ZoneRefresh(ways, transfer, silent, transfers).run(order);
  }

  private static OptionalInt taken(PrimaryContact contact) {
    return contact.hasSerial() ? OptionalInt.of(contact.getSerial()) : OptionalInt.empty();
  }

  private static List<PrimaryServer> primaries(PrimarySource source, Optional<TsigSharedKey> key) {
    return source.getAddressesList().stream()
        .map(address -> new PrimaryServer(ServerAddress.parse(address), key, XotAuthentication.of(source)))
        .toList();
  }

  private PrimaryContact contact(
      PrimarySource source, PrimaryContact before, boolean hasOwnSerials, Outcome outcome) {
    var after = before.toBuilder().setAnswered(source.getAsked());
    long now = line.clock().millis();
    return switch (outcome) {
      case Outcome.Current(var by, int serial, var fetched, var warning) ->
          (hasOwnSerials ? after.setSerial(serial) : after.clearSerial())
              .setConfirmedMillis(now)
              .setPrimary(by.toString())
              .setTaken(source.getAsked())
              .setWarning(fetched == Fetched.NOTHING_NEW ? before.getWarning() : warning)
              .clearFailure()
              .clearFailedMillis()
              .build();
      case Outcome.Failed(var why) ->
          after
              .setFailure(why)
              .setFailedMillis(before.getFailure().isEmpty() ? now : before.getFailedMillis())
              .build();
    };
  }

  private static void log(DomainName origin, PrimaryContact before, Outcome outcome) {
    switch (outcome) {
      case Outcome.Current(var by, int serial, var fetched, var warning) -> {
        if (fetched != Fetched.NOTHING_NEW || !before.getFailure().isEmpty()) {
          LOG.info(
              "{} is what its primary {} has, serial {}{}{}",
              origin,
              by,
              Integer.toUnsignedString(serial),
              switch (fetched) {
                case DIFFERENCES -> ", by IXFR";
                case WHOLE_ZONE -> ", by AXFR";
                case NOTHING_NEW, FAILED -> "";
              },
              warning.isEmpty() ? "" : ": " + warning);
        }
      }
      case Outcome.Failed(var why) -> {
        if (!why.equals(before.getFailure())) {
          LOG.warn("{} cannot be had from its primaries: {}", origin, why);
        }
      }
    }
  }
}
