package io.swarmdns.admin.http;

import com.google.gson.FormattingStyle;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonIOException;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.swarmdns.transport.http.WebExchange;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Writes JSON in the same format as PowerDNS: fields in alphabetical order, and a space after each
/// colon and comma. The format matters because shell scripts extract values by pattern matching.
public final class Json {

  public static final String TYPE = "application/json";

  private static final FormattingStyle STYLE =
      FormattingStyle.COMPACT.withSpaceAfterSeparators(true);
  private static final Gson WRITER =
      new GsonBuilder()
          .disableHtmlEscaping()
          .registerTypeHierarchyAdapter(Message.class, new MessageWriter())
          .create();

  /// A protobuf message after an edit of its JSON form. Like any message, it is written without
  /// spaces.
  public record EditedMessage(JsonElement json) {}

  private Json() {}

  /// Builds a JSON object from alternating field names and values.
  public static NavigableMap<String, Object> object(Object... fields) {
    var object = new TreeMap<String, Object>();
    for (int i = 0; i < fields.length; i += 2) {
      object.put((String) fields[i], fields[i + 1]);
    }
    return object;
  }

  /// @param value any combination of maps, lists, strings, numbers, Booleans and protobuf messages
  public static String text(Object value) {
    var text = new StringWriter();
    write(value, new DirectWriter(text));
    return text.toString();
  }

  /// Like [#text], but keeps only one chunk of the text in memory. Blocks while the client is
  /// reading.
  static void write(Object value, WebExchange.Body body) throws IOException {
    try {
      write(value, new DirectWriter(new BodyWriter(body)));
    } catch (JsonIOException e) {
      throw new IOException("cannot send the JSON response", e);
    }
  }

  private static void write(Object value, JsonWriter out) {
    if (value instanceof EditedMessage(var json)) {
      out.setFormattingStyle(FormattingStyle.COMPACT);
      WRITER.toJson(json, out);
    } else {
      WRITER.toJson(value, value.getClass(), out);
    }
  }

  /// Lets the protobuf printer write to the destination without an intermediate string.
  private static final class DirectWriter extends JsonWriter {
    private final Writer destination;

    DirectWriter(Writer destination) {
      super(destination);
      this.destination = destination;
      setFormattingStyle(STYLE);
    }

    /// Writes the field name or the separator, and returns the writer for the value itself.
    Writer beginValue() throws IOException {
      jsonValue("");
      return destination;
    }
  }

  private static final class BodyWriter extends Writer {
    private final WebExchange.Body body;

    BodyWriter(WebExchange.Body body) {
      this.body = body;
    }

    @Override
    public void write(char[] chars, int offset, int length) throws IOException {
      body.write(new String(chars, offset, length));
    }

    @Override
    public void write(String text) throws IOException {
      body.write(text);
    }

    // The owner of the body decides when it is sent.

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }

  private static final class MessageWriter extends TypeAdapter<Message> {
    private final JsonFormat.Printer printer =
        JsonFormat.printer()
            .preservingProtoFieldNames()
            .alwaysPrintFieldsWithNoPresence()
            .omittingInsignificantWhitespace();

    @Override
    public void write(JsonWriter out, Message message) throws IOException {
      printer.appendTo(message, ((DirectWriter) out).beginValue());
    }

    @Override
    public Message read(JsonReader in) {
      throw new UnsupportedOperationException("protobuf messages must be parsed with JsonFormat");
    }
  }

  /// Streams a JSON array of any length to a client.
  public static final class ArrayWriter {

    private final WebExchange.Body body;
    private String separator = "";

    public ArrayWriter(WebExchange.Body body) throws IOException {
      this.body = body;
      body.write("[");
    }

    public void add(Object value) throws IOException {
      body.write(separator);
      body.write(text(value));
      separator = ", ";
    }

    /// Closes the array, writes `rest` after it, and ends the response.
    public void end(String rest) throws IOException {
      body.write("]" + rest);
      body.end();
    }
  }
}
