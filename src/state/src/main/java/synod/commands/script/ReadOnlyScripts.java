package synod.commands.script;

import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.ScriptFlag;
import synod.commands.Shebang;

/** Recognises the requests about scripts that pass through the log, but can change no key. */
public final class ReadOnlyScripts {
  private ReadOnlyScripts() {}

  /**
   * Whether the request only loads or forgets scripts, or runs code with the flag {@code
   * no-writes}. Compiles nothing. An unknown script or function may write.
   */
  public static boolean includes(Arguments request, Database database) {
    if (request.size() < 2) {
      return false;
    }
    Bytes code = request.get(1);
    return switch (request.keyword(0)) {
      case "SCRIPT" -> true;
      case "EVAL" -> hasFlag(Optional.of(code));
      case "EVALSHA" -> hasFlag(database.scripts().find(Arguments.lowerCase(code)));
      case "FCALL" -> isReadOnlyFunction(Arguments.lowerCase(code), database);
      default -> false;
    };
  }

  private static boolean hasFlag(Optional<Bytes> script) {
    try {
      return script.filter(text -> Shebang.of(text).isReadOnly()).isPresent();
    } catch (CommandError badShebang) {
      return false;
    }
  }

  private static boolean isReadOnlyFunction(Bytes name, Database database) {
    return database.scripts().libraries().all().stream()
        .flatMap(library -> library.functions().stream())
        .filter(function -> function.flags().contains(ScriptFlag.NO_WRITES))
        .anyMatch(function -> Arguments.lowerCase(function.name()).equals(name));
  }
}
