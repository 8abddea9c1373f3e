package io.swarmdns.gossip.membership;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/// Makes [InetAddress#getLocalHost] return the loopback address without a lookup. Scalecube calls
/// that method at startup, and would fail or hang with the resolver, although it does not need the
/// result. Other lookups of the machine's name are unchanged, because that name may be the node's
/// `swarm.address`.
///
/// The JVM loads this class through `META-INF/services`. It uses only the first provider on the
/// class path, so this module must precede dnsjava. It uses no provider if `jdk.net.hosts.file` is
/// set.
public final class LocalHostResolver extends InetAddressResolverProvider {
  @Override
  public String name() {
    return "own-name";
  }

  @Override
  public InetAddressResolver get(Configuration configuration) {
    return new Resolver(configuration.builtinResolver());
  }

  private record Resolver(InetAddressResolver system) implements InetAddressResolver {
    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
        throws UnknownHostException {
      boolean isForLocalHost =
          StackWalker.getInstance().walk(frames -> frames.anyMatch(Resolver::isGetLocalHost));
      return isForLocalHost
          ? Stream.of(InetAddress.getLoopbackAddress())
          : system.lookupByName(host, policy);
    }

    private static boolean isGetLocalHost(StackWalker.StackFrame frame) {
      return frame.getClassName().equals(InetAddress.class.getName())
          && frame.getMethodName().equals("getLocalHost");
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
      return system.lookupByAddress(address);
    }
  }
}
