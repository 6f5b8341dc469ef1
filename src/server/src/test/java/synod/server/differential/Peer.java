package synod.server.differential;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import synod.server.RawClient;

/** A connection to one of the two servers. It keeps the structure and the types of replies. */
final class Peer implements AutoCloseable {
  private static final int TIMEOUT_MS = 20_000;

  private final Socket socket;
  private final InputStream in;

  Peer(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(TIMEOUT_MS);
    socket.setTcpNoDelay(true);
    // Thousands of closed connections must not keep their ports.
    socket.setSoLinger(true, 0);
    in = new BufferedInputStream(socket.getInputStream());
  }

  void send(List<String> arguments) throws IOException {
    sendBytes(RawClient.frame(arguments.toArray(String[]::new)));
  }

  /** A char stands for each byte. */
  void sendBytes(String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
  }

  WireReply ask(String... arguments) throws IOException {
    send(List.of(arguments));
    return read();
  }

  WireReply read() throws IOException {
    String line = line();
    char type = line.charAt(0);
    String rest = line.substring(1);
    if (line.equals("$-1") || line.equals("*-1")) {
      return WireReply.of('_', type == '$' ? "nil" : "nil-array");
    }
    return switch (type) {
      case '$', '=' -> WireReply.of(type, bulk(Integer.parseInt(rest)));
      case '*', '~', '>' -> new WireReply(type, "", items(Integer.parseInt(rest)));
      case '%' -> new WireReply(type, "", items(2 * Integer.parseInt(rest)));
      default -> WireReply.of(type, rest);
    };
  }

  private List<WireReply> items(int count) throws IOException {
    List<WireReply> items = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      items.add(read());
    }
    return items;
  }

  private String bulk(int length) throws IOException {
    String text = new String(in.readNBytes(length), ISO_8859_1);
    line();
    return text;
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int read = in.read(); read != '\n'; read = in.read()) {
      if (read < 0) {
        throw new EOFException("the server has closed the connection");
      }
      line.append((char) read);
    }
    return line.substring(0, line.length() - 1);
  }

  /** Closes its side, and reads until the server closes. */
  void halfClose() throws IOException {
    socket.shutdownOutput();
    in.readAllBytes();
  }

  /** Sends a FIN, unless replies are unread. */
  void closeInOrder() throws IOException {
    socket.setSoLinger(false, 0);
    socket.close();
  }

  /** Resets the connection. */
  @Override
  public void close() throws IOException {
    socket.close();
  }
}
