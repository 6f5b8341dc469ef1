package synod.commands.hash;

import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Lifetime;

/**
 * The options of {@code HSETEX} and {@code HGETEX}. They come in groups, and a command may have one
 * option of each group. It may repeat that option.
 */
final class FieldOptions {
  private static final List<List<String>> OF_SET =
      List.of(
          List.of("EX", "PX", "EXAT", "PXAT", "KEEPTTL"),
          List.of("NX", "XX"),
          List.of("FNX", "FXX"));

  private static final List<List<String>> OF_GET =
      List.of(List.of("EX", "PX", "EXAT", "PXAT", "PERSIST"));

  private final String command;
  private final FieldList.Among request;
  private final Set<String> given = new TreeSet<>();
  private Optional<Lifetime.Option> unit = Optional.empty();
  private Bytes time = Bytes.EMPTY;

  private FieldOptions(FieldList.Among request, List<List<String>> groups) {
    this.request = request;
    this.command = request.arguments().name();
    Iterator<Bytes> rest = request.options().iterator();
    while (rest.hasNext()) {
      Bytes option = rest.next();
      add(Arguments.quoted(option).toUpperCase(Locale.ROOT), groups);
      Optional<Lifetime.Option> found = Lifetime.Option.find(option);
      if (found.isPresent()) {
        if (!rest.hasNext()) {
          throw CommandError.syntax();
        }
        unit = found;
        time = rest.next();
      }
    }
  }

  static FieldOptions ofSet(Arguments arguments) {
    return new FieldOptions(FieldList.Among.find(arguments, 2, 2), OF_SET);
  }

  static FieldOptions ofGet(Arguments arguments) {
    return new FieldOptions(FieldList.Among.find(arguments, 2, 1), OF_GET);
  }

  private void add(String option, List<List<String>> groups) {
    given.add(option);
    boolean isValid =
        groups.stream()
            .anyMatch(group ->
                group.contains(option) && group.stream().filter(given::contains).count() == 1);
    if (!isValid) {
      throw CommandError.syntax();
    }
  }

  /** Throws a {@link CommandError} if their count is wrong. */
  FieldList fields() {
    return request.list();
  }

  boolean has(String option) {
    return given.contains(option);
  }

  /** Empty if no option has a time. Throws a {@link CommandError} if the time is wrong. */
  Optional<Lifetime> lifetime() {
    return unit.map(known -> ExpiryChange.lifetime(known, time, command));
  }
}
