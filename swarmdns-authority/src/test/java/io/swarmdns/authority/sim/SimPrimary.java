package io.swarmdns.authority.sim;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.SerialArithmetic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.random.RandomGenerator;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A simulated primary server for one of the cluster's secondary zones. It changes the zone, sends
/// NOTIFY to a random node, and serves AXFR and IXFR. Occasionally it is down, responds with
/// REFUSED, or aborts a transfer.
final class SimPrimary implements ExternalServer {
  private static final int SECOND = 1_000_000;
  private static final int REFRESH_SECONDS = 5;
  private static final int EXPIRE_SECONDS_MAX = 86_400;
  private static final int NAMES = 4;
  private static final int TYPE_TXT = 16;
  private static final int MESSAGE_BYTES_MAX = 65_535;

  private final String name;
  private final ServerAddress address;
  private final ClusterSimulation cluster;
  private final EventQueue queue;
  private final RandomGenerator random;
  private final Trace trace;
  private final DomainName origin;
  private final int expireSeconds;

  /// All versions of the zone by serial, oldest first.
  private final Map<Integer, ModelZone> versions = new LinkedHashMap<>();

  /// The serial that each node had at its last check.
  private final Map<SimNode, Integer> seen = new WeakHashMap<>();

  private ModelZone current;
  private boolean isUp = true;
  private boolean faultsStopped;

  SimPrimary(
      String name,
      ServerAddress address,
      ClusterSimulation cluster,
      EventQueue queue,
      RandomGenerator random,
      Trace trace) {
    this.name = name;
    this.address = address;
    this.cluster = cluster;
    this.queue = queue;
    this.random = random;
    this.trace = trace;
    origin = DomainName.parse(name + ".test.");
    expireSeconds = random.nextInt(3) == 0 ? random.nextInt(15, 60) : EXPIRE_SECONDS_MAX;
    current = ModelZone.of(origin, random.nextBoolean() ? -5 : 1); // -5 soon wraps around to 0
    versions.put(current.serial(), current);
  }

  ServerAddress address() {
    return address;
  }

  DomainName origin() {
    return origin;
  }

  ModelZone zone() {
    return current;
  }

  @Override
  public boolean isUp() {
    return isUp;
  }

  @Override
  public boolean faultsStopped() {
    return faultsStopped;
  }

  void start() {
    queue.after(random.nextInt(4 * SECOND), this::tick);
  }

  void stopFaults() {
    faultsStopped = true;
    isUp = true;
    sendNotify();
  }

  void stop() {
    isUp = false;
  }

  private void tick() {
    if (faultsStopped) {
      return;
    }
    if (random.nextInt(8) == 0) {
      isUp = !isUp;
    } else if (isUp) {
      change();
      sendNotify();
    }
    start();
  }

  private void change() {
    var owner = DomainName.parse("w" + random.nextInt(NAMES) + "." + origin);
    var texts = new ArrayList<byte[]>();
    for (int i = 0; i <= random.nextInt(3); i++) {
      texts.add(new byte[] {1, (byte) ('a' + i + random.nextInt(2) * 4)});
    }
    var operation =
        random.nextInt(4) == 0
            ? new EditOperation.DeleteName(owner)
            : new EditOperation.SetRRset(owner, TYPE_TXT, 60 * random.nextInt(3), texts);
    var next = current.withContent(current.after(origin, List.of(operation)), false);
    if (next.serial() != current.serial()) {
      current = next.withSerial(current.serial() + random.nextInt(1, 3));
      versions.put(current.serial(), current);
      trace.add(name, "changes", current.serial());
    }
  }

  private void sendNotify() {
    var machine = cluster.anyUp();
    var node = machine == null ? null : machine.node();
    if (node != null && node.isRunning()) {
      node.transfers().ifPresent(transfers -> transfers.onNotify(origin, address));
    }
  }

  @Override
  public List<byte[]> answer(byte[] query, boolean isDatagram) {
    Message request;
    try {
      request = new Message(query);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!faultsStopped && random.nextInt(15) == 0) {
      var refusal = answer(request, List.of());
      refusal.getHeader().setRcode(Rcode.REFUSED);
      return List.of(refusal.toWire(MESSAGE_BYTES_MAX));
    }
    if (request.getQuestion().getType() == Type.SOA) {
      return List.of(answer(request, List.of(soa(current.serial()))).toWire(MESSAGE_BYTES_MAX));
    }
    return isDatagram ? List.of() : messages(request, records(request));
  }

  private List<Record> records(Message request) {
    if (request.getQuestion().getType() == Type.IXFR) {
      int known = (int) ((SOARecord) request.getSection(Section.AUTHORITY).getFirst()).getSerial();
      if (known == current.serial()) {
        return List.of(soa(known));
      }
      if (versions.containsKey(known) && random.nextInt(5) > 0) {
        return changes(known);
      }
    }
    var records = new ArrayList<Record>(List.of(soa(current.serial())));
    records.addAll(ModelRecords.of(current));
    records.add(soa(current.serial()));
    return records;
  }

  /// Builds an IXFR response with one difference sequence per version (RFC 1995 §4).
  private List<Record> changes(int since) {
    var records = new ArrayList<Record>(List.of(soa(current.serial())));
    var before = versions.get(since);
    for (var next : versions.values()) {
      if (before != null && SerialArithmetic.isAbove(next.serial(), before.serial())) {
        var gone = new ArrayList<>(ModelRecords.of(before));
        var added = new ArrayList<>(ModelRecords.of(next));
        ModelRecords.removeCommon(gone, added);
        records.add(soa(before.serial()));
        records.addAll(gone);
        records.add(soa(next.serial()));
        records.addAll(added);
        before = next;
      }
    }
    records.add(soa(current.serial()));
    return records;
  }

  private List<byte[]> messages(Message request, List<Record> records) {
    var messages = new ArrayList<byte[]>();
    for (int at = 0; at < records.size(); ) {
      int end = Math.min(records.size(), at + random.nextInt(1, 12));
      messages.add(answer(request, records.subList(at, end)).toWire(MESSAGE_BYTES_MAX));
      at = end;
    }
    boolean breaksOff = !faultsStopped && random.nextInt(10) == 0;
    return breaksOff ? messages.subList(0, random.nextInt(messages.size())) : messages;
  }

  private static Message answer(Message request, List<Record> records) {
    var answer = new Message(request.getHeader().getID());
    answer.getHeader().setFlag(Flags.QR);
    answer.getHeader().setFlag(Flags.AA);
    answer.addRecord(request.getQuestion(), Section.QUESTION);
    records.forEach(record -> answer.addRecord(record, Section.ANSWER));
    return answer;
  }

  private Record soa(int serial) {
    return new SOARecord(
        ModelRecords.name(origin),
        DClass.IN,
        60,
        Name.root,
        Name.root,
        serial & 0xffffffffL,
        REFRESH_SECONDS,
        REFRESH_SECONDS,
        expireSeconds,
        60);
  }

  /// Checks that the node's copy equals this server's version with the same serial, and that the
  /// node's serial does not decrease.
  void check(SimNode node) {
    var held = node.store().lease(ZoneId.of(origin));
    if (held.isEmpty()) {
      return;
    }
    try (var lease = held.get()) {
      int serial = lease.get().serial();
      Integer before = seen.put(node, serial);
      if (before != null && before == serial) {
        return;
      }
      if (before != null && node.isReady() && !SerialArithmetic.isAbove(serial, before)) {
        throw new InvariantViolation(
            node.name() + " went back to serial " + serial + " of " + origin);
      }
      var here = ModelZone.read(lease.get());
      var there = versions.get(serial);
      if (there == null || !here.isSame(there)) {
        throw new InvariantViolation(
            node.name() + " has " + here + ", but the primary server had " + versions.get(serial));
      }
    }
  }

  /// Describes a wrong expiry state of the zone on a node after a long outage of this server; empty
  /// if the state is correct.
  String expiryMismatch(SimNode node) {
    boolean has = hasExpired(node);
    return has == expireSeconds < EXPIRE_SECONDS_MAX
        ? ""
        : "%s %s %s, although its SOA EXPIRE is %d s"
            .formatted(node.name(), has ? "has expired" : "still serves", origin, expireSeconds);
  }

  /// Describes why the node does not serve the current version of the zone; empty if it does.
  String missing(SimNode node) {
    var held = node.store().lease(ZoneId.of(origin));
    if (held.isEmpty()) {
      return node.name() + " does not have " + origin;
    }
    try (var lease = held.get()) {
      if (lease.get().serial() != current.serial()) {
        return "%s has serial %d of %s, not %d"
            .formatted(node.name(), lease.get().serial(), origin, current.serial());
      }
    }
    return hasExpired(node) ? origin + " has expired on " + node.name() : "";
  }

  /// Whether a node answers queries for the zone with SERVFAIL.
  private boolean hasExpired(SimNode node) {
    var zone = node.store().current().get(ZoneId.of(origin));
    return zone != null && zone.current().hasExpired(zone.silentSeconds());
  }
}
