package io.swarmdns.admin;

import io.swarmdns.admin.node.StatusSources;
import io.swarmdns.admin.rpc.IssuerStore;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.xfrin.ZoneComparer;
import io.swarmdns.cluster.backup.vault.ExternalVaults;
import io.swarmdns.cluster.backup.vault.ReachableVaults;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// The components that only one or two handlers need. The [AdminService] passes each to its
/// handlers, so that it stays out of the [AdminContext], which all handlers share.
///
/// @param vaults the backup vaults on this node and on reachable nodes; each instance is for one
///   operation
/// @param leaders clients that submit edits to the leader of any placement group
/// @param comparer compares zones with other servers
/// @param refusedNotifies returns the warnings about the refused NOTIFY messages for a zone
/// @param nameServers checks which DNSSEC keys a zone's name servers serve
public record HandlerComponents(
    StatusSources status,
    IssuerStore issuer,
    Supplier<ReachableVaults> vaults,
    ExternalVaults externalVaults,
    IntFunction<LeaderClient> leaders,
    GroupEvents events,
    Supplier<ZoneComparer> comparer,
    Function<ZoneId, List<Problem>> refusedNotifies,
    DnskeyCheck nameServers) {}
