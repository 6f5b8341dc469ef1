package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.commands.Decimal;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;

/**
 * Neighbouring entries of a stream in one listpack, as in {@code t_stream.c} of Redis.
 *
 * <pre>
 *   head                    entries, deleted entries, n, n names, 0
 *   entry with these names  flags, ms, sequence, n values, its elements so far
 *   other entry             flags, ms, sequence, m, m names with values, its elements so far
 * </pre>
 *
 * <p>Each part of an id is the difference to that of the node's id, modulo 2^64.
 */
final class StreamNode {
  private static final int DELETED = 1;
  private static final int SAME_NAMES = 2;
  private static final long FLAGS_AND_ID = 3;

  private final PayloadInput.Budget budget;
  private final Iterator<Bytes> elements;

  private StreamNode(PayloadInput listpack) {
    this.budget = listpack.budget();
    this.elements = Packed.listpack(listpack).iterator();
  }

  /** The entries that are not deleted. */
  static List<StreamEntry> read(EntryId base, PayloadInput listpack) {
    return new StreamNode(listpack).entries(base);
  }

  private List<StreamEntry> entries(EntryId base) {
    long count = number();
    long deleted = number();
    List<Bytes> names = arguments(1);
    check(number() == 0);
    List<StreamEntry> entries = new ArrayList<>();
    while (elements.hasNext()) {
      long flags = number();
      EntryId id = new EntryId(base.ms() + number(), base.sequence() + number());
      boolean isSame = (flags & SAME_NAMES) != 0;
      List<Bytes> fields = isSame ? withValues(names) : arguments(2);
      check(!fields.isEmpty() && number() == elementsOf(fields, isSame));
      if ((flags & DELETED) == 0) {
        entries.add(new StreamEntry(id, fields));
      } else {
        deleted--;
      }
    }
    check(entries.size() == count && deleted == 0);
    return entries;
  }

  private static long elementsOf(List<Bytes> fields, boolean isSame) {
    return FLAGS_AND_ID + (isSame ? fields.size() / 2 : 1 + fields.size());
  }

  private List<Bytes> withValues(List<Bytes> names) {
    List<Bytes> fields = new ArrayList<>();
    for (Bytes name : names) {
      budget.unpack(name.size()); // the store keeps the name with each entry
      fields.add(name);
      fields.add(argument());
    }
    return fields;
  }

  /** A number of fields, and so many arguments for each. */
  private List<Bytes> arguments(int each) {
    long count = number();
    check(count >= 0);
    List<Bytes> arguments = new ArrayList<>();
    while (arguments.size() / each < count) {
      arguments.add(argument());
    }
    return arguments;
  }

  private Bytes argument() {
    check(elements.hasNext());
    return elements.next();
  }

  private long number() {
    return Decimal.parse(argument()).orElseThrow(PayloadInput::malformed);
  }

  // ---------------------------------------------------------------- writing

  /** The node has the id and the names of the first entry. */
  static Bytes write(List<StreamEntry> entries) {
    EntryId base = entries.get(0).id();
    List<Bytes> names = everyOther(entries.get(0).fields(), 0);
    ListpackWriter out = new ListpackWriter();
    out.add(entries.size());
    out.add(0);
    out.add(names.size());
    names.forEach(out::add);
    out.add(0);
    for (StreamEntry entry : entries) {
      boolean isSame = everyOther(entry.fields(), 0).equals(names);
      out.add(isSame ? SAME_NAMES : 0);
      out.add(entry.id().ms() - base.ms());
      out.add(entry.id().sequence() - base.sequence());
      if (isSame) {
        everyOther(entry.fields(), 1).forEach(out::add);
      } else {
        out.add(entry.fields().size() / 2);
        entry.fields().forEach(out::add);
      }
      out.add(elementsOf(entry.fields(), isSame));
    }
    return out.done();
  }

  private static List<Bytes> everyOther(List<Bytes> fields, int first) {
    return IntStream.range(0, fields.size() / 2).mapToObj(i -> fields.get(2 * i + first)).toList();
  }
}
