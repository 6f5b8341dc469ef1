package synod.tools.transfer.follow;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.client.resp.RespReader;
import synod.tools.console.remote.Daemon;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.copy.SpoolFile;
import synod.tools.transfer.spool.DiskQueue;

/**
 * One connection to a server, as its replica. A thread writes all that arrives to disk at once,
 * because the server drops a replica for which it has to keep too much.
 *
 * <pre>
 *   REPLCONF ...                 +OK
 *   PSYNC id offset+1            +CONTINUE [new id]
 *                            or  +FULLRESYNC id offset, and $length RDB or $EOF:mark RDB mark
 *   newlines, until the RDB has arrived
 *   REPLCONF ACK offset          commands, and PING when there are none
 * </pre>
 *
 * The server sends newlines too, while it prepares the RDB.
 */
final class ReplicationLink implements AutoCloseable {
  private static final Pattern FULL = Pattern.compile("\\+FULLRESYNC (\\w{40}) (\\d{1,18})");
  private static final Pattern PARTIAL = Pattern.compile("\\+CONTINUE(?: (\\w{40}))?");
  private static final Pattern RDB = Pattern.compile("\\$(?:EOF:(.{40})|(\\d{1,18}))");

  /** The server loads its data, is a replica without its master, or runs a long script. */
  private static final Pattern NOT_NOW =
      Pattern.compile("-(LOADING|NOMASTERLINK|MASTERDOWN|BUSY)\\b.*");

  /**
   * A server ignores an acknowledgement that overtakes the end of its copying process, and gathers
   * its commands until the next one.
   */
  private static final long ACKNOWLEDGE_MS = 100;

  private final RespConnection connection;
  private final InputStream in;
  private final Thread reader = Thread.currentThread();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final DiskQueue commands = new DiskQueue();
  private final SpoolFile rdb;
  private volatile Optional<StreamPosition> start = Optional.empty();

  /** Negative until the RDB has arrived, and 0 until the store has it. */
  private volatile long applied = -1;

  /** The server does not let this user be its replica. */
  static final class Refused extends IOException {
    private static final long serialVersionUID = 1;

    private Refused(String answer) {
      super(
          "the source refuses PSYNC: "
              + RawText.display(answer.replaceFirst("^-", "").strip())
              + ". Give its user +psync and +replconf. If a provider forbids them, import without"
              + " --follow, stop the programs, and import again with --delete");
    }
  }

  /**
   * Asks for the changes after a position. The calling thread is unparked when something arrives.
   *
   * @param connection logged in, with a timeout that is longer than the time between two PINGs. The
   *     link closes it
   */
  ReplicationLink(RespConnection connection, Optional<StreamPosition> from) throws IOException {
    this.connection = connection;
    this.in = connection.input();
    this.rdb = new SpoolFile();
    Daemon.start("import-receive", () -> receive(from));
  }

  /**
   * Where the commands begin; {@linkplain StreamPosition#isCopying copying} if an {@link #rdb}
   * comes first. Empty until that has arrived.
   */
  Optional<StreamPosition> start() throws IOException {
    if (start.isEmpty()) {
      commands.checkEnd();
    }
    return start;
  }

  SpoolFile rdb() {
    return rdb;
  }

  DiskQueue commands() {
    return commands;
  }

  // ---------------------------------------------------------------- the thread that receives

  private void receive(Optional<StreamPosition> from) {
    try {
      StreamPosition first = resume(from);
      Daemon.start("import-acknowledge", this::keepAlive);
      if (first.isCopying()) {
        receiveRdb();
      }
      // After an RDB with a mark, the server holds its commands back until this.
      acknowledge(first.isCopying() ? 0 : first.offset());
      start = Optional.of(first);
      byte[] block = new byte[SpoolFile.Blocks.BYTES];
      while (true) {
        LockSupport.unpark(reader);
        commands.add(block, read(block, block.length));
      }
    } catch (IOException e) {
      commands.endWith(e);
      connection.close();
      LockSupport.unpark(reader);
    }
  }

  private StreamPosition resume(Optional<StreamPosition> from) throws IOException {
    // A server that refuses an option works without it. Valkey wants a version before it sends
    // fields that expire.
    connection.call(List.of("REPLCONF", "capa", "eof", "capa", "psync2"));
    connection.call(List.of("REPLCONF", "version", "9.0.0"));
    send(
        from.map(at -> List.of("PSYNC", at.replicationId(), String.valueOf(at.offset() + 1)))
            .orElse(List.of("PSYNC", "?", "-1")));
    String answer = nextLine();
    Matcher partial = PARTIAL.matcher(answer);
    Matcher full = FULL.matcher(answer);
    if (partial.matches() && from.isPresent()) {
      String id = Optional.ofNullable(partial.group(1)).orElse(from.get().replicationId());
      return new StreamPosition(id, from.get().offset(), from.get().database());
    }
    if (full.matches()) {
      return new StreamPosition(
          full.group(1), Long.parseLong(full.group(2)), StreamPosition.COPYING);
    }
    throw NOT_NOW.matcher(answer).matches()
        ? new IOException(RawText.display(answer.substring(1)))
        : new Refused(answer);
  }

  private void receiveRdb() throws IOException {
    String line = nextLine();
    Matcher header = RDB.matcher(line);
    if (!header.matches()) {
      throw new IOException("the source sends no copy: " + RawText.display(line));
    }
    Optional<String> mark = Optional.ofNullable(header.group(1));
    long length = mark.isPresent() ? Long.MAX_VALUE : Long.parseLong(header.group(2));
    byte[] block = new byte[SpoolFile.Blocks.BYTES];
    while (rdb.size() < length && !(mark.isPresent() && endsWith(mark.get()))) {
      rdb.append(block, read(block, (int) Math.min(block.length, length - rdb.size())));
    }
  }

  private boolean endsWith(String mark) throws IOException {
    byte[] last = new byte[mark.length()];
    return rdb.size() >= last.length
        && rdb.read(rdb.size() - last.length, last, 0, last.length) == last.length
        && RawText.fromBytes(last).equals(mark);
  }

  private int read(byte[] block, int most) throws IOException {
    int count = in.read(block, 0, most);
    if (count < 0) {
      throw new EOFException("the source has closed the connection");
    }
    return count;
  }

  /** The next line that is not empty. */
  private String nextLine() throws IOException {
    String line = "";
    while (line.isEmpty()) {
      line = new RespReader(in, CommandStream.MAX_LINE_BYTES).line().stripTrailing();
    }
    return line;
  }

  // ---------------------------------------------------------------- acknowledgements

  /** The store has all changes up to here. So {@code WAIT} at the source counts it rightly. */
  void acknowledge(long offset) {
    applied = offset;
    try {
      send(List.of("REPLCONF", "ACK", String.valueOf(offset)));
    } catch (IOException e) {
      // The thread that receives notices it too, and what is on disk can still be applied.
    }
  }

  /** The server drops a silent replica, also while the store elects a leader. */
  private void keepAlive() {
    try {
      while (!closed.await(ACKNOWLEDGE_MS, TimeUnit.MILLISECONDS)) {
        long offset = applied;
        if (offset < 0) {
          send("\n".getBytes(US_ASCII));
        } else {
          send(List.of("REPLCONF", "ACK", String.valueOf(offset)));
        }
      }
    } catch (IOException | InterruptedException e) {
      // The reader of a broken connection notices it too.
    }
  }

  private void send(List<String> arguments) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    RespConnection.write(arguments, request);
    send(request.toByteArray());
  }

  private synchronized void send(byte[] bytes) throws IOException {
    connection.output().write(bytes);
  }

  @Override
  public void close() {
    closed.countDown();
    connection.close();
    commands.close();
    rdb.close();
  }
}
