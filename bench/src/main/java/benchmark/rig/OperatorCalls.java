package benchmark.rig;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls a node's documented routes and commands. Any failure throws. */
record OperatorCalls(Node node) {

  /**
   * @param millis from the first byte to the end
   * @param idleMillis from the last byte to the end
   */
  record Output(long bytes, long lines, double millis, double idleMillis) {}

  JsonNode get(String path) throws IOException {
    return JsonMapper.shared().readTree(open(path).getInputStream());
  }

  JsonNode post(String path, byte[] json) throws IOException {
    HttpURLConnection call = open(path);
    call.setDoOutput(true);
    call.setRequestProperty("Content-Type", "application/json");
    call.getOutputStream().write(json);
    return JsonMapper.shared().readTree(call.getInputStream());
  }

  Output download(String path) throws IOException {
    return count(open(path).getInputStream());
  }

  /** Runs in the node's directory, where the command finds the token. */
  Output command(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Child.java(), "-jar", node.build().jar()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--url", node.server().operatorUrl()));
    Process process =
        Child.endWithThisProcess(
            new ProcessBuilder(command)
                .directory(node.child().home().toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
    Output output = count(process.getInputStream());
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("the command " + arguments[0] + " failed");
    }
    return output;
  }

  private HttpURLConnection open(String path) throws IOException {
    var call = (HttpURLConnection) URI.create(node.server().operatorUrl() + path).toURL().openConnection();
    call.setRequestProperty("Accept", "*/*");
    Path token = node.child().home().resolve("data/admin.token");
    if (Files.exists(token)) {
      call.setRequestProperty("Authorization", "Bearer " + Files.readString(token).strip());
    }
    return call;
  }

  private static Output count(InputStream stream) throws IOException {
    byte[] buffer = new byte[1 << 16];
    long bytes = 0;
    long lines = 0;
    long begin = System.nanoTime();
    long last = begin;
    try (stream) {
      for (int read = stream.read(buffer); read >= 0; read = stream.read(buffer)) {
        last = System.nanoTime();
        begin = bytes == 0 ? last : begin;
        bytes += read;
        for (int i = 0; i < read; i++) {
          if (buffer[i] == '\n') {
            lines++;
          }
        }
      }
    }
    long end = System.nanoTime();
    return new Output(bytes, lines, (end - begin) / 1e6, (end - last) / 1e6);
  }
}
