package io.swarmdns.admin.declare;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.swarmdns.authority.settings.AccessRole;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.ApplySettingsReply.Change;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Setting;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Stream;

/// The values of `ApplySettingsReply.state`. None depends on a secret or on the caller.
record PlanIds(Draft draft) {
  private static final int BYTES = 16;

  /// Whether the request may proceed, given the state of an earlier reply.
  boolean accepts(String expected) {
    return expected.isEmpty()
        || expected.equals(ofPlan())
        || expected.equals(ofSharedChanges(changes()))
        || expected.equals(ofCluster(draft.before));
  }

  /// Identifies the draft's changes by their old and new values. Unrelated changes of the cluster
  /// have no influence.
  String ofPlan() {
    var files = draft.files.values().stream().filter(Draft::changesRecords).map(PlanIds::essence);
    var views = Declarations.newBuilder();
    if (draft.differences().stream().anyMatch(each -> each.has(AccessRole.SELECTS_CLIENTS))) {
      draft.now().views().forEach(view -> views.addViewsBuilder().setName(view.getName()));
    }
    return digest(
        "plan",
        Stream.<Stream<? extends Message>>of(
                changes().map(PlanIds::essence), files, Stream.of(views.build()))
            .flatMap(part -> part));
  }

  /// Identifies the changes that remain for the call after the imports, except for changes of
  /// declared zones.
  String ofRemainder() {
    return ofSharedChanges(changes().filter(PlanIds::followsImports));
  }

  private static boolean followsImports(Change change) {
    var before = change.getBefore();
    return change.getAfter().getSerializedSize() == 0
        && before.getSigningPoliciesCount() + before.getPoolsCount() + before.getPoliciesCount()
            > 0;
  }

  private static String ofSharedChanges(Stream<Change> changes) {
    return digest(
        "remainder",
        changes
            .filter(change ->
                change.getBefore().getZonesCount() + change.getAfter().getZonesCount() == 0)
            .map(PlanIds::essence));
  }

  /// Identifies the shared settings after a complete run.
  static String ofCluster(Settings now) {
    return digest(
        "cluster",
        ClusterExport.exported(now)
            .filter(setting -> ClusterExport.owningZone(setting.getKey()).isEmpty())
            .flatMap(PlanIds::state));
  }

  /// Omits replaced secrets, which a preview without the secrets does not show.
  private Stream<Change> changes() {
    return draft.reply.getChangesList().stream()
        .filter(change -> !change.getBefore().equals(change.getAfter()));
  }

  private static Message essence(Change change) {
    return change.toBuilder().clearNote().clearWidensAccess().build();
  }

  /// An older client sends no digest for a new zone.
  private static Message essence(PlanSummary file) {
    return file.getDigest().isEmpty()
        ? file
        : PlanSummary.newBuilder().setOrigin(file.getOrigin()).setDigest(file.getDigest()).build();
  }

  /// The creation time stands for a TSIG secret, which a digest could help to guess.
  private static Stream<Message> state(Setting setting) {
    return Stream.of(
        ClusterExport.of(setting),
        setting.getView(),
        setting.getTsigKey().toBuilder().clearSecret().clearShownMillis().build());
  }

  /// Ignores the order of the parts, which depends on the names of the files.
  private static String digest(String purpose, Stream<Message> parts) {
    var digest = ObjectName.sha256();
    digest.update(purpose.getBytes(StandardCharsets.US_ASCII));
    for (var part :
        parts
            .map(Message::toByteString)
            .sorted(ByteString.unsignedLexicographicalComparator())
            .toList()) {
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.size()).array());
      digest.update(part.asReadOnlyByteBuffer());
    }
    return HexFormat.of().formatHex(digest.digest(), 0, BYTES);
  }
}
