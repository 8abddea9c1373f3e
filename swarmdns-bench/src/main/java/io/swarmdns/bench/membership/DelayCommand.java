package io.swarmdns.bench.membership;

import io.swarmdns.testkit.peer.DelayProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Forwards TCP connections with added latency until standard input is closed. The `partitions`
/// soak test runs this command inside a network namespace.
@Command(
    name = "delay",
    hidden = true,
    description = "Forwards TCP connections with added latency.")
public final class DelayCommand implements Callable<Integer> {
  @Parameters(paramLabel = "FROM-HOST,TO-HOST,PORT,MILLIS", arity = "1..*")
  List<String> routes = List.of();

  @Override
  public Integer call() throws IOException {
    for (String route : routes) {
      String[] parts = route.split(",", -1);
      int port = Integer.parseInt(parts[2]);
      // The proxy is never closed: it runs until the process exits.
      DelayProxy.start(
          new InetSocketAddress(parts[0], port),
          new InetSocketAddress(parts[1], port),
          Double.parseDouble(parts[3]));
    }
    System.out.println("ready");
    while (System.in.read() >= 0) {
      // Block until the parent process closes the pipe.
    }
    return 0;
  }
}
