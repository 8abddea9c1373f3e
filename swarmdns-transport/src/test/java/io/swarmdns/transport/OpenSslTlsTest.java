package io.swarmdns.transport;

import io.swarmdns.transport.core.TlsOptions;

class OpenSslTlsTest extends TlsContract {
  OpenSslTlsTest() {
    super(TlsOptions.Engine.OPENSSL);
  }
}
