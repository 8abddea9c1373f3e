package io.swarmdns.admin.http.own;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.ExportComments;
import io.swarmdns.zone.text.MergedRRsets;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordSink;
import io.swarmdns.zone.text.TextSource;
import io.swarmdns.zone.text.ZoneExportReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/// The operations that replace the RRsets in a zone file and keep the rest of the zone.
record ZoneFileMerge(Operations operations, List<TextProblem> warnings) {
  private static final String FILE = "text";

  /// @throws ApiException if the file is invalid or has no records
  static ZoneFileMerge read(ApiCall call, byte[] file) throws IOException {
    var origin = call.zone().origin();
    var problems = new Problems();
    var merged = new MergedRRsets(origin, problems);
    RecordSink sink =
        (owner, ownerLength, type, ttlSeconds, rdata, offset, length, line) -> {
          var data = RdataText.of(type, Arrays.copyOfRange(rdata, offset, offset + length));
          merged.add(FILE, line, DomainName.ofWire(owner, 0, ownerLength), type, ttlSeconds, data);
        };
    var text = new TextSource(FILE, file.length, () -> new ByteArrayInputStream(file));
    ZoneExportReader.read(text, List.of(), origin, sink, problems);
    ExportComments.checkMerge(call.zone(), FILE, problems);
    if (problems.refuse()) {
      throw ApiException.of(ChangesetParser.refusedText(call.zone(), problems));
    }
    var operations = Operations.newBuilder();
    for (var rrset : merged.rrsets()) {
      var set = operations.addOperationsBuilder().getSetBuilder();
      set.setOwner(rrset.owner()).setType(rrset.type()).addAllRecords(rrset.records());
      rrset.ttlSeconds().ifPresent(set::setTtlSeconds);
    }
    if (operations.getOperationsCount() == 0) {
      throw ApiException.invalid("the file contains no records to merge");
    }
    return new ZoneFileMerge(
        operations.build(), ChangesetParser.texts(problems, Problem.Severity.WARNING));
  }
}
