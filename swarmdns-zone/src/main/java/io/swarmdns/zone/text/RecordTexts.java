package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Consumer;

/// Thread-safe access to [RecordText] through a pool of instances. The buffers of an instance are
/// too large to allocate per request. A thread-local instance would not help, because each request
/// has its own virtual thread.
public final class RecordTexts {

  private static final Queue<RecordText> IDLE = new ArrayBlockingQueue<>(16);

  private RecordTexts() {}

  /// Returns whether the type's RDATA is a single text that is split into character strings (TXT
  /// and SPF).
  public static boolean hasStrings(int type) {
    return type == RrType.TXT || RecordTypes.name(type).equals("SPF");
  }

  /// Parses RDATA like [RecordText#parse], but splits TXT and SPF strings that exceed 255 bytes
  /// instead of rejecting them.
  public static byte[] parse(int type, String data, DomainName origin) throws TextRefused {
    return parse(type, data, origin, _ -> {});
  }

  /// Parses RDATA, splitting long TXT and SPF strings, and reports any warning about the RDATA.
  ///
  /// @param doubts receives the warning from [RecordText#doubt], if there is one
  public static byte[] parse(int type, String data, DomainName origin, Consumer<String> doubts)
      throws TextRefused {
    var text = Objects.requireNonNullElseGet(IDLE.poll(), RecordText::new);
    try {
      boolean isLong = hasStrings(type) && data.getBytes(StandardCharsets.UTF_8).length > 255;
      byte[] record =
          text.parse(type, isLong ? CharacterStrings.cut(data) : oneLine(type, data), origin);
      var doubt = text.doubt(type);
      if (!doubt.isEmpty()) {
        doubts.accept(doubt);
      }
      return record;
    } finally {
      IDLE.offer(text);
    }
  }

  /// Escapes the line breaks in a LUA script, which API clients send unescaped.
  private static String oneLine(int type, String data) {
    return type == RrType.LUA ? data.strip().replace("\n", "\\010").replace("\r", "\\013") : data;
  }

  /// Returns whether the text contains an unquoted, unescaped semicolon, which starts a comment in
  /// a zone file.
  public static boolean hasComment(String data) {
    return data.contains(";")
        && data.replaceAll("\\\\.", "").replaceAll("\"[^\"]*\"", "").contains(";");
  }
}
