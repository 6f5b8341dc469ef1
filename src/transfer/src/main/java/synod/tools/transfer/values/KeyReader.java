package synod.tools.transfer.values;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongFunction;
import synod.client.ErrorCode;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.Sink;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Reads the keys of a server, Redis or Synod: small ones many at once, large ones in pieces. So a
 * copy takes some MB of memory, and no request keeps the server busy for long.
 */
public final class KeyReader {
  /** A value with more elements, or more bytes, is read in pieces. */
  private static final int MANY = 512;

  public static final int LARGE = 256 << 10;

  /** A piece has about this many bytes. The first one of a value has few elements. */
  private static final int PIECE_BYTES = 256 << 10;

  static final int FIRST_PIECE = 4;

  /** Elements of which nobody knows the length: long ones may come behind short ones. */
  private static final int MAX_ASKED = 32;

  private static final int LONG_STRING = 1 << 20;

  /** {@code MOVED} and {@code ASK} of a cluster are among the other codes. */
  private static final List<ErrorCode> OF_ONE_KEY =
      List.of(ErrorCode.ERR, ErrorCode.WRONGTYPE, ErrorCode.NOPERM, ErrorCode.OTHER);

  private final CommandSender server;
  private final Times times;

  /**
   * How the times in a value are read.
   *
   * @param shift see {@link ExpiryTimes#clockShift}
   * @param goneBefore fields that expire earlier, by the clock of the store, are left out
   */
  record Times(long shift, long goneBefore) {}

  public KeyReader(CommandSender server) {
    this(server, 0);
  }

  /** {@code clockShift}: see {@link ExpiryTimes#clockShift}. */
  public KeyReader(CommandSender server, long clockShift) {
    this(server, new Times(clockShift, 0));
  }

  KeyReader(CommandSender server, Times times) {
    this.server = server;
    this.times = times;
  }

  /**
   * A key.
   *
   * @param type in the words of {@code TYPE}
   * @param bytes an estimate, {@link #LARGE} or more for a value that is read in pieces
   */
  public record Entry(String name, String type, long bytes) {
    public boolean isLarge() {
      return bytes >= LARGE;
    }

    private Entry withBytes(RespReply size) {
      return new Entry(name, type, size.number());
    }
  }

  // ---------------------------------------------------------------- sizes

  /** Hears of a key that the server refuses to read. */
  public interface Unreadable {
    Unreadable THROWS =
        (name, failure) -> {
          throw failure;
        };

    void accept(String name, ConsoleCommand.Failed failure) throws ConsoleCommand.Failed;
  }

  /** Why a source does not give a key. A failure that concerns all keys is thrown again. */
  public static String problemOfKey(ConsoleCommand.Failed failure) throws ConsoleCommand.Failed {
    if (failure.code().filter(OF_ONE_KEY::contains).isEmpty()) {
      throw failure;
    }
    // Numbers and quoted names would make a reason of each key.
    return "the source answers " + failure.getMessage().replaceAll("'.*'|\\d[\\d.: ]*$", "...");
  }

  /** Types and sizes, without keys that are gone. */
  public List<Entry> describe(List<String> names) throws ConsoleCommand.Failed {
    return describe(names, Unreadable.THROWS);
  }

  /** The same without the keys that the server refuses. */
  public List<Entry> describe(List<String> names, Unreadable refused) throws ConsoleCommand.Failed {
    List<RespReply> types = server.callEach("TYPE", names);
    List<Entry> entries = new ArrayList<>(names.size());
    List<List<String>> sizes = new ArrayList<>(names.size());
    for (int i = 0; i < names.size(); i++) {
      String type = types.get(i).raw();
      if (types.get(i) instanceof RespReply.Failure failure) {
        refused.accept(
            names.get(i), new ConsoleCommand.Failed("TYPE: " + failure.message(), failure.code()));
      } else if (!type.equals("none") && !type.isEmpty()) {
        entries.add(new Entry(names.get(i), type, LARGE));
        sizes.add(List.of(sizeCommand(type), names.get(i)));
      }
    }
    List<RespReply> lengths = server.call(sizes);
    List<Integer> few = new ArrayList<>();
    List<List<String>> usages = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      Entry key = entries.get(i);
      if (key.type().equals("string")) {
        entries.set(i, key.withBytes(lengths.get(i)));
      } else if (lengths.get(i).number() <= MANY) {
        few.add(i);
        usages.add(List.of("MEMORY", "USAGE", key.name(), "SAMPLES", "0"));
      }
    }
    Iterator<RespReply> memory = server.call(usages).iterator();
    few.forEach(i -> entries.set(i, entries.get(i).withBytes(memory.next())));
    return entries;
  }

  private static String sizeCommand(String type) {
    return switch (type) {
      case "string" -> "STRLEN";
      case "hash" -> "HLEN";
      case "set" -> "SCARD";
      case "zset" -> "ZCARD";
      case "list" -> "LLEN";
      case "stream" -> "XLEN";
      default -> "EXISTS";
    };
  }

  // ---------------------------------------------------------------- large values

  /**
   * Reads a value in pieces, as the commands that write it to the key {@code to}. Elements that
   * change meanwhile may be in the copy or not, as with all scans.
   */
  public void readInPieces(Entry key, String to, Sink<List<String>> commands)
      throws ConsoleCommand.Failed {
    switch (key.type()) {
      case "string" -> readString(key, to, commands);
      case "hash" ->
          scan(
              "HSCAN",
              key.name(),
              pairs -> new HashPieces(to, commands).copy(server, key.name(), pairs, times));
      case "set" -> scan("SSCAN", key.name(), members -> write("SADD", to, members, commands));
      case "zset" ->
          scan("ZSCAN", key.name(), pairs -> write("ZADD", to, swapped(pairs), commands));
      case "stream" ->
          new StreamPieces(server, key.name(), times.shift())
              .copyTo(new StreamWrites(to, commands));
      default -> readList(key.name(), items -> write("RPUSH", to, items, commands));
    }
  }

  /** The longest strings do not fit into memory several times. */
  private void readString(Entry key, String to, Sink<List<String>> commands)
      throws ConsoleCommand.Failed {
    if (key.bytes() <= LONG_STRING) {
      RespReply value = server.callSure("GET", key.name());
      if (value instanceof RespReply.Text text) {
        commands.accept(List.of("SET", to, text.raw()));
      }
      return;
    }
    for (long from = 0; from < key.bytes(); from += LONG_STRING) {
      String last = String.valueOf(from + LONG_STRING - 1);
      RespReply piece = server.callSure("GETRANGE", key.name(), String.valueOf(from), last);
      commands.accept(List.of("APPEND", to, piece.raw()));
    }
  }

  private void scan(String command, String key, Sink<List<String>> pieces)
      throws ConsoleCommand.Failed {
    Gathered gathered = new Gathered(pieces);
    String cursor = "0";
    do {
      String from = cursor;
      List<RespReply> parts =
          gathered.ask(count -> List.of(command, key, from, "COUNT", String.valueOf(count)));
      cursor = parts.get(0).raw();
      gathered.add(parts.get(1).array());
    } while (!cursor.equals("0"));
    gathered.end();
  }

  private void readList(String key, Sink<List<String>> pieces) throws ConsoleCommand.Failed {
    Gathered gathered = new Gathered(pieces);
    long at = 0;
    while (true) {
      long from = at;
      List<RespReply> items =
          gathered.ask(count ->
              List.of("LRANGE", key, String.valueOf(from), String.valueOf(from + count - 1)));
      if (items.isEmpty()) {
        gathered.end();
        return;
      }
      gathered.add(items);
      at += items.size();
    }
  }

  /** Elements that were read and not handed on. */
  private final class Gathered {
    private final Sink<List<String>> pieces;
    private List<String> elements = new ArrayList<>();
    private long bytes;
    private long count = FIRST_PIECE;

    private Gathered(Sink<List<String>> pieces) {
      this.pieces = pieces;
    }

    /** A server refuses elements that are too long together, but gives one of them. */
    private List<RespReply> ask(LongFunction<List<String>> question) throws ConsoleCommand.Failed {
      RespReply reply = server.call(List.of(question.apply(count))).get(0);
      if (reply instanceof RespReply.Failure) {
        count = 1;
        reply = server.callSure(question.apply(count).toArray(String[]::new));
      }
      return reply.array();
    }

    private void add(List<RespReply> found) throws ConsoleCommand.Failed {
      long before = bytes;
      for (RespReply element : found) {
        elements.add(element.raw());
        bytes += element.raw().length();
      }
      count = nextCount(count, found.size(), bytes - before);
      if (elements.size() >= MANY || bytes >= PIECE_BYTES) {
        end();
      }
    }

    private void end() throws ConsoleCommand.Failed {
      pieces.accept(elements);
      elements = new ArrayList<>();
      bytes = 0;
    }
  }

  /** How many elements to ask for after a reply with so many elements and bytes. */
  static long nextCount(long asked, int found, long bytes) {
    long fitting = PIECE_BYTES * (1L + found) / (1 + bytes);
    return Math.max(1, Math.min(Math.min(4 * asked, fitting), MAX_ASKED));
  }

  /** The scores come after the members, and go before them. */
  private static List<String> swapped(List<String> pairs) {
    List<String> swapped = new ArrayList<>();
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      swapped.add(pairs.get(i + 1));
      swapped.add(pairs.get(i));
    }
    return swapped;
  }

  /** Writes elements with commands that are not too long. A server may give more than was asked. */
  public static void write(
      String command, String key, List<String> elements, Sink<List<String>> commands)
      throws ConsoleCommand.Failed {
    boolean hasPairs = command.equals("HSET") || command.equals("ZADD");
    List<String> arguments = new ArrayList<>(List.of(command, key));
    long bytes = key.length();
    for (String element : elements) {
      arguments.add(element);
      bytes += element.length();
      boolean isFull = arguments.size() > 2 * MANY || bytes > PIECE_BYTES;
      if (isFull && (!hasPairs || arguments.size() % 2 == 0)) {
        commands.accept(arguments);
        arguments = new ArrayList<>(List.of(command, key));
        bytes = key.length();
      }
    }
    if (arguments.size() > 2) {
      commands.accept(arguments);
    }
  }
}
