package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.peer.PeerParameters.PeerRole;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.CatalogInfo;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SecondaryStatus;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.ShellCommand;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Queries the cluster for the values that another server needs in order to exchange a zone with
/// the cluster.
///
/// @param origin the zone's ID
/// @param requestedKey the TSIG key for a secondary server; if empty, a key that has a transfer
///   grant is chosen
record PeerConfigLookup(CommandSession session, String origin, Optional<String> requestedKey) {
  /// Matches names that contain no character with a special meaning in a shell or a configuration
  /// file.
  private static final Pattern PLAIN = Pattern.compile("[\\w./-]+");

  /// Looks up the parameters for the other server's configuration.
  ///
  /// @param isForSecondary whether to configure a secondary server even if the zone has primary
  ///   servers
  PeerParameters parameters(boolean isForSecondary) throws InterruptedException {
    var source = isForSecondary ? Optional.<PrimarySource>empty() : source();
    return source.isPresent() ? forPrimary(source.get()) : forSecondary();
  }

  /// Returns the zone's primary servers, or empty if there are none. Primary servers can be
  /// configured even before the first transfer has created the zone.
  private Optional<PrimarySource> source() throws InterruptedException {
    try {
      return Optional.of(session.cluster().call(admin -> admin.getPrimaries(zone())).getSource());
    } catch (CommandFailure e) {
      e.rethrowUnless(ExitCode.REFUSED);
      return Optional.empty(); // the zone is unknown or has no primary servers
    }
  }

  private ZoneRequest zone() {
    return ZoneRequest.newBuilder().setOrigin(origin).build();
  }

  private PeerParameters forPrimary(PrimarySource source) throws InterruptedException {
    if (source.hasTrust()) {
      session.warn(
          "the cluster contacts this primary server over TLS: add"
              + " TLS settings to the printed configuration");
    }
    var key = Optional.of(source.getKey()).filter(name -> !name.isEmpty());
    return parameters(catalog().isPresent() ? PeerRole.PRODUCER : PeerRole.PRIMARY, key);
  }

  private PeerParameters forSecondary() throws InterruptedException {
    var info = session.cluster().call(admin -> admin.getZone(zone())); // fails for an unknown zone
    var role = catalog().isPresent() ? PeerRole.CONSUMER : PeerRole.SECONDARY;
    var key = new TransferGrantLookup(session, origin, info.getPrivate(), role, requestedKey).key();
    var keys = key.stream().map(PeerConfigLookup::plain).toList();
    if (!hasNotifyTarget(key.orElse(""), info)) {
      session.warn(
          "no matching secondary server receives NOTIFY when this zone"
              + " changes; add this server with: "
              + ShellCommand.of("swarmctl secondary add ADDRESS").withOption("--key", keys)
              + (info.getPrivate() || !view().isEmpty()
                  ? " --append --zone " + ShellCommand.word(origin)
                  : ""));
    }
    if (!view().isEmpty()) {
      session.warn(
          "the server's address or TSIG key must select view "
              + view()
              + "; check it with: "
              + ShellCommand.of("swarmctl may ADDRESS transfer", ZoneOrigins.origin(origin))
                  .withOption("--key", keys));
    }
    return parameters(role, key);
  }

  private String view() {
    return ZoneOrigins.view(origin);
  }

  private Optional<CatalogInfo> catalog() throws InterruptedException {
    var request = ListCatalogsRequest.getDefaultInstance();
    return session.cluster().call(admin -> admin.listCatalogs(request)).getCatalogsList().stream()
        .filter(each -> each.getOrigin().equalsIgnoreCase(origin))
        .findFirst();
  }

  private boolean hasNotifyTarget(String key, ZoneInfo zone) throws InterruptedException {
    var request = ListSecondariesRequest.getDefaultInstance();
    return session
        .cluster()
        .call(admin -> admin.listSecondaries(request))
        .getSecondariesList()
        .stream()
        .map(SecondaryStatus::getSetting)
        .filter(setting -> isNotifiedOf(zone, setting))
        .anyMatch(setting -> TransferGrantLookup.notifyKey(setting, origin).equals(key));
  }

  private boolean isNotifiedOf(ZoneInfo zone, SecondarySetting secondary) {
    return zone.getPrivate() && !secondary.getIncludePrivate()
        ? secondary.getZonesList().contains(origin)
            || secondary.getKeyOverridesList().stream().anyMatch(it -> it.getZone().equals(origin))
        : TransferGrantLookup.covers(secondary.getZonesList(), origin);
  }

  private PeerParameters parameters(PeerRole role, Optional<String> key)
      throws InterruptedException {
    var nodes = nodes();
    var clients =
        new QueryClientLookup(
                session, session.cluster().call(admin -> admin.getZone(zone())), catalog())
            .clients();
    // The other server knows only the printed key.
    var networks = clients.others();
    if (clients.byKey().entrySet().stream()
        .anyMatch(each ->
            !key.equals(Optional.of(each.getKey())) && !each.getValue().isWithin(networks))) {
      session.warn(
          "the printed query ACL omits the clients that need a TSIG key; add their keys by hand");
    }
    return new PeerParameters(
        plain(ZoneOrigins.origin(origin)),
        view(),
        role,
        key.map(PeerConfigLookup::plain),
        nodes,
        networks);
  }

  private List<NodeDnsAddress> nodes() throws InterruptedException {
    var request = StatusRequest.getDefaultInstance();
    var nodes = NodeDnsAddress.of(session.cluster().call(admin -> admin.getStatus(request)));
    nodes.stream()
        .filter(node -> !node.isLiteral())
        .forEach(node ->
            session.warn(
                "replace the host name "
                    + node.ip()
                    + " with its IP address in the printed configuration"));
    return nodes;
  }

  /// Removes the trailing dot from a name. Fails if the name contains special characters.
  private static String plain(String name) {
    if (!PLAIN.matcher(name).matches()) {
      throw CommandFailure.failed(
          name
              + " contains characters that have a special meaning in"
              + " configuration files: write the configuration by hand");
    }
    return name.replaceFirst("(?<=.)\\.$", "");
  }
}
