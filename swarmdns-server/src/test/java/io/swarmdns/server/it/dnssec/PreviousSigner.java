package io.swarmdns.server.it.dnssec;

import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.server.it.SignedZoneCopy;
import io.swarmdns.server.it.dnssec.RandomKeyLayout.PlannedKey;
import io.swarmdns.server.it.dnssec.RandomKeyLayout.Use;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.zone.sign.SigningPlan.Denial;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A DNS implementation that signs a zone before the zone is imported. Each one reads the file
/// `plain` and the given keys, and writes the file `signed`.
enum PreviousSigner {
  BIND {
    @Override
    List<String> sign(ZoneShell at, RandomKeyLayout layout, Map<String, PlannedKey> keys)
        throws IOException {
      // With -z, every key signs every RRset. Otherwise, the flags select the RRsets.
      boolean hasCsk = keys.values().stream().anyMatch(key -> key.use() == Use.CSK);
      var options = hasCsk ? "-z" : layout.iterations() % 2 == 0 ? "" : "-x";
      if (layout.denial() != Denial.NSEC) {
        options += " -3 %s -H %d".formatted(layout.salt(), layout.iterations());
      }
      options += layout.denial() == Denial.NSEC3_OPT_OUT ? " -A" : "";
      at.run(
          "%s; dnssec-signzone -q -n 1 -P -O full %s -o $ZONE -f signed keyed %s"
              .formatted(publish(keys), options, signing(keys)));
      return files(keys, ".private");
    }
  },

  LDNS {
    @Override
    List<String> sign(ZoneShell at, RandomKeyLayout layout, Map<String, PlannedKey> keys)
        throws IOException {
      boolean hasCsk = keys.values().stream().anyMatch(key -> key.use() == Use.CSK);
      var options = hasCsk ? "-U -A" : "-U";
      if (layout.denial() != Denial.NSEC) {
        options += " -n -t " + layout.iterations();
        options += layout.salt().equals("-") ? "" : " -s " + layout.salt();
      }
      options += layout.denial() == Denial.NSEC3_OPT_OUT ? " -p" : "";
      at.run(
          "%s; ldns-signzone %s -o $ZONE -f signed keyed %s"
              .formatted(publish(keys), options, signing(keys)));
      return files(keys, ".private");
    }
  },

  KNOT {
    @Override
    List<String> sign(ZoneShell at, RandomKeyLayout layout, Map<String, PlannedKey> keys)
        throws IOException {
      Files.writeString(
          at.path().resolve("knot.conf"),
          """
          database:
              storage: "%1$s"
              kasp-db-max-size: 5M
          policy:
            - id: p
              manual: on
              nsec3: %3$b
              nsec3-opt-out: %4$b
              nsec3-iterations: %5$d
              nsec3-salt-length: %6$d
          zone:
            - domain: %2$s
              file: "%1$s/plain"
              dnssec-signing: on
              dnssec-policy: p
          """
              .formatted(
                  at.path(),
                  at.zone(),
                  layout.denial() != Denial.NSEC,
                  layout.denial() == Denial.NSEC3_OPT_OUT,
                  layout.iterations(),
                  layout.salt().length() / 2));
      var script = new StringBuilder();
      keys.forEach((name, key) ->
          script.append(
              """
              id=$(keymgr -c knot.conf $ZONE import-bind %s.private | head -1)
              keymgr -c knot.conf $ZONE set $id ksk=%b zsk=%b sep=%b %s
              """
                  .formatted(
                      name,
                      key.use() == Use.CSK || key.use() == Use.KSK,
                      key.use() != Use.KSK,
                      key.hasSepFlag(),
                      key.signs()
                          ? ""
                          : key.use() == Use.IDLE ? "active=0" : "retire=+0 remove=+0")));
      at.run(script + "mkdir out; kzonesign -c knot.conf -o out $ZONE; mv out/plain signed");
      return at.run("ls keys/keys/*.pem").lines().toList();
    }
  },

  POWERDNS {
    @Override
    List<String> sign(ZoneShell at, RandomKeyLayout layout, Map<String, PlannedKey> keys)
        throws IOException, InterruptedException {
      var script = new StringBuilder();
      keys.forEach((name, key) ->
          script.append(
              """
              id=$(pdnsutil import-zone-key $ZONE %1$s/%2$s.private %3$s %4$s %5$s 2> /dev/null | tail -1)
              pdnsutil export-zone-key $ZONE $id > %1$s/%2$s.exported 2> /dev/null
              """
                  .formatted(
                      at.path(),
                      name,
                      key.signs() ? "active" : "inactive",
                      key.hasSepFlag() ? "ksk" : "zsk",
                      key.use() == Use.RETIRED ? "unpublished" : "published")));
      if (layout.denial() != Denial.NSEC) {
        int flags = layout.denial() == Denial.NSEC3_OPT_OUT ? 1 : 0;
        script.append(
            "pdnsutil set-nsec3 $ZONE '1 %d %d %s'\n"
                .formatted(flags, layout.iterations(), layout.salt()));
      }
      var peer =
          new GeneratedConfigPeer(
              GeneratedConfigPeer.Kind.pdns,
              "ZONE=" + at.zone() + "\n" + script + "pdnsutil rectify-zone $ZONE\n");
      var file = new TestZoneFile(at.zone(), at.path().resolve("plain"));
      try (var server =
          RunningServer.start(peer, at.path().resolve("pdns"), FreePort.choose(), List.of(file))) {
        Files.writeString(
            at.path().resolve("signed"), SignedZoneCopy.from(server.address(), at.zone()).text());
      }
      return files(keys, ".exported");
    }
  };

  /// @param keys the keys by the name of their BIND key files, without the extension
  /// @return the names of the private key files, in the format of this implementation
  abstract List<String> sign(ZoneShell at, RandomKeyLayout layout, Map<String, PlannedKey> keys)
      throws IOException, InterruptedException;

  private static List<String> files(Map<String, PlannedKey> keys, String extension) {
    return keys.keySet().stream().map(name -> name + extension).toList();
  }

  /// Returns a command that writes the zone with its DNSKEY records to the file `keyed`.
  private static String publish(Map<String, PlannedKey> keys) {
    return keys.entrySet().stream()
        .filter(each -> each.getValue().use() != Use.RETIRED)
        .map(each -> each.getKey() + ".key")
        .collect(Collectors.joining(" ", "cat plain ", " > keyed"));
  }

  private static String signing(Map<String, PlannedKey> keys) {
    return keys.entrySet().stream()
        .filter(each -> each.getValue().signs())
        .map(Map.Entry::getKey)
        .collect(Collectors.joining(" "));
  }
}
