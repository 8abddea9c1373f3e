package io.swarmdns.admin.backup;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.SavedZonePiece;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;

/// Collects the stream that a node sends for a zone from a backup.
public final class SavedZoneStreams extends ServerCallStreamObserver<SavedZonePiece> {
  private final SavedZoneSender sender;
  private ByteString stream = ByteString.EMPTY;

  public SavedZoneStreams(ZoneId as, Settings now) {
    sender = new SavedZoneSender(as, now, new NameHash(102), new ResponseStream<>(this));
  }

  public ByteString of(ZoneVersion zone, Settings saved) throws Exception {
    sender.send(zone, zone.serial(), saved);
    return stream;
  }

  public ByteString ofLost(ZoneVersion zone, int serial, Settings saved) throws Exception {
    sender.sendLost(zone, serial, saved);
    return stream;
  }

  @Override
  public void onNext(SavedZonePiece piece) {
    stream = stream.concat(piece.getStream());
  }

  @Override
  public void onError(Throwable failure) {
    throw new IllegalStateException(failure);
  }

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public boolean isCancelled() {
    return false;
  }

  @Override
  public void onCompleted() {}

  @Override
  public void setOnCancelHandler(Runnable handler) {}

  @Override
  public void setOnCloseHandler(Runnable handler) {}

  @Override
  public void setOnReadyHandler(Runnable handler) {}

  @Override
  public void setCompression(String compression) {}

  @Override
  public void setMessageCompression(boolean enable) {}

  @Override
  public void disableAutoInboundFlowControl() {}

  @Override
  public void request(int count) {}
}
