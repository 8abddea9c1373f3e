package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.peer.Terms.Task;
import io.swarmdns.proto.CatalogInfo;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SecondaryStatus;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.ZoneRequest;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Asks the swarm what the other server of a zone's transfers has to know.
///
/// @param origin the zone's name
/// @param wanted the key that a secondary is to use; empty: one that may
record Inquiry(CommandSession session, String origin, Optional<String> wanted) {
  /// What neither shells nor configurations take for something else than a name.
  private static final Pattern PLAIN = Pattern.compile("[\\w./-]+");

  /// @param isForSecondary whether it is to have the zone from here in any case
  Terms terms(boolean isForSecondary) throws InterruptedException {
    var source = isForSecondary ? Optional.<PrimarySource>empty() : source();
    return source.isPresent() ? ofPrimary(source.get()) : ofSecondary();
  }

  /// Where the zone comes from, which may not be there yet.
  private Optional<PrimarySource> source() throws InterruptedException {
    try {
      return Optional.of(session.cluster().call(admin -> admin.getPrimaries(zone())).getSource());
    } catch (CommandFailure e) {
      if (e.exitCode() != ExitCode.REFUSED) {
        throw e;
      }
      return Optional.empty(); // there is no such zone, or it comes from nowhere else
    }
  }

  private ZoneRequest zone() {
    return ZoneRequest.newBuilder().setOrigin(origin).build();
  }

  private Terms ofPrimary(PrimarySource source) throws InterruptedException {
    if (source.hasTrust()) {
      session.warn("this swarm asks that server by TLS, which its configuration needs besides");
    }
    var key = Optional.of(source.getKey()).filter(name -> !name.isEmpty());
    return terms(isCatalog() ? Task.PRODUCER : Task.PRIMARY, key);
  }

  private Terms ofSecondary() throws InterruptedException {
    session.cluster().call(admin -> admin.getZone(zone())); // says so if there is none
    var task = isCatalog() ? Task.CONSUMER : Task.SECONDARY;
    var key = new TransferGrants(session, origin, task, wanted).key();
    if (!isAnybodyTold(key.orElse(""))) {
      session.warn(
          "nobody is told when the zone changes. So that this server is: swarmctl secondary add"
              + " ADDRESS"
              + key.map(name -> " --key " + plain(name)).orElse(""));
    }
    return terms(task, key);
  }

  private boolean isCatalog() throws InterruptedException {
    var request = ListCatalogsRequest.getDefaultInstance();
    return session.cluster().call(admin -> admin.listCatalogs(request)).getCatalogsList().stream()
        .map(CatalogInfo::getOrigin)
        .anyMatch(origin::equalsIgnoreCase);
  }

  private boolean isAnybodyTold(String key) throws InterruptedException {
    var request = ListSecondariesRequest.getDefaultInstance();
    return session
        .cluster()
        .call(admin -> admin.listSecondaries(request))
        .getSecondariesList()
        .stream()
        .map(SecondaryStatus::getSetting)
        .anyMatch(setting -> setting.getKey().equals(key) && isToldOfZone(setting));
  }

  private boolean isToldOfZone(SecondarySetting secondary) {
    return secondary.getZonesCount() == 0
        || secondary.getZonesList().stream().anyMatch(zone -> TransferGrants.isBelow(origin, zone));
  }

  private Terms terms(Task task, Optional<String> key) throws InterruptedException {
    return new Terms(plain(origin), task, key.map(Inquiry::plain), nodes());
  }

  private List<NodeAddress> nodes() throws InterruptedException {
    var request = StatusRequest.getDefaultInstance();
    var nodes = NodeAddress.of(session.cluster().call(admin -> admin.getStatus(request)));
    nodes.stream()
        .filter(node -> !node.isLiteral())
        .forEach(
            node -> session.warn("put the IP address of " + node.ip() + " in place of its name"));
    return nodes;
  }

  /// Without the dot at the end.
  private static String plain(String name) {
    if (!PLAIN.matcher(name).matches()) {
      throw CommandFailure.failed(
          name + " has characters that mean something else in configurations: write it yourself");
    }
    return name.replaceFirst("(?<=.)\\.$", "");
  }
}
