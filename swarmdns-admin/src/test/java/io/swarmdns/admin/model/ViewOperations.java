package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.RightRequest;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// The operations through which internal data could reach a public zone.
final class ViewOperations {
  /// The text that is written only for the view's zone and for the private child zone.
  static final String MARKER = "\"unpublished\"";

  static final String IN_CHILD = "pc.lan." + Model.BASE;

  private static final int FIRST_GRANT = 4;

  /// Grants for every requester.
  enum UpdateGrant {
    PUBLIC_ZONES("."),
    VIEW_ZONES("..office"),
    BASE(Model.BASE),
    IN_VIEW(Model.IN_VIEW);

    private final String zone;

    UpdateGrant(String zone) {
      this.zone = zone;
    }

    boolean covers(Model model, String id) {
      return zone.equals(id)
          || (this == (id.equals(Model.IN_VIEW) ? VIEW_ZONES : PUBLIC_ZONES)
              && !model.zone(id).isPrivate);
    }
  }

  /// An export of the view's zone, and the zone at that time.
  record Export(String text, ModelZone zone) {}

  private ViewOperations() {}

  static void drawGrants(Step step) throws InterruptedException {
    var change = SettingsChange.newBuilder();
    step.model.grants =
        Stream.of(UpdateGrant.values()).filter(_ -> step.oneIn(2)).collect(Collectors.toSet());
    step.note(step.model.grants);
    int number = FIRST_GRANT;
    for (var grant : UpdateGrant.values()) {
      change
          .addSetBuilder()
          .setKey(Settings.key(SettingKey.Kind.GRANT, "" + number++))
          .getGrantBuilder()
          .addVerbs(Grant.Verb.UPDATE)
          .addZones(step.model.grants.contains(grant) ? grant.zone : "unused.");
    }
    step.at.context.settings().change("test", _ -> Optional.of(change));
  }

  /// An UPDATE of any requester changes the zone of its view, or nothing.
  static void update(Step step) throws Exception {
    var model = step.model;
    var client = step.pick(List.of(Model.Client.values()));
    var id = model.closest(Model.BASE, client, _ -> true).orElseThrow(Step.NoChange::new);
    step.skipIf(model.zone(id).isSecondary);
    step.mustRefuseIf(
        !client.hasGrant() && model.grants.stream().noneMatch(grant -> grant.covers(model, id)));
    var key = new RRsetKey(step.pick(Model.owners(id)), "TXT");
    var text = id.equals(Model.IN_VIEW) ? MARKER : "\"two\"";
    var old = model.get(id, key);
    var next = new TreeSet<>(old.records());
    next.add(text);
    model.put(id, key, old.withRecords(next).withUpdateMark(true));
    send(step, id, client, key.owner() + "." + Model.BASE, text);
  }

  /// Creates a private child zone, or sends one of its names to a public parent.
  static void updateInChild(Step step) throws Exception {
    if (!step.model.hasPrivateChild) {
      step.model.hasPrivateChild = true;
      var child = "lan." + Model.BASE;
      step.importText(
          step.at.header(child).setGroup(step.random.nextInt(2)).setPrivate(true),
          ZoneOperations.apex(1));
      return;
    }
    var client = step.pick(List.of(Model.Client.values()));
    step.skipIf(
        step.model
            .closest(Model.BASE, client, _ -> true)
            .filter(id -> !step.model.zone(id).isPrivate)
            .isEmpty());
    step.mustRefuseIf(true);
    send(step, Model.BASE, client, IN_CHILD, MARKER);
  }

  /// Sends an UPDATE, whose authorization `swarmctl may` must predict.
  private static void send(Step step, String id, Model.Client client, String name, String text)
      throws Exception {
    step.note(client + " adds " + name + " " + text);
    var address =
        InetAddress.getByAddress(
            ByteBuffer.allocate(Integer.BYTES).putInt((int) client.address).array());
    var prediction =
        step.at
            .admin()
            .decideRight(
                RightRequest.newBuilder()
                    .setVerb(Grant.Verb.UPDATE)
                    .setAddress(address.getHostAddress())
                    .setZone(Model.BASE)
                    .setName(name)
                    .setType("TXT")
                    .build());
    var update = new Update(Name.fromString(Model.BASE));
    update.add(Name.fromString(name), Type.TXT, 60, text);
    assertEquals(!step.mustBeRefused(), prediction.getAllowed(), prediction::toString);
    step.update(id, step.cluster.holder(), update, client);
  }

  static void export(Step step) {
    step.skipIf(!step.model.zones.containsKey(Model.IN_VIEW));
    var text = new StringBuilder();
    var request =
        ExportRequest.newBuilder().setOrigin(Model.IN_VIEW).setDifferences(step.oneIn(2)).build();
    step.note(request);
    step.at.admin().exportZone(request).forEachRemaining(piece -> text.append(piece.getText()));
    step.model.export =
        Optional.of(new Export(text.toString(), step.model.zone(Model.IN_VIEW).copy()));
  }

  /// A separate zone becomes an overlay with the same records.
  static void convertToOverlay(Step step) throws Exception {
    var model = step.model;
    export(step);
    var zone = model.zone(Model.IN_VIEW);
    step.skipIf(zone.isOverlay || !model.zones.containsKey(Model.BASE));
    var base = model.zone(Model.BASE);
    step.mustRefuseIf(zone.isSigned || zone.group != base.group);
    var separate = zone.copy();
    for (var key : Model.keys(Model.IN_VIEW)) {
      var own = zone.get(key);
      boolean isInherited =
          own.records().equals(base.get(key).records())
              && !own.byUpdate()
              && (own.hasSameNotes(ModelRRset.NONE) || own.hasSameNotes(base.get(key)));
      zone.rrsets.compute(key, (_, _) -> isInherited ? null : own);
    }
    model.keepAliasesWithAddresses(separate);
    zone.isOverlay = true;
    zone.isPrivate |= base.isPrivate;
    zone.versions.clear();
    step.importText(
        step.at.header(Model.IN_VIEW).setOverlay(true), model.export.orElseThrow().text);
  }

  /// Imports an earlier export. Only the overrides of an overlay return, and the default view
  /// refuses the file.
  static void importExport(Step step) throws Exception {
    var model = step.model;
    var export = model.export.orElseThrow(Step.NoChange::new);
    var id = !export.zone.isOverlay || step.oneIn(5) ? Model.BASE : Model.IN_VIEW;
    step.note("into " + id);
    if (id.equals(Model.BASE) || !model.zones.containsKey(Model.BASE)) {
      step.mustRefuseIf(true);
    } else {
      applyOverrides(step, export.zone);
    }
    step.importText(step.at.header(id), export.text);
  }

  private static void applyOverrides(Step step, ModelZone saved) {
    var model = step.model;
    boolean isNew = !model.zones.containsKey(Model.IN_VIEW);
    var zone = model.zones.computeIfAbsent(Model.IN_VIEW, _ -> new ModelZone());
    if (isNew) {
      model.deleted.remove(Model.IN_VIEW);
      zone.isOverlay = true;
      zone.group = model.zone(Model.BASE).group;
      zone.isPrivate = saved.isPrivate || model.zone(Model.BASE).isPrivate;
    }
    step.mustRefuseIf(!zone.isOverlay || (saved.isPrivate && !zone.isPrivate));
    for (var key : Model.keys(Model.IN_VIEW)) {
      var old = isNew ? ModelRRset.NONE : step.before.get(Model.IN_VIEW, key);
      var wanted = saved.get(key);
      if (old.byUpdate()
          && !(key.type().equals("A")
              && old.exists()
              && saved.source(key.owner()).isPresent()
              && !wanted.exists())) {
        continue;
      }
      if (saved.rrsets.containsKey(key)) {
        zone.rrsets.put(
            key,
            old.withRecords(wanted.records())
                .withRestriction(
                    wanted.isRestricted()
                        || (old.isRestricted() && old.records().equals(wanted.records()))));
      } else {
        zone.rrsets.remove(key);
      }
    }
  }
}
