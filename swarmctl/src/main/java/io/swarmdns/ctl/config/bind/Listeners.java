package io.swarmdns.ctl.config.bind;

import io.swarmdns.ctl.config.RemoteServer;
import java.util.List;
import java.util.stream.Stream;

/// Where BIND answers queries: addresses that `listen-on` names.
final class Listeners {
  private static final String ADDRESS = "[0-9.]+|[0-9a-fA-F]*:[0-9a-fA-F:.]*";

  /// What `named-checkconf -p` writes behind a single address.
  private static final String WHOLE = "/(32|128)$";

  private Listeners() {}

  static List<RemoteServer> of(List<Statement> options) {
    int usual = options.stream().mapToInt(option -> port(option, "port")).max().orElse(0);
    return options.stream()
        .filter(option -> option.is("listen-on") || option.is("listen-on-v6"))
        .filter(option -> option.behind("tls").isEmpty() && option.behind("http").isEmpty())
        .flatMap(option -> of(option, usual))
        .toList();
  }

  private static int port(Statement option, String word) {
    return option.is(word) ? option.numberBehind(word) : 0;
  }

  private static Stream<RemoteServer> of(Statement option, int usual) {
    int own = option.numberBehind("port");
    return option.block().stream()
        .filter(element -> address(element).matches(ADDRESS))
        .map(element -> RemoteServer.of(element.place(), address(element), own == 0 ? usual : own));
  }

  private static String address(Statement element) {
    return element.word(0).replaceFirst(WHOLE, "");
  }
}
