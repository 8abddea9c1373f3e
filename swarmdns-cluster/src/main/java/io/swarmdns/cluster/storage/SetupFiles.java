package io.swarmdns.cluster.storage;

import io.swarmdns.peer.enrolment.EnrolmentClient;
import io.swarmdns.peer.enrolment.JoinToken;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.FileTrees;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;

/// Records the progress of founding or joining a cluster, so that an interrupted attempt can be
/// repeated.
///
/// The directory is deleted before the node first runs as a member. As long as it exists, the files
/// that it lists therefore belong to a cluster that has never run.
public record SetupFiles(ClusterFiles files) {
  private static final HexFormat HEX = HexFormat.of();
  private static final int OUTPUT_BYTES_MAX = 64 << 10;

  public Path directory() {
    return files.dataDirectory().resolve("unfinished-setup");
  }

  public boolean exists() {
    return Files.exists(directory());
  }

  /// The marker of a data directory in which no node has run yet.
  public Path unusedMarker() {
    return directory().resolve("unused");
  }

  /// Creates a file for the operator, such as the root key, after recording its digest.
  public void writeOutput(Path file, String text) throws IOException {
    PrivateFiles.makeDirectory(directory());
    PrivateFiles.write(outputRecord(text.getBytes(StandardCharsets.US_ASCII)), "");
    PrivateFiles.create(file, text);
  }

  /// Returns whether the file has exactly the content that [#writeOutput] gave it.
  public boolean isOutput(Path file) throws IOException {
    if (!exists() || !Files.isRegularFile(file)) {
      return false;
    }
    try (var in = Files.newInputStream(file)) {
      return Files.exists(outputRecord(in.readNBytes(OUTPUT_BYTES_MAX)));
    }
  }

  /// Deletes the outputs of an interrupted attempt.
  ///
  /// @throws IOException if any other file has one of the names
  public void clearOutputs(Path... outputs) throws IOException {
    for (var file : outputs) {
      if (isOutput(file)) {
        DurableFiles.delete(file);
      } else if (Files.exists(file)) {
        throw new IOException(file + " already exists; move it away and try again");
      }
    }
  }

  private Path outputRecord(byte[] content) {
    return directory().resolve("output-" + HEX.formatHex(ClusterId.sha256(content)));
  }

  /// Returns the key pair with which to redeem a token. The pair is stored first, because the
  /// cluster accepts a redeemed token again only with the same key.
  public KeyPair joinKey(JoinToken token) throws IOException {
    var file = directory().resolve("key-" + HEX.formatHex(token.secretHash()));
    if (!Files.exists(file)) {
      var pair = Pkcs10Request.newKeys();
      PrivateFiles.write(
          file,
          HEX.formatHex(pair.getPublic().getEncoded())
              + " "
              + HEX.formatHex(pair.getPrivate().getEncoded()));
      return pair;
    }
    try {
      String[] keys = PrivateFiles.read(file).split(" ", -1);
      var factory = KeyFactory.getInstance("EC");
      return new KeyPair(
          factory.generatePublic(new X509EncodedKeySpec(HEX.parseHex(keys[0]))),
          factory.generatePrivate(new PKCS8EncodedKeySpec(HEX.parseHex(keys[keys.length - 1]))));
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      throw new IOException(file + " is damaged; delete it and try again");
    }
  }

  /// Makes the node a member. The identity is stored here before the files of a standalone node are
  /// touched, so that [#completeJoin] can continue from any later step.
  public void join(EnrolmentClient.Joined joined) throws IOException {
    FileTrees.delete(joinedIdentity().path());
    joined.write(joinedIdentity());
    completeJoin();
  }

  /// Returns whether [#join] has stored an identity that is not in use yet.
  public boolean isJoinPending() throws IOException {
    return joinedIdentity().exists() && !files.isMember();
  }

  /// Replaces the node's standalone files with the identity of a pending join, if any.
  public void completeJoin() throws IOException {
    if (isJoinPending()) {
      files.moveStandaloneFiles();
      DurableFiles.rename(joinedIdentity().path(), files.identity().path());
    }
  }

  private IdentityDirectory joinedIdentity() {
    return new IdentityDirectory(directory().resolve("identity"));
  }

  /// Deletes the records, once the node is a member.
  public void finish() throws IOException {
    FileTrees.delete(directory());
    DurableFiles.syncDirectory(files.dataDirectory());
  }
}
