package io.swarmdns.cluster.node;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.recovery.ClusterRecovery;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.cluster.storage.IncarnationFile;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.SetupFiles;
import io.swarmdns.peer.identity.AdminIdentityPem;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.ratis.LogSeeder;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.pki.Pkcs10Request;
import io.swarmdns.zone.name.NameHash;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Founds a cluster by creating its CA and the identities of its first node and first
/// administrator. Each method can be repeated after an interruption ([SetupFiles]).
public final class ClusterFounder {
  private static final String ADMIN = "admin";

  private ClusterFounder() {}

  /// Founds a cluster without any initial zones or settings. See the other [#found] method for the
  /// parameters.
  public static String found(ClusterFiles files, String node, Path rootKey, Path adminIdentity)
      throws IOException, GeneralSecurityException {
    return found(files, node, rootKey, adminIdentity, Optional.empty());
  }

  /// @param files the files of the first node
  /// @param node the name of the first node
  /// @param rootKey the file to which the root key is written; the operator should store this key
  ///   offline
  /// @param adminIdentity the file to which the administrator's identity is written
  /// @param state the initial zones and settings, which must not list any nodes; empty to start
  ///   without any
  /// @return the cluster's ID
  /// @throws IOException if one of the files already exists or cannot be written
  public static String found(
      ClusterFiles files,
      String node,
      Path rootKey,
      Path adminIdentity,
      Optional<InitialState> state)
      throws IOException, GeneralSecurityException {
    files.requireNotMember();
    files.setup().clearOutputs(rootKey, adminIdentity);
    var founding = ClusterCa.found(InstantSource.system());
    var authority = founding.authority();
    // The identity comes last, because it makes the node a member.
    if (state.isPresent()) {
      createInitialLog(files, authority, node, state.get());
    }
    files.setup().writeOutput(rootKey, IdentityDirectory.encodeRootKey(founding.rootKey()));
    var admin = writeAdministrator(files.setup(), adminIdentity, authority);
    PrivateFiles.makeDirectory(files.identity().path());
    DurableFiles.delete(files.rootKey()); // left by an interrupted foundStandalone
    PrivateFiles.write(
        files.firstAdmin(),
        admin.subject().name()
            + " "
            + admin.subject().enrolment()
            + " "
            + HexFormat.of().formatHex(admin.key().toByteArray())
            + "\n");
    writeNode(files, authority, node);
    return authority.cluster();
  }

  /// Makes a node a standalone node, which is a cluster of one. Other nodes can only join after
  /// [#convertStandalone].
  ///
  /// @param files the files of the node, which must not have an identity yet
  public static void foundStandalone(ClusterFiles files, String node)
      throws IOException, GeneralSecurityException {
    var founding = ClusterCa.found(InstantSource.system());
    PrivateFiles.makeDirectory(files.identity().path());
    DurableFiles.delete(files.firstAdmin()); // left by an interrupted call of found
    PrivateFiles.write(files.rootKey(), IdentityDirectory.encodeRootKey(founding.rootKey()));
    writeNode(files, founding.authority(), node);
  }

  /// Converts a standalone node into a cluster that other nodes can join. Works like [#found], but
  /// keeps the node's zones and settings.
  ///
  /// @param options the address and ports on which the node will listen
  public static String convertStandalone(
      ClusterFiles files, ClusterOptions options, Path rootKey, Path adminIdentity)
      throws IOException, GeneralSecurityException {
    return convertStandalone(files, options, rootKey, adminIdentity, 0);
  }

  /// Founds a cluster that accepts no change until the other founders have joined. The node starts
  /// as a standalone node, so that this condition is in its log before any port is open.
  ///
  /// @param awaitedFounders see [Settings#awaitedFounders]
  /// @return the cluster's ID
  public static String bootstrap(
      ClusterFiles files,
      ClusterOptions options,
      String node,
      Path rootKey,
      Path adminIdentity,
      int awaitedFounders)
      throws IOException, GeneralSecurityException {
    if (!files.hasIdentity()) {
      foundStandalone(files, node);
    }
    return convertStandalone(files, options, rootKey, adminIdentity, awaitedFounders);
  }

  private static String convertStandalone(
      ClusterFiles files,
      ClusterOptions options,
      Path rootKey,
      Path adminIdentity,
      int awaitedFounders)
      throws IOException, GeneralSecurityException {
    files.setup().clearOutputs(rootKey, adminIdentity);
    // A standalone node renews no certificates, however long it runs.
    var identity =
        files
            .identity()
            .renewIssuer(
                IdentityDirectory.readRootKey(files.rootKey()),
                ClusterCa.ISSUER_VALIDITY,
                InstantSource.system());
    var authority = identity.authority(InstantSource.system()).orElseThrow();
    var admin = writeAdministrator(files.setup(), adminIdentity, authority);
    try (var log = new StandaloneLog(files, options, NameHash.random())) {
      log.writeSetting(
          "swarmdnsd init",
          SettingsReconciler.owner(admin.subject(), admin.key(), InstantSource.system().millis()));
      if (awaitedFounders > 0) {
        log.writeSetting("bootstrap", awaitedFoundersSetting(log.settings(), awaitedFounders));
      }
    }
    ClusterRecovery.updateAddress(files, options);
    files.setup().writeOutput(rootKey, PrivateFiles.read(files.rootKey()));
    DurableFiles.delete(files.rootKey());
    return authority.cluster();
  }

  private static Setting awaitedFoundersSetting(Settings settings, int founders) {
    var policy =
        settings
            .get(Kind.SWARM, Settings.SINGLETON)
            .map(setting -> setting.getSwarm().toBuilder())
            .orElseGet(() -> SwarmPolicy.newBuilder().setGuarded(true));
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
        .setSwarm(policy.setAwaitedFounders(Math.min(founders, settings.wantedVoters())))
        .build();
  }

  private static CertifiedKey writeAdministrator(SetupFiles setup, Path file, ClusterCa authority)
      throws IOException, GeneralSecurityException {
    var key = Pkcs10Request.newKeys();
    var chain =
        authority.certify(
            subject(authority, CertifiedSubject.Kind.ADMIN, ADMIN), Pkcs10Request.of(key));
    setup.writeOutput(file, AdminIdentityPem.encode(key.getPrivate(), chain));
    return CertifiedKey.of(chain.getFirst());
  }

  private static void writeNode(ClusterFiles files, ClusterCa authority, String node)
      throws IOException, GeneralSecurityException {
    new Admission(Role.PRIMARY, List.of(), 0).write(files.identity().path());
    var key = Pkcs10Request.newKeys();
    var chain =
        authority.certify(
            subject(authority, CertifiedSubject.Kind.NODE, node), Pkcs10Request.of(key));
    files.identity().write(new Identity(key.getPrivate(), chain, Optional.of(authority.issuing())));
  }

  /// The initial state of a new cluster.
  ///
  /// @param options the options of the founding node
  public record InitialState(ClusterOptions options, SnapshotSource state) {}

  /// Supplies the initial zones and settings of a new cluster.
  @FunctionalInterface
  public interface SnapshotSource {
    LogSnapshot of(ClusterCa cluster) throws IOException;
  }

  private static void createInitialLog(
      ClusterFiles files, ClusterCa authority, String node, InitialState initialState)
      throws IOException {
    var options = initialState.options();
    var group = LogLocation.id(authority.cluster(), 0, 0);
    int incarnation = new IncarnationFile(files.incarnation(), files.log(), group).next(0);
    var self =
        new LogMember(
            PeerIds.of(node, incarnation), options.host(), options.logPort(0), Vote.VOTER);
    LogSeeder.seed(files.log(), group, self, initialState.state().of(authority));
  }

  private static CertifiedSubject subject(
      ClusterCa authority, CertifiedSubject.Kind kind, String name) {
    return new CertifiedSubject(authority.cluster(), kind, name, ClusterCa.newEnrolment());
  }
}
