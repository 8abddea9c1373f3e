package io.swarmdns.transport;

import io.swarmdns.transport.core.TlsOptions;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class JdkTlsTest extends TlsContract {
  JdkTlsTest() {
    super(TlsOptions.Engine.JDK);
  }
}
