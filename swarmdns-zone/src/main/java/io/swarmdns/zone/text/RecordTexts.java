package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Consumer;

/// [RecordText] for any thread. Its buffers are too large to be made for each request, as they
/// would be for each virtual thread.
public final class RecordTexts {

  private static final Queue<RecordText> IDLE = new ArrayBlockingQueue<>(16);

  private RecordTexts() {}

  /// Whether the type's data is one text, in as many strings as it takes.
  public static boolean hasStrings(int type) {
    return type == RrType.TXT || RecordTypes.name(type).equals("SPF");
  }

  /// As [RecordText#parse], and a text may be longer than one string.
  public static byte[] parse(int type, String data, DomainName origin) throws TextRefused {
    return parse(type, data, origin, _ -> {});
  }

  /// @param doubts is told what [RecordText#doubt] has to say, if anything
  public static byte[] parse(int type, String data, DomainName origin, Consumer<String> doubts)
      throws TextRefused {
    var text = Objects.requireNonNullElseGet(IDLE.poll(), RecordText::new);
    try {
      boolean isLong = hasStrings(type) && data.getBytes(StandardCharsets.UTF_8).length > 255;
      byte[] record = text.parse(type, isLong ? CharacterStrings.cut(data) : data, origin);
      var doubt = text.doubt(type);
      if (!doubt.isEmpty()) {
        doubts.accept(doubt);
      }
      return record;
    } finally {
      IDLE.offer(text);
    }
  }

  /// Whether some of the text is a comment to a zone file, and no part of the record.
  public static boolean hasComment(String data) {
    return data.contains(";")
        && data.replaceAll("\\\\.", "").replaceAll("\"[^\"]*\"", "").contains(";");
  }
}
