package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.peer.PeerParameters.PeerRole;
import java.util.stream.Collectors;

/// Generates statements for BIND's `named.conf`.
final class BindConfigTemplate implements PeerConfigTemplate {
  @Override
  public String globalSection(PeerParameters params) {
    var key = params.key().map(" key \"%s\""::formatted).orElse("");
    return """
    primaries %s {
      %s
    };\
    """
        .formatted(servers(params), params.nodes(node -> node.text(" port ") + key + ";", "\n  "));
  }

  @Override
  public String zoneSection(PeerParameters params) {
    return viewAdvice(params)
        + switch (params.role()) {
          case SECONDARY -> secondary(params);
          case CONSUMER ->
              """
              options { # merge this into your options block, if you have one
                catalog-zones {
                  zone "%s" default-primaries { %s; } in-memory yes;
                };%s
              };
              """
                      .formatted(
                          params.zone(),
                          servers(params),
                          params.isRestricted()
                              ? "\n  # For the member zones. Other zones then need their own allow-query."
                                  + queryAcl(params)
                              : "")
                  + secondary(params);
          case PRIMARY, PRODUCER ->
              """
              zone "%s" {
                type primary; file "%s";
                allow-transfer { %s };
                also-notify { %s; };%s
              };\
              """
                      .formatted(
                          params.zone(),
                          params.file(),
                          allowed(params),
                          servers(params),
                          queryAcl(params))
                  + (params.role() == PeerRole.PRODUCER
                      ? "\n# Each member zone of the catalog also needs allow-transfer and also-notify."
                          + (params.isRestricted() ? " Restrict its queries too." : "")
                      : "");
        };
  }

  private static String secondary(PeerParameters params) {
    return "zone \"%s\" { type secondary; primaries { %s; }; file \"%s\";%s };"
        .formatted(params.zone(), servers(params), params.file(), queryAcl(params));
  }

  private static String queryAcl(PeerParameters params) {
    return params.isRestricted() ? "\n  allow-query { " + clients(params) + " };" : "";
  }

  private static String clients(PeerParameters params) {
    return allowed(params)
        + params.clients().networks().stream().map(" %s;"::formatted).collect(Collectors.joining());
  }

  private static String viewAdvice(PeerParameters params) {
    return params.view().isEmpty()
        ? ""
        : """
        # On a server with views, put this into: view "%s" { match-clients { %s }; ... };
        # Begin that list with !key NAME; for the key of each other view.
        """
            .formatted(params.view(), clients(params));
  }

  /// Returns the name of the list of nodes. Each view has its own list, because the list includes
  /// the TSIG key.
  private static String servers(PeerParameters params) {
    return params.view().isEmpty() ? "swarm" : "swarm-" + params.view();
  }

  private static String allowed(PeerParameters params) {
    return params
        .key()
        .map("key \"%s\";"::formatted)
        .orElseGet(() -> params.nodes(node -> node.ip() + ";", " "));
  }
}
