package io.swarmdns.admin.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Rejects a request that asks for a view or for privacy where its route would ignore that.
/// PowerDNS' routes ignore unknown input, so the request would otherwise change the public zone.

final class IgnoredRestrictions {
  private static final String VIEW_ADVICE =
      "name the view in the zone's name, as in example.org..office";
  private static final Map<String, String> ADVICE =
      Map.of(
          "view",
          VIEW_ADVICE,
          "views",
          VIEW_ADVICE,
          "variant",
          VIEW_ADVICE,
          "private",
          "set the zone's field 'private'");

  private IgnoredRestrictions() {}

  static void checkParameters(Route route, Set<String> names) {
    for (var name : names) {
      var advice = ADVICE.get(name.toLowerCase(Locale.ROOT));
      if (advice != null && !route.parameters().contains(name)) {
        throw ApiException.invalid("this operation has no parameter '" + name + "'; " + advice);
      }
    }
  }

  /// Checks the body of a request for a zone, including its RRsets. The parser limits the depth.
  static void checkFields(JsonElement body) {
    if (body instanceof JsonArray array) {
      array.forEach(IgnoredRestrictions::checkFields);
    } else if (body instanceof JsonObject object) {
      object
          .asMap()
          .forEach((name, value) -> {
            if (VIEW_ADVICE.equals(ADVICE.get(name.toLowerCase(Locale.ROOT)))
                && !value.isJsonNull()) {
              throw ApiException.invalid(
                  "this operation has no field '" + name + "'; " + VIEW_ADVICE);
            }
            checkFields(value);
          });
    }
  }
}
