package io.swarmdns.admin.http.pdns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SwaggerTest {
  /// PowerDNS serves these routes, but its specification has no operation for them.
  private static final Set<String> WITHOUT_ID =
      Set.of("get /api", "get /api/v1", "post " + Route.SERVER + "/zones/{}/cryptokeys/{}");

  private final List<Route> routes =
      new PowerDnsRoutes("1.2.3", () -> "", Optional.empty()).supported();
  private final JsonObject document =
      JsonParser.parseString(Json.text(Swagger.document(routes, "1.2.3"))).getAsJsonObject();

  /// Returns the operations by their method and full path, with unnamed placeholders.
  private Map<String, JsonObject> operations() {
    var operations = new TreeMap<String, JsonObject>();
    for (var path : document.getAsJsonObject("paths").entrySet()) {
      var full = document.get("basePath").getAsString() + path.getKey();
      for (var method : path.getValue().getAsJsonObject().entrySet()) {
        operations.put(
            line(method.getKey(), full.replace("{server_id}", "localhost")),
            method.getValue().getAsJsonObject());
      }
    }
    return operations;
  }

  private static String line(String method, String path) {
    return method.toLowerCase(Locale.ROOT) + " " + path.replaceAll("\\{\\w+}", "{}");
  }

  @Test
  void everyPowerDnsRouteHasItsOwnOperationId() {
    var expected = new TreeSet<String>();
    routes.forEach(
        route -> expected.add(line(route.method(), "/" + String.join("/", route.path()))));
    expected.removeAll(WITHOUT_ID);
    assertEquals(expected, operations().keySet());
    assertEquals(
        expected.size(),
        operations().values().stream().map(each -> each.get("operationId")).distinct().count());
  }

  @ParameterizedTest
  @CsvSource({
    "zones, listZones, 200, zone",
    "zones, createZone, 201, rrsets zone_struct",
    "zones, listZone, 200, zone_id rrsets",
    "zones, putZone, 204, zone_id zone_struct",
    "zones, patchZone, 204, zone_id zone_struct",
    "zones, deleteZone, 204, zone_id",
    "zones, notifyZone, 200, zone_id",
    "zones, axfrRetrieveZone, 200, zone_id",
    "zonemetadata, listMetadata, 200, zone_id",
    "zonemetadata, modifyMetadata, 200, zone_id metadata_kind metadata",
    "zonemetadata, deleteMetadata, 204, zone_id metadata_kind",
    "zonecryptokey, listCryptokeys, 200, zone_id",
    "zonecryptokey, createCryptokey, 201, zone_id cryptokey",
    "zonecryptokey, getCryptokey, 200, zone_id cryptokey_id",
    "zonecryptokey, modifyCryptokey, 204, zone_id cryptokey_id cryptokey",
    "zonecryptokey, deleteCryptokey, 204, zone_id cryptokey_id",
    "tsigkey, listTSIGKeys, 200, server_id",
    "tsigkey, createTSIGKey, 201, tsigkey",
    "tsigkey, getTSIGKey, 200, tsigkey_id",
    "tsigkey, putTSIGKey, 200, tsigkey_id tsigkey",
    "tsigkey, deleteTSIGKey, 204, tsigkey_id"
  })
  void theCallsOfTheAnsibleCollectionAreDescribed(
      String tag, String id, String status, String arguments) {
    var operation =
        operations().values().stream()
            .filter(each -> each.get("operationId").getAsString().equals(id))
            .findFirst()
            .orElseThrow();
    assertEquals(tag, operation.getAsJsonArray("tags").get(0).getAsString());
    assertEquals(Set.of(status, "default"), operation.getAsJsonObject("responses").keySet());
    var names = new ArrayList<String>();
    for (var parameter : operation.getAsJsonArray("parameters")) {
      names.add(parameter.getAsJsonObject().get("name").getAsString());
    }
    assertEquals("server_id", names.getFirst());
    assertTrue(names.containsAll(List.of(arguments.split(" ", -1))), names::toString);
  }

  @Test
  void everyReferencedModelIsDefinedWithoutAType() {
    var referenced = new TreeSet<String>();
    Pattern.compile("#/definitions/(\\w+)")
        .matcher(document.toString())
        .results()
        .forEach(match -> referenced.add(match.group(1)));
    var definitions = document.getAsJsonObject("definitions");
    assertEquals(referenced, definitions.keySet());
    referenced.forEach(name -> assertFalse(definitions.getAsJsonObject(name).has("type"), name));
  }
}
