package io.swarmdns.admin;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.swarmdns.admin.access.BootstrapEnrolment;
import io.swarmdns.admin.access.TokenEnrolment;
import io.swarmdns.admin.finding.guard.NodeGuardServices;
import io.swarmdns.admin.node.StatusHandler;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.AdminOperation;
import io.swarmdns.admin.rpc.OperationTable;
import io.swarmdns.admin.rpc.ReplyBudget;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.GroupMaintenance;
import io.swarmdns.admin.zone.ZoneMoveHandler;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.peer.enrolment.EnrolmentHandler;
import java.util.List;

/// The gRPC admin service of a node. [AdminOperations] lists its methods. Thread-safe.
public final class AdminService implements BindableService {
  private final AdminContext context;
  private final OperationTable operations;
  private final GroupHandlerRegistry groups;
  private final GroupMaintenance maintenance;
  private final StatusHandler status;

  /// @param context the context of a node that has already joined its cluster
  public AdminService(AdminContext context, HandlerComponents components) {
    this.context = context;

    operations = new OperationTable(context);
    groups = new GroupHandlerRegistry(context, operations.calls(), this);
    context.state().setGuardServices(new NodeGuardServices(context, groups.lookups()));
    var moves = new ZoneMoveHandler(context, groups, components.leaders(), components.events());
    moves.job().start();
    maintenance = new GroupMaintenance(context, groups, moves.moves());
    maintenance.start();
    status =
        new StatusHandler(
            context, groups, components.status(), components.issuer(), moves.job()::problems);
    new AdminOperations(operations, context, components, groups).addAll(status, moves, this);
  }

  @Override
  public ServerServiceDefinition bindService() {
    return operations.bind(group -> groups.find(group).isPresent());
  }

  public List<AdminOperation<?, ?>> operations() {
    return operations.all();
  }

  public ReplyBudget replyBudget() {
    return operations.replies();
  }

  GroupMaintenance maintenance() {
    return maintenance;
  }

  /// Returns a handler that enrols nodes that present a join token.
  public EnrolmentHandler enrolment() {
    return new TokenEnrolment(context);
  }

  /// Returns a handler that enrols nodes that present a join token or prove knowledge of the
  /// bootstrap secret.
  public EnrolmentHandler enrolment(BootstrapPlan plan) {
    return new BootstrapEnrolment(context, plan, enrolment());
  }

  /// Returns the warnings that `swarmctl status` shows, most urgent first.
  public List<String> warnings() {
    return status.get().getWarningsList();
  }

  /// Returns the problems of all reachable nodes, without hiding any zone.
  public List<Problem> problems() {
    return status.problems();
  }
}
