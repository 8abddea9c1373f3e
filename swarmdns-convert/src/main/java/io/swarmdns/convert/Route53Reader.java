package io.swarmdns.convert;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import io.swarmdns.zone.name.AsciiNames;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ServiceInstanceNames;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.text.Problems;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the output of `aws route53 list-resource-record-sets`, or only its array of record sets.
/// Aliases of type A and AAAA become ALIAS records. Other aliases are errors.
///
/// @param file the file's name in messages
/// @param aliases the owner and target of each alias that has been read, because the A and AAAA
///   aliases of a name become one record
record Route53Reader(
    String file,
    Consumer<ImportedRecord> records,
    Route53Routing routing,
    Problems problems,
    Set<List<Object>> aliases) {
  /// Route 53 exports no TTL for an alias. Its load balancers use this TTL.
  private static final String ALIAS_TTL = "60";

  private static final Set<String> SIMPLE_FIELDS =
      Set.of("Name", "Type", "TTL", "ResourceRecords", "AliasTarget");
  private static final Set<String> ROUTING_FIELDS =
      Set.of(
          "SetIdentifier",
          "Weight",
          "Failover",
          "GeoLocation",
          "MultiValueAnswer",
          "HealthCheckId");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:([0-3][0-7]{2})|.)");
  private static final Pattern LINE = Pattern.compile(" at line (\\d+)");

  Route53Reader(
      String file, Consumer<ImportedRecord> records, Route53Routing routing, Problems problems) {
    this(file, records, routing, problems, new HashSet<>());
  }

  void read(InputStream in) throws IOException {
    var json = new JsonReader(new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder()));
    json.setStrictness(Strictness.STRICT);
    try {
      if (json.peek() == JsonToken.BEGIN_ARRAY) {
        readRecordSets(json);
      } else {
        readResponse(json);
      }
      var _ = json.peek(); // Fails if text follows the document.
    } catch (MalformedJsonException | EOFException | JsonParseException | IllegalStateException _) {
      problems.error(
          file,
          line(json),
          "the JSON is malformed or incomplete at " + json.getPath(),
          "export the zone again with: aws route53 list-resource-record-sets");
    } catch (CharacterCodingException _) {
      problems.error(file, 0, "the file is not valid UTF-8", "save it as UTF-8");
    }
  }

  private void readResponse(JsonReader json) throws IOException {
    json.beginObject();
    while (json.hasNext()) {
      String key = json.nextName();
      switch (key) {
        case "ResourceRecordSets" -> readRecordSets(json);
        case "MaxItems", "ResponseMetadata", "NextRecordType", "NextRecordIdentifier" ->
            json.skipValue();
        case "IsTruncated", "NextToken", "NextRecordName" -> rejectIfTruncated(json, key);
        default -> {
          problems.error(file, line(json), "unknown field " + key, "remove it from the file");
          json.skipValue();
        }
      }
    }
    json.endObject();
  }

  private void rejectIfTruncated(JsonReader json, String key) {
    var value = JsonParser.parseReader(json);
    if (!value.isJsonNull() && !value.equals(new JsonPrimitive(false))) {
      problems.error(
          file,
          line(json),
          "the export contains only a part of the zone, as the field " + key + " shows",
          "export the zone again without --max-items and --no-paginate");
    }
  }

  private void readRecordSets(JsonReader json) throws IOException {
    json.beginArray();
    while (json.hasNext()) {
      int line = line(json);
      var set = JsonParser.parseReader(json).getAsJsonObject();
      try {
        readRecordSet(set, line);
      } catch (IllegalArgumentException e) {
        problems.error(file, line, String.valueOf(e.getMessage()), "");
      }
    }
    json.endArray();
  }

  private void readRecordSet(JsonObject set, int line) {
    var name = ServiceInstanceNames.escape(withDecimalEscapes(text(set, "Name")), ".");
    var owner = DomainName.parse(AsciiNames.of(name));
    var type = text(set, "Type");
    var others =
        set.keySet().stream()
            .filter(key ->
                !SIMPLE_FIELDS.contains(key)
                    && !(set.has("SetIdentifier") && ROUTING_FIELDS.contains(key)))
            .toList();
    if (!others.isEmpty()) {
      problems.error(
          file,
          line,
          "%s %s has an unsupported routing policy or other unsupported fields: %s"
              .formatted(owner, type, String.join(", ", others)),
          "keep the record sets that all clients should receive, and remove these fields;"
              + " to recreate the policy, see swarmctl steering create --help");
    } else if (set.has("SetIdentifier")) {
      routing.add(owner, routed(set, type, line));
    } else if (set.has("AliasTarget")) {
      readAlias(owner, type, withDecimalEscapes(text(set.get("AliasTarget"), "DNSName")), line);
    } else if (set.get("ResourceRecords") instanceof JsonArray values && !values.isEmpty()) {
      if (type.equals("A") || type.equals("AAAA")) {
        routing.addUnrouted(owner);
      }
      for (var value : values) {
        var data = withDecimalEscapes(text(value, "Value"));
        records.accept(ImportedRecord.parse(file, line, owner, type, text(set, "TTL"), data));
      }
    } else {
      problems.error(file, line, owner + " " + type + " has no ResourceRecords", "");
    }
  }

  private static Route53RecordSet routed(JsonObject set, String type, int line) {
    if (!Set.of("A", "AAAA", "CNAME").contains(type)) {
      throw new IllegalArgumentException(
          "only A, AAAA and CNAME records can be steered, not "
              + type
              + "; keep one record set, and remove its routing fields");
    }
    var alias = set.get("AliasTarget");
    var values =
        alias != null
            ? List.of(text(alias, "DNSName"))
            : set.get("ResourceRecords") instanceof JsonArray array && !array.isEmpty()
                ? array.asList().stream().map(value -> text(value, "Value")).toList()
                : List.of(text(set, "ResourceRecords"));
    boolean evaluates =
        alias instanceof JsonObject target
            && new JsonPrimitive(true).equals(target.get("EvaluateTargetHealth"));
    var check =
        set.has("HealthCheckId")
            ? "health check " + text(set, "HealthCheckId")
            : evaluates ? "EvaluateTargetHealth" : "";
    int weight = set.has("Weight") ? number(text(set, "Weight")) : 1;
    var policy =
        Stream.of("Weight", "Failover", "GeoLocation").filter(set::has).findFirst().orElse("");
    var role =
        switch (policy) {
          case "GeoLocation" -> location(set.get(policy));
          case "Failover" -> text(set, policy).toLowerCase(Locale.ROOT);
          default -> weight > 0 ? "primary" : "secondary";
        };
    return new Route53RecordSet(
        line,
        type,
        policy,
        role,
        Math.max(1, weight),
        number(alias == null ? text(set, "TTL") : ALIAS_TTL),
        values.stream().map(Target::new).toList(),
        alias != null && !type.equals("CNAME"),
        check);
  }

  private static int number(String text) {
    if (!text.matches("\\d{1,9}")) {
      throw new IllegalArgumentException("expected a TTL or a weight, found '" + text + "'");
    }
    return Integer.parseInt(text);
  }

  private static String location(JsonElement place) {
    var keys = place.getAsJsonObject().keySet();
    if (keys.contains("ContinentCode")) {
      return "continent=" + text(place, "ContinentCode");
    }
    var country = text(place, "CountryCode");
    if (keys.contains("SubdivisionCode")) {
      return "subdivision=" + country + "-" + text(place, "SubdivisionCode");
    }
    return country.equals("*") ? "default" : "country=" + country;
  }

  private void readAlias(DomainName owner, String type, String target, int line) {
    if (!type.equals("A") && !type.equals("AAAA")) {
      problems.error(
          file,
          line,
          "%s %s is an alias for %s, but an ALIAS record yields only A and AAAA records"
              .formatted(owner, type, target),
          "replace AliasTarget with TTL and ResourceRecords");
    } else if (aliases.add(List.of(owner, DomainName.parse(target)))) {
      records.accept(ImportedRecord.parse(file, line, owner, "ALIAS", ALIAS_TTL, target));
      problems.warning(
          file,
          line,
          "the alias %s becomes an ALIAS record with TTL %s, which yields both A and AAAA records"
              .formatted(owner, ALIAS_TTL),
          "");
    }
  }

  private static String text(JsonElement parent, String key) {
    if (parent instanceof JsonObject object && object.get(key) instanceof JsonPrimitive value) {
      return value.getAsString();
    }
    throw new IllegalArgumentException("the record set has no valid field " + key);
  }

  /// Route 53 writes `\ooo` in octal, whereas zone files use decimal (RFC 1035 §5.1).
  private static String withDecimalEscapes(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(escape ->
            Matcher.quoteReplacement(
                escape.group(1) == null
                    ? escape.group()
                    : String.format(Locale.ROOT, "\\%03d", Integer.parseInt(escape.group(1), 8))));
  }

  /// Returns the reader's current line, which Gson exposes only in the reader's description.
  private static int line(JsonReader json) {
    var line = LINE.matcher(json.toString());
    return line.find() ? Integer.parseInt(line.group(1)) : 0;
  }
}
