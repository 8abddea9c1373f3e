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
public record Fields(JsonObject object) {

  /// Each takes a hundred bytes of memory, though it may come in two.
  private static final int VALUES_MAX = 300_000;

  public static Fields parse(String text) {
    if (text.chars().filter(c -> c == '{' || c == '[' || c == ',').count() > VALUES_MAX) {
      throw new ApiFailure(413, "a request has " + VALUES_MAX + " values at most");
    }
    try (var reader = new JsonReader(new StringReader(text))) {
      reader.setStrictness(Strictness.STRICT);
      if (JsonParser.parseReader(reader) instanceof JsonObject object
          && reader.peek() == JsonToken.END_DOCUMENT) {
        return new Fields(object);
      }
      throw new ApiFailure(400, "the body is no JSON object");
    } catch (JsonParseException | IOException e) {
      var place =
          Pattern.compile(" at line \\d+ column \\d+").matcher(String.valueOf(e.getMessage()));
      throw new ApiFailure(400, "the body is no JSON" + (place.find() ? place.group() : ""));
    }
  }

  public boolean has(String name) {
    return object.has(name) && !object.get(name).isJsonNull();
  }

  public String text(String name) {
    return text(name, object.get(name));
  }

  public String text(String name, String otherwise) {
    return has(name) ? text(name) : otherwise;
  }

  private static String text(String name, @Nullable JsonElement value) {
    if (value instanceof JsonPrimitive plain && plain.isString()) {
      return plain.getAsString();
    }
    throw wrong(name, "not present or not a String");
  }

  /// A whole number from 0 on, with or without quotes.
  public long number(String name, long max) {
    if (object.get(name) instanceof JsonPrimitive plain
        && plain.getAsString().matches("\\d{1,15}(\\.0+)?")) {
      long number = (long) Double.parseDouble(plain.getAsString());
      if (number <= max) {
        return number;
      }
      throw wrong(name, "is above " + max);
    }
    throw wrong(name, "not an Integer or not present");
  }

  public boolean flag(String name, boolean otherwise) {
    if (object.get(name) instanceof JsonPrimitive plain && plain.isBoolean()) {
      return plain.getAsBoolean();
    }
    if (has(name)) {
      throw wrong(name, "not present or not a Bool");
    }
    return otherwise;
  }

  /// None where the field is not there.
  public List<String> texts(String name) {
    return list(name).stream().map(each -> text(name, each)).toList();
  }

  /// None where the field is not there.
  public List<Fields> objects(String name) {
    if (!list(name).stream().allMatch(JsonElement::isJsonObject)) {
      throw wrong(name, "has other things than Objects");
    }
    return list(name).stream().map(each -> new Fields(each.getAsJsonObject())).toList();
  }

  private List<JsonElement> list(String name) {
    if (object.get(name) instanceof JsonArray array) {
      return array.asList();
    }
    if (has(name)) {
      throw wrong(name, "not an Array");
    }
    return List.of();
  }

  private static ApiFailure wrong(String name, String what) {
    return ApiFailure.invalid("Key '" + name + "' " + what);
  }
}
