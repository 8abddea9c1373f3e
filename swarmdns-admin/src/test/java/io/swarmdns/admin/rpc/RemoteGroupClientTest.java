package io.swarmdns.admin.rpc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.testkit.time.Poll;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoteGroupClientTest {
  private static boolean isCutOff(Channel... holders) {
    return new RemoteGroupClient(_ -> List.of(holders), _ -> List.of(), () -> Settings.EMPTY)
        .isCutOffFrom(1);
  }

  @Test
  void aNodeIsCutOffOnlyIfItsConnectionsToAllHoldersFail() throws Exception {
    var name = InProcessServerBuilder.generateName();
    var server = InProcessServerBuilder.forName(name).build().start();
    var working = InProcessChannelBuilder.forName(name).build();
    var broken = InProcessChannelBuilder.forName(InProcessServerBuilder.generateName()).build();
    try {
      assertFalse(isCutOff(broken), "no connection has been attempted");
      Poll.until(() -> working.getState(true) == ConnectivityState.READY);
      Poll.until(() -> broken.getState(true) == ConnectivityState.TRANSIENT_FAILURE);
      assertTrue(isCutOff(broken));
      assertFalse(isCutOff(broken, working));
    } finally {
      working.shutdownNow();
      broken.shutdownNow();
      server.shutdownNow();
    }
  }
}
