package io.swarmdns.zone.steer;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.AddressText;
import io.swarmdns.zone.text.Prefix;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/// One server of a [Pool].
///
/// @param host an IP address, which is served as an A or AAAA record, or a host name, which is
///   served as a CNAME record. The constructor converts it to its canonical text, in which a host
///   name ends with a dot
/// @param weight the target's share of the answers; a target of weight 0 is checked but not served
public record Target(String host, int weight, State state) {
  public static final int WEIGHT_MAX = 1_000_000;

  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");
  private static final Pattern HOST_NAME = Pattern.compile("[\\w.-]+");

  /// Specifies whether the health check or an operator decides that a target is up.
  public enum State {
    AUTO,
    UP,
    DOWN
  }

  /// @throws IllegalArgumentException if the host or the weight is invalid
  public Target {
    host = canonical(host);
    if (weight < 0 || weight > WEIGHT_MAX) {
      throw new IllegalArgumentException(
          "target " + host + ": weight " + weight + " is not between 0 and " + WEIGHT_MAX);
    }
  }

  /// Creates a target of weight 1 that follows its health check.
  public Target(String host) {
    this(host, 1, State.AUTO);
  }

  private static String canonical(String host) {
    try {
      if (ADDRESS.matcher(host).matches()) {
        return AddressText.of(Prefix.address(host));
      }
      if (HOST_NAME.matcher(host).matches()) {
        return DomainName.parse(host).toString();
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(invalid(host), e);
    }
    throw new IllegalArgumentException(invalid(host));
  }

  private static String invalid(String host) {
    return "target '" + host + "' is neither an IP address nor a host name";
  }

  /// Returns the type of the record that serves this target: A, AAAA or CNAME.
  public int type() {
    if (host.endsWith(".")) {
      return RrType.CNAME;
    }
    return host.contains(":") ? RrType.AAAA : RrType.A;
  }

  /// Returns the target's address, or empty if the target is a host name.
  public Optional<InetAddress> address() {
    return type() == RrType.CNAME ? Optional.empty() : Optional.of(InetAddress.ofLiteral(host));
  }

  /// Returns the RDATA of the record that serves this target.
  public byte[] rdata() {
    return address().map(InetAddress::getAddress).orElseGet(() -> DomainName.parse(host).wire());
  }
}
