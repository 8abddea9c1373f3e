package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.DnsResponseReader;
import io.swarmdns.authority.client.DnsTcpExchange;
import io.swarmdns.authority.client.NoResponseException;
import io.swarmdns.authority.client.OutboundQuery;
import io.swarmdns.authority.client.RefusedException;
import io.swarmdns.authority.client.TargetServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.memory.MemoryLimitException;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.CanonicalRdata;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/// Transfers a zone from a primary server by AXFR or IXFR. Blocks.
record XfrClient(NameHash hasher, DnsClient client) {

  /// The result of a zone transfer. `expireSeconds` is the value of the EDNS EXPIRE option.
  sealed interface Received {
    /// The primary server has no newer serial.
    record UpToDate() implements Received {}

    /// A full zone.
    ///
    /// @param version the zone version, with one reference that the caller must release
    /// @param warning the warnings about the zone's content; empty if there are none
    record Axfr(ZoneVersion version, String warning, OptionalLong expireSeconds)
        implements Received {}

    /// The changes that turn the local version into the version with the given serial.
    record Ixfr(List<RRsetChange> changes, int serial, OptionalLong expireSeconds)
        implements Received {}
  }

  /// Transfers the full zone by AXFR (RFC 5936).
  Received.Axfr axfr(TargetServer primary, ZoneId zone) throws TransferFailed {
    try (var records = open(primary, zone, OutboundQuery.axfr(zone.origin()))) {
      records.advance();
      return records.readAxfr();
    }
  }

  /// Requests an IXFR (RFC 1995). The result is a full zone if the primary server responds with
  /// one.
  ///
  /// @param base the local version, on which the caller holds a lease
  /// @param serial the primary server's serial for that version
  Received ixfr(TargetServer primary, ZoneVersion base, int serial) throws TransferFailed {
    try (var records = open(primary, base.id(), OutboundQuery.ixfr(base.origin(), serial))) {
      if (!SerialArithmetic.isAbove(records.serial(), serial)) {
        return new Received.UpToDate();
      }
      records.advance();
      return records.isSoa() && records.serial() == serial
          ? records.readIxfr(new IxfrReceiver(base, serial, hasher))
          : records.readAxfr();
    }
  }

  private Records open(TargetServer primary, ZoneId zone, OutboundQuery query)
      throws TransferFailed {
    try {
      return new Records(primary, zone, query.withEdns());
    } catch (NoResponseException | RefusedException e) {
      throw e;
    } catch (TransferFailed _) { // The server may not support EDNS (RFC 6891 §7).
      return new Records(primary, zone, query);
    }
  }

  /// Iterates over the records in all messages of a transfer. The first and the last record are the
  /// primary server's current SOA record.
  private final class Records implements AutoCloseable {
    private final TargetServer primary;
    private final OutboundQuery query;
    private final ZoneId zone;
    private final DnsResponseReader reader = new DnsResponseReader();
    private final DnsTcpExchange exchange;
    private final byte[] soa;
    private final int ttlOfSoa;
    private final OptionalLong expireSeconds;

    Records(TargetServer primary, ZoneId zone, OutboundQuery query) throws TransferFailed {
      this.zone = zone;
      this.primary = primary;
      this.query = query;
      exchange = client.openTcp(primary, query);
      try {
        advance();
        if (!isSoa()) {
          throw new TransferFailed(
              "the transfer from "
                  + primary
                  + " starts with "
                  + reader.text()
                  + " instead of the SOA record of "
                  + zone);
        }
        expireSeconds = reader.expireSeconds();
      } catch (TransferFailed e) {
        exchange.close();
        throw e;
      }
      soa = reader.dataCopy();
      ttlOfSoa = reader.ttlSeconds();
    }

    /// Advances to the next record, reading further messages if necessary.
    void advance() throws TransferFailed {
      while (!reader.next()) {
        exchange.next(reader);
        query.requireSuccess(primary, reader);
      }
    }

    boolean isSoa() {
      return reader.isSoaOf(zone.origin());
    }

    int serial() {
      return reader.soaSerial();
    }

    /// Whether the current record repeats the first SOA record. The names can differ in case,
    /// because name compression does not always preserve case (RFC 4343 §4.1).
    private boolean isLast() {
      return isSoa() && Arrays.equals(canonical(soa.clone()), canonical(reader.dataCopy()));
    }

    private static byte[] canonical(byte[] soaCopy) {
      CanonicalRdata.fold(RrType.SOA, soaCopy, 0, soaCopy.length);
      return soaCopy;
    }

    /// Reads the rest of an AXFR response. The reader must be at the record after the first SOA
    /// record.
    Received.Axfr readAxfr() throws TransferFailed {
      try {
        return MemoryMonitor.INSTANCE.build(this::buildZone);
      } catch (MemoryLimitException e) {
        throw new TransferFailed(String.valueOf(e.getMessage()));
      }
    }

    private Received.Axfr buildZone() throws TransferFailed {
      try (var receiver = new AxfrReceiver(zone, hasher, client.limits().records())) {
        receiver.begin(soa, ttlOfSoa);
        for (; !isSoa(); advance()) {
          receiver.add(reader);
        }
        end();
        return new Received.Axfr(receiver.build(), receiver.warning(), expireSeconds);
      }
    }

    /// Reads the difference sequences of an IXFR response. Each consists of the old SOA record, the
    /// deleted records, the new SOA record and the added records. The reader must be at the record
    /// after the first SOA record.
    Received.Ixfr readIxfr(IxfrReceiver changes) throws TransferFailed {
      while (!isLast()) {
        changes.remove(reader);
        for (advance(); !isSoa(); advance()) {
          changes.remove(reader);
        }
        changes.add(reader);
        for (advance(); !isSoa(); advance()) {
          changes.add(reader);
        }
      }
      end();
      return new Received.Ixfr(changes.changes(), Soa.serial(soa, soa.length), expireSeconds);
    }

    private void end() throws TransferFailed {
      if (!isLast()) {
        throw new TransferFailed(
            "the first and last SOA records of the transfer differ: the zone"
                + " changed on the primary server during the transfer");
      }
      if (reader.next()) {
        throw new TransferFailed("the transfer has extra records after the final SOA record");
      }
      exchange.requireSignedEnd();
    }

    @Override
    public void close() {
      exchange.close();
    }
  }
}
