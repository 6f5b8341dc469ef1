package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.StringParts;
import synod.commands.bits.BitCommands;
import synod.commands.bits.BitOperation;
import synod.commands.types.AcquireCommands;
import synod.commands.types.LockCommands;
import synod.commands.types.PutCommands;
import synod.commands.types.StringCommands;
import synod.commands.usage.Usage;

/** The commands on strings and bitmaps. */
final class OldStrings {
  static final List<Difference> ALL =
      List.of(
          below(Level.LOCK_GRANTS, "synod lock").runs(LockCommands::lock),
          below(Level.LOCK_GRANTS, "synod renew").runs(LockCommands::renew),
          below(Level.LOCK_GRANTS, "synod unlock").runs(LockCommands::unlock),
          below(Level.LOCK_GRANTS, "synod token").runs(LockCommands::token),
          below(Level.LOCK_GRANTS, "synod acquire").runs(AcquireCommands::acquire),
          below(Level.LOCK_GRANTS, "synod release").runs(AcquireCommands::release),
          below(Level.LOCK_REPEATS, "synod lock").alwaysAdds(),
          below(Level.LOCK_QUEUES, "synod lock").hasUsage(Usage::withoutOptions),
          below(Level.REDIS_8, "set")
              .translates(OldStrings::withoutDigests)
              .hasUsage(usage -> usage.accesses(PutCommands.readsWith("GET", "IFEQ", "IFNE"))),
          below(Level.REDIS_8, "delex").runs(OldStrings::deleteIf).hasUsage(Usage::slow),
          below(Level.DRAFTS, "append").runs(StringCommands.append(OldStrings::copy)),
          below(Level.DRAFTS, "setrange").runs(StringCommands.setPart(OldStrings::copy)),
          below(Level.DRAFTS, "bitop").runs(OldStrings::combineBits),
          below(Level.DATA_COMMANDS, "strlen").runs(StringCommands.length(OldStrings::copy)),
          below(Level.DATA_COMMANDS, "getrange", "substr")
              .runs(StringCommands.part(OldStrings::copy)),
          below(Level.EDGE_CASES, "set").translates(OldStrings::withLastComparison),
          below(Level.EDGE_CASES, "getex").checks(OldStrings::checkOneOption));

  private OldStrings() {}

  /** A command pays for the whole string, whichever part it needs. */
  private static StringParts copy(Database database, Bytes name) {
    return StringParts.of(database.key(name).string());
  }

  private static Arguments withoutDigests(Arguments arguments) {
    for (int at = 3; at < arguments.size(); at = afterOption(arguments, at)) {
      if (arguments.keyword(at).startsWith("IFD")) {
        return Translations.replace(arguments, at, Translations.UNKNOWN);
      }
    }
    return arguments;
  }

  /** The last one counts if a comparison is repeated. */
  private static Arguments withLastComparison(Arguments arguments) {
    List<Bytes> request = new ArrayList<>(arguments.all().subList(0, 3));
    Map<String, List<Bytes>> comparisons = new TreeMap<>();
    for (int at = 3; at < arguments.size(); at = afterOption(arguments, at)) {
      List<Bytes> option = arguments.all().subList(at, afterOption(arguments, at));
      if (option.size() == 2 && arguments.keyword(at).startsWith("IF")) {
        comparisons.put(arguments.keyword(at), option);
      } else {
        request.addAll(option);
      }
    }
    comparisons.values().forEach(option -> request.addAll(3, option));
    return new Arguments(request);
  }

  private static int afterOption(Arguments arguments, int at) {
    return switch (arguments.keyword(at)) {
      case "IFEQ", "IFNE", "EX", "PX", "EXAT", "PXAT" -> Math.min(at + 2, arguments.size());
      default -> at + 1;
    };
  }

  private static void checkOneOption(Arguments arguments, Database database) {
    if (arguments.size() > 4 || arguments.isOption(2, "PERSIST")) {
      throw CommandError.syntax();
    }
  }

  /** There are no digests, and the condition is checked before the key. */
  private static Reply deleteIf(Arguments arguments, Database database) {
    if (arguments.size() == 2) {
      return Reply.of(database.key(arguments.get(1)).delete());
    }
    boolean wantsEqual = arguments.is(2, "IFEQ");
    if (arguments.size() != 4 || !(wantsEqual || arguments.is(2, "IFNE"))) {
      throw CommandError.syntax();
    }
    Database.Key key = database.key(arguments.get(1));
    Optional<Bytes> value = key.string();
    return Reply.of(
        value.isPresent() && value.get().equals(arguments.get(3)) == wantsEqual && key.delete());
  }

  /** There are four operations, and each reads its strings whole. */
  private static Reply combineBits(Arguments arguments, Database database) {
    if (Stream.of("AND", "OR", "XOR", "NOT").noneMatch(name -> arguments.is(1, name))) {
      throw CommandError.syntax();
    }
    BitOperation operation = BitOperation.read(arguments);
    byte[] result = operation.atOnce(arguments.map(3, database::string), database);
    return BitCommands.store(result, database.key(arguments.get(2)));
  }
}
