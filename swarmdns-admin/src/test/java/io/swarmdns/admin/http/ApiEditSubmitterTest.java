package io.swarmdns.admin.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.authority.live.ResponseBudget;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class ApiEditSubmitterTest {
  private final List<EditRequest> received = new CopyOnWriteArrayList<>();

  /// Submits a change to an admin service that ends the call with the given status.
  @SuppressWarnings(
      "NullAway") // A change with a request ID needs neither the exchange nor the cluster.
  private void commit(Duration budget, Status status) throws IOException {
    var service =
        new AdminGrpc.AdminImplBase() {
          @Override
          public void edit(EditRequest request, StreamObserver<EditProgress> responses) {
            received.add(request);
            if (status.isOk()) {
              responses.onCompleted();
            } else {
              responses.onError(status.asException());
            }
          }
        };
    try (var admin = new AdminChannel(service, Runnable::run)) {
      var server = new ApiCall.Server(null, admin, new Semaphore(0), null);
      var key = ApiKey.newBuilder().setName("test").build();
      var route = Route.of("POST changesets", Route.RequiredScope.ALL, "", _ -> {});
      new ApiCall(null, route, key, server, ResponseBudget.remaining(budget))
          .edits()
          .commit(Changeset.newBuilder().setRequestId(ByteString.copyFrom(new byte[16])));
    }
  }

  @Test
  void aChangeCarriesTheRestOfItsBudget() throws IOException {
    commit(Duration.ofMinutes(10), Status.OK);
    var request = received.getFirst();
    assertTrue(request.getWaitIsBudget());
    assertTrue(
        request.getWaitMillis() > 300_000 && request.getWaitMillis() <= 600_000, request::toString);
  }

  /// The value 0 would select the default of ten seconds.
  @Test
  void aSpentBudgetRequestsTheMinimumWait() throws IOException {
    commit(Duration.ofSeconds(-5), Status.OK);
    assertEquals(
        ResponseBudget.remaining(Duration.ZERO).finalWaitMillis(),
        received.getFirst().getWaitMillis());
  }

  @Test
  void aSilentHolderLeavesTheOutcomeUnknown() {
    var failure =
        assertThrows(ApiException.class, () -> commit(Duration.ZERO, Status.DEADLINE_EXCEEDED));
    assertEquals(504, failure.status());
  }
}
