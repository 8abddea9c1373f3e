package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.Revocation;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.stream.Collectors;

/// Keys of zones that somebody may have from the disk of a primary that was removed: until they are
/// replaced, or somebody says that they may stay.
record ExposedKeys(Settings cluster) {
  /// What people should know of a zone, as sentences.
  List<String> warnings(DomainName zone, SignedZone setting) {
    return cluster.all(Kind.REVOCATION).stream()
        .map(Setting::getRevocation)
        .filter(removed -> removed.getHadZoneKeys())
        .filter(removed -> removed.getRevokedMillis() > setting.getKeptMillis())
        .map(removed -> warning(zone, removed, tagsBefore(setting, removed)))
        .filter(text -> !text.isEmpty())
        .toList();
  }

  private static String tagsBefore(SignedZone setting, Revocation removed) {
    return setting.getKeysList().stream()
        .filter(key -> !key.getSealed().isEmpty())
        .filter(key -> key.getCreatedMillis() <= removed.getRevokedMillis())
        .map(key -> String.valueOf(ZoneKeys.tag(key)))
        .collect(Collectors.joining(", "));
  }

  private static String warning(DomainName zone, Revocation removed, String tags) {
    return tags.isEmpty()
        ? ""
        : "the removed node "
            + removed.getSubject()
            + " had the private keys "
            + tags
            + ": replace them with swarmctl dnssec roll "
            + zone
            + ", or say with --keep that nobody else can have them";
  }
}
