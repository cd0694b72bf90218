package dev.highwater.body;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class JsonDocumentTest {
  @ParameterizedTest
  @ValueSource(strings = {"{\"k1\":1,\"k99\":[],\"k1\":\"a\"}", "{\"k1\":1", "<k1>1</k1>"})
  void aSmallHeapFindsTheSameValuesForAnyNumberOfPaths(String body) {
    var text = BytesWithCharset.narrow(body.getBytes(UTF_8), UTF_8);
    var streamed = new JsonDocument(text, 0);
    var parsed = new JsonDocument(text, LazyDecodedBody.MAX_TREE_BYTES);

    for (int n = 0; n < 100; n++) {
      PathSteps path = PathSteps.of("k" + n);
      assertThat(streamed.select(path)).as("%s", path).isEqualTo(parsed.select(path));
    }
  }
}
