package io.swarmdns.peer.enrolment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.proto.RecoveryStanding;
import io.swarmdns.proto.StandingReply;
import io.swarmdns.proto.StandingRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Tests the authentication of queries for a cluster's recoveries.
class StandingSignatureTest {
  private final TestCluster cluster = new TestCluster();

  private static StandingRequest request(Identity caller) {
    return StandingRequest.newBuilder()
        .setEnrolment(ByteString.fromHex(caller.subject().enrolment()))
        .setRecovery("")
        .build();
  }

  private Status.Code query(StandingRequest request) {
    var result = new CompletableFuture<Status.Code>();
    var service =
        new EnrolmentService(
            cluster.authority().root(),
            Optional::empty,
            (_, _, _) -> new EnrolmentHandler.Deferred("unused"),
            _ -> true,
            _ -> RecoveryStanding.getDefaultInstance(),
            System::nanoTime);
    service.standing(
        request,
        new StreamObserver<>() {
          @Override
          public void onNext(StandingReply reply) {
            assertEquals(request.hasRecovery(), reply.hasRecovery());
            assertTrue(reply.getRevoked());
          }

          @Override
          public void onError(Throwable failure) {
            result.complete(Status.fromThrowable(failure).getCode());
          }

          @Override
          public void onCompleted() {
            result.complete(Status.Code.OK);
          }
        });
    return result.join();
  }

  @Test
  void onlyNodesOfTheClusterCanQueryItsRecoveries() throws Exception {
    var node = cluster.node("n1");
    var stranger = new TestCluster().node("n1");
    var signed = StandingSignature.sign(request(node), node);
    assertEquals(Status.Code.OK, query(signed));
    for (var invalid :
        List.of(
            request(node),
            signed.toBuilder().setAddress("192.0.2.1:1").build(),
            signed.toBuilder().setCertificateChain(0, ByteString.EMPTY).build(),
            StandingSignature.sign(request(node), cluster.node("n2")),
            StandingSignature.sign(request(stranger), stranger))) {
      assertEquals(Status.Code.PERMISSION_DENIED, query(invalid));
    }
  }

  @Test
  void anEarlierReleaseLearnsOfItsRemovalWithoutASignature() {
    assertEquals(
        Status.Code.OK, query(request(cluster.node("n1")).toBuilder().clearRecovery().build()));
  }
}
