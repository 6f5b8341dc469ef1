package synod.benchmarks.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;

/** A connection that sends prepared bytes, and skips the replies. A character is one byte. */
final class RawClient implements AutoCloseable {
  private static final int TIMEOUT_MS = 60_000;

  private final Socket socket;
  private final InputStream in;
  private long received;

  /** Requests that are sent at once. Each must have one reply. */
  static final class Requests {
    private final byte[] bytes;
    private final int count;

    /** The arguments of a request are separated by spaces. */
    Requests(List<String> requests) {
      this(
          encode(requests.stream().map(each -> List.of(each.split(" ", -1))).toList()),
          requests.size());
    }

    private Requests(byte[] bytes, int count) {
      this.bytes = bytes;
      this.count = count;
    }

    static Requests ofWords(List<List<String>> requests) {
      return new Requests(encode(requests), requests.size());
    }

    private static byte[] encode(List<List<String>> requests) {
      StringBuilder text = new StringBuilder();
      for (List<String> arguments : requests) {
        text.append('*').append(arguments.size()).append("\r\n");
        for (String each : arguments) {
          text.append('$').append(each.length()).append("\r\n").append(each).append("\r\n");
        }
      }
      return text.toString().getBytes(ISO_8859_1);
    }

    static Requests of(String... requests) {
      return new Requests(List.of(requests));
    }
  }

  /** The server has answered with an error. */
  static final class Refused extends IOException {
    private static final long serialVersionUID = 1;

    Refused(String error) {
      super(error);
    }
  }

  RawClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MS);
    in = new BufferedInputStream(socket.getInputStream());
  }

  void call(Requests requests) throws IOException {
    send(requests);
    receive(requests);
  }

  void send(Requests requests) throws IOException {
    socket.getOutputStream().write(requests.bytes);
  }

  void receive(Requests requests) throws IOException {
    receive(requests.count);
  }

  /** In RESP2, a message to a subscriber counts as a reply. */
  void receive(int replies) throws IOException {
    for (int left = replies; left > 0; ) {
      left -= skipValue() ? 1 : 0;
    }
  }

  /** Returns the reply, which must be a string or an array that begins with one. */
  String callForString(List<String> request) throws IOException {
    send(Requests.ofWords(List.of(request)));
    String line = line();
    int others = 0;
    if (line.startsWith("*")) {
      others = Integer.parseInt(line.substring(1)) - 1;
      line = line();
    }
    if (!line.matches("\\$\\d+")) {
      throw new Refused(line.substring(1));
    }
    String text = new String(in.readNBytes(Integer.parseInt(line.substring(1))), ISO_8859_1);
    line();
    skipValues(others);
    return text;
  }

  /** The bytes of all strings that this client has skipped. */
  long received() {
    return received;
  }

  /** Returns false for a push message that answers no request. */
  private boolean skipValue() throws IOException {
    int type = in.read();
    String line = line();
    switch (type) {
      case '-' -> throw new Refused(line);
      case '$', '=' -> {
        long length = Long.parseLong(line);
        if (length >= 0) {
          in.skipNBytes(length + 2);
          received += length;
        }
      }
      case '*', '~' -> skipValues(Integer.parseInt(line));
      case '%' -> skipValues(2 * Integer.parseInt(line));
      case '>' -> {
        line();
        boolean isReply = line().endsWith("subscribe");
        skipValues(Integer.parseInt(line) - 1);
        return isReply;
      }
      default -> {}
    }
    return true;
  }

  private void skipValues(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      skipValue();
    }
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the server has closed the connection");
      }
      line.append((char) next);
    }
    return line.substring(0, line.length() - 1);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
