package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.notify.SecondaryState.Contact;
import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The log says once who stays behind, and once that it is back.
class BehindWatchTest {
  private final BehindWatch watch = new BehindWatch();

  private List<String> look(int behind, Duration since) {
    var server =
        new SecondaryServer(
            ServerAddress.parse("2001:db8:0::53"), new Terms(Optional.empty(), List.of()));
    var examples = behind == 0 ? List.<DomainName>of() : List.of(DomainName.parse("example.org"));
    return watch.look(
        List.of(
            new SecondaryState(
                server, Contact.SILENT, behind, since.toMillis(), examples, "does not answer")));
  }

  @Test
  void whoStaysBehindIsNamedOnceAndWhenItIsBack() {
    assertEquals(List.of(), look(2, Duration.ofMinutes(9)));
    assertEquals(
        List.of(
            "secondary [2001:db8::53]:53 does not answer: for 11 min it has lacked changes of 2"
                + " zones, such as example.org."),
        look(2, Duration.ofMinutes(11)));
    assertEquals(List.of(), look(3, Duration.ofMinutes(12)));
    assertEquals(
        List.of("secondary [2001:db8::53]:53 has all zones again"), look(0, Duration.ZERO));
    assertEquals(List.of(), look(0, Duration.ZERO));
    assertEquals(1, look(1, Duration.ofMinutes(10)).size(), "another time");
  }
}
