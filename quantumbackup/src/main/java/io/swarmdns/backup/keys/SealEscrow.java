package io.swarmdns.backup.keys;

import io.swarmdns.proto.WrappedKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Wraps the secret that encrypts a cluster's private keys, so that backup recipients can recover
/// it.
public final class SealEscrow {
  private static final byte[] CONTEXT = "zone keys".getBytes(StandardCharsets.US_ASCII);

  private SealEscrow() {}

  public static List<WrappedKey> wrap(byte[] secret, List<Recipient> recipients) {
    return recipients.stream().map(recipient -> recipient.wrap(secret, CONTEXT)).toList();
  }

  /// Returns an empty result if the secret was wrapped only for other recipients.
  public static Optional<byte[]> unwrap(List<WrappedKey> wrapped, BackupIdentity identity) {
    return identity.unwrap(wrapped, CONTEXT);
  }
}
