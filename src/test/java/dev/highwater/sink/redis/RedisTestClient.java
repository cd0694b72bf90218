package dev.highwater.sink.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.sink.TestBroker;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Inspects a real Redis server. Returns bulk strings as byte arrays and throws on error replies.
 */
public final class RedisTestClient implements AutoCloseable {
  private static final TestBroker BROKER = new TestBroker("redis", 6379, "redis:7.4-alpine");

  private final InetSocketAddress address;
  private final Socket socket;
  private final DataInputStream in;
  private final OutputStream out;

  public RedisTestClient() {
    this(BROKER.find(TestBroker.Check.NONE));
  }

  RedisTestClient(InetSocketAddress address) {
    this.address = address;
    try {
      socket = new Socket(address.getAddress(), address.getPort());
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      out = new BufferedOutputStream(socket.getOutputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public InetSocketAddress address() {
    return address;
  }

  public static String newKey() {
    return "highwater-test-" + UUID.randomUUID();
  }

  @Nullable Object execute(String... arguments) {
    try {
      out.write(("*" + arguments.length + "\r\n").getBytes(UTF_8));
      for (String argument : arguments) {
        byte[] bytes = argument.getBytes(UTF_8);
        out.write(("$" + bytes.length + "\r\n").getBytes(UTF_8));
        out.write(bytes);
        out.write("\r\n".getBytes(UTF_8));
      }
      out.flush();
      return read();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String executeForText(String... arguments) {
    Object reply = execute(arguments);
    return reply instanceof byte[] bytes ? new String(bytes, ISO_8859_1) : String.valueOf(reply);
  }

  /** Returns each stream entry as alternating field names and values. */
  public List<List<byte[]>> entries(String stream) {
    if (!executeForText("TYPE", stream).equals("stream")) {
      return List.of();
    }
    List<List<byte[]>> entries = new ArrayList<>();
    for (Object entry : (List<?>) list(execute("XRANGE", stream, "-", "+"))) {
      List<byte[]> fields = new ArrayList<>();
      for (Object field : list(list(entry).get(1))) {
        fields.add((byte[]) field);
      }
      entries.add(fields);
    }
    return entries;
  }

  String setting(String name) {
    return new String((byte[]) list(execute("CONFIG", "GET", name)).get(1), UTF_8);
  }

  private static List<?> list(@Nullable Object reply) {
    if (reply instanceof List<?> list) {
      return list;
    }
    throw new AssertionError("not a list: " + reply);
  }

  private @Nullable Object read() throws IOException {
    char kind = (char) in.readUnsignedByte();
    var line = new StringBuilder();
    for (char c = (char) in.readUnsignedByte(); c != '\r'; c = (char) in.readUnsignedByte()) {
      line.append(c);
    }
    in.readByte();
    String text = line.toString();
    return switch (kind) {
      case '+' -> text;
      case ':' -> Long.parseLong(text);
      case '-' -> throw new IllegalStateException(text);
      case '$' -> string(Integer.parseInt(text));
      case '*' -> {
        List<@Nullable Object> list = new ArrayList<>();
        for (int i = Integer.parseInt(text); i > 0; i--) {
          list.add(read());
        }
        yield list;
      }
      default -> throw new IllegalStateException("not a RESP reply");
    };
  }

  private byte @Nullable [] string(int length) throws IOException {
    if (length < 0) {
      return null;
    }
    byte[] bytes = in.readNBytes(length);
    in.readNBytes(2);
    return bytes;
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
