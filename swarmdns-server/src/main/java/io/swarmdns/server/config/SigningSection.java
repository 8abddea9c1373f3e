package io.swarmdns.server.config;

import io.swarmdns.authority.dnssec.hsm.HsmOptions;
import java.nio.file.Path;
import java.util.Optional;

/// Keys of zones that are in a device.
///
/// @param hsm empty: the node has none
public record SigningSection(Optional<HsmOptions> hsm) {
  static final ConfigSection SECTION =
      new ConfigSection(
          "signing",
          "The device (HSM, by PKCS #11) that has keys of zones which the swarm signs. All primaries"
              + " share its keys.");

  private static final ConfigKey<Optional<Path>> LIBRARY =
      SECTION.key(
          "device-library",
          ValueTypes.optionalPath(),
          "",
          "The library that came with the device, such as /usr/lib/softhsm/libsofthsm2.so. Empty: no device.");
  private static final ConfigKey<String> TOKEN =
      SECTION.key(
          "device-token",
          ValueTypes.text(32),
          "",
          "The label of the token, which is the part of the device that has the keys.");
  private static final ConfigKey<Optional<Path>> PIN_FILE =
      SECTION.key(
          "device-pin-file",
          ValueTypes.optionalPath(),
          "",
          """
          File with the PIN of the token's user, to be read by nobody else. Read whenever the node logs
          in; a wrong one is tried once.\
          """);

  static SigningSection of(ConfigValues values) {
    return new SigningSection(
        values
            .optionalPath(LIBRARY)
            .map(library ->
                new HsmOptions(
                    library, values.get(TOKEN), values.optionalPath(PIN_FILE).orElseThrow())));
  }

  /// What is wrong with the keys together.
  static Optional<ConfigProblem> problem(ConfigValues values) {
    if (values.get(LIBRARY).isEmpty()) {
      return Optional.empty();
    }
    Optional<ConfigKey<?>> missing =
        values.get(TOKEN).isEmpty()
            ? Optional.of(TOKEN)
            : values.get(PIN_FILE).isEmpty() ? Optional.of(PIN_FILE) : Optional.empty();
    return missing.map(key ->
        new ConfigProblem(
            values.location(LIBRARY),
            "'" + LIBRARY.path() + "' is set without '" + key.path() + "'",
            "set all three, or none"));
  }
}
