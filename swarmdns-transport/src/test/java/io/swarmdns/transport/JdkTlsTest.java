package io.swarmdns.transport;

import io.swarmdns.transport.core.TlsOptions;

class JdkTlsTest extends TlsContract {
  JdkTlsTest() {
    super(TlsOptions.Engine.JDK);
  }
}
