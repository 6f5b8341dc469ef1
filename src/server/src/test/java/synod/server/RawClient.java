package synod.server;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A socket that sends any bytes and reads replies as text. */
public final class RawClient implements AutoCloseable {
  public final Socket socket;
  private final InputStream in;

  public RawClient(Server server) throws IOException {
    this(server.port());
  }

  public RawClient(int port) throws IOException {
    this(new Socket(InetAddress.getLoopbackAddress(), port));
  }

  public RawClient(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(20_000);
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream());
  }

  public RawClient send(String text) throws IOException {
    return send(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  public RawClient send(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
    return this;
  }

  /** Sends a request as clients do: an array of bulk strings. */
  public RawClient call(String... arguments) throws IOException {
    return send(frame(arguments));
  }

  public static String frame(String... arguments) {
    StringBuilder frame = new StringBuilder("*" + arguments.length + "\r\n");
    for (String argument : arguments) {
      frame.append('$').append(argument.length()).append("\r\n").append(argument).append("\r\n");
    }
    return frame.toString();
  }

  /** Reads a reply, as {@link ReplyText} shows it. */
  public String reply() throws IOException {
    return new ReplyText(in).next();
  }

  /** Waits for the next reply or the end of the connection, and returns whether it is a reply. */
  public boolean awaitReply() throws IOException {
    in.mark(1);
    boolean isReply = in.read() >= 0;
    in.reset();
    return isReply;
  }

  int read() throws IOException {
    return in.read();
  }

  public boolean isClosedByServer() throws IOException {
    return in.read() < 0;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
