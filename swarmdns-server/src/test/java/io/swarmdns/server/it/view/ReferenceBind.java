package io.swarmdns.server.it.view;

import io.swarmdns.server.it.TransportClients;
import io.swarmdns.server.it.view.RandomViewConfig.Probe;
import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.xbill.DNS.Type;

/// A BIND process with a [RandomViewConfig], from which the expected answers are derived.
final class ReferenceBind implements AutoCloseable {
  private final Process process;
  private final InetSocketAddress address;

  /// The answers that a node may give.
  ///
  /// @param kind how the answers were derived, for statistics
  record Expectation(String kind, List<ProbeAnswer> answers) {}

  ReferenceBind(Path configuration, int port) throws IOException {
    address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    var log = configuration.resolveSibling("named.log");
    process =
        new ProcessBuilder(Bind.PROGRAM.path(), "-g", "-n", "1", "-c", configuration.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    boolean isReady = false;
    try {
      Poll.until(
          "BIND has loaded its zones",
          () -> !process.isAlive() || Files.readString(log).contains("all zones loaded"));
      if (!process.isAlive() || Files.readString(log).contains("not loaded")) {
        throw new IOException("BIND rejects the configuration:\n" + Files.readString(log));
      }
      isReady = true;
    } finally {
      if (!isReady) {
        close();
      }
    }
  }

  Expectation expect(Probe probe) throws Exception {
    var direct = query(probe);
    var answer = withoutDeniedZones(probe, direct);
    var target = answer.unfollowedTarget().map(probe::withName);
    if (target.isPresent()) {
      return new Expectation("CNAME to another zone", continuations(answer, target.get()));
    }
    var kind =
        !answer.equals(direct) ? "from the parent" : answer.isRefused() ? "refused" : "equal";
    return new Expectation(kind, List.of(answer));
  }

  /// BIND stops at a CNAME record that leads to another zone. A node may follow that record, and
  /// continue with the answer that the same client gets for the target. If the target is in a child
  /// zone, a node may also continue with the records that the CNAME's own zone has for that name.
  private List<ProbeAnswer> continuations(ProbeAnswer cname, Probe target) throws Exception {
    var answers = new ArrayList<>(List.of(cname));
    var rest = withoutDeniedZones(target, query(target));
    if (!rest.isRefused()) {
      answers.add(cname.followedBy(rest));
    }
    for (var twin : twins(target)) {
      var ofParent = query(twin);
      if (ofParent.hasSameZone(cname)) {
        answers.add(cname.followedBy(ofParent));
      }
    }
    return answers;
  }

  /// Returns the queries that avoid one more child zone each.
  private static List<Probe> twins(Probe probe) {
    var twins = new ArrayList<Probe>();
    var name = probe.name();
    for (var label : RandomViewConfig.CHILD_LABELS) {
      if (name.contains(label + ".")) {
        name = name.replace(label + ".", label + RandomViewConfig.TWIN + ".");
        twins.add(probe.withName(name));
      }
    }
    return twins;
  }

  /// Returns the answer of the closest zone that the client may query.
  private ProbeAnswer withoutDeniedZones(Probe probe, ProbeAnswer direct) throws Exception {
    // If the parent zone denies a DS query, BIND answers from the child zone instead of refusing.
    boolean isForParent =
        probe.type() == Type.DS
            && RandomViewConfig.CHILD_LABELS.contains(probe.name().split("\\.", 2)[0]);
    var twins = twins(probe);
    if (!(isForParent ? query(twins.getFirst()) : direct).isRefused()) {
      return direct;
    }
    for (var twin : twins) {
      var answer = query(twin);
      if (!answer.isRefused()) {
        return answer;
      }
    }
    return direct;
  }

  private ProbeAnswer query(Probe probe) throws Exception {
    var answer =
        ProbeAnswer.of(probe, query -> TransportClients.udp(probe.source(), address, query));
    // BIND's keys belong to its views, so BIND cannot sign the response if no view matches.
    return answer.rcode().equals("REFUSED" + ProbeAnswer.UNSIGNED)
        ? ProbeAnswer.empty("REFUSED")
        : answer;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
