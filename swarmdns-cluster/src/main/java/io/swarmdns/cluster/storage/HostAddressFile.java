package io.swarmdns.cluster.storage;

import io.swarmdns.peer.channel.HostResolver;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the last resolved addresses of the nodes' host names. See docs/formats/host-addresses.md.
public record HostAddressFile(Path path) {
  private static final Logger LOG = LoggerFactory.getLogger(HostAddressFile.class);

  /// Returns the addresses by host name. A missing or damaged file must not prevent a start.
  public Map<String, List<InetAddress>> read() {
    var hosts = new TreeMap<String, List<InetAddress>>();
    try {
      for (var line : Files.readAllLines(path, StandardCharsets.ISO_8859_1)) {
        var fields = List.of(line.split(" ", -1));
        var addresses = addresses(fields.getFirst(), fields.subList(1, fields.size()));
        if (!addresses.isEmpty()) {
          hosts.put(fields.getFirst(), addresses);
        }
      }
    } catch (NoSuchFileException _) {
      // No name has been resolved yet.
    } catch (IOException e) {
      LOG.warn("cannot read {}; starting anyway: {}", path, ExceptionText.of(e));
    }
    return hosts;
  }

  private static List<InetAddress> addresses(String host, List<String> fields)
      throws UnknownHostException {
    var addresses = new ArrayList<InetAddress>();
    for (var field : fields) {
      var literal = HostResolver.literal(field);
      if (literal.isPresent()) {
        // Without a name, a library that prints the address would start a reverse lookup.
        addresses.add(InetAddress.getByAddress(host, literal.get().getAddress()));
      }
    }
    return addresses;
  }

  public void write(Map<String, List<InetAddress>> hosts) throws IOException {
    var text = new StringBuilder();
    hosts.forEach((host, addresses) -> {
      text.append(host);
      addresses.forEach(address -> text.append(' ').append(address.getHostAddress()));
      text.append('\n');
    });
    PrivateFiles.write(path, text.toString());
  }
}
