package io.swarmdns.admin;

import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Primary servers that allow any zone transfer that is signed with the TSIG key [#KEY].
enum PrimaryServer implements ServerKind {
  BIND {
    @Override
    public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
        throws IOException {
      var file = directory.resolve("named.conf");
      Files.writeString(
          file,
          """
          key "%4$s" { algorithm hmac-sha256; secret "%5$s"; };
          options {
            directory "%1$s"; pid-file none; session-keyfile none;
            listen-on port %2$d { 127.0.0.1; }; listen-on-v6 { none; };
            recursion no; notify no; dnssec-validation no;
            allow-transfer { key "%4$s"; };
          };
          controls { };
          zone "%6$s" { type primary; file "%3$s"; allow-update { key "%4$s"; }; };
          """
              .formatted(
                  directory,
                  port,
                  zones.getFirst().file(),
                  KEY,
                  SECRET,
                  zones.getFirst().origin()));
      return List.of(Bind.PROGRAM.path(), "-g", "-n", "1", "-c", file.toString());
    }
  },
  KNOT {
    @Override
    public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
        throws IOException {
      var text =
          """
          key:
            - id: %2$s
              algorithm: hmac-sha256
              secret: %3$s
          acl:
            - id: all
              key: %2$s
              action: [transfer, update]
          zone:
            - domain: "%4$s"
              file: "%1$s"
              acl: all
              zonefile-sync: -1
          """
              .formatted(zones.getFirst().file(), KEY, SECRET, zones.getFirst().origin());
      return Knot.command(directory, Knot.preamble(directory, port) + text);
    }
  },
  NSD {
    @Override
    public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
        throws IOException {
      var text =
          """
          key:
            name: %2$s
            algorithm: hmac-sha256
            secret: "%3$s"
          zone:
            name: "%4$s"
            zonefile: "%1$s"
            provide-xfr: 127.0.0.1 %2$s
          """
              .formatted(zones.getFirst().file(), KEY, SECRET, zones.getFirst().origin());
      return Nsd.command(directory, Nsd.preamble(directory, port) + text);
    }
  };

  static final String KEY = "transfer.example.";
  static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";

  Program program() {
    return switch (this) {
      case BIND -> Bind.PROGRAM;
      case KNOT -> Knot.PROGRAM;
      case NSD -> Nsd.PROGRAM;
    };
  }
}
