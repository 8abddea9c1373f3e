package io.swarmdns.ctl.edit;

import com.google.protobuf.ByteString;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.convert.SourceLines;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A zone file that is uploaded in chunks. The file can be uploaded twice, first for the preview
/// and then for the import, and must not change in between.
///
/// @param name the file's name in messages
/// @param lines the source of each line if the file was converted; otherwise null
public record ZoneFileUpload(
    Path file, String name, long bytes, FileTime changed, @Nullable SourceLines lines) {
  private static final int CHUNK_BYTES = 64 * 1024;
  private static final int DIGEST_BYTES = 16;

  public static ZoneFileUpload of(Path file, String name) {
    return of(file, name, null);
  }

  public static ZoneFileUpload of(Path file, String name, @Nullable SourceLines lines) {
    try {
      return new ZoneFileUpload(file, name, Files.size(file), changed(file), lines);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  public static ZoneFileUpload of(Path file) {
    return of(file, file.toString());
  }

  /// Requests a preview of the import.
  public BlockingClientCall<ImportRequest, PlanPiece> plan(
      AdminBlockingV2Stub admin, ImportHeader header) {
    requireUnchanged();
    var call = withSourceLines(admin).planImport();
    upload(call, header.toBuilder().setRequestId(EditCall.idOf(ByteString.EMPTY).bytes()).build());
    return call;
  }

  /// Returns a stub whose responses refer to the lines of the user's files.
  AdminBlockingV2Stub withSourceLines(AdminBlockingV2Stub admin) {
    return lines == null ? admin : admin.withInterceptors(lines);
  }

  /// Returns the result with references to the lines of the user's files.
  public BatchResult withSourceLines(BatchResult result) {
    return lines == null ? result : lines.translate(result);
  }

  /// Sends the header and the file from a separate thread, so that the caller can read responses
  /// during the upload. The thread ends when the call ends.
  void upload(BlockingClientCall<ImportRequest, ?> call, ImportHeader header) {
    Thread.ofVirtual().name("upload").start(() -> sendAll(call, header));
  }

  private void sendAll(BlockingClientCall<ImportRequest, ?> call, ImportHeader header) {
    try (InputStream in = open()) {
      boolean open = call.write(ImportRequest.newBuilder().setHeader(header).build());
      for (byte[] piece = in.readNBytes(CHUNK_BYTES);
          open && piece.length > 0;
          piece = in.readNBytes(CHUNK_BYTES)) {
        var text = ByteString.copyFrom(piece);
        open = call.write(ImportRequest.newBuilder().setText(text).build());
      }
      if (open) {
        call.halfClose();
      }
    } catch (IOException | CommandFailure e) {
      call.cancel(ExceptionText.of(e), e);
    } catch (StatusException | IllegalStateException e) {
      // The call has ended or was cancelled. The thread that reads the responses reports the cause.
    } catch (InterruptedException e) {
      call.cancel("interrupted", e);
      Thread.currentThread().interrupt();
    }
  }

  /// Returns the file's content, or empty if the file is larger than one chunk or is unreadable. In
  /// both cases the caller falls back to [#upload], which reports any read error.
  Optional<ByteString> readIfSmall() {
    if (bytes > CHUNK_BYTES) {
      return Optional.empty();
    }
    try {
      var text = ByteString.copyFrom(Files.readAllBytes(file));
      requireUnchanged();
      return Optional.of(text);
    } catch (IOException | CommandFailure e) {
      return Optional.empty();
    }
  }

  ByteString digest() {
    var digest = ObjectName.sha256();
    try (var in = new DigestInputStream(open(), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw unreadable(file, e);
    }
    return ByteString.copyFrom(digest.digest(), 0, DIGEST_BYTES);
  }

  private InputStream open() throws IOException {
    requireUnchanged();
    return Files.newInputStream(file);
  }

  /// @throws CommandFailure if the file's size or change time differs from the recorded one
  public void requireUnchanged() {
    try {
      if (Files.size(file) != bytes || !changed(file).equals(changed)) {
        throw CommandFailure.failed(
            name + " was modified while swarmctl was using it; run the command again");
      }
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  /// Returns the time of the file's last change. Uses ctime where available, because deployment
  /// tools can set the modification time, whereas only the kernel sets ctime.
  private static FileTime changed(Path file) throws IOException {
    boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    return (FileTime) Files.getAttribute(file, unix ? "unix:ctime" : "lastModifiedTime");
  }

  private static CommandFailure unreadable(Path file, IOException e) {
    return CommandFailure.failed(
        e instanceof NoSuchFileException
            ? file + ": no such file"
            : "cannot read zone file " + file + ": " + ExceptionText.of(e));
  }
}
