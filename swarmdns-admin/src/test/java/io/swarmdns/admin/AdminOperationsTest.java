package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.http.api.AdminRoutes;
import io.swarmdns.admin.http.api.BrowseRoutes;
import io.swarmdns.admin.http.api.ChangeRoutes;
import io.swarmdns.admin.http.api.SteeringRoutes;
import io.swarmdns.admin.http.api.TimedChangeRoutes;
import io.swarmdns.admin.http.pdns.PowerDnsRoutes;
import io.swarmdns.admin.rpc.AdminOperation;
import io.swarmdns.admin.rpc.OperationTable;
import io.swarmdns.admin.rpc.Permission;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.peer.channel.CallExecutors;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.SwarmStatus;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminOperationsTest {
  private static TestNode node;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static List<String> names(Stream<? extends MethodDescriptor<?, ?>> methods) {
    return methods.map(MethodDescriptor::getFullMethodName).sorted().toList();
  }

  @Test
  void everyProtobufMethodHasARow() {
    assertEquals(
        names(AdminGrpc.getServiceDescriptor().getMethods().stream()),
        names(node.service.operations().stream().map(AdminOperation::method)),
        "add a row to AdminOperations");
  }

  @Test
  void aSecondRowForAMethodIsRejected() {
    var table = new OperationTable(node.context);
    var method = AdminGrpc.getGetStatusMethod();
    table.unary(method, Permission.MANAGE, (_, _) -> SwarmStatus.getDefaultInstance());

    assertThrows(
        IllegalArgumentException.class,
        () -> table.unary(method, Permission.READ, (_, _) -> SwarmStatus.getDefaultInstance()));
  }

  @Test
  void onlyEditsStartOnTheEventLoop() {
    var executors = new CallExecutors(Runnable::run);

    var onEventLoop =
        node.service.bindService().getMethods().stream()
            .map(ServerMethodDefinition::getMethodDescriptor)
            .filter(
                method -> executors.getExecutor(new IdleCall<>(method), new Metadata()) == null);

    assertEquals(List.of(AdminGrpc.getEditMethod().getFullMethodName()), names(onEventLoop));
  }

  @Test
  void everyOperationHasAnHttpRouteOrAReasonForNone() {
    var handwritten =
        Stream.of(
                new PowerDnsRoutes("1", () -> "", Optional.empty()).all(),
                ChangeRoutes.routes(),
                TimedChangeRoutes.routes(),
                BrowseRoutes.routes(),
                SteeringRoutes.routes())
            .flatMap(List::stream)
            .map(AdminOperationsTest::line)
            .collect(Collectors.toCollection(HashSet::new));
    handwritten.add("GET events");
    AdminRoutes.routes(node.service)
        .forEach(
            route -> assertTrue(handwritten.add(line(route)), "a second route for " + line(route)));
    for (var row : node.service.operations()) {
      assertTrue(
          !row.httpRoutes().isEmpty()
              || row.customRoute().filter(handwritten::contains).isPresent()
              || row.httpExclusion().isPresent(),
          row.method().getFullMethodName());
    }
  }

  @Test
  void eachParameterOfARouteIsAFieldOfItsRequest() {
    for (var row : node.service.operations()) {
      var request =
          ((Message) row.method().parseRequest(InputStream.nullInputStream()))
              .getDescriptorForType();
      for (var http : row.httpRoutes()) {
        Pattern.compile(http.item().isEmpty() ? "[?&{](\\w+}?)" : "[?&](\\w+)")
            .matcher(http.line())
            .results()
            .map(found -> found.group(1).replace("zone}", "origin").replace("}", ""))
            .filter(name -> !name.equals("strict")) // It has no effect.
            .forEach(name -> assertNotNull(request.findFieldByName(name), http.line()));
      }
    }
  }

  private static String line(Route route) {
    return route.method() + (" /" + String.join("/", route.path())).replace(Route.SERVER + "/", "");
  }

  @Test
  void everyKindOfSettingIsExportedOrHasAReasonForItsExclusion() {
    assertEquals(
        List.of(), SettingKinds.where(row -> !row.isExported() && row.exclusion().isEmpty()));
  }

  @Test
  void aRouteWithoutAZoneRequiresAnUnrestrictedKey() {
    var routes = AdminRoutes.routes(node.service);

    assertEquals(Route.RequiredScope.ALL, scope(routes, "audit"));
    assertEquals(Route.RequiredScope.ZONES, scope(routes, "history"));
  }

  private static Route.RequiredScope scope(List<Route> routes, String lastSegment) {
    return routes.stream()
        .filter(route -> route.path().getLast().equals(lastSegment))
        .findFirst()
        .orElseThrow()
        .requiredScope();
  }

  /// A stub call that provides only its method descriptor.
  private static final class IdleCall<Q, R> extends ServerCall<Q, R> {
    private final MethodDescriptor<Q, R> method;

    IdleCall(MethodDescriptor<Q, R> method) {
      this.method = method;
    }

    @Override
    public MethodDescriptor<Q, R> getMethodDescriptor() {
      return method;
    }

    @Override
    public void request(int count) {}

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(R message) {}

    @Override
    public void close(Status status, Metadata trailers) {}

    @Override
    public boolean isCancelled() {
      return false;
    }
  }
}
