package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.ALL;
import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.rpc.AdminOperation;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.PutKeysReply;
import io.swarmdns.proto.Refused;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One HTTP route of an admin operation. Query parameters and path segments become fields of the
/// request message.
record AdminRoute<Q, R>(AdminOperation<Q, R> row, AdminOperation.HttpRoute http) {
  private static final Pattern CONSTANT = Pattern.compile("\\?(\\w+)=(\\w+)");

  boolean isGet() {
    return http.line().startsWith("GET ");
  }

  String path() {
    return http.line().split("[ ?]", -1)[1];
  }

  private Message emptyRequest() {
    return (Message) row.method().parseRequest(InputStream.nullInputStream());
  }

  private Descriptor bodyType() {
    return isGet() ? emptyRequest().getDescriptorForType() : itemType(emptyRequest());
  }

  Descriptor replyType() {
    var reply = (Message) row.method().parseResponse(InputStream.nullInputStream());
    return isGet() ? itemType(reply) : reply.getDescriptorForType();
  }

  private Descriptor itemType(Message message) {
    var type = message.getDescriptorForType();
    for (var name : http.item()) {
      type = type.findFieldByName(name).getMessageType();
    }
    return type;
  }

  /// A route without a zone in its path requires an API key that is not restricted to specific
  /// zones.
  ///
  /// @param shown the reply to a GET of the same path
  Route route(Optional<Descriptor> shown) {
    var summary =
        http.summary()
            + (row.managesCluster() ? ". Requires an API key that may manage the cluster" : "");
    var route =
        Route.of(
                CONSTANT.matcher(http.line()).replaceAll(""),
                path().contains("{zone}") ? ZONES : ALL,
                summary,
                call -> handle(call, shown))
            .withRequestType(bodyType());
    if (!row.method().getType().serverSendsOneMessage()) {
      return route.withReply(Route.Body.listOf(replyType()));
    }
    // Clients write single objects back, so these must be current.
    return (isGet() && !http.item().isEmpty() ? route.catchingUp() : route)
        .withReplyType(replyType());
  }

  private void handle(ApiCall call, Optional<Descriptor> shown)
      throws IOException, InterruptedException {
    if (row.managesCluster() && !call.key().getManageCluster()) {
      throw new ApiException(403, ApiKeys.NO_CLUSTER_MANAGER);
    }
    call.requireKnownParameters();
    if (row.isBudgeted()) {
      call.awaitReplyMemory();
    }
    var request = emptyRequest().newBuilderForType();
    var arguments = arguments(call, body(call, shown));
    ExplicitLists.read(arguments, request.getDescriptorForType());
    AdminRoutes.read(arguments, request);
    Paging.prepare(call, request);
    var replies = new ArrayList<R>();
    ClientCalls.blockingServerStreamingCall(
            call.admin().getChannel(),
            row.method(),
            CallOptions.DEFAULT,
            row.method().parseRequest(request.build().toByteString().newInput()))
        .forEachRemaining(replies::add);
    if (!row.method().getType().serverSendsOneMessage()) {
      call.reply(replies);
      return;
    }
    var reply = (Message) replies.getFirst();
    requireSuccess(reply);
    call.reply(
        isGet() && !http.item().isEmpty() ? item(call, reply) : Paging.page(call, reply),
        ExplicitLists::shown);
  }

  private JsonObject body(ApiCall call, Optional<Descriptor> shown)
      throws IOException, InterruptedException {
    if (!call.route().method().equals("PUT")) {
      return call.exchange().contentLength() == 0 ? new JsonObject() : call.readJson().object();
    }
    var body = call.readJson().object();
    shown.ifPresent(type -> AdminRoutes.withoutStatus(body, type, bodyType()));
    // Without its value, a policy or a template would be deleted.
    for (var field : bodyType().getFields()) {
      if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
          && !field.isRepeated()
          && !(body.get(field.getName()) instanceof JsonObject)) {
        throw ApiException.invalid("field '" + field.getName() + "' is required");
      }
    }
    return body;
  }

  /// Merges the body, the query parameters and the path segments into one object. The path
  /// overrides the body, because the API key's scope was checked against the path.
  private JsonObject arguments(ApiCall call, JsonObject body) {
    var type = emptyRequest().getDescriptorForType();
    if (isGet() && !http.item().isEmpty()) {
      return body;
    }
    for (var name : placeholders(call)) {
      if (name.equals("zone")) {
        body.addProperty("origin", call.zone().toString());
        continue;
      }
      var value = call.pathParameter(name);
      if (call.route().method().equals("PUT")
          && body.get(name) instanceof JsonPrimitive other
          && !other.getAsString().isEmpty()
          && !isSame(name, other.getAsString(), value)) {
        throw ApiException.invalid(
            "the field '" + name + "' differs from the URL; objects cannot be renamed");
      }
      put(body, bodyType(), name, List.of(value));
    }
    var all =
        http.item().isEmpty() ? body : wrap(body, type.findFieldByName(http.item().getFirst()));
    var parameters = new HashMap<>(call.exchange().parameters());
    if (isGet()) {
      Paging.PARAMETERS.forEach(parameters::remove);
    }
    parameters.remove("strict"); // Every request is strict; see ExplicitLists.
    parameters.forEach((name, values) ->
        put(
            all,
            type,
            name,
            type.findFieldByName(name).getJavaType() == FieldDescriptor.JavaType.BOOLEAN
                ? List.of(String.valueOf(call.flag(name, false)))
                : values));
    CONSTANT
        .matcher(http.line())
        .results()
        .forEach(constant -> all.addProperty(constant.group(1), constant.group(2)));
    return all;
  }

  private static List<String> placeholders(ApiCall call) {
    return call.route().path().stream()
        .filter(part -> part.startsWith("{"))
        .map(part -> part.substring(1, part.length() - 1))
        .toList();
  }

  private static JsonObject wrap(JsonObject item, FieldDescriptor field) {
    var list = new JsonArray();
    list.add(item);
    var outer = new JsonObject();
    outer.add(field.getName(), field.isRepeated() ? list : item);
    return outer;
  }

  private static void put(JsonObject object, Descriptor type, String name, List<String> values) {
    var field = type.findFieldByName(name);
    if (field.isRepeated()) {
      var list = new JsonArray();
      values.stream().flatMap(value -> Stream.of(value.split(",", -1))).forEach(list::add);
      object.add(name, list);
    } else {
      object.addProperty(
          name,
          field.getJavaType() == FieldDescriptor.JavaType.ENUM
              ? values.getFirst().toUpperCase(Locale.ROOT)
              : values.getFirst());
    }
  }

  /// Selects the object that the path names from a list.
  private Message item(ApiCall call, Message reply) {
    var items = Stream.of(reply);
    for (var name : http.item()) {
      items =
          items
              .map(outer -> field(outer, name))
              .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
              .map(Message.class::cast);
    }
    var key = placeholders(call).getFirst();
    return items
        .filter(item -> isSame(key, field(item, key).toString(), call.pathParameter(key)))
        .findFirst()
        .orElseThrow(() ->
            new ApiException(404, Arguments.printable(call.pathParameter(key)) + " not found"));
  }

  static Object field(Message message, String name) {
    return message.getField(message.getDescriptorForType().findFieldByName(name));
  }

  /// An address may omit its port, and the name of a key its final dot.
  private static boolean isSame(String field, String one, String other) {
    try {
      return one.equals(other)
          || (field.equals("address")
              ? ServerAddress.parse(one).equals(ServerAddress.parse(other))
              : one.equalsIgnoreCase(other + ".") || other.equalsIgnoreCase(one + "."));
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /// Turns the rejections that some replies contain into an error status.
  private static void requireSuccess(Message reply) {
    if (reply instanceof ApplySettingsReply settings) {
      var refusals =
          settings.getDiagnosticsList().stream().filter(it -> !it.getGuard().isEmpty()).toList();
      if (!refusals.isEmpty() && refusals.size() == settings.getErrorsCount()) {
        throw ApiException.of(
            Refused.newBuilder().setKind(Refused.Kind.GUARDED).addAllProblems(refusals).build());
      }
    }
    var problems =
        switch (reply) {
          case PutKeysReply keys ->
              keys.getOutcomesList().stream().map(PutKeysReply.Outcome::getRefused);
          case ApplySettingsReply settings ->
              Stream.concat(
                  settings.getErrorsList().stream()
                      .map(error ->
                          (error.getList().isEmpty()
                                  ? ""
                                  : error.getList() + "[" + error.getIndex() + "]: ")
                              + error.getMessage()),
                  settings.getFailuresList().stream()
                      .map(failure ->
                          failure.getSubject()
                              + ": "
                              + failure.getMessage()
                              + " (the other changes are committed)"));
          default -> Stream.<String>empty();
        };
    var text = problems.collect(Collectors.joining("\n"));
    if (!text.isEmpty()) {
      throw ApiException.invalid(text);
    }
  }
}
