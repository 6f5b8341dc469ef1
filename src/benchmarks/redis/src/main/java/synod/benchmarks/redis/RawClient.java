package synod.benchmarks.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;

/** A connection in RESP3 that sends prepared bytes, and only counts the replies. */
final class RawClient implements AutoCloseable {
  private static final int TIMEOUT_MS = 60_000;

  private final Socket socket;
  private final InputStream in;

  /** Requests that are sent at once. Each must have one reply. */
  static final class Requests {
    private final byte[] bytes;
    private final int count;

    /** The arguments of a request are separated by spaces. */
    Requests(List<String> requests) {
      StringBuilder text = new StringBuilder();
      for (String request : requests) {
        String[] arguments = request.split(" ", -1);
        text.append('*').append(arguments.length).append("\r\n");
        for (String each : arguments) {
          text.append('$').append(each.length()).append("\r\n").append(each).append("\r\n");
        }
      }
      this.bytes = text.toString().getBytes(UTF_8);
      this.count = requests.size();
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
    call(Requests.of("HELLO 3"));
  }

  void call(Requests requests) throws IOException {
    send(requests);
    receive(requests);
  }

  void send(Requests requests) throws IOException {
    socket.getOutputStream().write(requests.bytes);
  }

  void receive(Requests requests) throws IOException {
    for (int left = requests.count; left > 0; ) {
      left -= skipValue() ? 1 : 0;
    }
  }

  /** Returns false for a push message that answers no request. */
  private boolean skipValue() throws IOException {
    int type = in.read();
    String line = line();
    switch (type) {
      case '-' -> throw new Refused(line);
      case '$', '=' -> in.skipNBytes(Long.parseLong(line) + 2);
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
