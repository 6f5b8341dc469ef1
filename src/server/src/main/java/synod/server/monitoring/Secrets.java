package synod.server.monitoring;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Decimal;
import synod.commands.usage.Trait;
import synod.server.call.CommandSpec;
import synod.server.call.CommandTable;

/**
 * Finds the arguments of a request that may hold a password. Those of an unknown command or
 * subcommand always may: it can be {@code MIGRATE}, {@code SENTINEL SET}, or a mistyped {@code
 * AUTH}.
 */
final class Secrets {
  private static final int NONE = Integer.MAX_VALUE;

  private final CommandTable commands;
  private final Arguments words;

  private Secrets(CommandTable commands, List<Bytes> words) {
    this.commands = commands;
    this.words = new Arguments(words);
  }

  /** The number of leading arguments that hold no password, among those that can be shown. */
  static int openArguments(List<Bytes> request, CommandTable commands) {
    List<Bytes> start = request.subList(0, Math.min(request.size(), CommandTable.MAX_ARGUMENTS));
    return Math.min(request.size(), new Secrets(commands, start).ofCommand(0));
  }

  /** The position of the first secret of the command that begins here. */
  private int ofCommand(int at) {
    if (at >= words.size()) {
      return NONE;
    }
    int own = ofOwnArguments(at);
    if (own != NONE) {
      return own;
    }
    return switch (commandAt(at).orElseThrow().resolve(words.from(at)).name()) {
      case "synod|do" -> ofCommand(afterNumbers(at + 2));
      case "synod|call" -> ofList(at + 2, at + 2);
      case "synod|if" -> ofList(at + 2, afterThen(at + 2));
      case "command|getkeys", "command|getkeysandflags" -> ofCommand(at + 2);
      default -> NONE;
    };
  }

  private int ofOwnArguments(int at) {
    Optional<CommandSpec> spec = commandAt(at);
    if (spec.isEmpty()) {
      return at + 1;
    }
    List<Bytes> command = words.from(at);
    boolean isUnknown = spec.get().resolve(command).subcommands().isPresent();
    if (isUnknown || spec.get().has(Trait.HAS_SECRETS, command)) {
      return at + (spec.get().subcommands().isPresent() ? 2 : 1);
    }
    return NONE;
  }

  private int afterNumbers(int first) {
    int at = first;
    while (at < words.size()
        && (words.is(at, "ACKED") || words.is(at, "AFTER") || numberAt(at) >= 0)) {
      at++;
    }
    return at;
  }

  private int afterThen(int first) {
    int at = first;
    while (at < words.size() && !words.is(at, "THEN")) {
      at++;
    }
    return at + 1;
  }

  /** The counts in a list of commands may be wrong, so there any word may begin a command. */
  private int ofList(int first, int firstCount) {
    int secret = NONE;
    long nextCount = firstCount;
    for (int at = first; at < Math.min(secret, words.size()); at++) {
      if (at == nextCount && words.is(at, "ELSE")) {
        nextCount++;
      } else if (at == nextCount && numberAt(at) < 1) {
        return at + 1;
      } else if (at == nextCount) {
        nextCount += 1 + Math.min(numberAt(at), words.size());
        secret = Math.min(secret, at + 1 < words.size() ? ofOwnArguments(at + 1) : NONE);
      } else if (commandAt(at).isPresent() || words.is(at, "MIGRATE")) {
        secret = Math.min(secret, ofOwnArguments(at));
      }
    }
    return secret;
  }

  private long numberAt(int at) {
    return Decimal.parse(words.get(at)).orElse(-1);
  }

  private Optional<CommandSpec> commandAt(int at) {
    return commands.find(words.get(at));
  }
}
