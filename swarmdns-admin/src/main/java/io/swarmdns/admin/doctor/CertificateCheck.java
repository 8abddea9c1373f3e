package io.swarmdns.admin.doctor;

import io.swarmdns.admin.acme.CertificateSetting;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.DoctorCheck;
import io.swarmdns.proto.NodeExamination;
import io.swarmdns.proto.Role;
import io.swarmdns.system.ShellCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds nodes that present a self-signed or expired certificate, or whose names the cluster's
/// certificate omits.
///
/// @param hosts has already checked the zones
record CertificateCheck(Settings settings, NameServerCheck hosts) {
  void run(List<NodeExamination> nodes, Checklist list) {
    if (nodes.stream().allMatch(NodeExamination::getUnencryptedOnly)) {
      list.markUnchecked(Checklist.Item.CERTIFICATE, Checklist.NOT_APPLICABLE);
    } else if (nodes.stream()
        .allMatch(node -> !node.hasUnencryptedOnly() || node.getUnencryptedOnly())) {
      list.markUnchecked(Checklist.Item.CERTIFICATE, Checklist.UNKNOWN);
    }
    var primaries =
        settings.nodes().entrySet().stream()
            .filter(node -> node.getValue().getRole() == Role.PRIMARY)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    var requested =
        CertificateSetting.in(settings)
            .<List<String>>map(it -> it.getRequest().getNamesList())
            .orElse(List.of());
    var uncovered =
        primaries.stream()
            .filter(node ->
                hosts.namesOf(node).stream()
                    .noneMatch(name ->
                        requested.contains(name)
                            || requested.contains(name.replaceFirst("^[^.]+", "*"))))
            .toList();
    var names =
        Stream.concat(
                requested.stream(),
                uncovered.stream()
                    .map(
                        node -> hosts.namesOf(node).stream().findFirst().orElse("NAME_OF_" + node)))
            .distinct()
            .toList();
    var command =
        ShellCommand.of("swarmctl certificate request").withAll(names).with("--accept-terms");
    nodes.stream()
        .filter(node -> node.getUntrustedServicesCount() > 0)
        .collect(
            Collectors.groupingBy(
                node ->
                    primaries.contains(node.getNode())
                        ? command
                        : ShellCommand.of(
                            "swarmdnsd set-config tls.certificate=FILE tls.private-key=FILE"),
                LinkedHashMap::new,
                Collectors.mapping(
                    node ->
                        node.getNode()
                            + " has a self-signed or expired certificate for: "
                            + String.join(", ", node.getUntrustedServicesList()),
                    Collectors.joining("; "))))
        .forEach((remedy, text) ->
            list.add(Checklist.Item.CERTIFICATE, DoctorCheck.State.FAILED, text, remedy));
    // If no node is covered, clients use a shared name.
    var omitted = uncovered.stream().filter(node -> !hosts.namesOf(node).isEmpty()).toList();
    if (!omitted.isEmpty() && uncovered.size() < primaries.size()) {
      list.add(
          Checklist.Item.CERTIFICATE,
          DoctorCheck.State.WARNING,
          "the certificate has no name of " + String.join(", ", omitted),
          command);
    }
  }
}
