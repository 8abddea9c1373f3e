package io.swarmdns.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.DoctorRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Passes the commands of the status and of the doctor through a real shell.
class RemedyCommandsTest {
  private static final String NAME = "it's \"a\" $b *;c";
  private static final String ZONE = ZoneId.parse("it's\\032\\\"a\\\"\\$b*\\;c.test.").toString();

  @TempDir private Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(Files.createDirectory(directory.resolve(NAME)));
    node.enrol("n2", Role.PRIMARY, true);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }

  private Stream<String> warnings() {
    return node.admin().getStatus(StatusRequest.getDefaultInstance()).getWarningsList().stream();
  }

  private Stream<String> doctorsCommands() {
    return node.admin().doctor(DoctorRequest.getDefaultInstance()).getChecksList().stream()
        .flatMap(check -> check.getFindingsList().stream())
        .map(finding -> finding.getCommand());
  }

  /// Finds the text that ends with a command, and returns the command's arguments as `sh` reads
  /// them.
  private List<String> arguments(String command, Stream<String> texts) throws IOException {
    var text = texts.filter(each -> each.contains(command)).findFirst().orElseThrow();
    var script = "printf '%s\\0'" + text.substring(text.indexOf(command) + command.length());
    var shell =
        new ProcessBuilder("sh", "-c", script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    return List.of(new String(shell.getInputStream().readAllBytes(), UTF_8).split("\0"));
  }

  @Test
  void aCatalogIsOneWord() throws Exception {
    var catalog = setting(Kind.CATALOG_STANDING, ZONE);
    catalog.getCatalogStandingBuilder().setRemovalsWaiting(5);
    node.set(catalog.build());
    assertEquals(List.of(ZONE), arguments("swarmctl catalog confirm", warnings()));
  }

  @Test
  void anAdministratorIsOneWord() throws Exception {
    var administrator = setting(Kind.ADMIN, NAME);
    administrator.getAdminBuilder().setCreatedMillis(1);
    node.set(administrator.build());
    assertEquals(List.of(NAME), arguments("swarmctl admin revoke", warnings()));
  }

  @Test
  void aPoolAndItsZoneInAViewAreOneWordEach() throws Exception {
    var zone = ZONE + ".lab";
    var drain = TargetDrain.newBuilder().setPool(NAME).setZone(zone).build();
    node.set(Setting.newBuilder().setKey(DrainSettings.key(drain)).setTargetDrain(drain).build());
    assertEquals(List.of(NAME, "--zone", zone), arguments("swarmctl pool undrain", warnings()));
  }

  @Test
  void thePathOfTheRootKeyIsOneWord() throws Exception {
    var key = Files.createFile(directory.resolve(NAME).resolve("swarm-root.key"));
    assertEquals(
        List.of(key.toString(), "/media/stick/swarm-root-n1.key"),
        arguments("mv -i", doctorsCommands()));
  }
}
