package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneFinder;
import io.swarmdns.zone.view.Views;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// The answers that the zones hidden from an author give at one moment, for each kind of client.
/// Omits the answers that the author may change: those that an overlay inherits from a visible
/// zone, those that come from a reference, and those at or below a name that was granted inside the
/// hidden zone.
final class HiddenAnswers {
  private static final List<String> ORIGINS =
      List.of(Model.BASE, Model.OTHER, "lan." + Model.BASE, "www." + Model.BASE);
  private static final List<String> PREFIXES = List.of("", "www.", "app.", "db.");

  private record Question(String name, int type, Model.Client client, ZoneId answeredBy) {}

  private final ModelCluster cluster;
  private final LimitedAuthor author;
  private final Map<Question, Set<String>> answers = new LinkedHashMap<>();

  HiddenAnswers(ModelCluster cluster, LimitedAuthor author) throws IOException {
    this.cluster = cluster;
    this.author = author;
    for (var client : Model.Client.values()) {
      for (var origin : ORIGINS) {
        for (var prefix : PREFIXES) {
          add(prefix + origin, client);
        }
      }
    }
  }

  private void add(String name, Model.Client client) throws IOException {
    var served = cluster.holder().node.context.served();
    var owner = DomainName.parse(name);
    var address =
        InetAddress.getByAddress(
            ByteBuffer.allocate(Integer.BYTES).putInt((int) client.address).array());
    var zone =
        ZoneFinder.closest(served, owner, Type.A, address, Views.UNKNOWN_ADDRESS, Optional.empty())
            .map(Zone::id)
            .filter(id -> !author.sees(id, served) && !isGrantedInside(id, owner));
    if (zone.isEmpty()) {
      return;
    }
    try (var held = cluster.lease(zone.get().toString())) {
      boolean seesBase = author.sees(ZoneId.of(zone.get().origin()), served);
      for (int type : List.of(Type.A, Type.TXT)) {
        boolean isInherited = seesBase && OverlayRules.isInherited(held.get(), owner, type);
        boolean isReference = type == Type.A && SourceRecord.at(held.get(), owner).isPresent();
        if (!isInherited && !isReference) {
          var question = new Question(name, type, client, zone.get());
          answers.put(question, answer(question));
        }
      }
    }
  }

  private boolean isGrantedInside(ZoneId zone, DomainName name) {
    for (var grant : author.grants()) {
      boolean isInside = !zone.origin().isAtOrBelow(grant.origin());
      if (isInside && name.isAtOrBelow(grant.origin())) {
        return true;
      }
    }
    return false;
  }

  private Set<String> answer(Question question) throws IOException {
    var response = cluster.holder().query(question.name(), question.type(), question.client());
    var records = new TreeSet<String>();
    for (var record : response.getSection(Section.ANSWER)) {
      if (record.getType() != Type.RRSIG) {
        records.add(record.toString());
      }
    }
    return records;
  }

  void assertUnchanged() throws IOException {
    for (var before : answers.entrySet()) {
      assertEquals(
          before.getValue(),
          answer(before.getKey()),
          "a limited author has changed an answer of a hidden zone: " + before.getKey());
    }
  }
}
