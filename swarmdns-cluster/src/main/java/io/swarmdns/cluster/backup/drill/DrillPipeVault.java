package io.swarmdns.cluster.backup.drill;

import com.google.protobuf.UnsafeByteOperations;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.DrillReply;
import io.swarmdns.proto.DrillStep;
import io.swarmdns.system.ExceptionText;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;

/// Gives a drill process read access to the vaults of the node that started the process. The
/// process sends requests on its standard output and receives replies on its standard input.
/// Thread-safe.
public record DrillPipeVault(InputStream in, OutputStream out) implements Vault {

  private synchronized DrillReply call(DrillStep.Builder request) throws IOException {
    request.build().writeDelimitedTo(out);
    out.flush();
    var reply = DrillReply.parseDelimitedFrom(in);
    if (reply == null) {
      throw new EOFException("the node closed its connection to the drill process");
    }
    if (!reply.getFailure().isEmpty()) {
      throw new IOException(reply.getFailure());
    }
    return reply;
  }

  @Override
  public List<ObjectName> list(String start) throws IOException {
    return call(DrillStep.newBuilder().setList(start)).getNamesList().stream()
        .map(ObjectName::new)
        .toList();
  }

  @Override
  public boolean has(ObjectName name) throws IOException {
    return list(name.text()).contains(name);
  }

  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    var reply = call(DrillStep.newBuilder().setRead(name.text()));
    if (reply.getMissing()) {
      throw new NoSuchFileException(name.text());
    }
    var bytes = reply.getBytes();
    if (bytes.size() > bytesMax) {
      throw new IOException(
          "backup object " + name + " exceeds the limit of " + bytesMax + " bytes");
    }
    return bytes.toByteArray();
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    throw new IOException("a backup drill cannot write to the vault");
  }

  /// Handles a request from the drill process. Runs in the node's process.
  static DrillReply answer(Vault vault, DrillStep request) {
    var reply = DrillReply.newBuilder();
    try {
      switch (request.getStepCase()) {
        case LIST -> vault.list(request.getList()).forEach(name -> reply.addNames(name.text()));
        case READ -> readInto(reply, vault, new ObjectName(request.getRead()));
        case RESTORED, STEP_NOT_SET ->
            throw new IOException(
                "the drill process sent a message that is not a list or read request");
      }
    } catch (IOException e) {
      reply.setFailure(ExceptionText.of(e));
    }
    return reply.build();
  }

  private static void readInto(DrillReply.Builder reply, Vault vault, ObjectName name)
      throws IOException {
    try {
      reply.setBytes(
          UnsafeByteOperations.unsafeWrap(vault.read(name, ObjectName.OBJECT_BYTES_MAX)));
    } catch (NoSuchFileException _) {
      reply.setMissing(true);
    }
  }
}
