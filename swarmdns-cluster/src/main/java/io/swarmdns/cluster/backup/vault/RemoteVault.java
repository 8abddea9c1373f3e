package io.swarmdns.cluster.backup.vault;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.ObjectNames;
import io.swarmdns.proto.ObjectPiece;
import io.swarmdns.proto.VaultGrpc;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A client for another node's [VaultService]. Objects that are read are verified against the hash
/// in their name. All methods block. Thread-safe.
public final class RemoteVault implements Vault {
  private static final long CALL_TIMEOUT_SECONDS = 20;

  /// The timeout for transferring one object: enough for 32 MiB at 1 MB/s, with a margin.
  private static final long OBJECT_SECONDS_MAX = 120;

  private final VaultGrpc.VaultBlockingV2Stub stub;

  public RemoteVault(Channel channel) {
    stub = VaultGrpc.newBlockingV2Stub(channel);
  }

  private VaultGrpc.VaultBlockingV2Stub stubWithDeadline() {
    return stub.withDeadlineAfter(CALL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public List<ObjectName> list(String start) throws IOException {
    var request = io.swarmdns.proto.ObjectName.newBuilder().setName(start).build();
    var names = new ArrayList<ObjectName>();
    try {
      var call = stubWithDeadline().list(request);
      for (var some = call.read(); some != null; some = call.read()) {
        some.getNamesList().stream()
            .flatMap(name -> ObjectName.parse(name).stream())
            .forEach(names::add);
      }
      return names;
    } catch (StatusException e) {
      throw failure(e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /// Returns whether the remote vault currently responds.
  boolean isReachable() {
    try {
      var _ = lacking(List.of(ObjectName.ofPoint(0, 1)));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static IOException failure(StatusException e) {
    return new IOException(e.getStatus().toString(), e);
  }

  @Override
  public boolean has(ObjectName name) throws IOException {
    return lacking(List.of(name)).isEmpty();
  }

  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    var request = io.swarmdns.proto.ObjectName.newBuilder().setName(name.text()).build();
    var bytes = new ByteArrayOutputStream();
    try {
      var call = stub.withDeadlineAfter(OBJECT_SECONDS_MAX, TimeUnit.SECONDS).give(request);
      for (var piece = call.read(); piece != null; piece = call.read()) {
        if (bytes.size() + piece.getBytes().size() > bytesMax) {
          call.cancel("the backup object is too large", null);
          throw new IOException(
              "backup object " + name + " exceeds the limit of " + bytesMax + " bytes");
        }
        piece.getBytes().writeTo(bytes);
      }
    } catch (StatusException e) {
      if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
        throw new NoSuchFileException(name.text());
      }
      throw failure(e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
    byte[] all = bytes.toByteArray();
    name.check(all);
    return all;
  }

  private static IOException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    var interrupted = new InterruptedIOException();
    interrupted.initCause(e);
    return interrupted;
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    try {
      return send(name, bytes);
    } catch (StatusException e) {
      throw failure(e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  @Override
  public List<ObjectName> lacking(Collection<ObjectName> objects) throws IOException {
    var left = List.copyOf(objects);
    var lacking = new ArrayList<ObjectName>();
    try {
      for (int from = 0; from < left.size(); from += VaultService.NAMES_MAX) {
        var some = left.subList(from, Math.min(left.size(), from + VaultService.NAMES_MAX));
        var names = some.stream().map(ObjectName::text).toList();
        var request = ObjectNames.newBuilder().addAllNames(names).build();
        var answer = new HashSet<>(stubWithDeadline().lack(request).getNamesList());
        some.stream().filter(name -> answer.contains(name.text())).forEach(lacking::add);
      }
      return lacking;
    } catch (StatusException e) {
      throw failure(e);
    }
  }

  /// @return whether the object was new to the remote vault
  private boolean send(ObjectName name, byte[] bytes) throws StatusException, InterruptedException {
    var call = stub.withDeadlineAfter(OBJECT_SECONDS_MAX, TimeUnit.SECONDS).keep();
    boolean open = true;
    for (int at = 0; open && at < bytes.length; at += VaultObjectSender.CHUNK_BYTES) {
      int length = Math.min(VaultObjectSender.CHUNK_BYTES, bytes.length - at);
      var piece = ObjectPiece.newBuilder();
      if (at == 0) {
        piece.setName(name.text());
      }
      open = call.write(piece.setBytes(UnsafeByteOperations.unsafeWrap(bytes, at, length)).build());
    }
    call.halfClose();
    var kept = call.read();
    if (kept == null) {
      throw new StatusException(
          Status.INTERNAL.withDescription(
              "the remote vault did not confirm that it stored " + name));
    }
    return kept.getFirst();
  }
}
