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
import java.util.function.Consumer;
import java.util.function.Function;
import synod.client.Access;
import synod.client.resp.RespWriter;
import synod.tools.console.shell.RawText;

/**
 * A connection that speaks the Redis protocol. It must be closed after an {@link IOException},
 * because the next reply may belong to an earlier request.
 */
public final class RespConnection implements Closeable {
  /** Longer than a gateway keeps a command, so that the replica reports the outcome. */
  public static final int COMMAND_TIMEOUT_MS = 15_000;

  public static final List<String> PING = List.of("PING");

  private static final int CONNECT_TIMEOUT_MS = 1000;
  private static final int MAX_LENGTH = 64 << 20;
  private static final int PIPELINED_BYTES = 32 << 10;
  private static final int MAX_LINE = 64 << 10;

  /** The longest string of the Redis protocol. */
  private static final int MAX_PROTOCOL_LENGTH = 512 << 20;

  private static final int POLL_MS = 50;
  private static final int PROBE_INTERVAL_MS = 5000;
  private static final int LAST_REPLY_MS = 1000;

  private final Address address;
  private final Socket socket;
  private final InputStream in;
  private final ReplyReader reader;
  private final Consumer<RespReply> pushes;

  /** The user has pressed Ctrl-C. */
  public static final class Interrupted extends IOException {
    private static final long serialVersionUID = 1;

    private Interrupted() {
      super("interrupted");
    }
  }

  /**
   * Connects to a replica.
   *
   * @param timeoutMs how long to wait for a reply; 0 means no limit
   */
  public RespConnection(Address address, int timeoutMs) throws IOException {
    this(address, timeoutMs, in -> new ReplyReader(in, MAX_LINE, MAX_LENGTH), push -> {});
  }

  /**
   * Connects for commands that the user types, whose replies may have any size.
   *
   * @param pushes receives the messages of RESP3 that arrive before the reply to {@link
   *     #callWithin} or {@link #callBlocking}
   */
  public RespConnection(Address address, Consumer<RespReply> pushes) throws IOException {
    this(
        address,
        COMMAND_TIMEOUT_MS,
        in -> new ReplyReader(in, MAX_PROTOCOL_LENGTH, MAX_PROTOCOL_LENGTH),
        pushes);
  }

  private RespConnection(
      Address address,
      int timeoutMs,
      Function<InputStream, ReplyReader> readerOf,
      Consumer<RespReply> pushes)
      throws IOException {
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
    this.address = address;
    this.reader = readerOf.apply(in);
    this.pushes = pushes;
  }

  public Address address() {
    return address;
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
    List<byte[]> words = new ArrayList<>(arguments.size());
    for (String argument : arguments) {
      words.add(RawText.toBytes(argument));
    }
    RespWriter.write(words, request);
  }

  /** Waits for the next reply, or the next message of a stream. */
  public RespReply read() throws IOException {
    return reader.read();
  }

  // ---------------------------------------------------------------- waits that an interrupt ends

  /** Sends a command that a healthy replica answers at once. */
  public RespReply callWithin(List<String> command, int timeoutMs) throws IOException {
    send(command);
    return skipPushes(() -> nextWithin(timeoutMs));
  }

  /**
   * Sends a command that may block. After an interrupt it closes the output, which ends the wait at
   * the replica, and reads on: an element that the replica has already written would be lost.
   */
  public RespReply callBlocking(List<String> command) throws IOException {
    send(command);
    try {
      return skipPushes(this::next);
    } catch (Interrupted interrupted) {
      try {
        socket.shutdownOutput();
        return skipPushes(() -> nextWithin(LAST_REPLY_MS));
      } catch (IOException noReply) {
        throw interrupted;
      } finally {
        Thread.currentThread().interrupt();
      }
    }
  }

  private interface Source {
    RespReply read() throws IOException;
  }

  private RespReply skipPushes(Source source) throws IOException {
    RespReply reply = source.read();
    while (reply instanceof RespReply.Items items && items.kind() == RespReply.Items.Kind.PUSH) {
      pushes.accept(reply);
      reply = source.read();
    }
    return reply;
  }

  /** Waits for a reply or a message as long as the replica answers on another connection. */
  public RespReply next() throws IOException {
    while (!awaitInterruptibly(PROBE_INTERVAL_MS)) {
      try (RespConnection probe = new RespConnection(address, COMMAND_TIMEOUT_MS)) {
        probe.callWithin(PING, COMMAND_TIMEOUT_MS);
      } catch (Access.RefusedException e) {
        // A replica that refuses a new login is alive.
      } catch (IOException e) {
        if (e instanceof Interrupted || !awaitInterruptibly(POLL_MS)) {
          throw e;
        }
      }
    }
    return read();
  }

  private RespReply nextWithin(int timeoutMs) throws IOException {
    if (!awaitInterruptibly(timeoutMs)) {
      throw new SocketTimeoutException();
    }
    return read();
  }

  private boolean awaitInterruptibly(int timeoutMs) throws IOException {
    for (int waited = 0; waited < timeoutMs; waited += POLL_MS) {
      if (Thread.interrupted()) {
        throw new Interrupted();
      }
      if (awaitInput(POLL_MS)) {
        return true;
      }
    }
    return false;
  }

  /** Fails if the replica has closed the connection. It sends nothing. */
  public void requireOpen() throws IOException {
    awaitInput(1);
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
