package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.commands.Decimal;

/**
 * The hashes of Redis 8.10 that share the names of their fields with others. A file has each such
 * template once, before the keys. A payload has the names itself.
 *
 * <pre>
 *   template   id, count, names
 *   29         names, a listpack: an id, and the values
 *   30         a listpack: the id of a template, and the values
 *   31         names, the values
 *   32         the id of a template, the values
 *   names      0 and a listpack, or 1, count and strings
 * </pre>
 */
final class HashTemplates {
  private static final int LISTPACK = 29;
  private static final int LISTPACK_BY_ID = 30;
  private static final int STRINGS = 31;
  private static final int STRINGS_BY_ID = 32;

  private final ValueInput in;
  private final Map<Long, Template> templates = new TreeMap<>();

  /** {@code isIncomplete}: a name was too long to be read. */
  private record Template(List<Bytes> names, boolean isIncomplete) {}

  HashTemplates(ValueInput in) {
    this.in = in;
  }

  static boolean isType(int type) {
    return type >= LISTPACK && type <= STRINGS_BY_ID;
  }

  void readTemplate() {
    long id = in.length();
    check(templates.put(id, new Template(strings(in.length()), in.isIncomplete())) == null);
  }

  <E extends Exception> void read(int type, Pieces<E> to) throws E {
    List<Bytes> names = type == LISTPACK || type == STRINGS ? names() : List.of();
    List<Bytes> values;
    if (type >= STRINGS) {
      names = type == STRINGS ? names : namesOf(in.length());
      values = strings(names.size());
    } else {
      List<Bytes> packed = in.unpacked(Packed::listpack);
      if (in.isIncomplete()) {
        return;
      }
      check(!packed.isEmpty());
      values = packed.subList(1, packed.size());
      if (type == LISTPACK_BY_ID) {
        names = namesOf(Decimal.parse(packed.get(0)).orElseThrow(PayloadInput::malformed));
      }
    }
    check(names.size() == values.size());
    for (int i = 0; i < names.size(); i++) {
      to.addField(names.get(i), values.get(i));
    }
  }

  private List<Bytes> names() {
    long format = in.length();
    check(format <= 1);
    return format == 0 ? in.unpacked(Packed::listpack) : strings(in.length());
  }

  private List<Bytes> namesOf(long id) {
    Template template = templates.get(id);
    if (template == null) {
      throw PayloadInput.malformed();
    }
    if (template.isIncomplete() && in instanceof RdbInput file) {
      file.setIncomplete(true);
    }
    return template.names();
  }

  private List<Bytes> strings(long count) {
    List<Bytes> all = new ArrayList<>();
    for (long left = count; left > 0; left--) {
      all.add(in.element());
    }
    return all;
  }
}
