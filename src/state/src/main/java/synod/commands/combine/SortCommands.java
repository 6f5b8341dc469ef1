package synod.commands.combine;

import static synod.commands.usage.Complexity.O_N;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CalledCommands;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.DataType;
import synod.commands.Database.Elements;
import synod.commands.Database.Items.End;
import synod.commands.Database.SortedSet;
import synod.commands.MemoryLimit;
import synod.commands.Reals;
import synod.commands.Reply;
import synod.commands.WorkLimit;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** {@code SORT} and {@code SORT_RO}. An object is one request. */
public final class SortCommands {
  private static final String OPTIONS =
      "[BY pattern] [LIMIT offset count] [GET pattern ...] [ASC|DESC] [ALPHA]";

  public static final List<RedisCommand> ALL =
      Stream.of(
              adds(
                      "sort",
                      -2,
                      Keys.OF_SORT,
                      O_N,
                      OPTIONS + " [STORE key]: sorts elements",
                      sort(true))
                  .accesses(KeyAccess.STORES_IN_OTHERS)
                  .mayTakeLong()
                  .notifies("sortstore"),
              reads("sort_ro", -2, Keys.FIRST, O_N, OPTIONS + ": sorts elements", sort(false)))
          .map(command ->
              command.in(Category.LIST, Category.SET, Category.SORTEDSET, Category.DANGEROUS))
          .map(command -> command.since(Level.DATA_COMMANDS))
          .toList();

  private final Database database;
  private final WorkLimit work;
  private final MemoryLimit memory;
  private final List<KeyTemplate> outputs = new ArrayList<>();
  private Optional<KeyTemplate> by = Optional.empty();
  private Optional<Bytes> target = Optional.empty();
  private boolean sorts = true;
  private boolean descending;
  private boolean alphabetic;
  private long offset;
  private long count = Long.MAX_VALUE;

  /** An element and its place in the order. Elements without a text come first. */
  private record Weighed(Bytes element, double number, @Nullable Bytes text) {}

  private static RedisCommand.Function sort(boolean mayStore) {
    return (arguments, database) ->
        new SortCommands(arguments, mayStore, database).run(database.key(arguments.get(1)));
  }

  private SortCommands(Arguments arguments, boolean mayStore, Database database) {
    this.database = database;
    this.memory = MemoryLimit.ofWork(database);
    Consumer<Bytes> reads = mayStore ? key -> {} : key -> report(key, arguments);
    for (int at = 2; at < arguments.size(); at++) {
      if (arguments.is(at, "ASC") || arguments.is(at, "DESC")) {
        descending = arguments.is(at, "DESC");
      } else if (arguments.is(at, "ALPHA")) {
        alphabetic = true;
      } else if (arguments.is(at, "LIMIT") && at + 2 < arguments.size()) {
        offset = Math.max(0, arguments.integer(++at));
        long most = arguments.integer(++at);
        count = most < 0 ? Long.MAX_VALUE : most;
      } else if (mayStore && arguments.isOption(at, "STORE")) {
        target = Optional.of(arguments.get(++at));
      } else if (arguments.isOption(at, "BY")) {
        sortBy(new KeyTemplate(arguments.get(++at), reads));
      } else if (arguments.isOption(at, "GET")) {
        checkRights("GET");
        outputs.add(new KeyTemplate(arguments.get(++at), reads));
      } else {
        throw CommandError.syntax();
      }
    }
    this.work = target.isPresent() ? WorkLimit.ofStoring(database) : new WorkLimit(database);
  }

  /** Client-side caches keep only the replies of commands that cannot write. */
  private void report(Bytes keyOfPattern, Arguments request) {
    CalledCommands called = database.scripts().called();
    called.beginRequest(request.all());
    called.addKeyOfPattern(keyOfPattern);
  }

  /** A pattern that is the same for all elements leaves them in their order. */
  private void sortBy(KeyTemplate pattern) {
    if (pattern.namesKeys()) {
      checkRights("BY");
      by = Optional.of(pattern);
    } else {
      sorts = false;
    }
  }

  /** The request does not tell which keys a pattern will name. */
  private void checkRights(String option) {
    if (!database.mayReadAll()) {
      throw CommandError.of(option + " option of SORT denied due to insufficient ACL permissions.");
    }
  }

  /** As in Redis, a set is sorted by its bytes if the result may get into the state. */
  private void sortIfKept(Database.Key key) {
    boolean mayBeKept = target.isPresent() || database.isInScript();
    if (mayBeKept && key.type().equals(Optional.of(DataType.SET)) && !key.members().isSorted()) {
      sorts = true;
      alphabetic = true;
      by = Optional.empty();
    }
  }

  private Reply run(Database.Key key) {
    if (!sorts) {
      sortIfKept(key);
    }
    List<Bytes> elements =
        sorts ? sorted(read(key, false, 0, Long.MAX_VALUE)) : read(key, descending, offset, count);
    MemoryLimit limit = target.isPresent() ? memory : MemoryLimit.ofReply(database);
    List<Optional<Bytes>> values = new ArrayList<>();
    Consumer<Optional<Bytes>> output =
        value -> {
          limit.add(value.orElse(Bytes.EMPTY));
          values.add(value);
        };
    for (Bytes element : elements) {
      if (outputs.isEmpty()) {
        output.accept(Optional.of(element));
      }
      outputs.forEach(pattern -> output.accept(pattern.find(element, database, work)));
    }
    return target.isPresent()
        ? store(values, database.key(target.get()))
        : new Reply.Array(values.stream().map(Reply::of).toList());
  }

  /** At most {@code most} elements in the order of their key, without the first ones. */
  private List<Bytes> read(Database.Key key, boolean backwards, long skipped, long most) {
    List<Bytes> found = new ArrayList<>();
    Predicate<Bytes> gather =
        element -> found.size() < most && memory.add(element) && found.add(element);
    switch (key.type().orElse(DataType.LIST)) {
      case LIST -> {
        Database.Items list = key.items();
        if (skipped < list.size()) {
          list.scan(
              backwards ? End.LAST : End.FIRST,
              skipped,
              (place, item) -> gather.test(item.bytes()));
        }
      }
      case SORTED_SET -> {
        SortedSet set = key.sortedSet();
        if (skipped < set.size()) {
          long first = backwards ? set.size() - 1 - skipped : skipped;
          set.scanFrom(first, backwards, (member, score) -> gather.test(member));
        }
      }
      case SET -> {
        Elements set = key.members();
        if (skipped < set.size()) {
          set.scanFrom(backwards ? set.size() - 1 - skipped : skipped, backwards, gather);
        }
      }
      default -> throw CommandError.wrongType();
    }
    return found;
  }

  private List<Bytes> sorted(List<Bytes> elements) {
    Comparator<Weighed> order =
        alphabetic
            ? Comparator.comparing(Weighed::text, Comparator.nullsFirst(Comparator.naturalOrder()))
            : Comparator.comparingDouble(Weighed::number).thenComparing(Weighed::element);
    work.spendOnSorting(elements.size());
    return elements.stream()
        .map(this::weigh)
        .sorted(descending ? order.reversed() : order)
        .skip(offset)
        .limit(count)
        .map(Weighed::element)
        .toList();
  }

  private Weighed weigh(Bytes element) {
    Optional<Bytes> weight = Optional.of(element);
    if (by.isPresent()) {
      weight = by.get().find(element, database, work);
      weight.ifPresent(memory::add);
    }
    return alphabetic
        ? new Weighed(element, 0, weight.orElse(null))
        : new Weighed(element, weight.map(this::number).orElse(0.0), null);
  }

  private double number(Bytes text) {
    work.spend(work.prices().steps().sortedNumber() + text.size());
    OptionalDouble number = Reals.parse(text);
    // The sum makes 0 of -0.
    return 0.0
        + number.orElseThrow(
            () -> CommandError.of("One or more scores can't be converted into double"));
  }

  private Reply store(List<Optional<Bytes>> values, Database.Key key) {
    work.spend((long) work.prices().steps().sortedStored() * values.size());
    key.delete();
    if (!values.isEmpty()) {
      key.items().addAll(End.LAST, values.stream().map(each -> each.orElse(Bytes.EMPTY)).toList());
    }
    return new Reply.Int(values.size());
  }
}
