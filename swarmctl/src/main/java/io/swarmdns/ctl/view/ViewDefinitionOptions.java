package io.swarmdns.ctl.view;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.DecodedText;
import io.swarmdns.ctl.typed.MatchText;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The options that `view create` and `view set` share.
final class ViewDefinitionOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--from",
      paramLabel = "NETWORK",
      description =
          "Match clients in this network, or any. '!NETWORK' excludes them, and 'NETWORK key KEY'"
              + " also requires that TSIG key.")
  private List<String> from = new ArrayList<>();

  @Option(
      names = "--not-from",
      paramLabel = "NETWORK",
      description = "Exclude clients in this network.")
  private List<String> notFrom = new ArrayList<>();

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "Match requests signed with this TSIG key, from any address.")
  private List<String> keys = new ArrayList<>();

  @Option(
      names = "--not-key",
      paramLabel = "KEY",
      description = "Exclude requests signed with this TSIG key.")
  private List<String> notKeys = new ArrayList<>();

  @Option(
      names = "--from-file",
      paramLabel = "FILE",
      description = "Read one value of --from from each line of a file. # starts a comment.")
  private List<String> files = new ArrayList<>();

  @Option(
      names = "--local",
      paramLabel = "ADDRESS",
      description =
          "Match only requests that arrive at this address or network of a node (BIND:"
              + " match-destinations). Accepts ! and any, like --from.")
  private List<String> local = new ArrayList<>();

  @Option(
      names = "--inherit",
      negatable = true,
      description = "Also serve the zones of the default view. A new view does so by default.")
  private @Nullable Boolean inherits;

  @Option(
      names = "--reference",
      paramLabel = "ZONE..VIEW",
      description =
          "Also serve this zone of another view (BIND: in-view). Without ..VIEW, the zone is in the default view.")
  private List<String> references = new ArrayList<>();

  @Option(
      names = "--before",
      paramLabel = "VIEW",
      description = "Match this view directly before VIEW.")
  private @Nullable String before;

  @Option(
      names = "--after",
      paramLabel = "VIEW",
      description = "Match this view directly after VIEW.")
  private @Nullable String after;

  /// Returns the request that stores the view with the given options applied.
  PutViewRequest.Builder applyTo(View.Builder view) throws IOException {
    var clients = clients();
    if (!clients.isEmpty()) {
      view.clearClients().addAllClients(clients);
    }
    if (!local.isEmpty()) {
      view.clearLocalAddresses();
      local.forEach(text -> view.addLocalAddresses(MatchText.parse(text, "--local")));
    }
    if (inherits != null) {
      view.setNoInherit(!inherits);
    }
    references.forEach(zone -> view.addReferences(ZoneOrigins.id(zone)));
    if (before != null && after != null) {
      throw CommandFailure.usage("--before cannot be used with --after");
    }
    var request = PutViewRequest.newBuilder().setView(view);
    Optional.ofNullable(before).ifPresent(request::setBefore);
    Optional.ofNullable(after).ifPresent(request::setAfter);
    return request;
  }

  /// Merges the values of the client options in the order of the command line.
  private List<ViewMatch> clients() throws IOException {
    var values =
        Map.of(
            "--from", from.iterator(),
            "--not-from", notFrom.iterator(),
            "--key", keys.iterator(),
            "--not-key", notKeys.iterator(),
            "--from-file", files.iterator());
    var clients = new ArrayList<ViewMatch>();
    for (var option : command.commandLine().getParseResult().matchedOptions()) {
      var name = option.longestName();
      if (values.containsKey(name)) {
        var value = values.get(name).next();
        switch (name) {
          case "--from-file" -> clients.addAll(read(value));
          case "--not-from" -> clients.add(MatchText.parse("!" + value, name));
          case "--not-key" -> clients.add(MatchText.parse("!key " + value, name));
          case "--key" -> clients.add(MatchText.parse(value.replaceFirst("^!?", "$0key "), name));
          default -> clients.add(MatchText.parse(value, name));
        }
      }
    }
    return clients;
  }

  private static List<ViewMatch> read(String file) throws IOException {
    var lines = TextFiles.read(Path.of(file)).lines().toList();
    var matches = new ArrayList<ViewMatch>();
    for (int i = 0; i < lines.size(); i++) {
      var text = lines.get(i).replaceFirst("#.*", "");
      if (!text.isBlank()) {
        var location = file + ":" + (i + 1);
        matches.add(MatchText.parse(DecodedText.require(text, location), location));
      }
    }
    if (matches.isEmpty()) {
      throw CommandFailure.usage(file + " lists no networks");
    }
    return matches;
  }
}
