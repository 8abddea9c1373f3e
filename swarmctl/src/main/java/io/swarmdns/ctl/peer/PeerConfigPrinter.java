package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.KeyRequest;
import io.swarmdns.system.ShellCommand;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints the configuration for another server that is a primary or secondary server of a zone.
///
/// @param origin the zone's ID
/// @param isForSecondary whether to configure a secondary server even if the zone has primary
///   servers
/// @param key the TSIG key for a secondary server; if empty, a key that has a transfer grant is
///   chosen
public record PeerConfigPrinter(
    CommandSession session,
    PeerSoftware program,
    String origin,
    boolean isForSecondary,
    Optional<String> key) {

  /// Prints the configuration. The TSIG secret is included only if the user is permitted to read
  /// it.
  public void show() throws InterruptedException {
    var params = new PeerConfigLookup(session, origin, key).parameters(isForSecondary);
    var once = Stream.of(key(params), program.template().globalSection(params));
    var text =
        once.filter(part -> !part.isEmpty())
            .collect(
                Collectors.joining(
                    "\n",
                    "# Add once, for all zones" + inView(params) + ":\n",
                    "\n\n# For " + origin + "\n"));
    var configuration = text + program.template().zoneSection(params);
    if (program == PeerSoftware.pdns && params.isRestricted()) {
      session.warn(
          "PowerDNS cannot restrict the queries for a zone, so the commands are printed as comments");
    }
    session.printJson(json -> json.field("configuration", configuration));
    session.print(configuration);
  }

  private static String inView(PeerParameters params) {
    return params.view().isEmpty() ? "" : " of view " + params.view();
  }

  private String key(PeerParameters params) throws InterruptedException {
    if (params.key().isEmpty()) {
      return "";
    }
    var name = params.key().get();
    var request = KeyRequest.newBuilder().setName(name + ".").build();
    try {
      return program.keyFormat().of(session.cluster().call(admin -> admin.showKey(request)));
    } catch (CommandFailure e) {
      e.rethrowUnless(ExitCode.REFUSED);
      return ("# Add the TSIG key here. An owner can print it"
              + " with: swarmctl key show %s --format %s")
          .formatted(ShellCommand.word(name), ShellCommand.word(program));
    }
  }
}
