package dev.highwater.source.certificate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.jwk.JWKSet;
import dev.highwater.source.signature.key.KeySet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class KeySetReaderTest {
  private static final String SET = new JWKSet(FakeKeyServer.key("a")).toString();

  @Test
  void readsASetThatIsStoredCompressed() throws Exception {
    assertThat(readGzipped(SET).has("a")).isTrue();
  }

  @Test
  void theLimitAppliesAfterDecompression() {
    assertThatThrownBy(() -> readGzipped(" ".repeat(KeySetReader.MAX_BYTES) + SET))
        .hasMessage("the key set is longer than 2 MiB");
  }

  @Test
  void aFileThatBreaksOffIsNamed() {
    var cut = new ByteArrayInputStream(new byte[] {0x1f, (byte) 0x8b, 8});
    assertThatThrownBy(() -> KeySetReader.keysIn(200, cut))
        .hasMessage("the key set is not valid gzip");
  }

  private static KeySet readGzipped(String json) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(json.getBytes(UTF_8));
    }
    return KeySetReader.keysIn(200, new ByteArrayInputStream(bytes.toByteArray()));
  }
}
