package io.swarmdns.ctl.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ForeignKeysChange;
import io.swarmdns.proto.ZoneRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl dnssec foreign remove`.
@Command(
    name = "remove",
    description = "Shows keys of others no more, at once.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "First, resolvers must have forgotten what these keys signed: the others answer for the zone",
      "no more, or sign with other keys, for as long as the longest TTL in the zone and that of its",
      "NS records at the parent. Nobody waits for that here.",
      "",
      "Examples:",
      "  swarmctl dnssec foreign remove example.org 12345",
      "  swarmctl dnssec foreign remove example.org Kexample.org.+013+12345.key"
    })
final class ForeignRemoveCommand extends SwarmCommand {
  @Mixin private ForeignKeyArguments keys = new ForeignKeyArguments();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    boolean areTags = keys.words().stream().allMatch(word -> word.matches("\\d{1,5}"));
    var change =
        ForeignKeysChange.newBuilder()
            .setOrigin(keys.origin())
            .addAllRemove(areTags ? keysByTag(session) : keys.data())
            .build();
    DnssecStatusView.show(
        session, session.cluster().call(admin -> admin.changeForeignKeys(change)));
    session.warn(
        "resolvers refuse what they still have of these keys' signatures: put the keys back if others"
            + " have answered with them within the zone's longest TTL");
    return ExitCode.DONE;
  }

  private List<ByteString> keysByTag(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(keys.origin()).build();
    var shown = session.cluster().call(admin -> admin.getSigning(request)).getForeignKeysList();
    var found = new ArrayList<ByteString>();
    for (var tag : keys.words()) {
      var key =
          shown.stream()
              .filter(each -> each.getTag() == Integer.parseInt(tag))
              .findFirst()
              .orElseThrow(
                  () -> CommandFailure.refused("the zone shows no key " + tag + " of others"));
      found.addAll(DnskeyParser.read(keys.origin(), key.getDnskey()));
    }
    return found;
  }
}
