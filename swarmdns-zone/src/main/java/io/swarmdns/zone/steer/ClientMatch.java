package io.swarmdns.zone.steer;

import static java.util.stream.Collectors.joining;

import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The condition of a [SteeringRule]. A condition with a list of values matches if any of the
/// values matches. The constructors throw `IllegalArgumentException` for an empty list or an
/// invalid value, and convert geographic codes to upper case.
public sealed interface ClientMatch {
  ClientMatch EVERYONE = new Everyone();

  /// Matches every client.
  record Everyone() implements ClientMatch {
    @Override
    public String toString() {
      return "default";
    }
  }

  /// Matches the client's address, or its EDNS Client Subnet (RFC 7871).
  record Networks(List<Prefix> networks) implements ClientMatch {
    public Networks {
      networks = nonEmpty(networks);
    }

    @Override
    public String toString() {
      return "network=" + join(networks, ",");
    }
  }

  /// Matches the client's continent.
  record Continents(List<String> codes) implements ClientMatch {
    public Continents {
      codes =
          upperCase(codes, "AF|AN|AS|EU|NA|OC|SA", "continent: use AF, AN, AS, EU, NA, OC or SA");
    }

    @Override
    public String toString() {
      return "continent=" + join(codes, ",");
    }
  }

  /// Matches the client's country (ISO 3166-1).
  record Countries(List<String> codes) implements ClientMatch {
    public Countries {
      codes = upperCase(codes, "[A-Z]{2}", "country: use a two-letter ISO 3166-1 code, such as DE");
    }

    @Override
    public String toString() {
      return "country=" + join(codes, ",");
    }
  }

  /// Matches the client's subdivision (ISO 3166-2), such as `US-CA`. A code without a country, such
  /// as `CA`, matches in every country.
  record Subdivisions(List<String> codes) implements ClientMatch {
    public Subdivisions {
      codes =
          upperCase(
              codes,
              "([A-Z]{2}-)?[A-Z0-9]{1,3}",
              "subdivision: use an ISO 3166-2 code, such as US-CA");
    }

    @Override
    public String toString() {
      return "subdivision=" + join(codes, ",");
    }
  }

  /// Matches the region of the node that received the query.
  record NodeRegions(List<String> regions) implements ClientMatch {
    public NodeRegions {
      regions = nonEmpty(regions);
    }

    @Override
    public String toString() {
      return "region=" + join(regions, ",");
    }
  }

  /// Matches if all operands match.
  record And(List<ClientMatch> operands) implements ClientMatch {
    public And {
      operands = nonEmpty(operands);
    }

    @Override
    public String toString() {
      return "(" + join(operands, " and ") + ")";
    }
  }

  /// Matches if at least one operand matches.
  record Or(List<ClientMatch> operands) implements ClientMatch {
    public Or {
      operands = nonEmpty(operands);
    }

    @Override
    public String toString() {
      return "(" + join(operands, " or ") + ")";
    }
  }

  /// Matches if the operand does not match.
  record Not(ClientMatch operand) implements ClientMatch {
    @Override
    public String toString() {
      return "not " + operand;
    }
  }

  /// Returns the conditions that have no operands.
  static Stream<ClientMatch> leaves(ClientMatch match) {
    return switch (match) {
      case And and -> and.operands().stream().flatMap(ClientMatch::leaves);
      case Or or -> or.operands().stream().flatMap(ClientMatch::leaves);
      case Not not -> leaves(not.operand());
      default -> Stream.of(match);
    };
  }

  private static <T> List<T> nonEmpty(List<T> values) {
    if (values.isEmpty()) {
      throw new IllegalArgumentException("a condition of a steering rule needs at least one value");
    }
    return List.copyOf(values);
  }

  private static List<String> upperCase(List<String> codes, String syntax, String advice) {
    var pattern = Pattern.compile(syntax);
    var upper = nonEmpty(codes).stream().map(code -> code.toUpperCase(Locale.ROOT)).toList();
    for (var code : upper) {
      if (!pattern.matcher(code).matches()) {
        throw new IllegalArgumentException("'" + code + "' is not a " + advice);
      }
    }
    return upper;
  }

  private static String join(List<?> values, String separator) {
    return values.stream().map(Object::toString).collect(joining(separator));
  }
}
