package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.proto.CheckZoneRequest;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DnssecValidator;
import io.swarmdns.zone.sign.SignatureVerifier;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.SharedPlans;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneDigest;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/// Compares an idle cluster with the model.
final class ModelChecks {
  final TimedChecks timed;
  private final ModelCluster cluster;
  private final Map<String, IxfrConsumer> consumers = new HashMap<>();
  private final Map<String, VersionStamp> checked = new HashMap<>();
  private final Set<List<?>> verified = new HashSet<>();
  private final Map<String, Set<RRsetKey>> answered = new HashMap<>();
  private Optional<VersionStamp> viewStamp = Optional.empty();
  private IxfrConsumer viewSecondary = new IxfrConsumer(Model.IN_VIEW);

  /// The kinds of notes and settings that have occurred.
  final Set<Enum<?>> seen = new HashSet<>();

  ModelChecks(ModelCluster cluster) {
    this.cluster = cluster;
    timed = new TimedChecks(cluster);
  }

  void check(Model model) throws Exception {
    checkReplicas();
    cluster.settings().all().forEach(setting -> seen.add(setting.getKey().getKind()));
    SettingChecks.check(model, cluster.settings());
    timed.check(model);
    checked.keySet().retainAll(model.zones.keySet());
    consumers
        .keySet()
        .removeIf(id -> !model.zones.containsKey(id) && !model.deleted.containsKey(id));
    for (var id : Model.ZONES) {
      var zone = model.zones.get(id);
      assertEquals(
          zone == null ? OptionalInt.empty() : OptionalInt.of(zone.group),
          cluster.holder().node.context.locator().groupOf(ZoneId.parse(id)),
          "the group of " + id);
      if (zone != null) {
        try (var held = cluster.lease(id)) {
          checkContent(model, id, held.get());
          checkUsage(id);
          checkFindings(id);
          checkTransfers(model, id, held.get());
          zone.versions.put(held.get().serial(), zone.copy());
        }
      }
    }
    for (var client : Model.Client.values()) {
      for (var origin : List.of(Model.BASE, Model.OTHER, Model.REVERSE)) {
        checkAnswers(model, origin, client);
      }
    }
    checkCatalogs(model);
    checkMarkers();
    checkViewSecondary(model);
  }

  /// Does not depend on the model's prediction of the answers.
  private void checkMarkers() throws IOException {
    for (var name :
        Stream.concat(
                Model.owners(Model.BASE).stream().map(owner -> owner + "." + Model.BASE),
                Stream.of(ViewOperations.IN_CHILD))
            .toList()) {
      var answer =
          cluster.holder().query(name, Type.TXT, Model.Client.OUTSIDE).getSection(Section.ANSWER);
      assertTrue(
          answer.stream().noneMatch(each -> text(each).equals(ViewOperations.MARKER)),
          "an internal record is public at " + name);
    }
  }

  /// dnsjava quotes the strings of a TXT record only where necessary, but the model always does.
  private static String text(Record record) {
    return record instanceof TXTRecord txt
        ? '"' + String.join("\" \"", txt.getStrings()) + '"'
        : record.rdataToString();
  }

  /// A secondary server in the view keeps one copy while overlays come and go, if the cluster
  /// controls the serials.
  private void checkViewSecondary(Model model) throws IOException {
    var own = model.zones.get(Model.IN_VIEW);
    if (!model.zones.containsKey(Model.BASE)
        || model.zone(Model.BASE).isSecondary
        || (own != null && !own.isOverlay)) {
      viewSecondary = new IxfrConsumer(Model.IN_VIEW);
      viewStamp = Optional.empty();
      return;
    }
    var stamp = Optional.ofNullable(checked.get(own == null ? Model.BASE : Model.IN_VIEW));
    if (!stamp.equals(viewStamp)) {
      viewSecondary.refresh(cluster.holder());
      viewStamp = stamp;
    }
  }

  /// Returns the serials and digests of all zones.
  List<ByteString> digests() {
    return cluster.holder().node.groups.values().stream()
        .map(group -> group.state.position().digest())
        .map(digest -> digest.isEmpty() ? ByteString.copyFrom(new byte[ZoneDigest.BYTES]) : digest)
        .toList();
  }

  /// A node saves the alert about a refused change in the background. If that happens during a
  /// comparison, only one replica may have applied it, so the comparison is repeated.
  private void checkReplicas() {
    long entries = cluster.entryCount();
    cluster.awaitListeners();
    try {
      compareReplicas();
    } catch (AssertionError difference) {
      if (cluster.entryCount() == entries) {
        throw difference;
      }
      checkReplicas();
    }
  }

  private void compareReplicas() {
    cluster
        .node("n1")
        .node
        .groups
        .forEach((number, one) -> {
          var other = cluster.holder().group(number);
          assertEquals(
              one.state.position(), other.state.position(), "the position of group " + number);
          assertEquals(
              List.copyOf(one.state.settings().all()),
              List.copyOf(other.state.settings().all()),
              "the settings of group " + number);
          for (var zone : one.store.current().zones()) {
            var copy = Objects.requireNonNull(other.store.current().get(zone.id())).current();
            assertEquals(
                zone.current().notes().byOwner(),
                copy.notes().byOwner(),
                "the replicated notes of " + zone.id());
            assertEquals(
                zone.current().updated(),
                copy.updated(),
                "the replicated UPDATE marks of " + zone.id());
          }
        });
  }

  /// Runs before this step's queries, so the usage must have survived the operation.
  private void checkUsage(String id) {
    for (var rrset :
        read(ReadZoneRequest.newBuilder().setOrigin(id).setUnused("400d").build(), 3)) {
      boolean derivesIpv4 =
          rrset.getServedList().stream().anyMatch(data -> data.matches("[0-9.]+"));
      var key =
          key(rrset.getOwner(), derivesIpv4 && rrset.getRecordsCount() > 0 ? "A" : rrset.getType());
      assertFalse(
          answered.getOrDefault(id, Set.of()).contains(key),
          key + " in " + id + " has answered, but is reported as unused");
    }
  }

  /// The only error that the model can make is a target that does not exist.
  private void checkFindings(String id) {
    var request = CheckZoneRequest.newBuilder().setOrigin(id).setWithoutUsage(true).build();
    for (var finding : cluster.holder().node.admin().checkZone(request).getFindingsList()) {
      assertTrue(
          finding.getSeverity() != ZoneFinding.Severity.ERROR
              || finding.getCode().equals("dangling-target"),
          finding::toString);
    }
  }

  private List<NotedRRset> read(String id) {
    return read(ReadZoneRequest.newBuilder().setOrigin(id).build(), 1);
  }

  private List<NotedRRset> read(ReadZoneRequest request, int attempts) {
    var missing = new HashSet<String>();
    var rrsets = new ArrayList<NotedRRset>();
    cluster
        .holder()
        .node
        .admin()
        .readZone(request)
        .forEachRemaining(piece -> {
          rrsets.addAll(piece.getRrsetsList());
          missing.addAll(piece.getCoverage().getMissingNodesList());
        });
    // On a busy machine, the call to the other node can time out.
    return attempts > 1 && missing.contains("n1") ? read(request, attempts - 1) : rrsets;
  }

  private void checkContent(Model model, String id, ZoneVersion version) {
    var zone = model.zone(id);
    var actual = new TreeMap<RRsetKey, ModelRRset>();
    var overrides = new TreeSet<RRsetKey>();
    var expected = new TreeMap<RRsetKey, ModelRRset>();
    for (var rrset : read(id)) {
      if (!Set.of("SOA", "NS").contains(rrset.getType()) && !isTimed(rrset.getOwner())) {
        actual.put(key(rrset.getOwner(), rrset.getType()), convert(rrset, version));
      }
    }
    version
        .notes()
        .byOwner()
        .forEach((owner, notes) ->
            notes
                .keySet()
                .forEach(type -> {
                  Arrays.stream(NoteKind.values())
                      .filter(kind -> kind.has(type))
                      .forEach(seen::add);
                  if (NoteKind.OVERRIDE.has(type) && !isTimed(owner.toString())) {
                    overrides.add(
                        key(owner.toString(), RecordTypes.name(NoteKind.recordType(type))));
                  }
                }));
    Model.keys(id).forEach(key -> expected.put(key, model.get(id, key).shown()));
    expected.values().removeIf(ModelRRset.NONE::equals);
    assertEquals(
        SharedPlans.completed(
            version.notes().filter(type -> !NoteKind.PLAN_PARTS.has(type)), version.origin()),
        version.notes(),
        "the shared plans of " + id);
    assertEquals(expected, actual, "the content of " + id);
    assertEquals(zone.isOverlay, version.isOverlay(), "the overlay mark of " + id);
    assertEquals(
        zone.isOverlay ? zone.rrsets.keySet() : Set.of(), overrides, "the overrides of " + id);
    assertEquals(
        zone.ptrSources,
        AutomaticPtrs.sources(version).stream().map(ZoneId::toString).collect(Collectors.toSet()),
        "the forward zones of " + id);
  }

  /// [TimedChecks] covers these names.
  private static boolean isTimed(String owner) {
    return owner.startsWith("timed");
  }

  static ModelRRset read(ModelCluster cluster, String id, RRsetKey key) {
    var request =
        ReadZoneRequest.newBuilder().setOrigin(id).setOwner(key.owner()).setType(key.type());
    var rrsets = cluster.holder().node.admin().readZone(request.build()).next().getRrsetsList();
    try (var zone = cluster.lease(id)) {
      return rrsets.isEmpty() ? ModelRRset.NONE : convert(rrsets.getFirst(), zone.get());
    }
  }

  static boolean isOverride(ModelCluster cluster, String id, RRsetKey key) {
    try (var zone = cluster.lease(id)) {
      return zone.get()
          .notes()
          .at(DomainName.parse(key.owner() + "." + Model.origin(id)))
          .containsKey(NoteKind.OVERRIDE.on(RecordTypes.parse(key.type()).orElseThrow()));
    }
  }

  private static RRsetKey key(String owner, String type) {
    return new RRsetKey(owner.substring(0, owner.indexOf('.')), type);
  }

  private static ModelRRset convert(NotedRRset rrset, ZoneVersion zone) {
    int restriction = NoteKind.RESTRICTED.on(RecordTypes.parse(rrset.getType()).orElseThrow());
    return new ModelRRset(
        standard(rrset.getRecordsList()),
        standard(rrset.getDisabledList()),
        rrset.getCommentsList().stream().map(RRsetComment::getContent).toList(),
        rrset.getRecordsList().contains(ModelRRset.SPELLED)
            || rrset.getDisabledList().contains(ModelRRset.SPELLED),
        zone.notes().at(DomainName.parse(rrset.getOwner())).containsKey(restriction),
        rrset.getByUpdate());
  }

  static Set<String> standard(List<String> records) {
    return records.stream()
        .map(text -> text.replace(ModelRRset.SPELLED, ModelRRset.STANDARD))
        .collect(Collectors.toSet());
  }

  private void checkTransfers(Model model, String id, ZoneVersion version) throws IOException {
    var zone = model.zone(id);
    if (zone.versions.isEmpty() && zone.isSecondary) {
      consumers.remove(id); // A new primary server can lower the serial.
      checked.remove(id);
    }
    var consumer = consumers.computeIfAbsent(id, IxfrConsumer::new);
    var stamp = VersionStamp.of(version);
    if (!stamp.equals(checked.put(id, stamp))) {
      consumer.refresh(cluster.holder());
      if (version.isSigned()) {
        var validator =
            new DnssecValidator(
                this::verifyOnce,
                cluster.holder().node.context.clock().instant(),
                Integer.MAX_VALUE);
        assertEquals(List.of(), validator.validate(version).problems(), "the signatures of " + id);
      }
    }
    assertEquals(model.isSigned(id), consumer.hasDnssec(), "the DNSSEC records of " + id);
    for (var owner : Model.owners(id)) {
      var name = owner + "." + Model.origin(id);
      model
          .answer(id, new RRsetKey(owner, "A"), Model.Client.PARTNER)
          .ifPresent(expected ->
              assertEquals(
                  expected,
                  consumer.addresses(name),
                  "the transferred addresses of " + owner + " in " + id));
    }
  }

  private boolean verifyOnce(byte[] key, byte[] message, byte[] signature) {
    return !verified.add(Stream.of(key, message, signature).map(ByteString::copyFrom).toList())
        || SignatureVerifier.STANDARD.verifies(key, message, signature);
  }

  private void checkAnswers(Model model, String origin, Model.Client client) throws Exception {
    var id = model.visibleZone(origin, client);
    // The first node must also hide the private zones that it does not hold.
    var node =
        id.filter(each -> model.zone(each).group == ModelCluster.LAST_GROUP).isPresent()
                || client.hasGrant()
            ? cluster.holder()
            : cluster.node("n1");
    if (id.isEmpty()) {
      assertEquals(
          Rcode.REFUSED,
          cluster.holder().query(origin, Type.SOA, client).getRcode(),
          origin + " for " + client);
      return;
    }
    for (var key : Model.keys(origin).stream().filter(each -> !each.isSource()).toList()) {
      var response = node.query(key.owner() + "." + origin, Type.value(key.type()), client);
      var question = key + " in " + id.get() + " for " + client;
      var rrsets = response.getSectionRRsets(Section.ANSWER);
      var actual =
          rrsets.stream()
              .flatMap(rrset -> rrset.rrs().stream())
              .map(ModelChecks::text)
              .collect(Collectors.toSet());
      var addresses = new RRsetKey(key.owner(), "A");
      boolean isUnresolved =
          actual.isEmpty() && model.answer(id.get(), addresses, client).isEmpty();
      if (isUnresolved && key.equals(addresses)) {
        assertEquals(Rcode.SERVFAIL, response.getRcode(), question);
      }
      // An overlay can hide the fixed records, and leave a name with only an unresolved family.
      assertTrue(
          isUnresolved
              || (actual.isEmpty() && model.isFixed(id.get(), key.owner()))
              || response.getHeader().getFlag(Flags.AA),
          "authority of " + question);
      model
          .answer(id.get(), key, client)
          .ifPresent(expected -> assertEquals(expected, actual, question));
      for (var rrset : rrsets) {
        answered.computeIfAbsent(id.get(), _ -> new HashSet<>()).add(key);
        assertEquals(
            model.isSigned(id.get()), !rrset.sigs().isEmpty(), "the signature of " + question);
        if (model.isSigned(id.get())
            && model.source(id.get(), key.owner()).isPresent()
            && verified.add(List.of(actual, rrset.sigs()))) {
          var dnskey =
              (DNSKEYRecord)
                  node.query(origin, Type.DNSKEY, client).getSection(Section.ANSWER).getFirst();
          DNSSEC.verify(
              rrset, rrset.sigs().getFirst(), dnskey, node.node.context.clock().instant());
        }
      }
    }
  }

  private void checkCatalogs(Model model) {
    assertEquals(
        model.hasMember,
        cluster.holder().node.context.locator().groupOf(ZoneId.parse(Model.MEMBER)).isPresent(),
        "the catalog's member");
    if (model.offersCatalog) {
      assertEquals(
          model.catalogMembers(),
          read(Model.OFFERED_CATALOG).stream()
              .filter(rrset -> rrset.getType().equals("PTR"))
              .map(rrset -> rrset.getRecords(0))
              .collect(Collectors.toSet()),
          "the offered catalog");
    }
  }
}
