package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RecordSink;
import io.swarmdns.zone.text.RecordTypes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Determines the file and line of each finding during a second pass over the zone's records.
///
/// A zone version does not store line numbers, because that would cost memory in every zone and
/// benefit only the few zones with findings.
final class FindingLines implements RecordSink {
  private record Key(DomainName owner, int type) {}

  private static final class Location {
    private final Finding finding;
    private int records;
    private String file = "";
    private int line;

    Location(Finding finding) {
      this.finding = finding;
    }

    void observe(String inFile, int atLine, ByteBuffer rdata) {
      var data = finding.data();
      boolean isMeant = (data == null || data.equals(rdata)) && ++records == finding.record();
      if (isMeant || line == 0) {
        file = inFile;
        line = atLine;
      }
    }
  }

  private final List<Location> places;
  private final Map<Key, List<Location>> wanted = new HashMap<>();
  private final BitSet types = new BitSet();
  private String file = "";

  FindingLines(List<Finding> findings) {
    places = findings.stream().map(Location::new).toList();
    for (var place : places) {
      var key = new Key(place.finding.owner(), place.finding.type());
      wanted.computeIfAbsent(key, _ -> new ArrayList<>()).add(place);
      types.set(key.type());
    }
  }

  @Override
  public void file(String name) {
    file = name;
  }

  @Override
  public void record(
      byte[] owner,
      int ownerLength,
      int type,
      int ttlSeconds,
      byte[] rdata,
      int rdataOffset,
      int rdataLength,
      int line) {
    if (!types.get(type)) {
      return;
    }
    var key = new Key(DomainName.ofWire(owner, 0, ownerLength), type);
    for (var place : wanted.getOrDefault(key, List.of())) {
      place.observe(file, line, ByteBuffer.wrap(rdata, rdataOffset, rdataLength));
    }
  }

  /// Adds the findings to `problems`. A finding without a line number is attributed to the zone's
  /// main file.
  void addTo(Problems problems, String zoneFile) {
    for (var place : places) {
      var finding = place.finding;
      var where = place.line == 0 ? zoneFile : place.file;
      var type = finding.type() == 0 ? "" : RecordTypes.name(finding.type());
      problems.add(
          new Problem(finding.severity(), where, place.line, finding.message(), finding.advice())
              .at(finding.owner().toString(), type));
    }
  }
}
