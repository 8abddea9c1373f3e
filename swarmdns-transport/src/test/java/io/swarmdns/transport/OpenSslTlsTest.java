package io.swarmdns.transport;

import io.swarmdns.transport.core.TlsOptions;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class OpenSslTlsTest extends TlsContract {
  OpenSslTlsTest() {
    super(TlsOptions.Engine.OPENSSL);
  }
}
