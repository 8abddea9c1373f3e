package io.swarmdns.authority.sim;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.zone.name.DomainName;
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

/// A server that the swarm fetches a zone from. It changes the zone, tells some node, and gives the
/// whole zone or what has changed; now and then it is down, refuses, or breaks off.
final class SimPrimary implements OtherServer {
  private static final int SECOND = 1_000_000;
  private static final int REFRESH_SECONDS = 5;
  private static final int EXPIRE_SECONDS_MAX = 86_400;
  private static final int NAMES = 4;
  private static final int TYPE_TXT = 16;
  private static final int MESSAGE_BYTES_MAX = 65_535;

  private final String name;
  private final ServerAddress address;
  private final SimSwarm swarm;
  private final EventQueue queue;
  private final RandomGenerator random;
  private final Trace trace;
  private final DomainName origin;
  private final int expireSeconds;

  /// All versions that there were, in their order.
  private final Map<Integer, ModelZone> versions = new LinkedHashMap<>();

  /// The serial that each node had when it was looked at last.
  private final Map<SimNode, Integer> seen = new WeakHashMap<>();

  private ModelZone now;
  private boolean isUp = true;
  private boolean isCalm;

  SimPrimary(
      String name,
      ServerAddress address,
      SimSwarm swarm,
      EventQueue queue,
      RandomGenerator random,
      Trace trace) {
    this.name = name;
    this.address = address;
    this.swarm = swarm;
    this.queue = queue;
    this.random = random;
    this.trace = trace;
    origin = DomainName.parse(name + ".test.");
    expireSeconds = random.nextInt(3) == 0 ? random.nextInt(15, 60) : EXPIRE_SECONDS_MAX;
    now = ModelZone.of(origin, random.nextBoolean() ? -5 : 1); // soon 0, or not
    versions.put(now.serial(), now);
  }

  ServerAddress address() {
    return address;
  }

  DomainName origin() {
    return origin;
  }

  ModelZone zone() {
    return now;
  }

  @Override
  public boolean isUp() {
    return isUp;
  }

  @Override
  public boolean isCalm() {
    return isCalm;
  }

  void start() {
    queue.after(random.nextInt(4 * SECOND), this::live);
  }

  void calm() {
    isCalm = true;
    isUp = true;
    tell();
  }

  void fallSilent() {
    isUp = false;
  }

  private void live() {
    if (isCalm) {
      return;
    }
    if (random.nextInt(8) == 0) {
      isUp = !isUp;
    } else if (isUp) {
      change();
      tell();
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
    var next = now.become(now.after(origin, List.of(operation)), false);
    if (next.serial() != now.serial()) {
      now = next.withSerial(now.serial() + random.nextInt(1, 3));
      versions.put(now.serial(), now);
      trace.add(name, "changes", now.serial());
    }
  }

  private void tell() {
    var machine = swarm.anyUp();
    var node = machine == null ? null : machine.node();
    if (node != null && node.runs()) {
      node.transfers().ifPresent(transfers -> transfers.notified(origin, address));
    }
  }

  @Override
  public List<byte[]> answer(byte[] query, boolean isDatagram) {
    Message asked;
    try {
      asked = new Message(query);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!isCalm && random.nextInt(15) == 0) {
      var refusal = answer(asked, List.of());
      refusal.getHeader().setRcode(Rcode.REFUSED);
      return List.of(refusal.toWire(MESSAGE_BYTES_MAX));
    }
    if (asked.getQuestion().getType() == Type.SOA) {
      return List.of(answer(asked, List.of(soa(now.serial()))).toWire(MESSAGE_BYTES_MAX));
    }
    return isDatagram ? List.of() : messages(asked, records(asked));
  }

  private List<Record> records(Message asked) {
    if (asked.getQuestion().getType() == Type.IXFR) {
      int known = (int) ((SOARecord) asked.getSection(Section.AUTHORITY).getFirst()).getSerial();
      if (known == now.serial()) {
        return List.of(soa(known));
      }
      if (versions.containsKey(known) && random.nextInt(5) > 0) {
        return changes(known);
      }
    }
    var records = new ArrayList<Record>(List.of(soa(now.serial())));
    records.addAll(ModelRecords.of(now));
    records.add(soa(now.serial()));
    return records;
  }

  /// RFC 1995 §4: a sequence for each version since.
  private List<Record> changes(int since) {
    var records = new ArrayList<Record>(List.of(soa(now.serial())));
    var before = versions.get(since);
    for (var next : versions.values()) {
      if (before != null && SerialArithmetic.isAbove(next.serial(), before.serial())) {
        var gone = new ArrayList<>(ModelRecords.of(before));
        var added = new ArrayList<>(ModelRecords.of(next));
        ModelRecords.leaveDifference(gone, added);
        records.add(soa(before.serial()));
        records.addAll(gone);
        records.add(soa(next.serial()));
        records.addAll(added);
        before = next;
      }
    }
    records.add(soa(now.serial()));
    return records;
  }

  private List<byte[]> messages(Message asked, List<Record> records) {
    var messages = new ArrayList<byte[]>();
    for (int at = 0; at < records.size(); ) {
      int end = Math.min(records.size(), at + random.nextInt(1, 12));
      messages.add(answer(asked, records.subList(at, end)).toWire(MESSAGE_BYTES_MAX));
      at = end;
    }
    boolean breaksOff = !isCalm && random.nextInt(10) == 0;
    return breaksOff ? messages.subList(0, random.nextInt(messages.size())) : messages;
  }

  private static Message answer(Message asked, List<Record> records) {
    var answer = new Message(asked.getHeader().getID());
    answer.getHeader().setFlag(Flags.QR);
    answer.getHeader().setFlag(Flags.AA);
    answer.addRecord(asked.getQuestion(), Section.QUESTION);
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

  /// What a node has is what this server had with that serial, and no node goes back.
  void check(SimNode node) {
    var held = node.store().lease(origin);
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
        throw new Violation(node.name() + " goes back to " + serial + " of " + origin);
      }
      var here = ModelZone.read(lease.get());
      var there = versions.get(serial);
      if (there == null || !here.isSame(there)) {
        throw new Violation(
            node.name() + " has " + here + ", its primary had " + versions.get(serial));
      }
    }
  }

  /// What is wrong with a node's answers after a long silence; empty: nothing.
  String notExpired(SimNode node) {
    boolean has = hasExpired(node);
    return has == expireSeconds < EXPIRE_SECONDS_MAX
        ? ""
        : "%s %s %s, whose SOA lets it answer for %d s"
            .formatted(node.name(), has ? "has ended" : "answers for", origin, expireSeconds);
  }

  /// What a node lacks at rest; empty: nothing.
  String missing(SimNode node) {
    var held = node.store().lease(origin);
    if (held.isEmpty()) {
      return node.name() + " does not have " + origin;
    }
    try (var lease = held.get()) {
      if (lease.get().serial() != now.serial()) {
        return "%s has serial %d of %s, not %d"
            .formatted(node.name(), lease.get().serial(), origin, now.serial());
      }
    }
    return hasExpired(node) ? origin + " has expired at " + node.name() : "";
  }

  /// Whether a node answers queries for the zone with SERVFAIL.
  private boolean hasExpired(SimNode node) {
    var zone = node.store().current().get(origin);
    return zone != null && zone.current().hasExpired(zone.silentSeconds());
  }
}
