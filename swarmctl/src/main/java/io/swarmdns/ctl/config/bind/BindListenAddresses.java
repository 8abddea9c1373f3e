package io.swarmdns.ctl.config.bind;

import io.swarmdns.ctl.config.RemoteServer;
import java.util.List;
import java.util.stream.Stream;

/// Where BIND answers queries: addresses that `listen-on` names.
final class BindListenAddresses {
  private static final String ADDRESS = "[0-9.]+|[0-9a-fA-F]*:[0-9a-fA-F:.]*";

  /// What `named-checkconf -p` writes behind a single address.
  private static final String HOST_PREFIX = "/(32|128)$";

  private BindListenAddresses() {}

  static List<RemoteServer> of(List<BindStatement> options) {
    int defaultPort = options.stream().mapToInt(option -> port(option, "port")).max().orElse(0);
    return options.stream()
        .filter(option -> option.is("listen-on") || option.is("listen-on-v6"))
        .filter(option -> option.wordAfter("tls").isEmpty() && option.wordAfter("http").isEmpty())
        .flatMap(option -> of(option, defaultPort))
        .toList();
  }

  private static int port(BindStatement option, String word) {
    return option.is(word) ? option.numberAfter(word) : 0;
  }

  private static Stream<RemoteServer> of(BindStatement option, int defaultPort) {
    int own = option.numberAfter("port");
    return option.block().stream()
        .filter(element -> address(element).matches(ADDRESS))
        .map(element ->
            RemoteServer.of(element.place(), address(element), own == 0 ? defaultPort : own));
  }

  private static String address(BindStatement element) {
    return element.word(0).replaceFirst(HOST_PREFIX, "");
  }
}
