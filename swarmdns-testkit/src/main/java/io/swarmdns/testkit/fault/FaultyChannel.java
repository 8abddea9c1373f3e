package io.swarmdns.testkit.fault;

import io.swarmdns.testkit.fault.Faults.Operation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/// An open file of a [FaultyFileSystem]. It supports sequential reads and writes, and locks.
final class FaultyChannel extends FileChannel {
  private final FaultyProvider provider;
  private final Path path;
  private final FileChannel real;

  FaultyChannel(FaultyProvider provider, Path path, FileChannel real) {
    this.provider = provider;
    this.path = path;
    this.real = real;
  }

  @Override
  protected void implCloseChannel() throws IOException {
    real.close();
  }

  @Override
  public int read(ByteBuffer to) throws IOException {
    provider.attempt(Operation.READ, path);
    return real.read(to);
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    provider.attempt(Operation.WRITE, path);
    int count = real.write(from);
    provider.touch(path);
    return count;
  }

  @Override
  public void force(boolean metadata) throws IOException {
    provider.attempt(Operation.SYNC, path);
  }

  @Override
  public long size() throws IOException {
    provider.attempt(Operation.STAT, path);
    return real.size();
  }

  @Override
  public long position() throws IOException {
    return real.position();
  }

  @Override
  public FileChannel position(long position) throws IOException {
    real.position(position);
    return this;
  }

  @Override
  public FileLock lock(long position, long size, boolean shared) throws IOException {
    return real.lock(position, size, shared);
  }

  @Override
  public FileLock tryLock(long position, long size, boolean shared) throws IOException {
    return real.tryLock(position, size, shared);
  }

  @Override
  public int read(ByteBuffer to, long position) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long read(ByteBuffer[] to, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int write(ByteBuffer from, long position) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long write(ByteBuffer[] from, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    provider.attempt(Operation.WRITE, path);
    real.truncate(size);
    return this;
  }

  @Override
  public long transferTo(long position, long count, WritableByteChannel to) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferFrom(ReadableByteChannel from, long position, long count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long position, long size) {
    throw new UnsupportedOperationException();
  }
}
