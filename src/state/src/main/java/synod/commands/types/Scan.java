package synod.commands.types;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.Glob;
import synod.commands.MemoryLimit;
import synod.commands.Reply;

/**
 * One call of {@code SCAN}, {@code HSCAN}, {@code SSCAN} or {@code ZSCAN}. Names are visited in
 * order, and the {@link Cursor} stands for the next one. Only the {@link Candidates} of the pattern
 * are visited. A cursor is a place among all names, so it is valid with any pattern.
 *
 * <ol>
 *   <li>A scan returns each name that exists throughout, as in Redis.
 *   <li>It ends however the names change: a call also visits as many as were added ahead of it.
 *   <li>If it loses its place or cannot keep up, it goes on as a {@link Sweep}. Only then does a
 *       name come twice.
 * </ol>
 */
public final class Scan {
  static final Paging PAGING = Scan::fill;

  private static final int DEFAULT_COUNT = 10;
  private static final Bytes ANY = Bytes.utf8("*");

  /** A call visits at most so many more names than its client wants. */
  private static final int MAX_OWED = 65_536;

  private final Database database;
  private final long cursor;
  private long count = DEFAULT_COUNT;
  private boolean withValues = true;
  private Glob pattern;
  private Bytes prefix = Bytes.EMPTY;
  private Predicate<Bytes> isHidden = name -> false;
  private Optional<Bytes> type = Optional.empty();

  /** Gives cursors their meaning. */
  public interface Paging {
    /** Visits the names from the cursor of a scan on, and returns the next cursor. */
    long fill(Scan scan, Page page, Database.Names names);
  }

  /** Reads the cursor at this index, and the options after it. */
  Scan(Arguments arguments, int index, boolean mayHaveType, Database database) {
    this.database = database;
    pattern = Glob.of(ANY, database);
    cursor = parseCursor(arguments.get(index));
    for (int i = index + 1; i < arguments.size(); i++) {
      if (isFlag(arguments, i, "NOVALUES", "HSCAN") || isFlag(arguments, i, "NOSCORES", "ZSCAN")) {
        withValues = false;
      } else if (i + 1 == arguments.size()) {
        throw CommandError.syntax();
      } else {
        option(arguments, i++, mayHaveType);
      }
    }
  }

  /** Redis checks the cursor of a key before its type. */
  static void checkCursor(Arguments arguments) {
    parseCursor(arguments.get(2));
  }

  /** The scan of a key with so many elements. Redis reads no options for a missing key. */
  static Scan ofElements(Arguments arguments, long size, Database database) {
    Arguments read = size > 0 ? arguments : new Arguments(arguments.all().subList(0, 3));
    return new Scan(read, 2, false, database);
  }

  /** Redis takes 64 bits without a sign. Synod's cursors are smaller, so no name has the others. */
  private static long parseCursor(Bytes argument) {
    long bits =
        Decimal.parseUnsigned(argument).orElseThrow(() -> CommandError.of("invalid cursor"));
    return bits < 0 ? Long.MAX_VALUE : bits;
  }

  public long cursor() {
    return cursor;
  }

  public Database database() {
    return database;
  }

  /** Throws if the flag belongs to another command. */
  private static boolean isFlag(Arguments arguments, int index, String flag, String command) {
    boolean isFlag = arguments.is(index, flag);
    if (isFlag && !arguments.is(0, command)) {
      throw CommandError.of(flag + " option can only be used in " + command);
    }
    return isFlag;
  }

  private void option(Arguments arguments, int index, boolean mayHaveType) {
    if (arguments.is(index, "MATCH")) {
      pattern = Glob.of(arguments.get(index + 1), database);
      prefix = database.dialect().soughtPrefix(arguments.get(index + 1));
    } else if (arguments.is(index, "COUNT")) {
      count = arguments.integer(index + 1);
    } else if (arguments.is(index, "TYPE") && mayHaveType) {
      type = Optional.of(arguments.get(index + 1));
    } else {
      throw CommandError.syntax();
    }
    if (count < 1) {
      throw CommandError.syntax();
    }
  }

  /** These names count as visited, and are not returned. */
  Scan without(Predicate<Bytes> hidden) {
    isHidden = hidden;
    return this;
  }

  /** The type that keys must have, if there is one. */
  Optional<Bytes> type() {
    return type;
  }

  /** Runs the scan, and gives each name its value unless the request says otherwise. */
  Reply runWithValues(Paging paging, Database.Names names, UnaryOperator<Bytes> value) {
    return run(
        paging,
        names,
        (name, output) -> {
          output.accept(name);
          if (withValues) {
            output.accept(value.apply(name));
          }
        });
  }

  /**
   * Runs the scan.
   *
   * @param output adds a name that matches to the items of the reply
   */
  Reply run(Paging paging, Database.Names names, BiConsumer<Bytes, Consumer<Bytes>> output) {
    Page page = new Page(output);
    long following = names.isSorted() ? paging.fill(this, page, names) : page.visitAll(names);
    return new Reply.Array(
        List.of(new Reply.Bulk(Decimal.write(following)), new Reply.Array(page.items)));
  }

  /** The {@link Paging} with a {@link Cursor}. */
  private long fill(Page page, Database.Names names) {
    Cursor cursors = new Cursor(names, database);
    Candidates candidates = new Candidates(names, prefix);
    Optional<Bytes> from = cursors.nameOf(cursor);
    long owed = from.map(name -> cursors.owed(cursor, name)).orElse(0L);
    if (from.isEmpty() || owed - count > MAX_OWED) {
      long following = new Sweep(page).run(candidates, cursor, count);
      pattern.check();
      return following;
    }
    Optional<Bytes> next = page.visitFrom(from.get(), candidates, owed);
    if (next.isEmpty()) {
      return 0;
    }
    return page.visited < owed ? Sweep.FIRST : cursors.between(page.last, next.get());
  }

  /** The items of the reply. */
  public final class Page {
    private final List<Reply> items = new ArrayList<>();
    private final MemoryLimit limit = MemoryLimit.ofReply(database);
    private final BiConsumer<Bytes, Consumer<Bytes>> output;
    private Bytes last = Bytes.EMPTY;
    private long visited;
    private long bytes;

    private Page(BiConsumer<Bytes, Consumer<Bytes>> output) {
      this.output = output;
    }

    /** Visits as many names as the client wants or the scan owes. Returns the next one. */
    public Optional<Bytes> visitFrom(Bytes from, Database.Names names, long owed) {
      return visitFrom(from, new Candidates(names, Bytes.EMPTY), owed);
    }

    private Optional<Bytes> visitFrom(Bytes from, Candidates names, long owed) {
      List<Bytes> next = new ArrayList<>(1);
      names.scan(
          from,
          name -> {
            if (visited < count || (visited < owed && !isLarge())) {
              visit(name);
            } else {
              next.add(name);
            }
            return next.isEmpty();
          });
      pattern.check();
      return next.stream().findFirst();
    }

    /** As in Redis, a packed collection needs one call, whatever the cursor is. Returns 0. */
    private long visitAll(Database.Names names) {
      names.scanNames(
          Bytes.EMPTY,
          name -> {
            visit(name);
            return true;
          });
      pattern.check();
      return 0;
    }

    void visit(Bytes name) {
      last = name;
      visited++;
      if (pattern.matches(name) && !isHidden.test(name)) {
        output.accept(name, this::add);
      }
    }

    private void add(Bytes item) {
      items.add(limit.bulk(item));
      bytes += sizeOf(item);
    }

    long sizeOf(Bytes item) {
      return (long) database.prices().heap().replyItem() + item.size();
    }

    /** Past this size a page takes no names that the client has not asked for. */
    long largeBytes() {
      return database.limits().maxReply() / 4;
    }

    boolean isLarge() {
      return bytes > largeBytes();
    }
  }
}
