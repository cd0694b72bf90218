package dev.highwater.sink.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import dev.highwater.sink.TestPort;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 server that records raw requests and writes whatever its script says, so that it can
 * violate the protocol.
 */
class ScriptedHttp1Server implements AutoCloseable {
  /** Handles one request. The connection's next request is read when it returns. */
  interface Script {
    void respond(Request request, Wire wire) throws Exception;
  }

  /**
   * A raw request.
   *
   * @param line the request line, without CRLF
   * @param headers {@code name: value} lines as sent
   * @param number its position on the connection, from 1
   */
  record Request(String line, List<String> headers, byte[] body, int number) {
    /** Returns the value of a header that must occur exactly once. */
    String header(String name) {
      List<String> values = headers(name);
      if (values.size() != 1) {
        throw new AssertionError(name + " occurs " + values.size() + " times: " + headers);
      }
      return values.getFirst();
    }

    List<String> headers(String name) {
      String start = name.toLowerCase(Locale.ROOT) + ":";
      return headers.stream()
          .filter(header -> header.toLowerCase(Locale.ROOT).startsWith(start))
          .map(header -> header.substring(start.length()).strip())
          .toList();
    }
  }

  /** The connection under a script. */
  record Wire(Socket socket, OutputStream out) {
    void write(String text) throws IOException {
      out.write(text.getBytes(ISO_8859_1));
      out.flush();
    }

    /** Writes a well-formed keep-alive response. */
    void status(int status, String... headers) throws IOException {
      var head = new StringBuilder("HTTP/1.1 " + status + " Whatever\r\nContent-Length: 2\r\n");
      for (String header : headers) {
        head.append(header).append("\r\n");
      }
      write(head + "\r\nok");
    }

    /** Reads until the client disconnects. */
    void awaitDisconnect() throws IOException {
      InputStream in = socket.getInputStream();
      while (in.read() >= 0) {
        // Discard.
      }
    }

    void close() throws IOException {
      socket.close();
    }

    void reset() throws IOException {
      socket.setSoLinger(true, 0);
      socket.close();
    }
  }

  private final Script script;
  private final ServerSocketFactory sockets;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final AtomicInteger accepted = new AtomicInteger();
  private final AtomicInteger peakConnections = new AtomicInteger();
  private volatile @Nullable ServerSocket server;
  private volatile @Nullable Thread acceptor;
  private int port;

  ScriptedHttp1Server(Script script) {
    this(script, ServerSocketFactory.getDefault());
  }

  ScriptedHttp1Server(Script script, ServerSocketFactory sockets) {
    this.script = script;
    this.sockets = sockets;
    start();
  }

  int port() {
    return port;
  }

  String url() {
    return "http://127.0.0.1:" + port + "/hooks";
  }

  /** The fully read requests, in order. */
  List<Request> requests() {
    return requests;
  }

  /** Connections that are open now. */
  int connections() {
    return open.size();
  }

  int peakConnections() {
    return peakConnections.get();
  }

  /** The total number of connections accepted. */
  int accepted() {
    return accepted.get();
  }

  void start() {
    try {
      if (port == 0) {
        port = TestPort.choose();
      }
      ServerSocket socket = sockets.createServerSocket();
      socket.setReuseAddress(true);
      TestPort.bindAgain(socket, port);
      server = socket;
      acceptor = Thread.ofVirtual().name("peer").start(() -> accept(socket));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Breaks every connection. */
  void stop() {
    try {
      ServerSocket listening = server;
      if (listening != null) {
        listening.close();
        // The port takes connections until that thread has left accept().
        requireNonNull(acceptor).join();
      }
      for (Socket socket : open) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    stop();
  }

  private void accept(ServerSocket listening) {
    try {
      while (true) {
        Socket socket = listening.accept();
        accepted.incrementAndGet();
        open.add(socket);
        peakConnections.accumulateAndGet(open.size(), Math::max);
        Thread.ofVirtual().name("peer-connection").start(() -> run(socket));
      }
    } catch (IOException e) {
      // The server socket was closed.
    }
  }

  private void run(Socket socket) {
    try (socket) {
      serve(socket);
    } catch (Exception e) {
      // The client or the script closed the socket; the test checks the outcome.
    } finally {
      open.remove(socket);
    }
  }

  /** Serves requests until the connection ends. Tests may override it. */
  void serve(Socket socket) throws Exception {
    InputStream in = new BufferedInputStream(socket.getInputStream());
    var wire = new Wire(socket, socket.getOutputStream());
    int number = 1;
    for (Request request = read(in, number); request != null; request = read(in, number)) {
      requests.add(request);
      script.respond(request, wire);
      number++;
    }
  }

  private static @Nullable Request read(InputStream in, int number) throws IOException {
    String line = line(in);
    if (line == null) {
      return null;
    }
    List<String> headers = new ArrayList<>();
    for (String header = line(in); header != null && !header.isEmpty(); header = line(in)) {
      headers.add(header);
    }
    var head = new Request(line, List.copyOf(headers), new byte[0], number);
    byte[] body = in.readNBytes(Integer.parseInt(head.header("content-length")));
    return new Request(line, head.headers(), body, number);
  }

  private static @Nullable String line(InputStream in) throws IOException {
    var line = new StringBuilder();
    for (int c = in.read(); c >= 0; c = in.read()) {
      if (c == '\n') {
        if (line.isEmpty() || line.charAt(line.length() - 1) != '\r') {
          throw new IOException("a bare line feed");
        }
        return line.substring(0, line.length() - 1);
      }
      line.append((char) c);
    }
    if (!line.isEmpty()) {
      throw new EOFException();
    }
    return null;
  }
}
