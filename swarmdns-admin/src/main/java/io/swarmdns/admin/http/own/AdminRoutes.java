package io.swarmdns.admin.http.own;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.http.Route.RequiredScope;
import io.swarmdns.proto.AdminGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// Calls of the admin service as they are, in protobuf's JSON. Parameters and parts of the path are
/// fields of the request.
public final class AdminRoutes {

  private AdminRoutes() {}

  public static List<Route> routes() {
    return List.of(
        of(
            "GET zones/{zone}/history?page_size&before_serial&owner&type",
            RequiredScope.ZONES,
            "Who changed a zone",
            AdminGrpc.getGetHistoryMethod()),
        of(
            "GET zones/{zone}/signing",
            RequiredScope.ZONES,
            "What happens next to its keys, and the DS",
            AdminGrpc.getGetSigningMethod()),
        of(
            "POST zones/{zone}/signing/published",
            RequiredScope.ZONES,
            "Says that the parent has the DS",
            AdminGrpc.getConfirmDelegationMethod()),
        of(
            "GET zones/{zone}/secondaries",
            RequiredScope.ZONES,
            "Asks its secondaries for their serials",
            AdminGrpc.getGetZoneAtSecondariesMethod()),
        of(
            "GET deleted-zones?contains",
            RequiredScope.ALL,
            "Zones that can be undeleted",
            AdminGrpc.getListDeletedZonesMethod()),
        of(
            "GET swarm",
            RequiredScope.ALL,
            "Nodes, the leader, warnings, and this node's trails",
            AdminGrpc.getGetStatusMethod()),
        of(
            "GET audit?from_millis&until_millis&author&origin&limit",
            RequiredScope.ALL,
            "Who changed what",
            AdminGrpc.getGetAuditMethod()),
        of(
            "GET secondaries",
            RequiredScope.ALL,
            "Secondaries, and how far behind they are",
            AdminGrpc.getListSecondariesMethod()),
        of(
            "GET backups",
            RequiredScope.ALL,
            "What is saved, and where",
            AdminGrpc.getGetBackupsMethod()),
        of(
            "POST backups 202",
            RequiredScope.ALL,
            "Has everything saved now",
            AdminGrpc.getBackUpNowMethod()),
        of(
            "GET grants",
            RequiredScope.ALL,
            "What others may do by DNS",
            AdminGrpc.getListGrantsMethod()),
        of("POST grants 201", RequiredScope.ALL, "Adds a grant", AdminGrpc.getAddGrantMethod()),
        of(
            "DELETE grants/{numbers}",
            RequiredScope.ALL,
            "Revokes one",
            AdminGrpc.getRemoveGrantsMethod()),
        of(
            "GET api-keys",
            RequiredScope.ALL,
            "Keys for this API",
            AdminGrpc.getListApiKeysMethod()),
        of(
            "POST api-keys 201",
            RequiredScope.ALL,
            "Makes one, and shows its secret",
            AdminGrpc.getCreateApiKeyMethod()),
        of(
            "DELETE api-keys/{name}",
            RequiredScope.ALL,
            "Revokes one",
            AdminGrpc.getRevokeApiKeyMethod()));
  }

  private static <Q extends Message, R extends Message> Route of(
      String line, RequiredScope requiredScope, String summary, MethodDescriptor<Q, R> method) {
    Q empty = method.parseRequest(InputStream.nullInputStream());
    return Route.of(
            line,
            requiredScope,
            summary,
            call -> {
              var request = empty.newBuilderForType();
              read(arguments(call), request);
              Q typed = method.parseRequest(request.build().toByteString().newInput());
              call.reply(
                  ClientCalls.blockingUnaryCall(
                      call.admin().getChannel(), method, CallOptions.DEFAULT, typed));
            })
        .withRequestType(empty.getDescriptorForType())
        .withReplyType(method.parseResponse(InputStream.nullInputStream()).getDescriptorForType());
  }

  /// The path comes last: the key's scope was checked against that.
  private static JsonObject arguments(ApiCall call) throws IOException, InterruptedException {
    call.requireKnownParameters();
    var all = call.exchange().contentLength() == 0 ? new JsonObject() : call.readJson().object();
    call.exchange()
        .parameters()
        .forEach((name, values) -> all.addProperty(name, values.getFirst()));
    for (var part : call.route().path()) {
      switch (part) {
        case "{zone}" -> all.addProperty("origin", call.zone().toString());
        case "{name}" -> all.addProperty("name", call.pathParameter("name"));
        case "{numbers}" ->
            all.add(
                "numbers",
                JsonParser.parseString(Json.text(call.pathParameter("numbers").split(",", -1))));
        default -> {}
      }
    }
    return all;
  }

  /// Fields that the message has not are refused: one may be a mistyped precondition.
  static void read(JsonObject json, Message.Builder into) {
    try {
      JsonFormat.parser().merge(json.toString(), into);
    } catch (InvalidProtocolBufferException e) {
      throw ApiException.invalid(String.valueOf(e.getMessage()));
    }
  }
}
