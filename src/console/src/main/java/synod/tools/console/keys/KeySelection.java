package synod.tools.console.keys;

import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.base.UserText;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;

/**
 * The keys that an export or a search is about.
 *
 * @param start the name of the key, or the prefix of the names
 * @param isOneName whether {@code start} is a whole name
 * @param database empty for all
 */
public record KeySelection(Bytes start, boolean isOneName, Optional<Integer> database) {
  public static final KeySelection ALL = new KeySelection(Bytes.EMPTY, false, Optional.empty());

  /** Takes its options from the command line. */
  public static KeySelection of(Options options) throws WrongUse {
    Optional<String> key = options.text("--key");
    Optional<String> prefix = options.text("--prefix");
    OptionalLong number = options.number("--database", Integer.MAX_VALUE);
    // An unset variable of the shell must not select all keys.
    if (prefix.filter(String::isEmpty).isPresent()) {
      throw new WrongUse("--prefix is empty: leave it out for all keys");
    }
    return new KeySelection(
        Bytes.utf8(key.or(() -> prefix).orElse("")),
        key.isPresent(),
        number.isPresent() ? Optional.of((int) number.getAsLong()) : Optional.empty());
  }

  public boolean isAll() {
    return equals(ALL);
  }

  /** Whether it leaves out some names. */
  public boolean hasNames() {
    return isOneName || start.size() > 0;
  }

  public boolean hasName(Bytes name) {
    return isOneName ? name.equals(start) : name.startsWith(start);
  }

  public boolean hasDatabase(int number) {
    return database.isEmpty() || database.get() == number;
  }

  /** The options for a shell, each after a blank. */
  public String arguments() {
    boolean looksLikeOption = start.utf8().startsWith("-");
    String option = (isOneName ? " --key" : " --prefix") + (looksLikeOption ? "=" : " ");
    return (hasNames() ? option + UserText.quoteForShell(start.utf8()) : "")
        + database.map(number -> " --database " + number).orElse("");
  }
}
