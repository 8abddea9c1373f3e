package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.notify.NotifySet;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.KeysAtServer;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/// Which keys of a zone its name servers tell of, as far as the swarm's settings know them: nodes
/// of its own, and the secondaries that somebody has added. Asks no others. Blocks.
///
/// @param nodes where living nodes answer, by name
/// @param client to all of them
public record DnskeyCheck(
    Supplier<Settings> cluster, Supplier<Map<String, ServerAddress>> nodes, RRsetClient client) {

  /// What a server must have.
  ///
  /// @param serial of the zone, or a later one
  private record Expected(DomainName zone, List<byte[]> keys, List<byte[]> cds, int serial) {}

  /// What they have while keys of a zone come or go; otherwise nobody is asked.
  ///
  /// @param zone held meanwhile
  /// @param history of the zone, the newest first
  public List<KeysAtServer> duringRollover(ZoneVersion zone, List<HistoryRecord> history)
      throws InterruptedException {
    var signed = cluster.get().signedZone(zone.origin());
    return signed.isPresent()
            && (KeyRollover.isRolling(signed.get()) || KeyRollover.waitsForParent(signed.get()))
        ? query(zone, history, KeyPropagation.stateStartTimes(signed.get()).max().orElse(0))
        : List.of();
  }

  /// @param zone as it is here; held meanwhile
  /// @param history of the zone, the newest first
  /// @param sinceMillis servers with an older version lag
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
    nodes
        .get()
        .forEach((name, at) -> questions.add(() -> query(name, at, Optional.empty(), wanted)));
    for (var server : NotifySet.of(cluster.get()).of(zone.origin())) {
      var key = server.options().key().flatMap(name -> TsigSharedKey.of(cluster.get(), name));
      questions.add(() -> query(server.address().toString(), server.address(), key, wanted));
    }
    var all = new ArrayList<KeysAtServer>();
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

  /// The serial that the zone had at some time, or the oldest that is known.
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
    try {
      var soa = client.query(server, key, wanted.zone(), RrType.SOA).records();
      if (soa.isEmpty()) {
        return result.setProblem("does not have the zone").build();
      }
      var keys = client.query(server, key, wanted.zone(), RrType.DNSKEY).records();
      var cds = client.query(server, key, wanted.zone(), RrType.CDS).records();
      keys.forEach(each -> result.addKeys(KeyData.tag(each)));
      cds.forEach(each -> result.addForParent(KeyData.namedTag(each)));
      boolean isOld =
          SerialArithmetic.isAbove(
              wanted.serial(), Soa.serial(soa.getFirst(), soa.getFirst().length));
      result.setLags(isOld || !isSame(keys, wanted.keys()) || !isSame(cds, wanted.cds()));
    } catch (TransferFailed e) {
      // Who refuses misleads nobody; who is silent here may answer others.
      result.setProblem(e.reason()).setLags(e.isNoResponse() && !nodes.get().containsKey(name));
    }
    return result.build();
  }

  private static boolean isSame(List<byte[]> some, List<byte[]> others) {
    return some.size() == others.size()
        && some.stream()
            .allMatch(one -> others.stream().anyMatch(other -> Arrays.equals(one, other)));
  }
}
