package io.swarmdns.admin.http.api;

import com.google.protobuf.ByteString;
import io.grpc.ClientInterceptor;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiEditSubmitter;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.zone.imports.ImportFile;
import io.swarmdns.authority.finding.FindingMessages;
import io.swarmdns.convert.Conversion;
import io.swarmdns.convert.ImportSource;
import io.swarmdns.convert.SourceLines;
import io.swarmdns.convert.ZoneConverter;
import io.swarmdns.proto.ChangeResult;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.GetZoneDefaultsRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZonePlan;
import io.swarmdns.proto.ZoneSetup;
import io.swarmdns.raft.ratis.RatisLogOptions.DiskReserve;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Imports the body of one HTTP request, with the conversion that `swarmctl zone import` uses.
///
/// @param overrides the change guards to override
record ImportAction(ApiCall call, List<String> overrides) {
  private static final String FILE = "text";
  private static final long TEXT_BYTES_MAX = 512L << 20;
  private static final int CHUNK_BYTES = 64 << 10;

  /// The records of a merge are held in memory.
  private static final long MERGE_BYTES_MAX = 2 << 20;

  private static final Pattern EXPORTED_NS =
      Pattern.compile("(?m)^[^;$]\\S* +\\d+ +IN +NS +(\\S+)");

  void run() throws IOException, InterruptedException {
    call.requireKnownParameters();
    boolean isMerge = call.flag("merge", false);
    if (isMerge && (call.flag("must_be_new", false) || call.flag("private", false))) {
      throw ApiException.invalid(
          "'merge' changes an existing zone, so it cannot be used with 'must_be_new' or 'private'");
    }
    long bytesMax = isMerge ? MERGE_BYTES_MAX : TEXT_BYTES_MAX;
    ApiCall.requireWithin(call.exchange().contentLength(), bytesMax);
    try (var body = temporaryFile()) {
      receive(body, bytesMax);
      var converter = converter(body);
      call.reply(isMerge ? merge(body, converter) : replace(body, converter));
    } catch (ImportFile.DiskFullException e) {
      throw new ApiException(503, String.valueOf(e.getMessage()));
    } catch (MalformedInputException e) {
      throw ApiException.invalid(ExceptionText.of(e));
    }
  }

  private ImportFile temporaryFile() throws IOException {
    var directory = call.cluster().files().dataDirectory();
    var reserve = DiskReserve.of(call.cluster().options().freeBytesMin());
    return ImportFile.create(ImportFile.Spool.in(directory, () -> reserve.bytesOn(directory)));
  }

  private void receive(ImportFile body, long bytesMax) throws IOException {
    for (byte[] piece = call.exchange().read(); piece.length > 0; piece = call.exchange().read()) {
      ApiCall.requireWithin(body.bytes() + piece.length, bytesMax);
      body.append(ByteString.copyFrom(piece));
    }
  }

  private ZoneConverter converter(ImportFile body) throws IOException {
    var source = new ImportSource(body.path(), FILE);
    // Only the reader of zone files limits the memory for one entry.
    if (!source.isZoneFile() && body.bytes() > ApiCall.BODY_BYTES_MAX) {
      throw new ApiException(
          413,
          "only a zone file may exceed %d MiB; import this file with swarmctl zone import"
              .formatted(ApiCall.BODY_BYTES_MAX >> 20));
    }
    return new ZoneConverter(
        source,
        call.zone(),
        List.of(),
        () ->
            call.admin()
                .getZoneDefaults(GetZoneDefaultsRequest.getDefaultInstance())
                .getNameServersList());
  }

  /// Limits the concurrent conversions. A long conversion leaves some memory to other requests.
  private void reserveMemory(ImportFile body) throws InterruptedException {
    call.reserveBodyBytes(
        Math.clamp(body.bytes(), ApiCall.BODY_BYTES_MAX / 8, ApiCall.BODY_BYTES_MAX * 3 / 4));
  }

  private Object replace(ImportFile body, ZoneConverter converter)
      throws IOException, InterruptedException {
    var header = header();
    if (converter.isPlain()) {
      return call.isDryRun() ? ApiEditSubmitter.plans(plan(header, body)) : commit(header, body);
    }
    try (var converted = temporaryFile()) {
      reserveMemory(body);
      Conversion<SourceLines> lines;
      try (var out = new OutputStreamWriter(new ConvertedText(converted), StandardCharsets.UTF_8)) {
        lines = converter.writeZoneFile(out);
      }
      call.releaseBodyBytes();
      requireValid(lines);
      var steering = ImportedSteering.plan(call, converter.steering());
      steering.addTo(header);
      if (call.isDryRun()) {
        return preview(plan(header, converted, lines.content()), lines, steering);
      }
      if (steering.hasChanges()) {
        requireAccepted(plan(header, converted, lines.content()));
        steering.commit(call);
      }
      return withWarnings(commit(header, converted, lines.content()), warnings(lines, steering));
    }
  }

  ImportHeader.Builder header() {
    var header =
        ImportHeader.newBuilder()
            .setOrigin(call.zone().toString())
            .setFileName(FILE)
            .addAllOverride(overrides)
            .setComment(call.parameter("comment"))
            .setPrivate(call.flag("private", false))
            .setSetup(ZoneSetup.newBuilder().setPublic(!call.flag("private", true)))
            .setMustBeNew(call.flag("must_be_new", false));
    if (!call.flag("sign", true)) {
      header.setSign(false);
    }
    if (!call.parameter("expected_serial").isEmpty()) {
      header.setExpectedSerial((int) call.number("expected_serial", 0));
    }
    return header;
  }

  private Iterator<PlanPiece> plan(
      ImportHeader.Builder header, ImportFile text, ClientInterceptor... lines)
      throws IOException, InterruptedException {
    try (var in = text.open()) {
      return call.edits().planImport(header, () -> in.readNBytes(CHUNK_BYTES), lines);
    }
  }

  private ChangeResult commit(
      ImportHeader.Builder header, ImportFile text, ClientInterceptor... lines)
      throws IOException, InterruptedException {
    try (var in = text.open()) {
      return call.edits()
          .withWarnings()
          .importZone(header, () -> in.readNBytes(CHUNK_BYTES), lines);
    }
  }

  private Object merge(ImportFile body, ZoneConverter converter)
      throws IOException, InterruptedException {
    reserveMemory(body);
    var operations = converter.merge(this::nameServers);
    call.releaseBodyBytes();
    requireValid(operations);
    var steering = ImportedSteering.plan(call, converter.steering());
    if (steering.createsAny()) {
      throw ApiException.invalid(
          "the file's routing policies need new pools, so a merge cannot be validated in advance; replace the zone, or use swarmctl zone import --merge");
    }
    var changeset =
        ApiEditSubmitter.changeset(
                call.zone(), ZoneEdit.newBuilder().setOperations(operations.content()))
            .addAllOverride(overrides)
            .setComment(call.parameter("comment"));
    if (!call.parameter("expected_serial").isEmpty()) {
      changeset
          .addPreconditionsBuilder()
          .setOrigin(call.zone().toString())
          .setSerialIs((int) call.number("expected_serial", 0));
    }
    var plan = call.edits().plan(changeset.clone());
    if (call.isDryRun()) {
      return preview(plan, operations, steering);
    }
    // Only the plan of a changeset has the warnings about the resulting zone.
    var warnings = Stream.concat(warnings(operations, steering), requireAccepted(plan).stream());
    steering.commit(call);
    return withWarnings(call.edits().withWarnings().commit(changeset), warnings);
  }

  private List<String> nameServers() {
    var request =
        ExportRequest.newBuilder().setOrigin(call.zone().toString()).setOwner("@").setType("NS");
    var text = new StringBuilder();
    call.admin()
        .exportZone(request.build())
        .forEachRemaining(piece -> text.append(piece.getText()));
    return EXPORTED_NS.matcher(text).results().map(record -> record.group(1)).toList();
  }

  private void requireValid(Conversion<?> conversion) {
    var refusal = conversion.refusal(call.zone().toString());
    if (refusal.isPresent()) {
      throw ApiException.of(refusal.get());
    }
  }

  /// Returns the plan's warnings.
  private static List<TextProblem> requireAccepted(Iterator<PlanPiece> plan) {
    var warnings = new ArrayList<TextProblem>();
    while (plan.hasNext()) {
      var piece = plan.next();
      if (piece.hasRefused()) {
        throw ApiException.of(piece.getRefused());
      }
      warnings.addAll(piece.getSummary().getWarningsList());
    }
    return warnings;
  }

  private List<ZonePlan> preview(
      Iterator<PlanPiece> plan, Conversion<?> conversion, ImportedSteering steering) {
    var pieces = new ArrayList<PlanPiece>();
    while (plan.hasNext()) {
      var piece = plan.next().toBuilder();
      if (piece.hasSummary()) {
        var warnings =
            Stream.concat(
                    warnings(conversion, steering), piece.getSummary().getWarningsList().stream())
                .toList();
        piece
            .getSummaryBuilder()
            .clearWarnings()
            .addAllWarnings(warnings)
            .addAllDiagnostics(warnings(conversion, steering).toList());
      }
      pieces.add(piece.build());
    }
    pieces.add(PlanPiece.newBuilder().setLines(steering.diffLines()).build());
    return ApiEditSubmitter.plans(pieces.iterator());
  }

  private Stream<TextProblem> warnings(Conversion<?> conversion, ImportedSteering steering) {
    return FindingMessages.inZone(
        call.zone().toString(),
        Stream.concat(conversion.warnings().stream(), steering.warnings()).toList())
        .stream();
  }

  private static ChangeResult withWarnings(ChangeResult result, Stream<TextProblem> earlier) {
    return result.toBuilder()
        .clearWarnings()
        .addAllWarnings(
            Stream.concat(earlier, result.getWarningsList().stream()).distinct().toList())
        .build();
  }

  /// Limits the size of the converted file, which `$GENERATE` can make far larger than the request.
  private static final class ConvertedText extends OutputStream {
    private final ImportFile file;

    ConvertedText(ImportFile file) {
      this.file = file;
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (file.bytes() + length > TEXT_BYTES_MAX) {
        throw new ApiException(
            413, "the converted file is too large; import it with swarmctl zone import");
      }
      file.append(ByteString.copyFrom(bytes, offset, length));
    }
  }
}
