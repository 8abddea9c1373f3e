package io.swarmdns.admin.http.api;

import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.swarmdns.admin.AdminService;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Route;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Exposes calls of the admin service directly over HTTP, using the protobuf JSON mapping.
public final class AdminRoutes {
  private AdminRoutes() {}

  /// Returns the routes that are declared in the table of admin operations.
  public static List<Route> routes(AdminService service) {
    var all =
        service.operations().stream()
            .flatMap(row -> row.httpRoutes().stream().map(http -> new AdminRoute<>(row, http)))
            .toList();
    var shown = new HashMap<String, Descriptor>();
    all.stream()
        .filter(AdminRoute::isGet)
        .forEach(route -> shown.put(route.path(), route.replyType()));
    return all.stream()
        .map(route -> route.route(Optional.ofNullable(shown.get(route.path()))))
        .map(Paging::declare)
        .toList();
  }

  /// Removes the fields that only a GET returns, so that its body is accepted by PUT.
  static JsonObject withoutStatus(JsonObject body, Descriptor shown, Descriptor accepted) {
    shown.getFields().stream()
        .filter(field -> accepted.findFieldByName(field.getName()) == null)
        .forEach(field -> body.remove(field.getName()));
    return body;
  }

  /// Parses JSON into a protobuf message. Unknown fields are rejected, because a mistyped
  /// precondition would otherwise be ignored.
  static void read(JsonObject json, Message.Builder into) {
    try {
      JsonFormat.parser().merge(json.toString(), into);
    } catch (InvalidProtocolBufferException e) {
      throw ApiException.invalid(String.valueOf(e.getMessage()));
    }
  }
}
