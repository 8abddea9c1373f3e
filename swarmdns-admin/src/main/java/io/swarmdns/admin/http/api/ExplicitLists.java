package io.swarmdns.admin.http.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.swarmdns.admin.access.GrantEditor;
import io.swarmdns.admin.finding.setting.GrantAdvice;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Json;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.CreateAdminRequest;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredApiKey;
import io.swarmdns.proto.ExportSettingsReply;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ListApiKeysReply;
import io.swarmdns.proto.ListGrantsReply;
import io.swarmdns.proto.NewApiKey;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/// In stored grants and credentials, an empty list means "all". A script's list can come out empty
/// by mistake, so the HTTP API neither accepts nor prints an empty list that allows something.
final class ExplicitLists {

  private static final String ZONES = "zones";
  private static final String NETWORKS = "networks";

  /// The messages that contain grants or credentials.
  private static final Set<Descriptor> CONTAINERS =
      Set.of(
          ApplySettingsRequest.getDescriptor(),
          Declarations.getDescriptor(),
          DeclaredApiKey.getDescriptor(),
          ExportSettingsReply.getDescriptor(),
          GrantInfo.getDescriptor(),
          ListApiKeysReply.getDescriptor(),
          ListGrantsReply.getDescriptor(),
          NewApiKey.getDescriptor());

  private ExplicitLists() {}

  /// Checks the body of a request, and converts its grants to the form that other clients send.
  static void read(JsonObject body, Descriptor type) {
    visit(
        body,
        type,
        (object, message) -> {
          if (message instanceof Grant grant && !grant.getException()) {
            readGrant(object, grant);
          } else if (isUnlimited(message) && object.has(ZONES)) {
            throw ApiException.invalid(
                "empty-scope", "the list 'zones' is empty; to allow all zones, omit the field");
          }
        });
  }

  private static void readGrant(JsonObject object, Grant grant) {
    if (GrantAdvice.isForAnybody(grant)) {
      throw ApiException.invalid(
          "open-grant",
          "the grant has neither 'keys' nor 'networks'; to allow anybody, list the networks 0.0.0.0/0 and ::/0");
    }
    if (grant.getZonesCount() == 0) {
      throw ApiException.invalid(
          "open-grant", "the grant has no 'zones'; to cover all public zones, list the zone '.'");
    }
    if (grant.getZonesList().equals(GrantEditor.ALL_ZONES)) {
      object.remove(ZONES);
    }
    if (Set.copyOf(grant.getNetworksList()).equals(Set.copyOf(GrantEditor.ALL_NETWORKS))) {
      object.remove(NETWORKS);
    }
  }

  /// Whether a message describes a reader or an editor of all zones.
  private static boolean isUnlimited(Message message) {
    return switch (message) {
      case ApiKey key ->
          key.getLevel() != Level.OWNER
              && key.getZonesCount() + key.getNamesCount() + key.getTreesCount() == 0;
      case CreateAdminRequest admin ->
          admin.getLevel() != Level.OWNER && admin.getZonesCount() == 0;
      default -> false;
    };
  }

  /// Returns a reply in a form that [#read] accepts.
  static Object shown(Object reply) {
    if (!(reply instanceof Message whole) || !CONTAINERS.contains(whole.getDescriptorForType())) {
      return reply;
    }
    var json = JsonParser.parseString(Json.text(whole));
    visit(
        json,
        whole.getDescriptorForType(),
        (object, message) -> {
          if (message instanceof Grant grant) {
            var explicit = GrantEditor.explicit(grant);
            object.add(ZONES, array(explicit.getZonesList()));
            object.add(NETWORKS, array(explicit.getNetworksList()));
          } else if (isUnlimited(message)) {
            object.remove(ZONES);
          }
        });
    return new Json.EditedMessage(json);
  }

  private static JsonArray array(List<String> texts) {
    var array = new JsonArray();
    texts.forEach(array::add);
    return array;
  }

  /// Passes each grant and credential to the visitor, both as JSON and as a message.
  private static void visit(
      JsonElement json, Descriptor type, BiConsumer<JsonObject, Message> visitor) {
    if (json instanceof JsonArray items) {
      items.forEach(item -> visit(item, type, visitor));
    } else if (json instanceof JsonObject object && CONTAINERS.contains(type)) {
      for (var field : type.getFields()) {
        var value = object.get(object.has(field.getName()) ? field.getName() : field.getJsonName());
        if (value != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
          visit(value, field.getMessageType(), visitor);
        }
      }
    } else if (json instanceof JsonObject object) {
      for (Message.Builder builder :
          List.of(Grant.newBuilder(), ApiKey.newBuilder(), CreateAdminRequest.newBuilder())) {
        if (builder.getDescriptorForType().equals(type)) {
          AdminRoutes.read(object, builder);
          visitor.accept(object, builder.build());
        }
      }
    }
  }
}
