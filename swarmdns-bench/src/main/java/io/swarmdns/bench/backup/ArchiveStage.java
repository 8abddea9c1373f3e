package io.swarmdns.bench.backup;

import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.seal.SealedBytes;
import io.swarmdns.backup.seal.SealingStream;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.cluster.backup.ClusterRestore;
import io.swarmdns.gossip.log.LogMember;
import io.swarmdns.gossip.log.ratis.LogSeeder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/// A stage of writing or reading a backup that can be measured separately. Each pass processes all
/// data of the [ArchiveFixture].
enum ArchiveStage {
  COMPRESS {
    @Override
    Pass prepare(ArchiveFixture material, Path scratch) throws IOException {
      var frames = splitIntoFrames(material.plain());
      return () -> {
        compress(frames);
        return bytes(frames);
      };
    }
  },
  SEAL {
    @Override
    Pass prepare(ArchiveFixture material, Path scratch) throws IOException {
      var compressed = compress(splitIntoFrames(material.plain()));
      var random = new SecureRandom();
      return () -> {
        var to = OutputStream.nullOutputStream();
        try (var sealing = new SealingStream(to, new byte[KEY_BYTES], new byte[0], random)) {
          for (byte[] frame : compressed) {
            sealing.write(frame);
          }
        }
        return bytes(compressed);
      };
    }
  },
  HASH {
    @Override
    Pass prepare(ArchiveFixture material, Path scratch) throws IOException {
      var compressed = compress(splitIntoFrames(material.plain()));
      return () -> {
        var sha256 = sha256();
        compressed.forEach(sha256::update);
        return bytes(compressed) + sha256.digest().length;
      };
    }
  },
  /// Hashes the packs, which are the files that contain the backup's encrypted data, and writes
  /// them to a vault.
  STORE {
    @Override
    Pass prepare(ArchiveFixture material, Path scratch) throws IOException {
      var packs = packs(material);
      var to = new DirectoryVault(scratch);
      return () -> {
        for (byte[] pack : packs) {
          pack[0]++; // changes the hash, so that each pass stores a new object
          try (var draft = to.draft()) {
            draft.write(pack);
            draft.keep();
          }
        }
        return bytes(packs);
      };
    }
  },
  /// Writes a complete backup: compresses, encrypts, hashes and stores the data.
  SAVE {
    @Override
    Pass prepare(ArchiveFixture material, Path scratch) throws IOException {
      byte[] plain = material.plain();
      var identity = material.identity();
      return () -> {
        material.save(new DirectoryVault(fresh(scratch)), identity, plain);
        return plain.length;
      };
    }
  },
  /// Reads the backup's encrypted data files (packs) from the operating system's page cache and
  /// verifies their hashes.
  FETCH {
    @Override
    Pass prepare(ArchiveFixture material, Path scratch) {
      return () -> bytes(packs(material));
    }
  },
  OPEN {
    @Override
    Pass prepare(ArchiveFixture material, Path scratch) throws IOException {
      var packs = packs(material);
      var point = material.point();
      byte[] key = material.keys().open(point.getEpoch()).key().toByteArray();
      byte[] context = point.getSwarm().concat(point.getEpoch()).toByteArray();
      return () -> {
        for (byte[] pack : packs) {
          new SealedBytes(pack, key, context).readAll();
        }
        return bytes(packs);
      };
    }
  },
  DECOMPRESS {
    @Override
    Pass prepare(ArchiveFixture material, Path scratch) throws IOException {
      var compressed = compress(splitIntoFrames(material.plain()));
      byte[] frame = new byte[FRAME_BYTES];
      return () -> {
        try (var decompressor = new ZstdDecompressCtx()) {
          for (byte[] each : compressed) {
            decompressor.decompressByteArray(frame, 0, frame.length, each, 0, each.length);
          }
        }
        return bytes(compressed);
      };
    }
  },
  /// Reads a complete backup: fetches, decrypts and decompresses the data.
  READ {
    @Override
    Pass prepare(ArchiveFixture material, Path scratch) throws IOException {
      var keys = material.keys();
      return () -> {
        try (var archive = Points.open(material.vault(), material.point(), keys)) {
          return archive.openAll().transferTo(OutputStream.nullOutputStream());
        }
      };
    }
  },
  /// Restores the backup into the log of a new node, as `swarmdnsd restore` does.
  RESTORE {
    @Override
    Pass prepare(ArchiveFixture material, Path scratch) throws IOException {
      var identity = material.identity();
      var self = new LogMember("n1", "127.0.0.1", 1, LogMember.Vote.VOTER);
      return () -> {
        try (var backup =
            ClusterRestore.open(material.vault(), identity, Long.MAX_VALUE, 1, new ArrayList<>())) {
          LogSeeder.seed(fresh(scratch), UUID.randomUUID(), self, backup);
          return backup.bytes();
        }
      };
    }
  };

  private static final int FRAME_BYTES = 1 << 20;
  private static final int KEY_BYTES = 32;
  private static final int COMPRESSION_LEVEL = 1;

  /// One run of a stage over all data of the fixture.
  @FunctionalInterface
  interface Pass {
    /// @return the number of input bytes processed
    long run() throws IOException;
  }

  /// Prepares the stage's input. Avoids running the code under measurement, so that the first pass
  /// is not warmed up.
  ///
  /// @param scratch an empty directory
  abstract Pass prepare(ArchiveFixture material, Path scratch) throws IOException;

  private static Path fresh(Path scratch) {
    return scratch.resolve(UUID.randomUUID().toString());
  }

  private static List<byte[]> splitIntoFrames(byte[] plain) {
    var frames = new ArrayList<byte[]>();
    for (int at = 0; at < plain.length; at += FRAME_BYTES) {
      frames.add(Arrays.copyOfRange(plain, at, Math.min(at + FRAME_BYTES, plain.length)));
    }
    return frames;
  }

  private static List<byte[]> compress(List<byte[]> frames) {
    try (var compressor = new ZstdCompressCtx().setLevel(COMPRESSION_LEVEL)) {
      return frames.stream().map(compressor::compress).toList();
    }
  }

  private static List<byte[]> packs(ArchiveFixture material) throws IOException {
    var packs = new ArrayList<byte[]>();
    for (ObjectName name : material.vault().list("objects/")) {
      packs.add(material.vault().read(name, Integer.MAX_VALUE - 8));
    }
    return packs;
  }

  private static long bytes(List<byte[]> all) {
    return all.stream().mapToLong(each -> each.length).sum();
  }

  private static MessageDigest sha256() throws IOException {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (java.security.NoSuchAlgorithmException e) {
      throw new IOException(e);
    }
  }
}
