package synod.commands;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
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
  /**
   * A page ends after so many elements, wanted or not, or so many bytes. It holds more than a
   * collection whose names are not {@linkplain Database.Names#isSorted sorted}.
   */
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

  private enum Pass {
    READS_ALL,
    COUNTS_PAGE,
    READS_PAGE
  }

  /** Takes the items of one scan. */
  public static final class Page {
    private final Start start;
    private final MemoryLimit limit;
    private final Pass pass;
    private List<Reply> items = List.of();
    private Bytes last = Bytes.EMPTY;
    private int count;
    private int elements;
    private long bytes;

    private Page(Start start, MemoryLimit limit, Pass pass) {
      this.start = start;
      this.limit = limit;
      this.pass = pass;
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

    public void add(Slice item) {
      if (pass == Pass.COUNTS_PAGE) {
        bytes += item.size();
        count++;
        return;
      }
      items = count == 0 ? new EncodedStrings() : items;
      if (item.size() <= EncodedStrings.MAX_STRING && items instanceof EncodedStrings strings) {
        limit.add(item.size());
        bytes += item.size();
        count++;
        strings.append(item);
      } else {
        add(item.bytes());
      }
    }

    /** Adds an item with so many bytes of strings. */
    public void add(Reply item, int size) {
      limit.add(size);
      bytes += size;
      addSmall(item);
    }

    /** Adds an item that the limit of a reply does not count, such as a score. */
    public void addSmall(Reply item) {
      count++;
      if (pass != Pass.COUNTS_PAGE) {
        items = items instanceof ArrayList<Reply> ? items : new ArrayList<>(items);
        items.add(item);
      }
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

    /** The same. It copies only the last name of a page. */
    public boolean next(Slice name) {
      boolean goesOn = next();
      last = goesOn ? last : name.bytes();
      return goesOn;
    }

    private boolean isFull() {
      return pass != Pass.READS_ALL && (elements >= PAGE_ELEMENTS || bytes >= PAGE_BYTES);
    }

    private Start following() {
      return new Start(
          Math.addExact(start.index(), count),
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
    Page all = new Page(first, limit, Pass.READS_ALL);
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
      Page page = read(start, Pass.COUNTS_PAGE);
      if (page.count > 0) {
        starts.add(start);
      }
      long perItem = Rules.NEWEST.prices().heap().replyItem();
      largestPage = Math.max(largestPage, page.bytes + perItem * page.count);
      start = page.following();
      goesOn = page.isFull();
    }
    size = start.index();
    return this;
  }

  /** The items as one {@link Reply.Sequence} for each page, which is read when it is its turn. */
  public Iterator<Reply> pages() {
    return starts.stream()
        .<Reply>map(start -> new Reply.Sequence(read(start, Pass.READS_PAGE).items))
        .iterator();
  }

  private Page read(Start start, Pass pass) {
    Page page = new Page(start, MemoryLimit.none(), pass);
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
      items = read(starts.get(wanted), Pass.READS_PAGE).items;
      number = wanted;
    }
    return items.get(index - starts.get(number).index());
  }
}
