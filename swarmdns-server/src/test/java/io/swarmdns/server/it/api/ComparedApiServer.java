package io.swarmdns.server.it.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A server with the PowerDNS API, whose responses are reduced to what must be equal on all
/// servers.
///
/// @param isVersion5 whether the servers behave like PowerDNS 5, which sorts RRsets and records
record ComparedApiServer(ApiClient api, InetSocketAddress dns, boolean isVersion5) {
  /// Fields with serials, times and random key material.
  private static final Set<String> VARYING_FIELDS =
      Set.of(
          "serial",
          "edited_serial",
          "notified_serial",
          "modified_at",
          "dnskey",
          "ds",
          "cds",
          "privatekey");

  /// Matches an SOA record up to its serial. PowerDNS uses a placeholder as the default MNAME.
  private static final Pattern SOA = Pattern.compile("[\\w.]+ (\\S+) \\d+((?: \\d+){4})");

  /// Matches the details of an error that come from a server's own parser, and SwarmDNS' advice.
  private static final Pattern ERROR_DETAILS =
      Pattern.compile("('(?=: )|is not an IP address)[^\\n]*|(?:; .*|\"})$");

  /// Sends a request, and returns the status code and the body.
  String send(String line, String zone) throws IOException, InterruptedException {
    var response =
        api.send(
            line.contains(RandomApiRequests.KEY_ID)
                ? line.replace(RandomApiRequests.KEY_ID, firstKey(zone))
                : line);
    var body =
        SOA.matcher(response.body()).replaceAll("$1$2").replace("alpn=\"h2,h3\"", "alpn=h2,h3");
    if (response.statusCode() >= 400) {
      return response.statusCode()
          + " "
          + ERROR_DETAILS.matcher(body).replaceFirst("$1").replace("Upper.", "upper.");
    }
    return response.statusCode()
        + " "
        + (body.matches("(?s)[\\[{].*")
            ? text("", JsonParser.parseString(body))
            : body.lines().sorted().toList());
  }

  /// Selects a key by its properties, because the servers assign different IDs.
  private String firstKey(String zone) throws IOException, InterruptedException {
    var response = api.send("GET zones/" + zone + "/cryptokeys");
    var keys =
        response.statusCode() == 200
            ? JsonParser.parseString(response.body()).getAsJsonArray().asList()
            : List.<JsonElement>of();
    return keys.stream()
        .min(Comparator.comparing(key -> text("", key)))
        .map(key -> key.getAsJsonObject().get("id").getAsString())
        .orElse("99999");
  }

  private String text(String field, JsonElement value) {
    return switch (value) {
      case JsonArray list -> {
        var items = list.asList().stream().map(item -> text("", item));
        boolean isOrdered = isVersion5 && Set.of("rrsets", "records").contains(field);
        yield (isOrdered ? items : items.sorted()).toList().toString();
      }
      case JsonObject object ->
          object.entrySet().stream()
              .filter(entry -> !VARYING_FIELDS.contains(entry.getKey()))
              .map(entry -> entry.getKey() + "=" + text(entry.getKey(), entry.getValue()))
              .sorted()
              .collect(Collectors.joining(", ", "{", "}"));
      case JsonPrimitive number when field.equals("id") && number.isNumber() -> "ID";
      default -> value.toString();
    };
  }

  /// Returns the response code, the AA flag, the answer section and any referral.
  String query(String name, String type) throws IOException {
    var query =
        Message.newQuery(Record.newRecord(Name.fromString(name), Type.value(type), DClass.IN));
    query.getHeader().unsetFlag(Flags.RD);
    try (var client = new UdpClient(dns, Duration.ofSeconds(5), 3)) {
      var response = new Message(client.query(query.toWire()).orElseThrow());
      var referral =
          response.getSection(Section.AUTHORITY).stream()
              .filter(record -> record.getType() == Type.NS);
      return "%s aa=%b %s"
          .formatted(
              Rcode.string(response.getRcode()),
              response.getHeader().getFlag(Flags.AA),
              Stream.concat(response.getSection(Section.ANSWER).stream(), referral)
                  .map(record -> record.toString().toLowerCase(Locale.ROOT).replaceAll("\\s+", " "))
                  .sorted()
                  .toList());
    }
  }
}
