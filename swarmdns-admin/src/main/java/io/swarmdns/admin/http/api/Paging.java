package io.swarmdns.admin.http.api;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.AuditReply;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.BackupHistory;
import io.swarmdns.proto.HistoryReply;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ListAdminsReply;
import io.swarmdns.proto.ListApiKeysReply;
import io.swarmdns.proto.ListCatalogsReply;
import io.swarmdns.proto.ListDeletedZonesReply;
import io.swarmdns.proto.ListGrantsReply;
import io.swarmdns.proto.ListKeysReply;
import io.swarmdns.proto.ListPoolsReply;
import io.swarmdns.proto.ListSecondariesReply;
import io.swarmdns.proto.ListSigningPoliciesReply;
import io.swarmdns.proto.ListSigningReply;
import io.swarmdns.proto.ListSteeringPoliciesReply;
import io.swarmdns.proto.ListTokensReply;
import io.swarmdns.proto.ListViewsReply;
import io.swarmdns.proto.ZoneFindings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Implements the parameters `limit` and `after` and the field `next` for the lists of the admin
/// service. A cursor holds the key of the last item, so it stays valid when items are added or
/// removed.
final class Paging {
  static final List<String> PARAMETERS = List.of("limit", "after");

  /// The replies whose first field is a complete list, with the fields that identify an item.
  private static final Map<Descriptor, String> KEYS =
      Map.ofEntries(
          Map.entry(ListDeletedZonesReply.getDescriptor(), "origin"),
          Map.entry(BackupHistory.getDescriptor(), "time_millis"),
          Map.entry(ListTokensReply.getDescriptor(), "id"),
          Map.entry(ListAdminsReply.getDescriptor(), "name"),
          Map.entry(ListKeysReply.getDescriptor(), "name"),
          Map.entry(ListGrantsReply.getDescriptor(), "number"),
          Map.entry(ListSecondariesReply.getDescriptor(), "setting.address"),
          Map.entry(ListCatalogsReply.getDescriptor(), "origin"),
          Map.entry(ListSigningReply.getDescriptor(), "origin"),
          Map.entry(ListSigningPoliciesReply.getDescriptor(), "name"),
          Map.entry(ListApiKeysReply.getDescriptor(), "name"),
          Map.entry(ZoneFindings.getDescriptor(), "owner"),
          Map.entry(ListViewsReply.getDescriptor(), "view.name"),
          Map.entry(ListPoolsReply.getDescriptor(), "pool.zone pool.name"),
          Map.entry(ListSteeringPoliciesReply.getDescriptor(), "zone name"));

  private Paging() {}

  /// Adds the parameters to a route that returns a list.
  static Route declare(Route route) {
    boolean isList =
        route
            .reply()
            .flatMap(Route.Body::message)
            .filter(type ->
                KEYS.containsKey(type)
                    || type.equals(HistoryReply.getDescriptor())
                    || type.equals(AuditReply.getDescriptor()))
            .isPresent();
    return isList && route.method().equals("GET") ? route.withParameters(PARAMETERS) : route;
  }

  /// Passes the parameters to the calls that return only one page themselves.
  static void prepare(ApiCall call, Message.Builder request) {
    if (request instanceof HistoryRequest.Builder history) {
      history
          .setPageSize(limit(call, history.getPageSize()))
          .setBeforeSerial((int) call.number("after", history.getBeforeSerial()));
    } else if (request instanceof AuditRequest.Builder audit) {
      audit.setLimit(limit(call, 0));
      if (!call.parameter("after").isEmpty()) {
        try {
          audit.setAfter(AuditEntry.parseFrom(after(call)));
        } catch (InvalidProtocolBufferException _) {
          throw invalidCursor();
        }
      }
    }
  }

  /// @param fallback applies if the parameter is absent or 0
  static int limit(ApiCall call, int fallback) {
    int limit = Math.clamp(call.number("limit", 0), 0, Integer.MAX_VALUE);
    return limit == 0 ? fallback : limit;
  }

  /// Returns the requested page of a reply, or the reply itself if it is no list.
  static Message page(ApiCall call, Message reply) {
    if (reply instanceof HistoryReply history && history.getMore()) {
      return history.toBuilder()
          .setNext(Integer.toUnsignedString(history.getEntriesList().getLast().getSerial()))
          .build();
    }
    if (reply instanceof AuditReply audit && audit.getMore() && audit.getEntriesCount() > 0) {
      var last = audit.getEntriesList().getLast();
      var position =
          AuditEntry.newBuilder()
              .setTimeMillis(last.getTimeMillis())
              .setOrderMillis(last.getOrderMillis())
              .setGroup(last.getGroup())
              .setIndex(last.getIndex())
              .setNumber(last.getNumber());
      return audit.toBuilder().setNext(cursor(position.build().toByteArray())).build();
    }
    var key = KEYS.get(reply.getDescriptorForType());
    return key == null || PARAMETERS.stream().allMatch(name -> call.parameter(name).isEmpty())
        ? reply
        : select(call, reply, key);
  }

  /// Items with the same key stay on one page.
  private static Message select(ApiCall call, Message reply, String keyFields) {
    var list = reply.getDescriptorForType().getFields().getFirst();
    var byKey = new TreeMap<String, List<Object>>();
    for (var item : (List<?>) reply.getField(list)) {
      byKey.computeIfAbsent(key((Message) item, keyFields), _ -> new ArrayList<>()).add(item);
    }
    var after = new String(after(call), StandardCharsets.UTF_8);
    if (!after.isEmpty() && !after.startsWith(" ")) {
      throw invalidCursor();
    }
    var rest = byKey.tailMap(after, /* inclusive= */ false);
    int limit = limit(call, Integer.MAX_VALUE);
    var items = new ArrayList<>();
    while (!rest.isEmpty() && items.size() < limit) {
      after = rest.firstKey();
      items.addAll(rest.pollFirstEntry().getValue());
    }
    var page = reply.toBuilder().setField(list, items);
    if (!rest.isEmpty()) {
      page.setField(
          reply.getDescriptorForType().findFieldByName("next"),
          cursor(after.getBytes(StandardCharsets.UTF_8)));
    }
    return page.build();
  }

  private static String key(Message item, String fields) {
    var key = new StringBuilder();
    for (var path : fields.split(" ", -1)) {
      Object value = item;
      for (var name : path.split("\\.", -1)) {
        value = AdminRoute.field((Message) value, name);
      }
      key.append(' ')
          .append(
              value instanceof Number number
                  ? HexFormat.of().toHexDigits(number.longValue())
                  : value);
    }
    return key.toString();
  }

  private static String cursor(byte[] position) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(position);
  }

  private static byte[] after(ApiCall call) {
    try {
      return Base64.getUrlDecoder().decode(call.parameter("after"));
    } catch (IllegalArgumentException _) {
      throw invalidCursor();
    }
  }

  static ApiException invalidCursor() {
    return ApiException.invalid("parameter 'after' must be the field 'next' of an earlier page");
  }
}
