package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.RRsetClient.Result;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.notify.NotifySet;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.KeysAtServer;
import io.swarmdns.proto.ParentSide.LaggingServer;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks which DNSKEY, CDS and DS records a zone's name servers serve. Queries only the cluster's
/// own nodes, the configured secondary servers and the configured servers of other signers. Blocks.
///
/// @param nodes supplies the DNS addresses of the live nodes, by node name
/// @param client the client for all queries
public record DnskeyCheck(
    Supplier<Settings> cluster, Supplier<Map<String, ServerAddress>> nodes, RRsetClient client) {
  private static final Logger LOG = LoggerFactory.getLogger(DnskeyCheck.class);

  /// The records that an up-to-date server must serve.
  ///
  /// @param serial the lowest acceptable serial of the zone
  private record Expected(DomainName zone, List<byte[]> keys, List<byte[]> cds, int serial) {}

  /// Queries the zone's name servers for its key records if a rollover is in progress or the zone
  /// is waiting for a DS change in the parent zone. Otherwise returns an empty list.
  ///
  /// @param zone a version on which the caller holds a lease
  /// @param history the zone's history, newest first
  public List<KeysAtServer> duringRollover(ZoneVersion zone, List<HistoryRecord> history)
      throws InterruptedException {
    var signed = cluster.get().signedZone(zone.id()).orElse(SignedZone.getDefaultInstance());
    if (!KeyRollover.isRolling(signed) && !KeyRollover.waitsForParent(signed)) {
      return List.of();
    }
    var all =
        new ArrayList<>(
            query(zone, history, KeyPropagation.stateStartTimes(signed).max().orElse(0)));
    for (var name : new LaggingServers(cluster.get(), zone.id()).recorded(signed)) {
      if (all.stream().noneMatch(each -> each.getServer().equals(name))) {
        all.add(
            KeysAtServer.newBuilder()
                .setServer(name)
                .setProblem("unreachable")
                .setLags(true)
                .build());
      }
    }
    return all;
  }

  /// Queries the other signers' name servers for the new ZSKs that wait for them, and returns the
  /// signing state with the keys marked that all those servers publish.
  public SignedZone checkOtherSigners(ZoneId id, SignedZone zone, InstantSource clock) {
    var keys = new ArrayList<>(MultiSignerKeys.awaited(zone));
    if (keys.isEmpty() || zone.getForeignServersCount() == 0) {
      return zone;
    }
    int ttl = 0;
    for (var address : zone.getForeignServersList()) {
      try {
        var served =
            client.query(
                ServerAddress.parse(address), Optional.empty(), id.origin(), RrType.DNSKEY);
        keys.removeIf(key -> !contains(served.records(), ZoneKeys.dnskeyRdata(key)));
        ttl = Math.max(ttl, served.ttlSeconds());
      } catch (TransferFailed e) {
        LOG.warn(
            "the key rollover of {} is delayed, because the DNSKEY query to the other operator's server {} failed: {}",
            id,
            address,
            e.reason());
        return zone;
      }
    }
    return MultiSignerKeys.markPublished(zone, keys, ttl, clock.millis());
  }

  /// Queries each live node that holds the zone, and each secondary server, for the zone's SOA,
  /// DNSKEY and CDS records.
  ///
  /// @param zone the local version, on which the caller holds a lease
  /// @param history the zone's history, newest first
  /// @param sinceMillis a server is reported as lagging if its serial is lower than the zone's
  ///   serial was at this time
  List<KeysAtServer> query(ZoneVersion zone, List<HistoryRecord> history, long sinceMillis)
      throws InterruptedException {
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    var wanted =
        new Expected(
            zone.origin(),
            records(apex, RrType.DNSKEY),
            records(apex, RrType.CDS),
            serialAt(zone.serial(), history, sinceMillis));
    var questions = new ArrayList<Callable<KeysAtServer>>();
    // A node would answer from the view that this node's address selects. Nodes are also judged by
    // their positions in the log, so they need not be queried.
    var live = zone.id().isInDefaultView() ? nodes.get() : Map.<String, ServerAddress>of();
    for (var name : new LaggingServers(cluster.get(), zone.id()).holders()) {
      var address = live.get(name);
      if (address != null) {
        questions.add(() -> query(name, address, Optional.empty(), wanted));
      }
    }
    for (var server : NotifySet.of(cluster.get()).of(zone.id())) {
      var key =
          server.options().keyFor(zone.id()).flatMap(name -> TsigSharedKey.of(cluster.get(), name));
      questions.add(() -> query(server.address().toString(), server.address(), key, wanted));
    }
    return concurrently(questions);
  }

  /// Returns the secondary servers of a parent zone that may serve another DS RRset for a child
  /// zone.
  List<LaggingServer> withOtherDs(ZoneId parent, DomainName child, Result wanted)
      throws InterruptedException {
    var questions = new ArrayList<Callable<Optional<LaggingServer>>>();
    for (var server : NotifySet.of(cluster.get()).of(parent)) {
      var key =
          server.options().keyFor(parent).flatMap(name -> TsigSharedKey.of(cluster.get(), name));
      questions.add(() -> withOtherDs(server.address(), key, parent.origin(), child, wanted));
    }
    return concurrently(questions).stream().flatMap(Optional::stream).toList();
  }

  /// As for a zone's own keys, an error proves that the server has no stale records, but silence
  /// does not.
  private Optional<LaggingServer> withOtherDs(
      ServerAddress server,
      Optional<TsigSharedKey> key,
      DomainName parent,
      DomainName child,
      Result wanted) {
    var lagging = LaggingServer.newBuilder().setServer(server.toString());
    try {
      if (client.query(server, key, parent, RrType.SOA).records().isEmpty()) {
        return Optional.empty();
      }
      var ds = client.query(server, key, child, RrType.DS);
      return isSame(ds.records(), wanted.records())
          ? Optional.empty()
          : Optional.of(lagging.setDs(ParentSides.message(ds.records(), ds.ttlSeconds())).build());
    } catch (TransferFailed e) {
      return e.isNoResponse() ? Optional.of(lagging.build()) : Optional.empty();
    }
  }

  private static <T> List<T> concurrently(List<Callable<T>> questions) throws InterruptedException {
    var all = new ArrayList<T>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var answer : threads.invokeAll(questions)) {
        all.add(answer.get());
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
    return all;
  }

  private static List<byte[]> records(NodeRRsets apex, int type) {
    return Optional.ofNullable(apex.ofType(type)).map(RRsetData::records).orElse(List.of());
  }

  /// Returns the zone's serial at the given time, or the oldest known serial if the history is too
  /// short.
  private static int serialAt(int now, List<HistoryRecord> history, long millis) {
    int serial = now;
    for (var step : history) {
      if (step.getTimeMillis() <= millis) {
        return step.getAfter().getSerial();
      }
      serial = step.hasBefore() ? step.getBefore().getSerial() : step.getAfter().getSerial();
    }
    return serial;
  }

  private KeysAtServer query(
      String name, ServerAddress server, Optional<TsigSharedKey> key, Expected wanted) {
    var result = KeysAtServer.newBuilder().setServer(name);
    var sender = nodes.get().containsKey(name) ? client.forNodes() : client;
    try {
      var soa = sender.query(server, key, wanted.zone(), RrType.SOA).records();
      if (soa.isEmpty()) {
        return result.setProblem("does not serve the zone").build();
      }
      var keys = sender.query(server, key, wanted.zone(), RrType.DNSKEY).records();
      var cds = sender.query(server, key, wanted.zone(), RrType.CDS).records();
      keys.forEach(each -> result.addKeys(KeyData.tag(each)));
      cds.forEach(each -> result.addForParent(KeyData.namedTag(each)));
      boolean isOld =
          SerialArithmetic.isAbove(
              wanted.serial(), Soa.serial(soa.getFirst(), soa.getFirst().length));
      result.setLags(isOld || !isSame(keys, wanted.keys()) || !isSame(cds, wanted.cds()));
    } catch (TransferFailed e) {
      // A server that returns an error serves no stale keys, so it does not count as lagging. A
      // secondary server that does not respond to this node counts as lagging, because it might
      // still serve stale keys to resolvers. Such a node is judged by its position in the log.
      result.setProblem(e.reason()).setLags(e.isNoResponse() && !nodes.get().containsKey(name));
    }
    return result.build();
  }

  static boolean isSame(List<byte[]> some, List<byte[]> others) {
    return some.size() == others.size() && some.stream().allMatch(one -> contains(others, one));
  }

  private static boolean contains(List<byte[]> records, byte[] wanted) {
    return records.stream().anyMatch(record -> Arrays.equals(record, wanted));
  }
}
