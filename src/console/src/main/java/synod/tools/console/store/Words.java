package synod.tools.console.store;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** The name of a command and its arguments, as in {@link synod.tools.console.shell.RawText}. */
public record Words(List<String> all) {
  public static Words of(String... words) {
    return new Words(List.of(words));
  }

  /** The first word in lower case. */
  public String name() {
    return keyword(0);
  }

  /** A word in lower case; empty after the last one. */
  public String keyword(int index) {
    return index < all.size() ? all.get(index).toLowerCase(Locale.ROOT) : "";
  }

  public List<String> arguments() {
    return all.isEmpty() ? all : all.subList(1, all.size());
  }

  /** The first two words in lower case, such as {@code client list}. */
  public String subcommand() {
    return name() + " " + keyword(1);
  }

  /** Whether it has one of these names. A name may include a subcommand. */
  public boolean is(String... names) {
    return isIn(List.of(names));
  }

  /** Like {@link #is}. */
  public boolean isIn(Collection<String> names) {
    return names.contains(name()) || names.contains(subcommand());
  }
}
