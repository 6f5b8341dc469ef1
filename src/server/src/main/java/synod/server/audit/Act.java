package synod.server.audit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import synod.base.Bytes;
import synod.base.UserText;
import synod.commands.Reply;
import synod.commands.usage.Trait;
import synod.server.call.CommandSpec;
import synod.server.call.CommandTable;

/**
 * One act of an operator, without passwords.
 *
 * @param command in capitals, with its subcommand
 * @param detail the error, or what the command has changed; may be empty
 */
record Act(
    Author author, String command, String arguments, Place place, Result result, String detail) {
  private static final int MAX_DETAIL = 2000;

  /** The rules of ACL that give or take a password, or its hash. */
  private static final String SECRET_RULES = "><#!";

  private static final String HIDDEN = "(redacted)";

  /** {@code name}: that of the connection; may be empty. */
  record Author(String user, String address, String name) {}

  /** {@code within}: {@code transaction}, {@code script}, or empty for a command of its own. */
  record Place(int database, String within) {}

  enum Result {
    DONE,
    FAILED,
    /** The user lacks the right. */
    DENIED,
    UNKNOWN;

    static Result of(Reply reply) {
      if (!(reply instanceof Reply.Failure error)) {
        return DONE;
      }
      return error.hasCode("UNKNOWN") ? UNKNOWN : error.hasCode("NOPERM") ? DENIED : FAILED;
    }

    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A command of a client, with all its arguments. */
  record Request(CommandSpec spec, List<Bytes> arguments) {
    Act answered(Author author, Place place, Reply reply, String note) {
      String name = spec.resolve(arguments).name();
      List<Bytes> rest = arguments.subList(name.contains("|") ? 2 : 1, arguments.size());
      Result result = Result.of(reply);
      String detail = reply instanceof Reply.Failure error ? error.text() : note;
      boolean hasSecrets = spec.has(Trait.HAS_SECRETS, arguments);
      // In a failed command, any argument may be a password, and the error may repeat it.
      boolean hidesAll = hasSecrets && result != Result.DONE;
      return new Act(
          author,
          name.replace('|', ' ').toUpperCase(Locale.ROOT),
          hidesAll ? firstOnly(rest) : shown(rest, hasSecrets),
          place,
          result,
          hidesAll ? detail.split(" ", 2)[0] : detail);
    }
  }

  /** The name of a user or of a setting comes first. */
  private static String firstOnly(List<Bytes> arguments) {
    if (arguments.isEmpty()) {
      return "";
    }
    String first = arguments.get(0).utf8();
    boolean isName = first.matches("[\\w.:@-]{1,64}");
    return !isName ? HIDDEN : arguments.size() == 1 ? first : first + " " + HIDDEN;
  }

  private static String shown(List<Bytes> arguments, boolean hasSecrets) {
    return CommandTable.truncate(arguments).stream()
        .map(argument -> hasSecrets && isSecret(argument) ? HIDDEN : shown(argument))
        .collect(Collectors.joining(" "));
  }

  private static boolean isSecret(Bytes argument) {
    return argument.size() > 0 && SECRET_RULES.indexOf(argument.array()[0]) >= 0;
  }

  private static String shown(Bytes argument) {
    return argument.utf8().contains(" ") ? UserText.quote(argument) : UserText.show(argument);
  }

  private String shownDetail() {
    return UserText.inLine(detail.substring(0, Math.min(detail.length(), MAX_DETAIL)));
  }

  /** Such as {@code user ann from 10.0.0.7:40312: FLUSHDB in database 2: done}. */
  String line() {
    return String.format(
        Locale.ROOT,
        "user %s from %s%s: %s%s%s%s: %s%s",
        UserText.show(author.user()),
        author.address(),
        unlessEmpty(" (", UserText.inLine(author.name()), ")"),
        command,
        unlessEmpty(" ", arguments, ""),
        place.database() == 0 ? "" : " in database " + place.database(),
        unlessEmpty(" in a ", place.within(), ""),
        result.text(),
        unlessEmpty(": ", shownDetail(), ""));
  }

  private static String unlessEmpty(String before, String text, String after) {
    return text.isEmpty() ? "" : before + text + after;
  }

  /** The facts of {@link #line}, for a log in JSON. */
  Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("user", UserText.inLine(author.user()));
    fields.put("address", author.address());
    fields.put("client", UserText.inLine(author.name()));
    fields.put("command", command);
    fields.put("arguments", arguments);
    fields.put("database", place.database());
    fields.put("within", place.within());
    fields.put("outcome", result.text());
    fields.put("detail", shownDetail());
    fields.values().removeIf(""::equals);
    return fields;
  }
}
