package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.ListTimedChangesRequest;
import io.swarmdns.proto.TimedChangeInfo;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A zone and a movable clock, for the tests of single rules of timed changes.
abstract class TimedChangesFixture extends SettingsFilesFixture {
  static final String RECORDS = "www 3600 A 192.0.2.1\n@ 3600 TXT spf\n";

  @BeforeEach
  void createZone() throws Exception {
    zone("a.test", RECORDS);
    settings("");
    apply(0);
  }

  Instant now() {
    return cluster.holder().node.context.clock().instant();
  }

  String in(int minutes) {
    return now().plus(Duration.ofMinutes(minutes)).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  void pass(int minutes) throws InterruptedException {
    cluster.advanceTo(now().plus(Duration.ofMinutes(minutes)).toEpochMilli());
    cluster.settle("");
  }

  /// Creates a timed change, and returns its ID.
  String timed(String line) throws Exception {
    return ctl(0, line)
        .replaceFirst("(?s).*to cancel it: swarmctl change cancel \\S+ (\\w+).*", "$1");
  }

  String answer(String name, int type) throws Exception {
    return answer(name, type, Model.Client.OUTSIDE);
  }

  String answer(String name, int type, Model.Client client) throws Exception {
    return cluster.holder().query(name, type, client).getSection(Section.ANSWER).stream()
        .map(record -> record.getTTL() + " " + record.rdataToString().replace("\"", ""))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  String www() throws Exception {
    return answer("www.a.test.", Type.A);
  }

  List<TimedChangeInfo> changes() {
    var all = new ArrayList<TimedChangeInfo>();
    cluster
        .holder()
        .node
        .admin()
        .listTimedChanges(ListTimedChangesRequest.getDefaultInstance())
        .forEachRemaining(list -> all.addAll(list.getChangesList()));
    return all;
  }

  void assertStopped(String reason) {
    var change = changes().getFirst();
    assertEquals(TimedChangeInfo.State.STOPPED, change.getState());
    assertMentions(change.getProblem(), reason);
  }
}
