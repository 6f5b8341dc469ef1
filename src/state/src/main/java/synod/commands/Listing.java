package synod.commands;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import synod.base.Bytes;
import synod.base.Rules;

/**
 * The items of a reply that may be as large as a key, or as the store. On a {@linkplain
 * Database#isFrozen frozen} state only one page of them is in memory at a time: a first pass counts
 * the items and notes where each page begins, and the page is read again when it is needed.
 * Otherwise all items are one page, within the limit of a reply. Not safe for several threads.
 */
public final class Listing extends Reply.LazyItems {
  /** A page ends after so many elements, wanted or not, or so many bytes. */
  private static final int PAGE_ELEMENTS = 2048;

  private static final int PAGE_BYTES = 128 << 10;

  private final Consumer<Page> scan;
  private final List<Start> starts = new ArrayList<>();
  private int size;
  private long largestPage;

  private int number = -1;
  private List<Reply> items = List.of();

  /** Where a page begins: its first item, and the elements and the name before that. */
  private record Start(int index, long skipped, Bytes from) {}

  /** Takes the items of one scan. */
  public static final class Page {
    private final Start start;
    private final MemoryLimit limit;
    private final boolean isBounded;
    private final List<Reply> items = new ArrayList<>();
    private Bytes last = Bytes.EMPTY;
    private int elements;
    private long bytes;

    private Page(Start start, MemoryLimit limit, boolean isBounded) {
      this.start = start;
      this.limit = limit;
      this.isBounded = isBounded;
    }

    /** The scan begins after so many elements. */
    public long skipped() {
      return start.skipped();
    }

    /** A scan by names begins with this one. */
    public Bytes from() {
      return start.from();
    }

    public void add(Bytes item) {
      add(new Reply.Bulk(item), item.size());
    }

    /** Adds an item with so many bytes of strings. */
    public void add(Reply item, int size) {
      limit.add(size);
      bytes += size;
      items.add(item);
    }

    /** Adds an item that the limit of a reply does not count, such as a score. */
    public void addSmall(Reply item) {
      items.add(item);
    }

    /** An element has been visited. Returns whether the scan goes on. */
    public boolean next() {
      elements++;
      return !isFull();
    }

    /** The same in a scan by names. */
    public boolean next(Bytes name) {
      last = name;
      return next();
    }

    private boolean isFull() {
      return isBounded && (elements >= PAGE_ELEMENTS || bytes >= PAGE_BYTES);
    }

    private Start following() {
      return new Start(
          Math.addExact(start.index(), items.size()),
          start.skipped() + elements,
          Bytes.of(Arrays.copyOf(last.array(), last.size() + 1)));
    }
  }

  private Listing(Consumer<Page> scan) {
    this.scan = scan;
  }

  /**
   * Returns the items of a scan.
   *
   * @param scan fills a page from its start on, and gives the same items each time
   */
  public static List<Reply> of(Database database, MemoryLimit limit, Consumer<Page> scan) {
    Start first = new Start(0, 0, Bytes.EMPTY);
    if (database.isFrozen()) {
      return new Listing(scan).countFrom(first);
    }
    Page all = new Page(first, limit, false);
    scan.accept(all);
    return all.items;
  }

  /** The same within {@link MemoryLimit#ofReply}. */
  public static List<Reply> of(Database database, Consumer<Page> scan) {
    return of(database, MemoryLimit.ofReply(database), scan);
  }

  /** One item for each name: its value, or nil. */
  public static List<Reply> ofValues(
      Database database,
      MemoryLimit limit,
      List<Bytes> names,
      Function<Bytes, Optional<Bytes>> values) {
    return of(
        database,
        limit,
        page -> {
          boolean goesOn = true;
          for (int i = (int) page.skipped(); goesOn && i < names.size(); i++) {
            values.apply(names.get(i)).ifPresentOrElse(page::add, () -> page.addSmall(Reply.NIL));
            goesOn = page.next();
          }
        });
  }

  private Listing countFrom(Start first) {
    Start start = first;
    for (boolean goesOn = true; goesOn; ) {
      Page page = read(start);
      if (!page.items.isEmpty()) {
        starts.add(start);
      }
      long perItem = Rules.NEWEST.prices().heap().replyItem();
      largestPage = Math.max(largestPage, page.bytes + perItem * page.items.size());
      start = page.following();
      goesOn = page.isFull();
    }
    size = start.index();
    return this;
  }

  private Page read(Start start) {
    Page page = new Page(start, MemoryLimit.none(), true);
    scan.accept(page);
    return page;
  }

  @Override
  public long memory() {
    return largestPage;
  }

  @Override
  public int size() {
    return size;
  }

  /** Takes constant time if the items are asked for in their order. */
  @Override
  public Reply get(int index) {
    if (index < 0 || index >= size) {
      throw new IndexOutOfBoundsException(index);
    }
    int wanted = number >= 0 && starts.get(number).index() <= index ? number : 0;
    while (wanted + 1 < starts.size() && starts.get(wanted + 1).index() <= index) {
      wanted++;
    }
    if (wanted != number) {
      items = read(starts.get(wanted)).items;
      number = wanted;
    }
    return items.get(index - starts.get(number).index());
  }
}
