package io.swarmdns.cluster.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.zone.answer.Batch.Transport;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpdateRequestIdTest {
  private static final byte[] ADD = {1};
  private static final byte[] DELETE = {2};
  private static final ClientAddress UDP =
      new ClientAddress(Transport.UDP, 0, 1, 4000, "", 0, 0, Optional.empty());

  private Optional<HistoryRecord> lastChange = Optional.empty();

  private ByteString id(ClientMessage message) {
    return UpdateRequestId.of(message, () -> lastChange, () -> {});
  }

  private ByteString apply(ClientMessage message) {
    var id = id(message);
    assertEquals(EditRequest.REQUEST_ID_BYTES, id.size());
    lastChange = Optional.of(HistoryRecord.newBuilder().setRequestId(id).build());
    return id;
  }

  @Test
  void aUdpRetransmissionOfTheLastChangeKeepsItsId() {
    var first = apply(new ClientMessage(ADD, UDP));
    assertEquals(first, id(new ClientMessage(ADD, UDP)));

    apply(new ClientMessage(DELETE, UDP));
    var second = apply(new ClientMessage(ADD, UDP));
    assertNotEquals(first, second);
    assertEquals(second, id(new ClientMessage(ADD, UDP)));
  }

  @Test
  void anotherAddressPortOrTransportIsANewRequest() {
    var tcp = new ClientAddress(Transport.TCP, 0, 1, 4000, "", 0, 0, Optional.empty());
    var first = apply(new ClientMessage(ADD, UDP));
    assertNotEquals(
        first,
        id(
            new ClientMessage(
                ADD, new ClientAddress(Transport.UDP, 0, 2, 4000, "", 0, 0, Optional.empty()))));
    assertNotEquals(
        first,
        id(
            new ClientMessage(
                ADD, new ClientAddress(Transport.UDP, 0, 1, 4001, "", 0, 0, Optional.empty()))));

    var overTcp = apply(new ClientMessage(ADD, tcp));
    assertNotEquals(first, overTcp);
    assertNotEquals(overTcp, id(new ClientMessage(ADD, tcp)));
    assertNotEquals(overTcp, id(new ClientMessage(ADD, UDP)));
  }

  @Test
  void aRetryBetweenNodesKeepsItsIdAfterOtherChanges() {
    var message = new ClientMessage(ADD, UDP);
    var first = apply(message);
    apply(new ClientMessage(DELETE, UDP));
    assertEquals(first, id(message));
  }

  @Test
  void aNodeThatLagsCatchesUpBeforeItRepeatsAResult() {
    var first = apply(new ClientMessage(ADD, UDP));
    Runnable catchUp = () -> apply(new ClientMessage(DELETE, UDP));
    assertNotEquals(
        first, UpdateRequestId.of(new ClientMessage(ADD, UDP), () -> lastChange, catchUp));
  }
}
