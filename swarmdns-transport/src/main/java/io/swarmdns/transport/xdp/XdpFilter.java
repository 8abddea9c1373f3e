package io.swarmdns.transport.xdp;

import io.swarmdns.transport.core.LinuxSyscalls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// An attached [XdpProgram] and its maps. Closing it, or the end of the process, detaches the
/// program. Not thread-safe.
final class XdpFilter implements AutoCloseable {
  private static final int LISTENERS_MAX = 4096;

  /// Holds the routes and neighbors, both old and new during an update.
  private static final int ROUTES_MAX = 5 * Netlink.MESSAGES_MAX;

  private final List<Integer> descriptors = new ArrayList<>();
  private final Map<InetSocketAddress, Long> listeners = new HashMap<>();
  private final Map<IpPrefix, ReturnRoutes.NextHop> routes = new HashMap<>();
  private final int listenerMap;
  private final int routeMap;
  private final int socketMap;

  /// Attaches the program with empty maps, so that it passes every frame to the kernel.
  XdpFilter(int interfaceIndex, int queues) throws IOException {
    try {
      listenerMap = addressMap(Bpf.MapType.HASH, LISTENERS_MAX);
      routeMap = addressMap(Bpf.MapType.LPM_TRIE, ROUTES_MAX);
      socketMap = own(Bpf.createMap(Bpf.MapType.XSKMAP, Integer.BYTES, Integer.BYTES, queues));
      byte[] code = XdpProgram.assemble(interfaceIndex, listenerMap, routeMap, socketMap);
      int program = own(Bpf.loadProgram(code));
      own(Bpf.attach(program, interfaceIndex));
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private int addressMap(Bpf.MapType type, int entriesMax) throws IOException {
    return own(Bpf.createMap(type, XdpProgram.KEY_BYTES, XdpProgram.VALUE_BYTES, entriesMax));
  }

  private int own(int fd) {
    descriptors.add(fd);
    return fd;
  }

  void setSocket(int queue, int fd) throws IOException {
    byte[] key = Struct.buffer(Integer.BYTES).putInt(queue).array();
    Bpf.put(socketMap, key, Struct.buffer(Integer.BYTES).putInt(fd).array());
  }

  /// @param wanted the destination MAC address for each destination IP address and port
  void setListeners(Map<InetSocketAddress, Long> wanted) throws IOException {
    if (wanted.size() > LISTENERS_MAX) {
      throw new IOException("the node listens on more than " + LISTENERS_MAX + " addresses");
    }
    for (var address : List.copyOf(listeners.keySet())) {
      if (!wanted.containsKey(address)) {
        Bpf.remove(listenerMap, XdpProgram.listenerKey(address));
        listeners.remove(address);
      }
    }
    for (var entry : wanted.entrySet()) {
      if (!entry.getValue().equals(listeners.get(entry.getKey()))) {
        Bpf.put(
            listenerMap,
            XdpProgram.listenerKey(entry.getKey()),
            XdpProgram.listenerValue(entry.getValue()));
        listeners.put(entry.getKey(), entry.getValue());
      }
    }
  }

  /// Adds long prefixes first and removes them last, so that a concurrent lookup finds either the
  /// old or the new next hop.
  void setRoutes(Map<IpPrefix, ReturnRoutes.NextHop> wanted) throws IOException {
    var shortestFirst = Comparator.comparingInt(IpPrefix::bits);
    for (var prefix : wanted.keySet().stream().sorted(shortestFirst.reversed()).toList()) {
      var hop = Objects.requireNonNull(wanted.get(prefix));
      if (!hop.equals(routes.get(prefix))) {
        Bpf.put(routeMap, XdpProgram.routeKey(prefix), XdpProgram.routeValue(hop));
        routes.put(prefix, hop);
      }
    }
    for (var prefix : routes.keySet().stream().sorted(shortestFirst).toList()) {
      if (!wanted.containsKey(prefix)) {
        Bpf.remove(routeMap, XdpProgram.routeKey(prefix));
        routes.remove(prefix);
      }
    }
  }

  @Override
  public void close() {
    descriptors.reversed().forEach(fd -> LinuxSyscalls.attempt("close", fd));
    descriptors.clear();
  }
}
