package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.ConvertedInput;
import io.swarmdns.proto.TypedInput;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.input.RdataInput;
import io.swarmdns.zone.input.TtlInput;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Converts the input of the web page as `swarmctl` converts its arguments. The route neither reads
/// nor changes any zone.
public final class InputRoutes {
  private static final List<String> FIELDS =
      List.of("zone", "names", "name_servers", "owner", "type", "ttl", "data", "search");

  private InputRoutes() {}

  public static List<Route> routes() {
    return List.of(
        Route.of(
                "POST input",
                ZONES,
                "Converts typed input as swarmctl does, and returns it with warnings. Fields: "
                    + String.join(", ", FIELDS),
                call -> {
                  try {
                    call.reply(convert(call.readJson()));
                  } catch (InvalidInputException e) {
                    throw ApiException.invalid(String.valueOf(e.getMessage()));
                  }
                })
            .withRequestType(TypedInput.getDescriptor())
            .withReplyType(ConvertedInput.getDescriptor()));
  }

  private static Map<String, Object> convert(JsonFields typed) {
    var given = typed.object().keySet();
    if (given.isEmpty() || !FIELDS.containsAll(given)) {
      throw ApiException.invalid("the request must have one or more of the fields " + FIELDS);
    }
    String id = zoneId(typed.text("zone", "."));
    String zone = ZoneId.parse(id).origin().toString();
    var warnings = new ArrayList<String>();
    var names = new NameInput(zone, new Assumption(Reading.ABSOLUTE, warnings));
    String owner = canonical(names.owner(typed.text("owner", "").strip()), zone);
    var reply = Json.object("zone", id, "owner", owner, "warnings", warnings);
    reply.put("names", typed.texts("names").stream().map(InputRoutes::zoneId).toList());
    reply.put(
        "name_servers",
        typed.texts("name_servers").stream()
            .map(name -> canonical(names.externalNameServer(name), zone))
            .toList());
    reply.put("search", NameInput.searchText(typed.text("search", "")));
    if (!typed.text("ttl", "").isBlank()) {
      reply.put("ttl", TtlInput.parse(typed.text("ttl")));
    }
    if (typed.has("data")) {
      String data = data(typed, names, owner);
      var relative = new NameInput(zone, new Assumption(Reading.RELATIVE, new ArrayList<>()));
      String other = data(typed, relative, owner);
      reply.put("data", data);
      if (!other.equals(data)) {
        reply.put("relative_data", other);
      }
    }
    return reply;
  }

  /// Converts an absolute name, which may be followed by `..VIEW`.
  private static String zoneId(String typed) {
    if (typed.isBlank()) {
      throw ApiException.invalid("the name is empty; enter a name such as example.org");
    }
    String text = typed.strip();
    int end = ZoneId.originEnd(text);
    var origin = ApiNames.of(NameInput.zoneName(text.substring(0, end)));
    return ApiNames.zone(origin + text.substring(end)).toString();
  }

  /// @param name in zone file syntax; empty for the zone apex
  private static String canonical(String name, String zone) {
    return name.isEmpty() ? zone : ApiNames.of(NameInput.absolute(name, zone)).toString();
  }

  /// Returns the record data with absolute names. Invalid data is returned as it is, because the
  /// validation of the change reports the problem.
  private static String data(JsonFields typed, NameInput names, String owner) {
    String name = typed.text("type").strip();
    String data = new RdataInput(names, owner, name).data(List.of(typed.text("data"))).getFirst();
    int type =
        RecordTypes.parse(name)
            .orElseThrow(() -> ApiException.invalid("'" + name + "' is not a record type"));
    try {
      var problems = new ArrayList<String>();
      byte[] rdata = RecordTexts.parse(type, data, DomainName.parse(names.zone()), problems::add);
      return problems.isEmpty() ? RdataText.of(type, rdata) : data;
    } catch (TextRefused _) {
      return data;
    }
  }

  private enum Reading {
    ABSOLUTE,
    RELATIVE
  }

  /// Reads all ambiguous names in one way. The page shows both readings instead of a prompt.
  private record Assumption(Reading reading, List<String> warnings)
      implements NameInput.AmbiguityResolver {
    @Override
    public boolean isAbsolute(String name, String inZone) {
      return reading == Reading.ABSOLUTE;
    }

    @Override
    public void warn(String text) {
      warnings.add(text);
    }
  }
}
