package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.TextFormat;
import io.swarmdns.proto.CheckZoneRequest;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Findings of a full `zone check` about records, which the warnings of a change are compared with.
record ClusterFindings(Set<ZoneFinding> findings) {
  /// The findings that a change can also cause in other zones.
  private static final Set<String> ABOUT_TARGETS =
      Set.of("dangling-target", "mail-policy", "address-hint");

  private static final String OF_ZONE_FILE = "record";

  /// The other codes concern settings, or the edit itself.
  static final Set<String> CODES =
      Set.of(
          "dangling-target",
          "mail-policy",
          "address-hint",
          "missing-glue",
          "ds-mismatch",
          OF_ZONE_FILE);

  /// The form of a change. For a zone file, the loader's warnings replace some findings.
  enum Input {
    RECORDS,
    ZONE_FILE
  }

  /// Checks the given zones, and skips those that do not exist.
  static ClusterFindings of(ModelCluster cluster, Collection<String> zones) {
    var holder = cluster.holder().node;
    var findings = new HashSet<ZoneFinding>();
    for (var id : zones) {
      if (holder.context.locator().isKnown(ZoneId.parse(id))) {
        var request = CheckZoneRequest.newBuilder().setOrigin(id).setWithoutUsage(true);
        for (var finding : holder.admin().checkZone(request.build()).getFindingsList()) {
          findings.add(finding.toBuilder().clearAdvice().build());
        }
      }
    }
    findings.removeIf(finding -> !CODES.contains(finding.getCode()));
    return new ClusterFindings(findings);
  }

  ClusterFindings without(ClusterFindings earlier) {
    var gained = new HashSet<>(findings);
    gained.removeAll(earlier.findings);
    return new ClusterFindings(gained);
  }

  static List<TextProblem> ofPreview(List<PlanPiece> pieces) {
    return pieces.stream().flatMap(it -> it.getSummary().getWarningsList().stream()).toList();
  }

  static List<TextProblem> ofCommit(List<EditProgress> replies) {
    return replies.stream().flatMap(it -> it.getImporting().getWarningsList().stream()).toList();
  }

  /// Asserts that the warnings are these gained findings. For a zone that has not changed, only the
  /// findings about targets are required.
  ///
  /// @param source names the warnings in a failure
  /// @param named the zones that the request names
  /// @param changed the named zones that have changed, and the overlays that have followed them
  void assertReported(
      String source,
      List<TextProblem> warnings,
      Set<String> named,
      Set<String> changed,
      Input input) {
    var reported = new ArrayList<>(warnings);
    // The warnings about views can have the code `record`, but have no owner.
    reported.removeIf(
        warning -> !CODES.contains(warning.getCode()) || warning.getOwner().isEmpty());
    var differences = new TreeSet<String>();
    for (var finding : findings) {
      boolean isChanged = changed.contains(finding.getZone());
      // The search for references does not find a record whose target is its own name.
      boolean isRequired =
          isChanged
              || (ABOUT_TARGETS.contains(finding.getCode())
                  && !finding.getData().startsWith("1 . "));
      boolean isLeftToLoader =
          isChanged
              && input == Input.ZONE_FILE
              && reported.stream().anyMatch(warning -> mayBeOfLoader(warning, finding));
      if (isRequired && !isLeftToLoader && !isReported(finding, reported)) {
        differences.add(
            "missing: " + TextFormat.printer().emittingSingleLine(true).printToString(finding));
      }
    }
    for (var warning : reported) {
      // The loader's warnings cover the whole file.
      boolean mayBeOld =
          input == Input.ZONE_FILE
              && warning.getCode().equals(OF_ZONE_FILE)
              && named.contains(warning.getZone());
      if (!mayBeOld && findings.stream().noneMatch(finding -> matches(warning, finding))) {
        differences.add(
            "not gained: " + TextFormat.printer().emittingSingleLine(true).printToString(warning));
      }
    }
    assertTrue(
        differences.isEmpty(),
        () ->
            "the warnings of the %s differ from the findings that zone check gains:%n%s%nall warnings: %s"
                .formatted(
                    source,
                    String.join("\n", differences),
                    warnings.stream().map(TextProblem::getMessage).toList()));
  }

  /// The warning about a base zone stands for the same finding of its overlay.
  private static boolean isReported(ZoneFinding finding, List<TextProblem> warnings) {
    var ofBase = finding.toBuilder().setZone(origin(finding)).build();
    return warnings.stream().anyMatch(it -> matches(it, finding) || matches(it, ofBase));
  }

  private static boolean matches(TextProblem warning, ZoneFinding finding) {
    var zone = ZoneId.parse(finding.getZone());
    var place = zone.isInDefaultView() ? "" : " in view " + zone.view();
    boolean hasLoaderText =
        warning.getCode().equals(OF_ZONE_FILE) && finding.getCode().equals("dangling-target");
    return warning.getZone().equals(finding.getZone())
        && warning.getMessage().startsWith(finding.getOwner() + place + ": ")
        && (hasLoaderText || warning.getMessage().endsWith(": " + finding.getMessage()))
        && warning.getOwner().equals(finding.getOwner())
        && warning.getType().equals(finding.getType())
        && warning.getData().equals(finding.getData())
        && List.of(OF_ZONE_FILE, finding.getCode()).contains(warning.getCode());
  }

  /// The loader has its own wording, and reads an overlay's base zone only with that zone's file.
  private static boolean mayBeOfLoader(TextProblem warning, ZoneFinding finding) {
    return warning.getCode().equals(OF_ZONE_FILE)
        && List.of(finding.getZone(), origin(finding)).contains(warning.getZone())
        && warning.getOwner().equals(finding.getOwner())
        && (warning.getType().equals(finding.getType())
            || warning.getMessage().endsWith(finding.getMessage()));
  }

  private static String origin(ZoneFinding finding) {
    return ZoneId.parse(finding.getZone()).origin().toString();
  }
}
