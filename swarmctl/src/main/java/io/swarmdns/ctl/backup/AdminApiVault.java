package io.swarmdns.ctl.backup;

import io.swarmdns.backup.archive.Heirs;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.ctl.connect.ClusterClient;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.SignerKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A read-only [Vault] that fetches the cluster's backup objects through the admin service. The
/// objects arrive encrypted and are decrypted locally.
record AdminApiVault(ClusterClient cluster) implements Vault {
  /// Reads the recipient's key file and returns a backup identity that trusts the signing key of
  /// the running cluster. The key file may have been created for an earlier cluster, if the running
  /// cluster was restored from that cluster's backups.
  BackupIdentity identity(BackupKeyOption key, ProcessContext context) throws IOException {
    return trusting(key.read(context));
  }

  BackupIdentity trusting(BackupIdentity identity) throws IOException {
    var running = signer(cluster);
    // A node without the issuing key does not know the signer before the first backup.
    return running.isEmpty() ? identity : Heirs.trusting(running.get().getSwarm(), this, identity);
  }

  /// Returns the running cluster's backup signer. A key file does not trust it on this word alone.
  static Optional<SignerKeys> signer(ClusterClient cluster) throws IOException {
    try {
      var reply = cluster.call(admin -> admin.getBackups(BackupsRequest.getDefaultInstance()));
      return reply.hasSigner() ? Optional.of(reply.getSigner()) : Optional.empty();
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  @Override
  public List<ObjectName> list(String start) throws IOException {
    var names = new ArrayList<ObjectName>();
    try (var some = cluster.stream(admin -> admin.listObjects(message(start)))) {
      for (var next = some.next(); next != null; next = some.next()) {
        next.getNamesList().stream()
            .flatMap(name -> ObjectName.parse(name).stream())
            .forEach(names::add);
      }
      return names;
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private static io.swarmdns.proto.ObjectName message(String name) {
    return io.swarmdns.proto.ObjectName.newBuilder().setName(name).build();
  }

  private static IOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException();
  }

  @Override
  public boolean has(ObjectName name) throws IOException {
    return list(name.text()).contains(name);
  }

  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var pieces = cluster.stream(admin -> admin.getObject(message(name.text())))) {
      for (var piece = pieces.next(); piece != null; piece = pieces.next()) {
        if (bytes.size() + piece.getBytes().size() > bytesMax) {
          throw new IOException(
              "backup object " + name + " is larger than the limit of " + bytesMax + " bytes");
        }
        piece.getBytes().writeTo(bytes);
      }
      return bytes.toByteArray();
    } catch (InterruptedException e) {
      throw interrupted();
    } catch (CommandFailure e) {
      throw new IOException(name + ": " + e.getMessage(), e);
    }
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    throw new IOException("swarmctl cannot write backup objects; only nodes create backups");
  }
}
