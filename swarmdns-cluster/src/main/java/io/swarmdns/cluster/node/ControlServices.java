package io.swarmdns.cluster.node;

import io.grpc.BindableService;
import io.swarmdns.peer.enrolment.EnrolmentHandler;
import java.util.List;
import java.util.function.Supplier;

/// The services that a node offers to operators and to joining machines.
///
/// @param services the admin services, on the control port and on the Unix socket
/// @param enrolmentHandler decides which machines may join
/// @param warnings supplies the node's current warnings
public record ControlServices(
    List<BindableService> services,
    EnrolmentHandler enrolmentHandler,
    Supplier<List<String>> warnings) {}
