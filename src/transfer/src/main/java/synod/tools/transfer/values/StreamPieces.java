package synod.tools.transfer.values;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import synod.base.Bytes;
import synod.client.ErrorCode;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamValue.Past;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.values.StreamWrites.Cursor;

/**
 * Reads a stream in pieces, up to the id that is its last one at the start.
 *
 * <p>The positions of the groups are read first. So the copy delivers an entry again that a
 * consumer gets meanwhile. In another order that entry could be neither pending nor undelivered.
 */
final class StreamPieces {
  /** So many pending entries of all groups together are in memory. */
  private static final int PENDING_AT_ONCE = 1000;

  private final CommandSender server;
  private final String key;
  private final long clockShift;
  private long entriesAsked = KeyReader.FIRST_PIECE;

  /** {@code clockShift}: see {@link ExpiryTimes#clockShift}. */
  StreamPieces(CommandSender server, String key, long clockShift) {
    this.server = server;
    this.key = key;
    this.clockShift = clockShift;
  }

  /** Writes nothing if the stream has gone. */
  void copyTo(StreamWrites copy) throws ConsoleCommand.Failed {
    List<RespReply> groups = ask("XINFO", "GROUPS", key);
    Optional<Past> past = past();
    if (past.isEmpty()) {
      return;
    }
    for (RespReply group : groups) {
      addGroup(group, Math.max(1, PENDING_AT_ONCE / groups.size()), copy);
    }
    copy.finish(new Pages<>(from -> entries(from, past.get().last()), StreamEntry::id), past.get());
  }

  /** Redis 6 tells only the last id. */
  private Optional<Past> past() throws ConsoleCommand.Failed {
    RespReply info = new RespReply.Items(ask("XINFO", "STREAM", key));
    if (info.items().isEmpty()) {
      return Optional.empty();
    }
    RespReply deleted = info.field("max-deleted-entry-id");
    return Optional.of(
        new Past(
            id(info.field("last-generated-id")),
            deleted instanceof RespReply.Nil ? EntryId.ZERO : id(deleted),
            info.field("entries-added").number()));
  }

  private void addGroup(RespReply info, int page, StreamWrites copy) throws ConsoleCommand.Failed {
    String name = info.field("name").raw();
    long read =
        info.field("entries-read") instanceof RespReply.Whole count
            ? count.number()
            : Position.UNKNOWN;
    List<String> consumers = new ArrayList<>();
    for (RespReply consumer : ask("XINFO", "CONSUMERS", key, name)) {
      consumers.add(consumer.field("name").raw());
    }
    copy.addGroup(
        name,
        new Position(id(info.field("last-delivered-id")), read),
        consumers,
        new Pages<>(from -> pending(name, from, page), Pending::id));
  }

  private List<Pending> pending(String group, EntryId from, int count)
      throws ConsoleCommand.Failed {
    List<RespReply> rows = ask("XPENDING", key, group, from.toString(), "+", String.valueOf(count));
    if (rows.isEmpty()) {
      return List.of();
    }
    long now = (long) ExpiryTimes.timeOfDay(server) + clockShift;
    List<Pending> page = new ArrayList<>();
    for (RespReply row : rows) {
      List<RespReply> parts = row.array();
      long idle = parts.get(2).number(); // -1 after XNACK: any consumer may claim it at once
      EntryId id = id(parts.get(0));
      long deliveries = parts.get(3).number();
      page.add(
          idle < 0
              ? Pending.released(id, deliveries)
              : new Pending(id, bytes(parts.get(1)), Math.max(0, now - idle), deliveries));
    }
    return List.copyOf(page);
  }

  /** A server refuses entries that are too long together, but gives one of them. */
  private List<StreamEntry> entries(EntryId from, EntryId last) throws ConsoleCommand.Failed {
    String start = from.toString();
    String end = last.toString();
    List<RespReply> rows =
        server.callOne("XRANGE", key, start, end, "COUNT", String.valueOf(entriesAsked))
                instanceof RespReply.Items found
            ? found.items()
            : ask("XRANGE", key, start, end, "COUNT", "1");
    List<StreamEntry> page = new ArrayList<>();
    for (RespReply row : rows) {
      List<Bytes> fields = row.array().get(1).array().stream().map(StreamPieces::bytes).toList();
      page.add(new StreamEntry(id(row.array().get(0)), fields));
    }
    long bytes = page.stream().mapToLong(StreamEntry::replyBytes).sum();
    entriesAsked = KeyReader.nextCount(entriesAsked, page.size(), bytes);
    return page;
  }

  // ---------------------------------------------------------------- replies

  /** Empty if the stream or the group has gone meanwhile. */
  private List<RespReply> ask(String... arguments) throws ConsoleCommand.Failed {
    RespReply reply = server.callOne(arguments);
    if (!(reply instanceof RespReply.Failure failure)) {
      return reply.array();
    }
    if (failure.is(ErrorCode.NOGROUP) || failure.is(ErrorCode.NO_SUCH_KEY)) {
      return List.of();
    }
    throw new ConsoleCommand.Failed(arguments[0] + ": " + failure.message(), failure.code());
  }

  private static EntryId id(RespReply reply) throws ConsoleCommand.Failed {
    return EntryId.tryParse(bytes(reply))
        .orElseThrow(
            () -> new ConsoleCommand.Failed("unexpected id of an entry: " + reply.display()));
  }

  private static Bytes bytes(RespReply reply) {
    return Bytes.of(RawText.toBytes(reply.raw()));
  }

  private interface PageReader<T> {
    List<T> read(EntryId from) throws ConsoleCommand.Failed;
  }

  /** Reads the next page when the last one is used up. */
  private static final class Pages<T> implements Cursor<T> {
    private final PageReader<T> reader;
    private final Function<T, EntryId> id;
    private final Queue<T> page = new ArrayDeque<>();
    private Optional<EntryId> from = Optional.of(EntryId.ZERO);

    private Pages(PageReader<T> reader, Function<T, EntryId> id) {
      this.reader = reader;
      this.id = id;
    }

    @Override
    public Optional<T> next() throws ConsoleCommand.Failed {
      if (page.isEmpty() && from.isPresent()) {
        page.addAll(reader.read(from.get()));
      }
      Optional<T> next = Optional.ofNullable(page.poll());
      from = next.map(id).flatMap(EntryId::next);
      return next;
    }
  }
}
