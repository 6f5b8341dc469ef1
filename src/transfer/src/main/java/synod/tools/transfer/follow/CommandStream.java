package synod.tools.transfer.follow;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import synod.client.resp.RespReader;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.copy.SpoolFile;
import synod.tools.transfer.spool.DiskQueue;

/** Reads the commands that a link has received. */
final class CommandStream {
  private static final int BATCH_COMMANDS = 1000;
  private static final int BATCH_BYTES = 512 << 10;

  /** A transaction of the source stays whole, up to so many times the size of a batch. */
  private static final int MAX_TRANSACTION_BATCHES = 16;

  /** A command is in memory several times on its way to the store. */
  private static final long MAX_COMMAND_BYTES = Runtime.getRuntime().maxMemory() / 8;

  private static final int ARGUMENT_OVERHEAD = 48;
  static final int MAX_LINE_BYTES = 4096;

  /** A server sends these also while no program writes: for expiry, sentinels and its replicas. */
  private static final List<String> OF_AN_IDLE_SOURCE =
      List.of(
          "PING",
          "SELECT",
          "MULTI",
          "EXEC",
          "REPLCONF",
          "PUBLISH",
          "SPUBLISH",
          "DEL",
          "UNLINK",
          "HDEL",
          "PFCOUNT");

  private final DiskQueue queue;
  private final InputStream in;
  private StreamPosition position;

  /**
   * A command of the stream.
   *
   * @param isComplete false if it was too large for this process: then later arguments are missing
   * @param after the position after it
   */
  record Received(List<String> arguments, boolean isComplete, StreamPosition after) {
    String name() {
      return arguments.get(0).toUpperCase(Locale.ROOT);
    }

    /** False for a deletion, which may be an expiry: see {@link ProgramWrites}. */
    boolean isCertainlyOfAProgram() {
      return !OF_AN_IDLE_SOURCE.contains(name());
    }

    /** The name and the first argument, which is mostly a key. Values stay out of logs. */
    String describe() {
      return String.join(
          " ",
          arguments.stream()
              .limit(2)
              .map(word -> RawText.display(word.substring(0, Math.min(80, word.length()))))
              .toList());
    }
  }

  CommandStream(DiskQueue queue, StreamPosition start) {
    this.queue = queue;
    this.in = new BufferedInputStream(queue, SpoolFile.Blocks.BYTES);
    this.position = start;
  }

  StreamPosition position() {
    return position;
  }

  /** The commands for one transaction of the store: all that have arrived, within the bounds. */
  List<Received> batch() throws IOException {
    List<Received> commands = new ArrayList<>();
    long start = position.offset();
    boolean isInTransaction = false;
    boolean hasMore = in.available() > 0;
    if (!hasMore) {
      queue.checkEnd();
    }
    while (hasMore) {
      Received next = next();
      commands.add(next);
      isInTransaction =
          next.name().equals("MULTI") || (isInTransaction && !next.name().equals("EXEC"));
      long size =
          Math.max(commands.size() / BATCH_COMMANDS, (position.offset() - start) / BATCH_BYTES);
      hasMore = isInTransaction ? size < MAX_TRANSACTION_BATCHES : size == 0 && in.available() > 0;
    }
    return commands;
  }

  private Received next() throws IOException {
    RespReader reader = new RespReader(in, MAX_LINE_BYTES);
    long count = length(reader.header(), '*');
    List<String> arguments = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      long length = length(reader.header(), '$');
      long size = reader.position() + length + i * ARGUMENT_OVERHEAD;
      if (size <= MAX_COMMAND_BYTES && arguments.size() == i) {
        arguments.add(RawText.fromBytes(reader.string((int) Math.min(length, 1 << 30))));
      } else {
        reader.skipString(length);
      }
    }
    if (arguments.isEmpty()) {
      throw new IOException("the replication stream has an empty command");
    }
    boolean selects = arguments.size() == 2 && arguments.get(0).equalsIgnoreCase("SELECT");
    int database = selects ? number(arguments.get(1)) : position.database();
    position =
        new StreamPosition(
            position.replicationId(), position.offset() + reader.position(), database);
    return new Received(arguments, arguments.size() == count, position);
  }

  private static long length(RespReader.Header header, char type) throws IOException {
    if (header.type() != type) {
      throw header.unexpected();
    }
    return header.length();
  }

  private static int number(String text) throws IOException {
    try {
      return Integer.parseUnsignedInt(text);
    } catch (NumberFormatException e) {
      throw new IOException("not a number in the replication stream: " + RawText.display(text), e);
    }
  }
}
