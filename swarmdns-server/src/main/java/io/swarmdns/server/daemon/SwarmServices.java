package io.swarmdns.server.daemon;

import io.swarmdns.authority.notify.NotifyService;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.gossip.identity.EnrolmentHandler;
import io.swarmdns.gossip.identity.Identity;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.AdminService;
import io.swarmdns.admin.access.BootstrapEnrolment;
import io.swarmdns.admin.rpc.IssuerStore;
import io.swarmdns.admin.rpc.LocalNodeInfo;
import io.swarmdns.admin.rpc.GossipNodeState;
import io.swarmdns.cluster.backup.ClusterVaults;
import io.swarmdns.cluster.node.ClockSkewMonitor;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.zone.check.ZoneTextLoader;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;

/// What people ask of a node in a swarm, made from the parts that the node consists of.
///
/// @param backups where they are
/// @param secondaries who are told when zones change
/// @param nameServers tell which keys they have
record SwarmServices(
    ClusterVaults backups,
    NotifyService secondaries,
    DnskeyCheck nameServers,
    ClockSkewMonitor clocks,
    LocalNodeInfo facts)
    implements ClusterNode.ControlServicesFactory {
  private record Issuing(ClusterContext parts) implements IssuerStore {
    @Override
    public X509Certificate above() {
      return parts.trust().identity().chain().get(1);
    }

    @Override
    public void take(Identity.IssuerKey issuing) throws IOException, GeneralSecurityException {
      parts.trust().installIssuerKey(issuing, parts.files().identity());
    }
  }

  @Override
  public ClusterNode.ControlServices of(ClusterContext parts) {
    var trust = parts.trust();

    var adminParts =
        new AdminContext(
            parts.name(),
            trust.identity().root(),
            parts.groups().apply(0).orElseThrow(),
            parts.groups(),
            parts.leaders(),
            parts.peers()::controlChannels,
            node ->
                parts
                    .peers()
                    .status(node)
                    .map(heard ->
                        new GossipNodeState(heard.metadata(), heard.alive(), heard.lastAliveMillis())),
            parts.pheromones(),
            parts.authority(),
            new Issuing(parts),
            parts.zoneKeys(),
            nameServers,
            clocks::last,
            facts,
            new ZoneTextLoader(parts.store().hasher(), parts.clock()),
            parts.files().dataDirectory(),
            backups::reachable,
            secondaries,
            parts.workers(),
            parts.timer(),
            parts.clock(),
            parts.random());
    var admin = new AdminService(adminParts);
    var enrolment =
        parts
            .options()
            .bootstrap()
            .<EnrolmentHandler>map(plan -> new BootstrapEnrolment(adminParts, plan, admin.enrolment()))
            .orElseGet(admin::enrolment);
    return new ClusterNode.ControlServices(List.of(admin.withRouting()), enrolment, admin::warnings);
  }
}
