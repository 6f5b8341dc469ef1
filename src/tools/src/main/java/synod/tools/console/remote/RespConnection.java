package synod.tools.console.remote;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.List;
import synod.tools.console.shell.RawText;

/**
 * A connection that speaks RESP2. State: the socket. It must be closed after an {@link
 * IOException}, because the next reply may belong to an earlier request.
 */
public final class RespConnection implements Closeable {
  private static final int CONNECT_TIMEOUT_MS = 1000;
  private static final int MAX_LENGTH = 64 << 20;
  private static final int PIPELINED_BYTES = 32 << 10;

  private final Socket plain = new Socket();
  private final Socket socket;
  private final InputStream in;

  /**
   * Connects to a replica.
   *
   * @param timeoutMs how long to wait for a reply; 0 means no limit
   */
  public RespConnection(Address address, int timeoutMs) throws IOException {
    if (!address.hasRoute()) {
      throw new NoRouteToHostException("this console has no route to it");
    }
    try {
      plain.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_TIMEOUT_MS);
      plain.setSoTimeout(timeoutMs);
      plain.setOption(StandardSocketOptions.TCP_NODELAY, true);
      this.socket = address.access().admit(plain, address.host());
      this.in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }

  public void setTimeout(int timeoutMs) throws IOException {
    socket.setSoTimeout(timeoutMs);
  }

  /** The bytes after the last reply. The stream has a buffer, and supports marks. */
  public InputStream input() {
    return in;
  }

  /** With TLS, {@link #input} counts as available only what it has decrypted already. */
  public boolean hasUnreadBytes() throws IOException {
    return plain.getInputStream().available() > 0;
  }

  public OutputStream output() throws IOException {
    return socket.getOutputStream();
  }

  void disableTimeout() throws IOException {
    socket.setSoTimeout(0);
  }

  /** Sends a command and waits for its reply. {@code arguments}: as in {@link RawText}. */
  public RespReply call(List<String> arguments) throws IOException {
    send(arguments);
    return read();
  }

  /** Makes a new connection use a database. If that fails, the connection is closed. */
  public RespConnection in(int database) throws IOException {
    try {
      if (database != 0 && call(List.of("SELECT", "" + database)) instanceof RespReply.Failure no) {
        throw new IOException("it refuses database " + database + ": " + no.message());
      }
      return this;
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Receives replies one by one. */
  public interface Replies<E extends Exception> {
    void accept(RespReply next) throws IOException, E;
  }

  /** Sends many commands without waiting for each reply. */
  public List<RespReply> callAll(List<List<String>> commands) throws IOException {
    List<RespReply> replies = new ArrayList<>();
    this.<RuntimeException>callAll(commands, replies::add);
    return replies;
  }

  /**
   * Sends many commands, and hands each reply on as it arrives. Only as many are on the way as the
   * buffers of the system take, since a server may stop reading until its replies are read. After
   * any exception the connection must be closed.
   */
  public <E extends Exception> void callAll(List<List<String>> commands, Replies<E> replies)
      throws IOException, E {
    ByteArrayOutputStream requests = new ByteArrayOutputStream();
    int sent = 0;
    int answered = 0;
    for (List<String> arguments : commands) {
      write(arguments, requests);
      sent++;
      if (requests.size() >= PIPELINED_BYTES || sent == commands.size()) {
        socket.getOutputStream().write(requests.toByteArray());
        requests.reset();
        for (; answered < sent; answered++) {
          replies.accept(read());
        }
      }
    }
  }

  private void send(List<String> arguments) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    write(arguments, request);
    socket.getOutputStream().write(request.toByteArray());
  }

  /** Writes a command as clients send it. */
  public static void write(List<String> arguments, ByteArrayOutputStream request) {
    request.writeBytes(("*" + arguments.size() + "\r\n").getBytes(US_ASCII));
    for (String argument : arguments) {
      request.writeBytes(("$" + argument.length() + "\r\n").getBytes(US_ASCII));
      request.writeBytes(RawText.toBytes(argument));
      request.writeBytes("\r\n".getBytes(US_ASCII));
    }
  }

  /** Waits for the next reply, or the next message of a stream. */
  public RespReply read() throws IOException {
    String line = readLine();
    String rest = line.isEmpty() ? "" : line.substring(1);
    return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
      case '+' -> new RespReply.Text(rest);
      case '-' -> new RespReply.Failure(RawText.decode(rest));
      case ':' -> new RespReply.Whole(parseNumber(rest, Long.MAX_VALUE));
      case '$' -> readString(parseNumber(rest, Long.MAX_VALUE));
      case '*' -> readArray((int) parseNumber(rest, MAX_LENGTH));
      default -> throw new IOException("not a RESP2 reply: '" + line + "'");
    };
  }

  /** A string of a reply is too long to be read. */
  public static final class LongReply extends IOException {
    private static final long serialVersionUID = 1;

    private LongReply() {
      super("a string is longer than " + (MAX_LENGTH >> 20) + " MiB");
    }
  }

  private RespReply readString(long length) throws IOException {
    if (length > MAX_LENGTH) {
      throw new LongReply();
    }
    if (length < 0) {
      return new RespReply.Nil();
    }
    byte[] bytes = in.readNBytes((int) length);
    if (bytes.length < length || in.read() != '\r' || in.read() != '\n') {
      throw new EOFException("the connection closed within a reply");
    }
    return new RespReply.Text(RawText.fromBytes(bytes));
  }

  private RespReply readArray(int count) throws IOException {
    if (count < 0) {
      return new RespReply.Nil();
    }
    List<RespReply> items = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      items.add(read());
    }
    return new RespReply.Items(items);
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int b = in.read(); b != '\r'; b = in.read()) {
      if (b < 0 || line.length() > 1 << 16) {
        throw new EOFException("the connection closed");
      }
      line.append((char) b);
    }
    if (in.read() != '\n') {
      throw new IOException("not a RESP2 reply: a line does not end with CRLF");
    }
    return line.toString();
  }

  private static long parseNumber(String text, long max) throws IOException {
    try {
      long number = Long.parseLong(text);
      if (number <= max) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw new IOException("not a RESP2 reply: invalid number '" + text + "'");
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // The connection is not used again.
    }
  }
}
