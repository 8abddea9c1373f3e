package io.swarmdns.ctl.yaml;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.swarmdns.ctl.typed.DurationConverter;
import io.swarmdns.ctl.typed.MatchText;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.FieldAnnotations;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.system.text.DurationParser;
import io.swarmdns.system.text.TimeParser;
import io.swarmdns.zone.input.TtlInput;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The text form of a field's value. The field decides the type, so YAML's own rules never turn
/// `NO` into a Boolean or `010` into 8.
///
/// @param parser throws `IllegalArgumentException`, `InvalidInputException` or
///   `TypeConversionException` for an invalid text
/// @param schema the JSON Schema of the value
record YamlScalar(
    Function<String, Object> parser, UnaryOperator<Object> printer, Map<String, Object> schema) {
  private static final Map<String, Object> TEXT = Map.of("type", List.of("string", "number"));
  private static final Map<FieldDescriptor, Optional<YamlScalar>> OF_FIELD =
      new ConcurrentHashMap<>();

  /// Returns empty for a field whose value is a mapping.
  static Optional<YamlScalar> of(FieldDescriptor field) {
    return OF_FIELD.computeIfAbsent(field, _ -> Optional.ofNullable(create(field)));
  }

  private static @Nullable YamlScalar create(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case MESSAGE ->
          field.getMessageType().equals(ViewMatch.getDescriptor())
              ? new YamlScalar(MatchText::parse, match -> MatchText.format((ViewMatch) match), TEXT)
              : null;
      case ENUM ->
          oneOf(
              field.getEnumType().getValues().stream()
                  .filter(each -> !each.getName().endsWith("UNSPECIFIED"))
                  .collect(Collectors.toMap(each -> word(each.getName()), each -> each)));
      case BOOLEAN ->
          new YamlScalar(
              text -> Boolean.valueOf(matching(text, "(?i)true|false", "true or false")),
              value -> value,
              Map.of("type", "boolean"));
      case INT -> integer(field.getName());
      case LONG ->
          new YamlScalar(
              YamlScalar::timeMillis,
              millis -> Instant.ofEpochMilli((Long) millis).toString(),
              TEXT);
      case BYTE_STRING ->
          new YamlScalar(
              text -> ByteString.copyFrom(Base64.getDecoder().decode(text)),
              bytes -> Base64.getEncoder().encodeToString(((ByteString) bytes).toByteArray()),
              TEXT);
      case STRING ->
          new YamlScalar(
              field.getOptions().getExtension(FieldAnnotations.zoneId)
                  ? YamlScalar::zone
                  : text -> text,
              value -> value,
              TEXT);
      case FLOAT, DOUBLE ->
          throw new IllegalStateException("no text form for " + field.getFullName());
    };
  }

  private static String zone(String text) {
    return text.isEmpty() || text.equals(GrantWords.ALL_ZONES) ? text : ZoneOrigins.id(text);
  }

  private static YamlScalar integer(String field) {
    if (field.endsWith("_millis")) {
      return new YamlScalar(
          new DurationConverter.Millis()::convert,
          millis -> DurationParser.format(Duration.ofMillis((Integer) millis)),
          TEXT);
    }
    if (field.endsWith("_seconds")) {
      return new YamlScalar(TtlInput::parse, value -> value, TEXT);
    }
    if (field.equals("algorithm")) {
      return oneOf(
          Stream.of(SigningAlgorithm.values())
              .collect(Collectors.toMap(each -> word(each.name()), SigningAlgorithm::number)));
    }
    return new YamlScalar(
        text -> Integer.valueOf(matching(text, "[0-9]{1,9}", "a number")),
        value -> value,
        Map.of("type", "integer", "minimum", 0));
  }

  private static long timeMillis(String text) {
    try {
      return Math.max(1, TimeParser.ofSystem().date(text).toEpochMilli());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("'" + text + "' " + e.getMessage(), e);
    }
  }

  private static YamlScalar oneOf(Map<String, Object> values) {
    var words = values.keySet().stream().sorted().toList();
    return new YamlScalar(
        text ->
            Optional.ofNullable(values.get(word(text)))
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        "'" + text + "' is not one of " + String.join(", ", words))),
        value ->
            words.stream()
                .filter(word -> value.equals(values.get(word)))
                .findFirst()
                .orElse(value.toString()),
        Map.of("enum", words));
  }

  private static String word(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String matching(String text, String pattern, String expected) {
    if (!text.matches(pattern)) {
      throw new IllegalArgumentException("'" + text + "' is not " + expected);
    }
    return text;
  }
}
