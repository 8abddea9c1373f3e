package io.swarmdns.zone.answer;

import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.view.QueryGrant;
import io.swarmdns.zone.view.ViewDefinition;
import io.swarmdns.zone.view.ViewDefinition.Match;
import io.swarmdns.zone.view.Views;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A responder with views, private zones and remote zones. The A record at `www` identifies a zone.
final class ViewFixture implements AutoCloseable {
  static final DomainName KEY = DomainName.parse("key");
  static final List<String> NAMES =
      List.of(
          "www.example.test.",
          "corp.example.test.",
          "www.corp.example.test.",
          "in.example.test.",
          "out.example.test.",
          "www.secret.test.",
          "www.lab.test.",
          "www.far.example.test.");

  private static final String APEX = "@ SOA ns hostmaster 1 3600 600 86400 300\n@ NS ns\n";

  final ZoneStore store =
      ResponderFixture.store(
          new Epochs(),
          "example.test.",
          APEX
              + """
              www A 192.0.2.1
              in CNAME www.corp
              out CNAME www.secret.test.
              tree DNAME secret.test.
              mail MX 1 www.corp
              """);
  final ServedZones served = new ServedZones(store);
  final ResponderFixture responder =
      new ResponderFixture(
          new ResponderSettings(1232, new byte[0], "", "", false, 100, null, null, true),
          store,
          served);

  ViewFixture() {
    add(zone("pub.example.test.", "192.0.2.2"));
    add(zone("example.test..office", "10.0.0.1"));
    add(zone("lab.test..lab", "10.0.0.2"));
    add(zone("other.test..lab", "10.0.0.3"));
    addPrivate("corp.example.test.", "10.0.0.4");
    addPrivate("secret.test.", "10.0.0.5");
    served.placeZones(
        Map.of(ZoneId.parse("far.example.test."), 1, ZoneId.parse("far.test..office"), 2));
    served.markPrivate(Set.of(ZoneId.parse("far.example.test.")));
    var office = List.of(from("10.1.0.0/16"), new Match(Optional.empty(), Optional.of(KEY), false));
    var references = Set.of(ZoneId.parse("lab.test..lab"));
    served.setViews(
        new Views(
            List.of(
                new ViewDefinition("office", office, List.of(), true, references),
                new ViewDefinition(
                    "lab", List.of(Match.ANY), List.of(from("10.53.0.1")), false, Set.of()))));
  }

  private static Match from(String network) {
    return new Match(Optional.of(Prefix.parse(network)), Optional.empty(), false);
  }

  static ZoneVersion zone(String id, String address) {
    return AnswerFixture.build(id, APEX + "www A " + address + "\n");
  }

  void add(ZoneVersion version) {
    store.commit(List.of(new ZoneChange.Restore(version)));
  }

  /// Adds a zone that is private by its own mark, without the cluster's setting.
  void addPrivate(String id, String address) {
    var version = zone(id, address);
    var mark = new RRsetData(0, List.of(new byte[] {1}));
    version.rememberNotes(
        ZoneNotes.NONE.with(version.origin(), NoteKind.PRIVATE.on(RrType.SOA), mark));
    add(version);
  }

  void grants(QueryGrant... grants) {
    served.setQueryGrants(List.of(grants));
  }

  static QueryGrant zoneGrant(String network, String zone) {
    return new QueryGrant(false, networks(network), Set.of(), Set.of(ZoneId.parse(zone)), false);
  }

  static QueryGrant subtreeGrant(String network, String zone) {
    return new QueryGrant(false, networks(network), Set.of(), Set.of(ZoneId.parse(zone)), true);
  }

  static Set<Prefix> networks(String network) {
    return Set.of(Prefix.parse(network));
  }

  @Override
  public void close() {
    responder.close();
  }
}
