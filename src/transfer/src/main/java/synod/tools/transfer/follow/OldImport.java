package synod.tools.transfer.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.KeyText;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.values.HashPieces;
import synod.tools.transfer.values.KeyReader;

/**
 * An import that version 0.2.0 has begun. That version kept its position in a hash, and made all
 * times of expiry {@link #DELAY} too late. It kept no other client from writing.
 *
 * @param database the one with the hash
 */
record OldImport(int database, Map<String, String> fields) {
  private static final String BOOKMARK = "synod:import:follow";
  private static final String INDEX = "synod:import:expiring";

  /** Some 1,100 years. */
  private static final long DELAY = 1L << 45;

  /** Later times were not delayed. So a delayed time is known by its size. */
  private static final long LATEST = 1L << 42;

  private static final int CALLS_AT_ONCE = 200;

  /** ARGV: what to add to a delayed time, and fields of KEYS[1]; without fields, all KEYS. */
  private static final String RELEASE =
      "local first, beyond = "
          + DELAY
          + ", "
          + (DELAY + LATEST)
          + "\n"
          + """
          local function release(time, command, key, ...)
            if time >= first and time < beyond then
              redis.call(command, key, string.format('%.0f', math.max(1, time + ARGV[1])), ...)
            end
          end
          for i = 2, #ARGV do
            local times = redis.pcall('HPEXPIRETIME', KEYS[1], 'FIELDS', 1, ARGV[i])
            release(times[1] or 0, 'HPEXPIREAT', KEYS[1], 'FIELDS', 1, ARGV[i])
          end
          for _, key in ipairs(#ARGV == 1 and KEYS or {}) do
            release(redis.call('PEXPIRETIME', key), 'PEXPIREAT', key)
          end
          """;

  /** The import of all databases, or else the one into this database. */
  static Optional<OldImport> covering(CommandSender store, int database)
      throws ConsoleCommand.Failed {
    Optional<OldImport> whole = in(store, 0).filter(OldImport::isWhole);
    return whole.isPresent() ? whole : in(store, database);
  }

  /** Empty also if the user may not read it. */
  static Optional<OldImport> in(CommandSender store, int database) throws ConsoleCommand.Failed {
    store.select(database);
    return Optional.of(new OldImport(database, store.callOne("HGETALL", BOOKMARK).fields()))
        .filter(found -> !found.source().isEmpty());
  }

  String source() {
    return fields.getOrDefault("source", "");
  }

  /** See {@link DatabaseMapping#name}. */
  String scope() {
    return fields.getOrDefault("scope", "");
  }

  boolean isWhole() {
    return scope().equals(DatabaseMapping.ALL);
  }

  /** None if the copy is not complete. */
  List<StreamPosition> positions() {
    String id = fields.getOrDefault("replication-id", "");
    return id.isEmpty()
        ? List.of()
        : List.of(new StreamPosition(id, number("offset"), (int) number("database")));
  }

  private long number(String name) {
    String text = fields.getOrDefault(name, "");
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
  }

  List<Integer> databases(CommandSender store) throws ConsoleCommand.Failed {
    return isWhole() ? store.databases() : List.of(database);
  }

  /** Ends a run of version 0.2.0, and returns the import as that has left it. */
  OldImport takeOver(CommandSender store) throws ConsoleCommand.Failed {
    store.select(database);
    store.callOne("HSET", BOOKMARK, "owner", UUID.randomUUID().toString());
    return in(store, database)
        .orElseThrow(() -> new ConsoleCommand.Failed("another import has finished"));
  }

  static ConsoleCommand.Failed cannotContinue() {
    return new ConsoleCommand.Failed(
        "the source cannot continue the import that version 0.2.0 has begun, and programs may have"
            + " written to Synod since. Nothing was replaced: '--follow --abandon' keeps the keys"
            + " and ends the import, and '--follow --delete' replaces them by those of the source");
  }

  /** Makes it an import of this version. That can be repeated after an interruption. */
  void adopt(Target target, long clockShift, ImportReport report) throws ConsoleCommand.Failed {
    FencedStore fence = target.fence();
    if (fence.state().positions().isEmpty()) {
      fence.note(ImportState.SOURCE, RawText.encode(source()));
      fence.note(ImportState.SHARED, "1");
      positions().forEach(position -> position.note().forEach(fence::note));
    }
    List<Integer> databases = databases(target.reader());
    for (int each : databases) {
      fence.hold(each, Long.MAX_VALUE, false);
    }
    release(target.in(database), databases, clockShift, report);
  }

  /** Gives all keys and fields their true times, and deletes the keys of the import. */
  void release(CommandSender store, List<Integer> databases, long clockShift, ImportReport report)
      throws ConsoleCommand.Failed {
    String change = String.valueOf(clockShift - DELAY);
    long[] keys = {0};
    for (int each : databases) {
      store.select(each);
      store.scan(
          "",
          names -> {
            Interruption.check();
            release(store, names, change);
            keys[0] += names.size();
            report.progress("correcting times of expiry: " + KeyText.counted(keys[0]));
          });
      store.callSure("DEL", INDEX);
    }
    store.select(database);
    store.callSure("DEL", BOOKMARK);
  }

  private static void release(CommandSender store, List<String> names, String change)
      throws ConsoleCommand.Failed {
    KeyReader reader = new KeyReader(store);
    List<List<String>> calls = new ArrayList<>();
    for (KeyReader.Entry key : reader.describe(names)) {
      if (key.type().equals("hash")) {
        reader.readInPieces(
            key,
            key.name(),
            piece -> {
              if (piece.get(0).equals(HashPieces.EXPIRE)) {
                calls.add(call(List.of(key.name()), change, piece.subList(5, piece.size())));
              }
              if (calls.size() == CALLS_AT_ONCE) {
                send(store, calls);
              }
            });
      }
    }
    calls.add(call(names, change, List.of()));
    send(store, calls);
  }

  private static List<String> call(List<String> keys, String change, List<String> hashFields) {
    List<String> call = new ArrayList<>(List.of("EVAL", RELEASE, String.valueOf(keys.size())));
    call.addAll(keys);
    call.add(change);
    call.addAll(hashFields);
    return call;
  }

  private static void send(CommandSender store, List<List<String>> calls)
      throws ConsoleCommand.Failed {
    for (RespReply reply : store.call(calls)) {
      if (reply instanceof RespReply.Failure failure) {
        throw FencedStore.refusal(failure);
      }
    }
    calls.clear();
  }
}
