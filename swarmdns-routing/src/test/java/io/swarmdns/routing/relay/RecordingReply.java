package io.swarmdns.routing.relay;

import io.swarmdns.proto.RateAccount;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Records the outcomes that are reported for one query.
final class RecordingReply implements RelayReply {
  private final List<String> all = new CopyOnWriteArrayList<>();

  @Override
  public void answered(byte[] message, RateAccount account) {
    all.add("answered");
  }

  @Override
  public void unanswered() {
    all.add("unanswered");
  }

  @Override
  public void failed() {
    all.add("failed");
  }

  @Override
  public void shed() {
    all.add("shed");
  }

  List<String> all() {
    return List.copyOf(all);
  }
}
