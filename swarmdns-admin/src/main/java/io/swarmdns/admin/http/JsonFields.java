package io.swarmdns.admin.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A JSON object of a client. Fields that nobody asks for do not matter, `null` is as good as
/// nothing, and a value of the wrong kind ends the request.
public record JsonFields(JsonObject object) {

  /// Each takes a hundred bytes of memory, though it may come in two.
  private static final int VALUES_MAX = 300_000;

  public static JsonFields parse(String text) {
    if (text.chars().filter(c -> c == '{' || c == '[' || c == ',').count() > VALUES_MAX) {
      throw new ApiException(413, "a request has " + VALUES_MAX + " values at most");
    }
    try (var reader = new JsonReader(new StringReader(text))) {
      reader.setStrictness(Strictness.STRICT);
      if (JsonParser.parseReader(reader) instanceof JsonObject object
          && reader.peek() == JsonToken.END_DOCUMENT) {
        return new JsonFields(object);
      }
      throw new ApiException(400, "the body is no JSON object");
    } catch (JsonParseException | IOException e) {
      var place =
          Pattern.compile(" at line \\d+ column \\d+").matcher(String.valueOf(e.getMessage()));
      throw new ApiException(400, "the body is no JSON" + (place.find() ? place.group() : ""));
    }
  }

  public boolean has(String name) {
    return object.has(name) && !object.get(name).isJsonNull();
  }

  public String text(String name) {
    return text(name, object.get(name));
  }

  public String text(String name, String fallback) {
    return has(name) ? text(name) : fallback;
  }

  private static String text(String name, @Nullable JsonElement value) {
    if (value instanceof JsonPrimitive plain && plain.isString()) {
      return plain.getAsString();
    }
    throw invalidField(name, "not present or not a String");
  }

  /// A whole number from 0 on, with or without quotes.
  public long number(String name, long max) {
    if (object.get(name) instanceof JsonPrimitive plain
        && plain.getAsString().matches("\\d{1,15}(\\.0+)?")) {
      long number = (long) Double.parseDouble(plain.getAsString());
      if (number <= max) {
        return number;
      }
      throw invalidField(name, "is above " + max);
    }
    throw invalidField(name, "not an Integer or not present");
  }

  public boolean flag(String name, boolean fallback) {
    if (object.get(name) instanceof JsonPrimitive plain && plain.isBoolean()) {
      return plain.getAsBoolean();
    }
    if (has(name)) {
      throw invalidField(name, "not present or not a Bool");
    }
    return fallback;
  }

  /// None where the field is not there.
  public List<String> texts(String name) {
    return list(name).stream().map(each -> text(name, each)).toList();
  }

  /// None where the field is not there.
  public List<JsonFields> objects(String name) {
    if (!list(name).stream().allMatch(JsonElement::isJsonObject)) {
      throw invalidField(name, "has other things than Objects");
    }
    return list(name).stream().map(each -> new JsonFields(each.getAsJsonObject())).toList();
  }

  private List<JsonElement> list(String name) {
    if (object.get(name) instanceof JsonArray array) {
      return array.asList();
    }
    if (has(name)) {
      throw invalidField(name, "not an Array");
    }
    return List.of();
  }

  private static ApiException invalidField(String name, String what) {
    return ApiException.invalid("Key '" + name + "' " + what);
  }
}
