package io.swarmdns.admin.rpc;

import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.peer.channel.CallExecutors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;

/// One row of the [OperationTable]. By default, an operation runs on the node that receives the
/// call, cannot be forwarded, and has no HTTP route. The methods that change these defaults may be
/// called only while the table is being built.
public final class AdminOperation<Q, R> {
  private final Permission permission;
  private ServerMethodDefinition<Q, R> definition;
  private Optional<ToIntBiFunction<ZoneLocator, Q>> groupFinder = Optional.empty();
  private boolean isForwardable;
  private Predicate<Q> needsCurrentData = _ -> false;
  private final List<HttpRoute> httpRoutes = new ArrayList<>();
  private Optional<String> customRoute = Optional.empty();
  private Optional<String> httpExclusion = Optional.empty();
  private boolean managesCluster;
  private boolean isBudgeted;
  private Optional<Predicate<Q>> previews = Optional.empty();
  private boolean isNeededByChanges;

  /// @param line the HTTP method, path, query parameters and success status, such as `POST grants
  ///   201`
  /// @param summary the description in the OpenAPI document
  /// @param item the fields that lead to the object that the path names: in the reply for GET,
  ///   otherwise in the request. Empty if the route has the whole messages.
  public record HttpRoute(String line, List<String> item, String summary) {}

  AdminOperation(
      MethodDescriptor<Q, R> method, Permission permission, ServerCallHandler<Q, R> handler) {
    this.permission = permission;
    isBudgeted = permission == Permission.READ;
    definition = ServerMethodDefinition.create(method, handler);
  }

  /// If this node does not hold the request's zone, forwards the call to a node that does.
  public AdminOperation<Q, R> routeByZone(Function<Q, String> origin) {
    return routeByGroup((locator, request) -> locator.groupOrRoot(origin.apply(request)));
  }

  /// Like [#routeByZone], for requests that can name a placement group or create a zone.
  public AdminOperation<Q, R> routeByGroup(ToIntBiFunction<ZoneLocator, Q> group) {
    groupFinder = Optional.of(group);
    return forwardable();
  }

  /// Allows other nodes to make this call on behalf of their clients; see
  /// [ForwardedCallInterceptor].
  public AdminOperation<Q, R> forwardable() {
    isForwardable = true;
    return this;
  }

  /// Makes a unary or streaming call first wait for all acknowledged changes of its placement group
  /// and of the settings. Such a call fails without a leader.
  public AdminOperation<Q, R> catchUpIf(Predicate<Q> condition) {
    needsCurrentData = condition;
    return this;
  }

  boolean catchesUp(Q request) {
    return needsCurrentData.test(request);
  }

  /// Subjects the operation to the [ReplyBudget], which may discard a reply, so the operation must
  /// change nothing. This is the default for [Permission#READ].
  public AdminOperation<Q, R> budgeted() {
    isBudgeted = true;
    return this;
  }

  /// Exempts an operation that may commit changes from the [ReplyBudget].
  public AdminOperation<Q, R> unbudgeted() {
    isBudgeted = false;
    return this;
  }

  public boolean isBudgeted() {
    return isBudgeted;
  }

  /// Makes the previews of a changing operation wait for their [WorkingMemory]. Their replies are
  /// never discarded.
  public AdminOperation<Q, R> previewIf(Predicate<Q> condition) {
    previews = Optional.of(condition);
    return this;
  }

  boolean hasPreviews() {
    return previews.isPresent();
  }

  boolean waitsForMemory(Q request) {
    return isBudgeted || previews.filter(isPreview -> isPreview.test(request)).isPresent();
  }

  /// Exempts the calls of other nodes from the [ReplyBudget], because changes depend on them.
  public AdminOperation<Q, R> neededByChanges() {
    isNeededByChanges = true;
    return this;
  }

  boolean isNeededByChanges() {
    return isNeededByChanges;
  }

  /// Starts the handler on the connection's event loop, so the handler must never block.
  public AdminOperation<Q, R> onEventLoop() {
    definition =
        ServerMethodDefinition.create(
            CallExecutors.nonBlocking(method()), definition.getServerCallHandler());
    return this;
  }

  /// Exposes the call in the HTTP API, with its messages encoded as JSON. A stream of replies
  /// becomes an array, and a parameter with a value is a constant.
  public AdminOperation<Q, R> http(String line, String summary) {
    httpRoutes.add(new HttpRoute(line, List.of(), summary));
    return this;
  }

  /// Like [#http], for a route whose body is one object inside a message.
  ///
  /// @param item the names of the fields that lead to the object, separated by dots
  public AdminOperation<Q, R> httpItem(String line, String item, String summary) {
    httpRoutes.add(new HttpRoute(line, List.of(item.split("\\.")), summary));
    return this;
  }

  /// Names the method and path of the handwritten route that exposes this operation.
  public AdminOperation<Q, R> httpAt(String route) {
    customRoute = Optional.of(route);
    return this;
  }

  public AdminOperation<Q, R> noHttp(String reason) {
    httpExclusion = Optional.of(reason);
    return this;
  }

  /// Restricts the routes of this row to API keys that may manage nodes, certificates and private
  /// keys.
  public AdminOperation<Q, R> forClusterManagers() {
    managesCluster = true;
    return this;
  }

  public boolean managesCluster() {
    return managesCluster;
  }

  public Optional<String> customRoute() {
    return customRoute;
  }

  public Optional<String> httpExclusion() {
    return httpExclusion;
  }

  public MethodDescriptor<Q, R> method() {
    return definition.getMethodDescriptor();
  }

  public List<HttpRoute> httpRoutes() {
    return List.copyOf(httpRoutes);
  }

  /// Returns the placement group that a request refers to; 0 if the operation is not routed.
  public int group(ZoneLocator locator, Q request) {
    return groupFinder.map(finder -> finder.applyAsInt(locator, request)).orElse(0);
  }

  ServerMethodDefinition<Q, R> definition() {
    return definition;
  }

  Permission permission() {
    return permission;
  }

  boolean isRouted() {
    return groupFinder.isPresent();
  }

  boolean isForwardable() {
    return isForwardable;
  }
}
