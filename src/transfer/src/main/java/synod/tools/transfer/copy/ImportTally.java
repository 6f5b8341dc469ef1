package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.base.UserText;
import synod.client.ErrorCode;
import synod.commands.RefusalCode;
import synod.tools.console.keys.KeyText;
import synod.tools.console.remote.ErrorSentences;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;

/** What an import has copied, and what it could not copy. */
public final class ImportTally {
  static final String LONG_NAMES = "names longer than clients.max-key";
  static final String LONG_VALUES = "values longer than clients.max-value";

  private static final String DIFFERS = "another value in Synod, which --yes replaces";
  private static final String NEWER = "written in Synod during the import";

  private static final int NAMED = 5;
  private static final int MAX_REASONS = 50;
  private static final int SHOWN_BYTES = 100;

  private final Map<String, Refused> refused = new TreeMap<>();
  private Optional<String> lacking = Optional.empty();
  private long copied;
  private long same;
  private long expired;
  private long libraries;
  private boolean hasNewLibraries;

  /** Keys that the store cannot take for one reason, with the first of their names. */
  public record Refused(long count, List<String> names) {
    private Refused with(String name) {
      List<String> more = new ArrayList<>(names);
      if (more.size() < NAMED) {
        more.add(name);
      }
      return new Refused(count + 1, more);
    }
  }

  public long copied() {
    return copied;
  }

  public long same() {
    return same;
  }

  public long expired() {
    return expired;
  }

  public Map<String, Refused> refused() {
    return Collections.unmodifiableMap(refused);
  }

  void addCopied() {
    copied++;
  }

  void addSame() {
    same++;
  }

  void addExpired() {
    expired++;
  }

  void addLibrary(boolean isNew) {
    libraries++;
    hasNewLibraries |= isNew;
  }

  long libraries() {
    return libraries;
  }

  /** Whether anything was written, or would be if the pass is a survey. */
  boolean hasWrites() {
    return copied > 0 || hasNewLibraries;
  }

  /** Lists a key that keeps another value than the source has. */
  void keep(boolean hadConsent, String name) {
    refused.merge(
        hadConsent ? NEWER : DIFFERS,
        new Refused(1, List.of(name)),
        (before, one) -> before.with(name));
  }

  /** The keys that only consent would replace. */
  Optional<Refused> differing() {
    return Optional.ofNullable(refused.get(DIFFERS));
  }

  /** Some "databases" or "libraries of functions" were refused, and a line has said why. */
  void lack(String things) {
    lacking = lacking.or(() -> Optional.of(things));
  }

  /** Lists a key. */
  public void refuse(String reason, String name) {
    boolean hasRow = refused.size() < MAX_REASONS || refused.containsKey(reason);
    refused.merge(
        hasRow ? reason : "other reasons",
        new Refused(1, List.of(name)),
        (before, one) -> before.with(name));
  }

  /** Lists a key that the store has refused. An error that concerns all keys ends the import. */
  public void refuse(RespReply.Failure failure, String name) throws ConsoleCommand.Failed {
    refuse(
        reason(failure)
            .orElseThrow(() ->
                new ConsoleCommand.Failed("the store refuses the data: " + failure.message())),
        name);
  }

  private static Optional<String> reason(RespReply.Failure failure) {
    String text = failure.message();
    if (ErrorSentences.deniesKey(failure)) {
      return Optional.of("names that the user may not write");
    }
    boolean isOfKey =
        (failure.is(ErrorCode.ERR) && !ErrorSentences.lacksTimeOfDay(failure))
            || failure.is(ErrorCode.WRONGTYPE);
    return ErrorSentences.refusedData(failure)
        .map(refusal -> reason(refusal, text))
        .or(() -> Optional.of(text).filter(any -> isOfKey));
  }

  private static String reason(RefusalCode refusal, String text) {
    return switch (refusal) {
      case LONG_KEY -> LONG_NAMES;
      case LONG_ARGUMENT, LONG_STRING -> LONG_VALUES;
      case LONG_REQUEST, MANY_ARGUMENTS -> "elements too large for one request";
      case LARGE_ENTRY -> "streams with entries larger than commands.max-reply";
      case LONG_GROUP_NAME -> "names of groups or consumers longer than clients.max-key";
      case UNKNOWN_KIND -> text.substring(refusal.beginning().length());
      default -> text;
    };
  }

  // ---------------------------------------------------------------- the report

  /** Prints the numbers and the keys that were not copied. Fails unless everything was copied. */
  public void report(Screen screen) throws ConsoleCommand.Failed {
    if (libraries > 0) {
      screen.print("libraries", libraries, "libraries of functions: " + libraries);
    }
    screen.print("copied", copied, "copied: " + copied);
    screen.print("same", same, "the same already: " + same);
    if (expired > 0) {
      screen.print("expired", expired, "expired, and left out: " + expired);
    }
    reportRefusals(screen);
  }

  private void reportRefusals(Screen screen) throws ConsoleCommand.Failed {
    if (!refused.isEmpty()) {
      screen.print(table());
      long count = refused.values().stream().mapToLong(Refused::count).sum();
      throw new ConsoleCommand.Failed(
          KeyText.counted(count) + " could not be copied: see the table");
    }
    if (lacking.isPresent()) {
      throw new ConsoleCommand.Failed("not all " + lacking.get() + " could be copied: see above");
    }
  }

  private TextTable table() {
    TextTable table = new TextTable("not copied", "keys", "such as");
    refused.forEach((reason, keys) ->
        table.add(
            List.of(
                UserText.inLine(reason),
                String.valueOf(keys.count()),
                String.join("  ", keys.names().stream().map(ImportTally::shown).toList()))));
    return table;
  }

  /** A key for a table: long ones are cut. */
  public static String shown(String name) {
    Bytes bytes = Bytes.of(RawText.toBytes(name));
    return bytes.size() <= SHOWN_BYTES
        ? UserText.show(bytes)
        : UserText.show(UserText.start(bytes, SHOWN_BYTES / 2))
            + "... ("
            + bytes.size()
            + " bytes)";
  }
}
