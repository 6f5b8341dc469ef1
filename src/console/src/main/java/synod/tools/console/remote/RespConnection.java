package synod.tools.console.remote;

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
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.List;
import synod.client.resp.RespReader;
import synod.client.resp.RespWriter;
import synod.tools.console.shell.RawText;

/**
 * A connection that speaks RESP2. State: the socket. It must be closed after an {@link
 * IOException}, because the next reply may belong to an earlier request.
 */
public final class RespConnection implements Closeable {
  private static final int CONNECT_TIMEOUT_MS = 1000;
  private static final int MAX_LENGTH = 64 << 20;
  private static final int PIPELINED_BYTES = 32 << 10;
  private static final int MAX_LINE = 64 << 10;

  private static final RespReader.Values<RespReply> VALUES =
      new RespReader.Values<>(
          bytes -> new RespReply.Text(RawText.fromBytes(bytes)),
          RespReply.Failure::new,
          RespReply.Whole::new,
          RespReply.Items::new,
          RespReply.Items::new,
          new RespReply.Nil());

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
    Socket plain = new Socket();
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

  public OutputStream output() throws IOException {
    return socket.getOutputStream();
  }

  /** Sends a command and waits for its reply. {@code arguments}: as in {@link RawText}. */
  public RespReply call(List<String> arguments) throws IOException {
    return callAll(List.of(arguments)).get(0);
  }

  /** Sends a command, and leaves its reply in {@link #input}. */
  public void send(List<String> arguments) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    write(arguments, request);
    request.writeTo(output());
  }

  /** Whether a byte arrives in time. It stays unread. Fails at the end of the stream. */
  public boolean awaitInput(int timeoutMs) throws IOException {
    int usual = socket.getSoTimeout();
    socket.setSoTimeout(timeoutMs);
    try {
      in.mark(1);
      if (in.read() < 0) {
        throw new EOFException("the connection closed");
      }
      in.reset();
      return true;
    } catch (SocketTimeoutException e) {
      return false;
    } finally {
      socket.setSoTimeout(usual);
    }
  }

  /** Tells the replica that no command follows. Replies can still be read. */
  public void closeOutput() throws IOException {
    socket.shutdownOutput();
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

  /** Writes a command as clients send it. */
  public static void write(List<String> arguments, ByteArrayOutputStream request) {
    RespWriter.write(arguments.stream().map(RawText::toBytes).toList(), request);
  }

  /** Waits for the next reply, or the next message of a stream. */
  public RespReply read() throws IOException {
    return new RespReader(in, MAX_LINE, MAX_LENGTH).read(VALUES);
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
