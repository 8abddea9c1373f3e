package io.swarmdns.ctl.migrate;

import io.swarmdns.proto.PrimarySource.Trust;
import io.swarmdns.zone.text.AddressText;
import io.swarmdns.zone.text.Prefix;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/// A primary server or a NOTIFY target in the imported configuration.
///
/// @param key the TSIG key for requests to this server; empty for unsigned requests
/// @param trust how to authenticate the server; present only if the connection uses TLS
public record RemoteServer(InetAddress ip, int port, String key, Optional<Trust> trust)
    implements Comparable<RemoteServer> {
  private static final int DEFAULT_PORT = 53;
  private static final int TLS_PORT = 853;
  private static final int PORT_MAX = 65_535;
  private static final Pattern WITH_PORT =
      Pattern.compile("\\[?([0-9.]+|(?<=\\[)[0-9a-fA-F:.]+(?=]))]?:(\\d+)");

  /// Creates a remote server from an IP address in text form.
  ///
  /// @param port the port, or 0 for the default: 53, or 853 with TLS
  public static RemoteServer of(
      ConfigLocation place, String address, int port, String key, Optional<Trust> trust) {
    int fallbackPort = trust.isPresent() ? TLS_PORT : DEFAULT_PORT;
    try {
      return new RemoteServer(Prefix.address(address), port == 0 ? fallbackPort : port, key, trust);
    } catch (IllegalArgumentException e) {
      throw place.failure("'" + address + "' is not an IP address such as 192.0.2.53");
    }
  }

  public static RemoteServer of(ConfigLocation place, String address, int port) {
    return of(place, address, port, "", Optional.empty());
  }

  /// Parses an address in the syntax of SwarmDNS and PowerDNS: `192.0.2.53:5353` or
  /// `[2001:db8::53]:5353`.
  ///
  /// @param defaultPort the port to use if the text has none; 0 for the standard port
  public static RemoteServer parse(ConfigLocation place, String text, int defaultPort, String key) {
    var parts = WITH_PORT.matcher(text);
    return parts.matches()
        ? of(place, parts.group(1), port(place, parts.group(2)), key, Optional.empty())
        : of(place, text, defaultPort, key, Optional.empty());
  }

  /// Parses an address in the syntax of Knot DNS and NSD: `192.0.2.53@5353`.
  ///
  /// @param defaultPort the port to use if the text has none; 0 for the standard port
  public static RemoteServer parseAtSyntax(
      ConfigLocation place, String text, int defaultPort, String key, Optional<Trust> trust) {
    int at = text.indexOf('@');
    return at < 0
        ? of(place, text, defaultPort, key, trust)
        : of(place, text.substring(0, at), port(place, text.substring(at + 1)), key, trust);
  }

  /// Parses a port number.
  ///
  /// @throws io.swarmdns.ctl.outcome.CommandFailure if the text is not a valid port number
  public static int port(ConfigLocation place, String text) {
    if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > PORT_MAX) {
      throw place.failure("'" + text + "' is not a valid port number");
    }
    return Integer.parseInt(text);
  }

  /// Returns the address in the form that the cluster stores: `192.0.2.53:53` or
  /// `[2001:db8::53]:53`.
  public String address() {
    var text = AddressText.of(ip);
    return (ip instanceof Inet6Address ? "[" + text + "]" : text) + ":" + port;
  }

  /// Returns the address for display. The port is omitted if it is the default port.
  public String displayText() {
    return port == (trust.isPresent() ? TLS_PORT : DEFAULT_PORT) ? AddressText.of(ip) : address();
  }

  public AddressSet host() {
    return AddressSet.network(AddressText.of(ip));
  }

  @Override
  public int compareTo(RemoteServer other) {
    int byAddress = address().compareTo(other.address());
    return byAddress != 0 ? byAddress : key.compareTo(other.key);
  }
}
