package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.ModelCluster.parse;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.TestNode;
import io.swarmdns.admin.backup.SavedZoneStreams;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchRequest;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.WholeImport;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;

/// The requests that create one zone or change its visibility. Each returns
/// [LimitedAuthor#ACCEPTED] or the reason for the refusal. Edits and imports are compared with
/// their previews.
///
/// @param group the placement group of a new zone
record ZoneRequests(ModelCluster cluster, TestNode at, String id, int group) {
  /// The public zone that is copied and restored. It has the [#TEXT].
  static final String TEMPLATE = "template.invalid.";

  /// An address that no other zone of the tests has.
  static final String ADDRESS = "203.0.113.66";

  static final String TEXT =
      ZoneOperations.apex(1) + "@ 60 A %s\nwww 60 A %1$s\napp 60 TXT new\n".formatted(ADDRESS);

  /// The ways in which an editor can create a zone with the [#TEXT].
  enum Creation {
    CREATE,
    REPLACE,
    IMPORT,
    BATCH,
    COPY,
    RESTORE,
    /// Needs a deleted zone.
    UNDELETE
  }

  String create(Creation creation) throws Exception {
    return switch (creation) {
      case CREATE -> edit(wholeZone("create"));
      case REPLACE -> edit(wholeZone("replace"));
      case IMPORT -> importText(TEXT);
      case BATCH -> importInBatch();
      case COPY -> importText(header().setCopyOf(TEMPLATE).setMustBeNew(true), "");
      case RESTORE -> restore(TEMPLATE);
      case UNDELETE -> edit("undelete: true group: " + group);
    };
  }

  String createPrivate() throws Exception {
    return edit(wholeZone("create") + " private: true");
  }

  private String wholeZone(String field) {
    return "%s {text: '%s'} group: %d".formatted(field, TEXT.replace("\n", "\\n"), group);
  }

  private ImportHeader.Builder header() {
    return at.header(id).setGroup(group).addAllOverride(ModelCluster.HARM).setReportWarnings(true);
  }

  String importText(String text) throws Exception {
    return importText(header(), text);
  }

  private String importText(ImportHeader.Builder header, String text) throws Exception {
    return result(
        PreviewComparison.send(
            () -> at.plan(header, text), () -> at.importWithProgress(header, text)));
  }

  private String importInBatch() {
    var whole = WholeImport.newBuilder().setHeader(header()).setText(ByteString.copyFromUtf8(TEXT));
    var preview = batch(BatchItem.newBuilder().setPlanImport(whole));
    var change = batch(BatchItem.newBuilder().setImport(whole));
    return change.getAskAlone().isEmpty()
        ? result(new PreviewComparison(preview.getPlanList(), change.getProgressList()))
        : change.getAskAlone();
  }

  private BatchResult batch(BatchItem.Builder item) {
    return Step.all(at.admin().batch(BatchRequest.newBuilder().addItems(item).build())).getFirst();
  }

  /// Imports the stream that a backup of the source zone would yield.
  String restore(String source) throws Exception {
    var stream = saved(source);
    return result(
        PreviewComparison.send(
            () -> at.planStream(header(), stream), () -> at.streamReplies(header(), stream)));
  }

  private ByteString saved(String source) throws Exception {
    try (var version = cluster.lease(source)) {
      return new SavedZoneStreams(ZoneId.parse(id), cluster.settings())
          .of(version.get(), cluster.settings());
    }
  }

  /// @param fields the fields of a `ZoneEdit` other than the origin
  String edit(String fields) throws Exception {
    return result(PreviewComparison.sendEdit(at, request(fields)));
  }

  String setRecord(String owner, String type, String data) throws Exception {
    return edit(
        "operations {operations {set {owner: '%s' type: '%s' records: '%s'}}}"
            .formatted(owner, type, data));
  }

  private EditRequest request(String fields) {
    var request = EditRequest.newBuilder().setReportWarnings(true);
    request
        .getChangesetBuilder()
        .setRequestId(at.requestId())
        .addAllOverride(ModelCluster.HARM)
        .addZones(parse(ZoneEdit.class, fields).toBuilder().setOrigin(id));
    return request.build();
  }

  String makePrivate() {
    return setPrivacy(ZonePrivacyRequest.newBuilder().setPrivate(true));
  }

  String makePublic() {
    return setPrivacy(ZonePrivacyRequest.newBuilder());
  }

  private String setPrivacy(ZonePrivacyRequest.Builder request) {
    var _ = at.admin().setZonePrivacy(request.setOrigin(id).build());
    return LimitedAuthor.ACCEPTED;
  }

  String previewCreation() {
    var pieces = new ArrayList<PlanPiece>();
    at.admin().planEdit(request(wholeZone("create"))).forEachRemaining(pieces::add);
    return result(pieces.getFirst());
  }

  String previewImport() throws Exception {
    return result(at.plan(header(), TEXT).getFirst());
  }

  private String result(PreviewComparison change) {
    // A preview cannot predict the refusal that only asks the client to retry.
    boolean isRetry = change.outcome().getRefused().getKind() == Refused.Kind.MOVING;
    if (!isRetry && !dependsOnNode(change)) {
      change.check();
    }
    return result(change.outcome());
  }

  /// A documented exception: a node refuses a takeover if it cannot read the hidden overlay, and
  /// the preview need not run on the leader.
  private boolean dependsOnNode(PreviewComparison change) {
    int overlayGroup = at.context.locator().groupOf(ZoneId.parse(Model.IN_VIEW)).orElse(0);
    return overlayGroup == ModelCluster.LAST_GROUP
        && isTakeover(result(change.preview().getFirst())) != isTakeover(result(change.outcome()));
  }

  static boolean isTakeover(String result) {
    return result.contains("the credential is not permitted to");
  }

  private static String result(PlanPiece first) {
    return first.hasRefused() ? result(first.getRefused()) : LimitedAuthor.ACCEPTED;
  }

  private static String result(EditProgress last) {
    return last.hasCommitted() ? LimitedAuthor.ACCEPTED : result(last.getRefused());
  }

  private static String result(Refused refused) {
    return refused.getKind() + ": " + Refusals.text(refused);
  }
}
