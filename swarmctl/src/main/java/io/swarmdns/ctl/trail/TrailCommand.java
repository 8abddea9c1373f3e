package io.swarmdns.ctl.trail;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.proto.StatusRequest;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl trail`: shows where a node relays the queries that it cannot answer itself.
@Command(
    name = "trail",
    description =
        "Shows query routing: where a node relays the queries that it cannot answer itself.",
    footer = {"", "Example:", "  swarmctl -s ns1.example.org:7530 trail show"})
public final class TrailCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(method("show"));
  }

  @Command(
      name = "show",
      description = {
        "Shows the expected delay and the pheromone weight (trail) of each peer of a node.",
        "If a node cannot answer a query, it relays the query to a peer that holds"
            + " the zone, and prefers peers with a higher weight, which means a"
            + " shorter expected delay. Each response updates the weight."
            + " swarmctl watch shows the weights as they change."
      },
      footer = {
        "",
        "DELAY MS is the expected delay of the next relayed query. NETWORK MS is the round-trip"
            + " time in the network, and SERVICE MS is the peer's processing time per query."
            + " QUEUE is the estimated number of queries that wait at the peer, and IN FLIGHT is"
            + " the number of relayed queries without a response yet.",
        "",
        "Example:",
        "  swarmctl -s ns1.example.org:7530 trail show"
      })
  void show() throws InterruptedException {
    var request = StatusRequest.getDefaultInstance();
    var status = session.cluster().call(admin -> admin.getStatus(request));
    session.print("relay routes from " + status.getAskedNode());
    session.list(
        PheromoneTable.COLUMNS, "trails", "there are no other nodes", PheromoneTable.rows(status));
  }
}
