package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.SignZoneRequest;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Finds the admin calls that name a zone in the service's descriptor, so that new calls are
/// covered too. Edits and imports name their zones in nested messages: see [PlacedZonesTest].
class ZoneRoutingTest {
  private static final Set<String> ZONE_FIELDS = Set.of("origin", "zone");

  @TempDir Path directory;

  @Test
  void everyZoneCallHasTheSameOutcomeAtANonHolder() throws Exception {
    try (var other = new TestNode(directory.resolve("n1"));
        var holder = new TestNode("n2", directory.resolve("n2"), other)) {
      holder.hold(2);
      var atHolder = new TreeMap<String, String>();
      var differences = new ArrayList<String>();
      int zones = 0;
      for (var method : AdminGrpc.getServiceDescriptor().getMethods()) {
        var empty = (Message) method.parseRequest(InputStream.nullInputStream());
        for (var field : empty.getDescriptorForType().getFields()) {
          if (ZONE_FIELDS.contains(field.getName())
              && field.getType() == FieldDescriptor.Type.STRING) {
            var expected = outcome(holder, method, field, signedZone(holder, ++zones));
            var actual = outcome(other, method, field, signedZone(holder, ++zones));
            atHolder.put(method.getFullMethodName(), expected);
            if (!expected.equals(actual)) {
              differences.add(method.getBareMethodName() + ": " + actual + ", not " + expected);
            }
          }
        }
      }
      assertEquals("", String.join("\n", differences));
      assertTrue(atHolder.size() >= 25, atHolder::toString);
      assertEquals("OK", atHolder.get(AdminGrpc.getRequestSignaturesMethod().getFullMethodName()));
    }
  }

  /// Creates a signed zone. Each call needs its own zone, because many calls change the zone.
  private static String signedZone(TestNode holder, int number) {
    var origin = "z" + number + ".example";
    assertCommitted(edit(holder, createZone(origin + ".", 2)));
    var _ = holder.admin().signZone(SignZoneRequest.newBuilder().setOrigin(origin).build());
    return origin;
  }

  /// Makes a call and returns its status, with placeholders for the names of the zone and the node.
  private static <Q, R> String outcome(
      TestNode node, MethodDescriptor<Q, R> method, FieldDescriptor field, String origin) {
    var empty = (Message) method.parseRequest(InputStream.nullInputStream());
    var bytes = empty.toBuilder().setField(field, origin).build().toByteString();
    var options = CallOptions.DEFAULT.withDeadlineAfter(TestNode.TIMEOUT_SECONDS, TimeUnit.SECONDS);
    try {
      ClientCalls.blockingServerStreamingCall(
              node.channel(), method, options, method.parseRequest(bytes.newInput()))
          .forEachRemaining(_ -> {});
      return "OK";
    } catch (StatusRuntimeException e) {
      return String.valueOf(e.getMessage()).replace(origin, "ZONE").replace(node.name, "NODE");
    }
  }
}
