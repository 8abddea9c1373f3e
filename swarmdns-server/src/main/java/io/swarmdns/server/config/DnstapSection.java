package io.swarmdns.server.config;

import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.Optional;

/// The `dnstap` section.
public record DnstapSection(
    Optional<Sink> sink,
    boolean queries,
    boolean responses,
    String identity,
    int fileSizeMaxBytes,
    int filesKept) {
  private static final int DEFAULT_PORT = 6000;

  static final ConfigSection SECTION =
      new ConfigSection(
          "dnstap", "Sends the DNS messages of this node's clients to a dnstap collector.");
  private static final ConfigKey<String> SINK =
      SECTION.key(
          "sink",
          new ValueType.Single<>(
              "unix:PATH, tcp:ADDRESS:PORT, file:PATH, or empty",
              text -> {
                var _ = parse(text, Path.of(""));
                return text;
              }),
          "",
          "The collector's socket, or a file. TCP is not encrypted. Empty: dnstap is off.");
  private static final ConfigKey<Boolean> QUERIES =
      SECTION.key(
          "queries", ValueTypes.flag(), "true", "Whether queries and other requests are sent.");
  private static final ConfigKey<Boolean> RESPONSES =
      SECTION.key(
          "responses",
          ValueTypes.flag(),
          "true",
          "Whether responses are sent, including zone transfers.");
  private static final ConfigKey<String> IDENTITY =
      SECTION.key(
          "identity",
          ValueTypes.text(255),
          "",
          "The server's name in each message. Empty: the node's name.");
  private static final ConfigKey<Integer> FILE_SIZE_MAX =
      SECTION.key(
          "file-size-max",
          ValueTypes.bytes(4096, 1 << 30),
          "64MiB",
          "Size after which a file is rotated. It is also rotated at each start.");
  private static final ConfigKey<Integer> FILES_KEPT =
      SECTION.key(
          "files-kept",
          ValueTypes.wholeNumber(0, 1000),
          "4",
          "Number of rotated files to keep. The suffix .1 marks the most recent one.");

  /// The destination of the messages.
  public sealed interface Sink {}

  public record Collector(SocketAddress address) implements Sink {
    @Override
    public String toString() {
      return address.toString();
    }
  }

  public record LogFile(Path path) implements Sink {
    @Override
    public String toString() {
      return path.toString();
    }
  }

  private static Optional<Sink> parse(String text, Path base) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    var parts = text.split(":", 2);
    return Optional.of(
        switch (parts.length < 2 || parts[1].isEmpty() ? "" : parts[0]) {
          case "unix" -> new Collector(UnixDomainSocketAddress.of(base.resolve(parts[1])));
          // Knot DNS writes the port after an @.
          case "tcp" ->
              new Collector(
                  ValueTypes.socketAddress(DEFAULT_PORT)
                      .parse()
                      .apply(parts[1].replaceFirst("^(.*:.*)@", "[$1]:").replace('@', ':')));
          case "file" -> new LogFile(base.resolve(parts[1]));
          default ->
              throw new IllegalArgumentException(
                  "is not a destination such as unix:/run/dnstap.sock");
        });
  }

  static DnstapSection of(ConfigValues values) {
    return new DnstapSection(
        parse(values.get(SINK), values.base()),
        values.get(QUERIES),
        values.get(RESPONSES),
        values.get(IDENTITY),
        values.get(FILE_SIZE_MAX),
        values.get(FILES_KEPT));
  }
}
