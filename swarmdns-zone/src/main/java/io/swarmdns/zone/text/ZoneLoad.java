package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Reads one zone, entry by entry, either from a file and its included files, or from a stream.
/// `$INCLUDE` is allowed only if a directory is given.
final class ZoneLoad {
  /// The maximum nesting depth of `$INCLUDE`, counting the zone file itself.
  static final int DEPTH_MAX = 10;

  /// The maximum total number of included files per zone.
  static final int INCLUDES_MAX = 1000;

  private final Optional<SourceDirectory> directory;
  private final RecordSink sink;
  private final Problems problems;
  private final LongConsumer progress;
  private final RecordParser records;
  private final GenerateDirective generator;
  private final List<SourceFile> files = new ArrayList<>();
  private final Deque<Path> open = new ArrayDeque<>();
  private String file = "";
  private long bytesRead;
  private @Nullable ExportConventions conventions;
  private boolean hasValidEntry;
  private boolean isOtherFormat;

  ZoneLoad(
      Optional<SourceDirectory> directory,
      RdataParser rdata,
      DomainName origin,
      RecordSink sink,
      Problems problems,
      LongConsumer progress) {
    this.directory = directory;
    this.sink = sink;
    this.problems = problems;
    this.progress = progress;
    records = new RecordParser(origin, rdata, sink, this::warn);
    generator = new GenerateDirective(records);
  }

  /// Enables the additional syntax of [ZoneExportReader].
  void acceptExportConventions(DomainName zone, ExportDialect dialect) {
    conventions = new ExportConventions(zone, records, this::warn);
    records.makeTtlOptional();
    conventions.enable(dialect);
  }

  /// Returns a fingerprint of each file that has been opened so far.
  List<SourceFile> files() {
    return List.copyOf(files);
  }

  /// Reads the zone's main file and its included files. Returns a fingerprint of each file,
  /// including any file that could not be read.
  List<SourceFile> read(Path name) {
    file = name.toString();
    try {
      var in = directory.orElseThrow();
      var path = in.resolve(file);
      file = path.toString();
      readFile(path, in);
    } catch (IOException e) {
      problems.error(file, 0, "cannot read the zone file: " + SourceDirectory.reason(e), "");
    }
    refuseEmpty();
    return files();
  }

  /// Reads a stream to its end and closes it.
  ///
  /// @param name the name of the stream in error messages
  void read(String name, ReadableByteChannel stream, long bytesMax) {
    file = name;
    try (var text = new ZoneFileBuffer(stream, bytesMax)) {
      readEntries(name, text);
    } catch (IOException e) {
      problems.error(name, 0, "cannot read the zone text: " + SourceDirectory.reason(e), "");
    }
    refuseEmpty();
  }

  private void refuseEmpty() {
    if (bytesRead == 0 && !problems.refuse()) {
      problems.error(file, 0, "the zone file is empty", "");
    }
  }

  private void readFile(Path path, SourceDirectory in) throws IOException {
    var plain = in.plainFile(path); // the common case: only one system call
    var source = plain.orElseGet(() -> SourceFile.look(path));
    files.add(source);
    var real = plain.isPresent() ? path : in.real(path);
    if (open.contains(real)) {
      throw new FileSystemException(path.toString(), null, "the file includes itself");
    }
    source.awaitClockStep();
    try (var text = new ZoneFileBuffer(SourceDirectory.open(real), source.sizeBytes())) {
      open.push(real);
      readEntries(path.toString(), text);
    } finally {
      open.remove(real);
    }
  }

  private void readEntries(String name, ZoneFileBuffer text) throws IOException {
    var outer = file;
    var tokens = new ZoneTokenizer();
    int line = 1;
    enter(name);
    try {
      while (!text.atEnd() && !problems.full() && !isOtherFormat) {
        switch (tokens.scan(text.buffer(), text.from(), text.limit(), text.last(), line)) {
          case NEEDS_MORE -> {
            if (text.entryTooLong()) {
              tooLong(line);
              return;
            }
            bytesRead += text.more();
            progress.accept(bytesRead);
            continue;
          }
          case ENTRY -> entry(tokens, text, line);
          case MALFORMED ->
              syntaxError(text, tokens.errorLine(), tokens.error(), tokens.errorAdvice());
        }
        text.from(tokens.next());
        line = tokens.nextLine();
      }
      if (text.atEnd() && text.lacksNewline() && !isOtherFormat) {
        warn(
            line,
            "the last line does not end with a newline",
            "check that the file is not truncated");
      }
    } finally {
      enter(outer);
    }
  }

  private void enter(String name) {
    file = name;
    sink.file(name);
  }

  private void tooLong(int line) {
    problems.error(
        file,
        line,
        "the record is longer than "
            + ZoneFileBuffer.ENTRY_BYTES_MAX
            + " bytes; the rest of the file was not read",
        "check for an unclosed parenthesis");
  }

  private void warn(int line, String message, String advice) {
    problems.warning(file, line, message, advice);
  }

  private void entry(ZoneTokenizer tokens, ZoneFileBuffer text, int line) {
    try {
      if (tokens.count() == 0) {
        comment(tokens, line);
        return;
      }
      if (isDirective(tokens)) {
        directive(tokens);
      } else if (conventions != null) {
        conventions.readRecord(tokens);
      } else {
        records.parse(tokens);
      }
      hasValidEntry = true;
    } catch (SyntaxException e) {
      var unseen = InvisibleCharacters.in(tokens);
      syntaxError(text, tokens.line(e.token()), e.message() + unseen.orElse(""), e.advice());
    }
  }

  private void comment(ZoneTokenizer tokens, int line) throws SyntaxException {
    if (!problems.comments().read(tokens.trailingText(), line)) {
      problems.error(
          file,
          line,
          "this comment of an export is malformed, or names a second view",
          "correct it, or export the zone again");
    } else if (conventions != null) {
      conventions.readComment(tokens);
    }
  }

  /// Reports a syntax error. If the first entry fails because the file has another format, reports
  /// only that format, instead of one error for each line.
  private void syntaxError(ZoneFileBuffer text, int line, String message, String advice) {
    boolean isFirstEntry = !hasValidEntry && !problems.refuse();
    var format = isFirstEntry ? TextFormat.of(text.buffer(), text.limit()) : TextFormat.ZONE_FILE;
    if (format == TextFormat.ZONE_FILE) {
      problems.error(file, line, message, advice);
    } else {
      isOtherFormat = true;
      problems.error(file, 0, format.message(), format.advice());
    }
  }

  private static boolean isDirective(ZoneTokenizer tokens) {
    return !tokens.quoted(0) && tokens.length(0) > 0 && tokens.bytes()[tokens.start(0)] == '$';
  }

  private void directive(ZoneTokenizer tokens) throws SyntaxException {
    if (tokens.isWord(0, "$TTL")) {
      requireCount(tokens, 2, 2, "$TTL time");
      records.defaultTtl(records.ttl(tokens, 1));
    } else if (tokens.isWord(0, "$ORIGIN")) {
      requireCount(tokens, 2, 2, "$ORIGIN name");
      if (conventions != null) {
        conventions.adaptOrigin(tokens);
      }
      records.origin(name(tokens, 1));
    } else if (tokens.isWord(0, "$INCLUDE")) {
      requireCount(tokens, 2, 3, "$INCLUDE file [origin]");
      include(tokens);
    } else if (tokens.isWord(0, "$GENERATE")) {
      byte[] owner = records.owner();
      generator.generate(tokens);
      records.owner(owner);
    } else if (tokens.isWord(0, "$ALLOW-ERRORS")) {
      requireCount(tokens, 2, 2, "$ALLOW-ERRORS name");
      byte[] name = name(tokens, 1);
      problems.allowErrorsAt(DomainName.ofWire(name, 0, name.length));
    } else if (tokens.isWord(0, "$PUBLIC-ONLY")) {
      requireCount(tokens, 2, 2, "$PUBLIC-ONLY name");
      byte[] name = name(tokens, 1);
      problems.addPublicOnly(DomainName.ofWire(name, 0, name.length));
    } else if (tokens.isWord(0, ZoneTextWriter.PRIVATE)) {
      requireCount(tokens, 1, 1, ZoneTextWriter.PRIVATE);
      problems.markPrivate();
    } else if (!tokens.isWord(0, "$DATE")) {
      // $DATE is accepted and ignored, because BIND writes it into zone files.
      throw new SyntaxException(
          0,
          "unknown directive " + tokens.shown(0),
          "the supported directives are $TTL, $ORIGIN, $INCLUDE and $GENERATE;"
              + " if a name begins with a dollar sign, write it as \\$");
    }
  }

  private static void requireCount(ZoneTokenizer tokens, int min, int max, String form)
      throws SyntaxException {
    if (tokens.count() < min || tokens.count() > max) {
      throw new SyntaxException(
          Math.min(tokens.count() - 1, max),
          "the directive has the wrong number of arguments",
          "the syntax is " + form);
    }
  }

  private byte[] name(ZoneTokenizer tokens, int token) throws SyntaxException {
    byte[] name = new byte[NameParser.BUFFER_BYTES];
    int length = NameParser.parse(tokens, token, records.origin(), name, 0);
    return Arrays.copyOf(name, length);
  }

  /// Executes `$INCLUDE`. The origin and the previous owner are restored afterwards (RFC 1035
  /// §5.1). A `$TTL` in the included file stays in effect, as in BIND.
  private void include(ZoneTokenizer tokens) throws SyntaxException {
    if (directory.isEmpty()) {
      throw new SyntaxException(
          0,
          "$INCLUDE is supported only when the zone is loaded from a file",
          "replace the directive with the records in " + tokens.shown(1));
    }
    byte[] origin = records.origin();
    byte[] owner = records.owner();
    byte[] innerOrigin = tokens.count() > 2 ? name(tokens, 2) : origin;
    var included =
        new String(tokens.bytes(), tokens.start(1), tokens.length(1), StandardCharsets.UTF_8);
    if (open.size() >= DEPTH_MAX) {
      throw new SyntaxException(
          1, "$INCLUDE directives are nested more than " + DEPTH_MAX + " files deep", "");
    }
    if (files.size() > INCLUDES_MAX) {
      throw new SyntaxException(1, "the zone includes more than " + INCLUDES_MAX + " files", "");
    }
    try {
      records.origin(innerOrigin);
      readFile(directory.get().resolve(included, Path.of(file)), directory.get());
    } catch (IOException e) {
      problems.addFailedInclude(file, tokens.line(1));
      throw new SyntaxException(
          1, "cannot include " + tokens.shown(1) + ": " + SourceDirectory.reason(e), "");
    } finally {
      records.origin(origin);
      records.owner(owner);
    }
  }
}
