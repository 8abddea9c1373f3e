package io.swarmdns.authority.sim;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.CookieSecretList;
import io.swarmdns.proto.FollowedZone;
import io.swarmdns.proto.JoinToken;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Revocation;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.EditOperation.DeleteRRset;
import io.swarmdns.zone.store.EditOperation.SetRRset;
import io.swarmdns.zone.store.Precondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Submits a fixed sequence of edits while there are no faults and no other clients, so that every
/// outcome is predictable. This detects unjustified rejections, which can rarely be recognized
/// while faults are being injected.
final class QuiescentProbe {
  private static final DomainName ORIGIN = DomainName.parse("probe.test.");
  private static final DomainName PRESENT = DomainName.parse("w0.probe.test.");
  private static final DomainName ABSENT = DomainName.parse("w9.probe.test.");
  private static final int TYPE_TXT = 16;
  private static final int FIRST_SERIAL = 4_294_967; // all four bytes matter
  private static final int TOO_LARGE_RECORDS = 100;

  private static final Set<Refused.Kind> BY_PRECONDITION =
      Set.of(Refused.Kind.PRECONDITION, Refused.Kind.NO_SUCH_ZONE, Refused.Kind.ZONE_EXISTS);

  private final ClusterSimulation cluster;
  private final Workload workload;

  QuiescentProbe(ClusterSimulation cluster, Workload workload) {
    this.cluster = cluster;
    this.workload = workload;
  }

  void run() {
    settings();
    var first = content(FIRST_SERIAL);
    assertCommitted(upload(first), 1);
    assertRejected(
        zones(List.of(), new SimEdit.FullZone(ORIGIN, first, true)), Refused.Kind.ZONE_EXISTS);
    assertCommitted(zones(satisfied(FIRST_SERIAL), steps(set(PRESENT, "new"))), 1);
    for (var condition : violated()) {
      var outcome =
          cluster.submitWhenQuiet(zones(List.of(condition), steps(set(PRESENT, "never"))));
      if (!(outcome instanceof EditOutcome.Rejected(var reason))
          || !BY_PRECONDITION.contains(reason.getKind())) {
        throw new InvariantViolation(
            "unexpected outcome for the false precondition " + condition + ": " + outcome);
      }
    }
    assertCommitted(zones(List.of(), steps(new DeleteRRset(ABSENT, TYPE_TXT))), 0);
    assertCommitted(zones(List.of(), steps(set(ABSENT, "a")), steps("probe2.test.")), 2);
    assertCommitted(zones(List.of(), new SimEdit.RollBack(ORIGIN, FIRST_SERIAL + 1)), 1);
    assertCommitted(zones(List.of(), new SimEdit.RollBack(ORIGIN, FIRST_SERIAL)), 1);
    assertRejected(
        zones(List.of(), new SimEdit.RollBack(ORIGIN, FIRST_SERIAL - 1)),
        Refused.Kind.NO_SUCH_SERIAL);
    assertRejected(zones(List.of(), steps(tooLarge())), Refused.Kind.TOO_LARGE);
    long index = assertCommitted(upload(content(FIRST_SERIAL + 100)), 1);
    cluster.requireLive(index);
    assertCommitted(zones(List.of(), new SimEdit.Removal(ORIGIN), removal("probe2.test.")), 2);
    assertRejected(zones(List.of(), steps(set(PRESENT, "x"))), Refused.Kind.NO_SUCH_ZONE);
    assertRejected(
        zones(List.of(), new SimEdit.RollBack(ORIGIN, FIRST_SERIAL)), Refused.Kind.NO_SUCH_ZONE);
    cluster.requireLive(
        assertCommitted(zones(List.of(), new SimEdit.FullZone(ORIGIN, first, true)), 1));
  }

  /// Commits one more edit, and waits until it is live on all nodes.
  void editOnceMore() {
    long index =
        assertCommitted(
            zones(
                List.of(),
                new SimEdit.Incremental(ORIGIN, List.of(set(ABSENT, "after a long peace")), false)),
            1);
    cluster.requireLive(index);
  }

  private void settings() {
    var key = Settings.key(Kind.TSIG_KEY, "probe");
    var one = setting("one");
    var change = SettingsChange.newBuilder().setAuthor("probe");
    assertCommitted(settings(change.clone().addAbsent(key).addSet(one)), 0);
    assertRejected(settings(change.clone().addAbsent(key).addSet(one)), Refused.Kind.PRECONDITION);
    assertCommitted(settings(change.clone().addExpected(one).addSet(setting("two"))), 0);
    assertRejected(
        settings(change.clone().addExpected(one).addRemove(key)), Refused.Kind.PRECONDITION);
    assertCommitted(settings(change.clone().addRemove(key)), 0);
    var all = change.clone();
    ofEachKind().forEach(all::addSet);
    assertCommitted(settings(all), 0);
    assertRejected(settings(change.clone().addExpected(one)), Refused.Kind.PRECONDITION);
  }

  /// Returns settings of the kinds that simulated nodes only store. The settings that control the
  /// cluster were set earlier.
  private static List<Setting> ofEachKind() {
    return List.of(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.TOKEN, "t"))
            .setToken(JoinToken.newBuilder())
            .build(),
        Setting.newBuilder()
            .setKey(Settings.key(Kind.ADMIN, "a"))
            .setAdmin(AdminPolicy.newBuilder())
            .build(),
        Setting.newBuilder()
            .setKey(Settings.key(Kind.REVOCATION, "r"))
            .setRevocation(Revocation.newBuilder())
            .build(),
        Setting.newBuilder()
            .setKey(Settings.key(Kind.COOKIE_SECRETS, Settings.SINGLETON))
            .setCookieSecrets(CookieSecretList.newBuilder())
            .build(),
        Setting.newBuilder()
            .setKey(Settings.key(Kind.FOLLOWED_ZONE, "followed.test."))
            .setFollowedZone(FollowedZone.newBuilder().setNode("n1"))
            .build());
  }

  private static Setting setting(String secret) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.TSIG_KEY, "probe"))
        .setTsigKey(TsigKey.newBuilder().setSecret(ByteString.copyFromUtf8(secret)))
        .build();
  }

  private SimEdit settings(SettingsChange.Builder change) {
    return new SimEdit.Settings(change.setRequestId(workload.nextId()).build());
  }

  /// Checks that the edit is committed, and that a repeated request does not apply it again.
  private long assertCommitted(SimEdit edit, int zones) {
    if (!(cluster.submitWhenQuiet(edit) instanceof EditOutcome.Committed first)
        || first.zones().size() != zones) {
      throw new InvariantViolation("a probe edit was not committed as expected: " + edit.text());
    }
    if (!(cluster.submitWhenQuiet(edit) instanceof EditOutcome.Committed again)
        || !again.repeated()
        || again.index() != first.index()
        || !again.zones().equals(first.zones())) {
      throw new InvariantViolation(
          "a repeated probe edit did not return its first outcome: " + edit.text());
    }
    return first.index();
  }

  private void assertRejected(SimEdit edit, Refused.Kind kind) {
    var outcome = cluster.submitWhenQuiet(edit);
    if (!(outcome instanceof EditOutcome.Rejected(var reason)) || reason.getKind() != kind) {
      throw new InvariantViolation(
          "a probe edit was not rejected as " + kind + ": " + edit.text() + ": " + outcome);
    }
  }

  private SimEdit zones(List<Precondition> conditions, SimEdit.ZoneOp... ops) {
    return new SimEdit.Zones(workload.nextId(), List.of(ops), conditions, ByteString.EMPTY);
  }

  private SimEdit upload(ModelZone content) {
    var id = workload.nextId();
    return new SimEdit.Zones(
        id, List.of(new SimEdit.FullZone(ORIGIN, content, false)), List.of(), id);
  }

  private static SimEdit.Incremental steps(EditOperation operation) {
    return new SimEdit.Incremental(ORIGIN, List.of(operation), false);
  }

  /// Returns an operation that creates a second zone.
  private static SimEdit.FullZone steps(String origin) {
    var name = DomainName.parse(origin);
    return new SimEdit.FullZone(name, ModelZone.of(name, 1), true);
  }

  private static SimEdit.Removal removal(String origin) {
    return new SimEdit.Removal(DomainName.parse(origin));
  }

  private static byte[] txt(String text) {
    return ByteString.copyFrom(new byte[] {(byte) text.length()})
        .concat(ByteString.copyFromUtf8(text))
        .toByteArray();
  }

  private static SetRRset set(DomainName owner, String text) {
    return new SetRRset(owner, TYPE_TXT, ModelZone.TTL_SECONDS, List.of(txt(text)));
  }

  private static SetRRset tooLarge() {
    var records = new ArrayList<byte[]>();
    for (int i = 0; i < TOO_LARGE_RECORDS; i++) {
      records.add(txt("%0250d".formatted(i)));
    }
    return new SetRRset(PRESENT, TYPE_TXT, ModelZone.TTL_SECONDS, records);
  }

  private static ModelZone content(int serial) {
    var operations = new ArrayList<EditOperation>();
    for (int i = 0; i < 5; i++) {
      operations.add(set(DomainName.parse("w" + i + ".probe.test."), "text" + i + serial));
    }
    var zone = ModelZone.of(ORIGIN, serial);
    return zone.withContent(zone.after(ORIGIN, operations), false).withSerial(serial);
  }

  private static List<Precondition> satisfied(int serial) {
    return List.of(
        new Precondition.ZoneExists(ZoneId.of(ORIGIN)),
        new Precondition.ZoneAbsent(ZoneId.ofOrigin("other.test.")),
        new Precondition.SerialIs(ZoneId.of(ORIGIN), serial),
        new Precondition.RRsetExists(ZoneId.of(ORIGIN), PRESENT, TYPE_TXT),
        new Precondition.RRsetAbsent(ZoneId.of(ORIGIN), PRESENT, RrType.A),
        new Precondition.NameExists(ZoneId.of(ORIGIN), PRESENT),
        new Precondition.NameAbsent(ZoneId.of(ORIGIN), ABSENT),
        new Precondition.RRsetEquals(
            ZoneId.of(ORIGIN),
            PRESENT,
            TYPE_TXT,
            Precondition.RRsetEquals.ANY_TTL,
            List.of(txt("text0" + serial))));
  }

  private static List<Precondition> violated() {
    return List.of(
        new Precondition.ZoneAbsent(ZoneId.of(ORIGIN)),
        new Precondition.ZoneExists(ZoneId.ofOrigin("other.test.")),
        new Precondition.SerialIs(ZoneId.of(ORIGIN), FIRST_SERIAL),
        new Precondition.RRsetExists(ZoneId.of(ORIGIN), PRESENT, RrType.A),
        new Precondition.RRsetAbsent(ZoneId.of(ORIGIN), PRESENT, TYPE_TXT),
        new Precondition.NameExists(ZoneId.of(ORIGIN), ABSENT),
        new Precondition.NameAbsent(ZoneId.of(ORIGIN), PRESENT),
        new Precondition.RRsetEquals(
            ZoneId.of(ORIGIN),
            PRESENT,
            TYPE_TXT,
            Precondition.RRsetEquals.ANY_TTL,
            List.of(txt("other"))));
  }
}
