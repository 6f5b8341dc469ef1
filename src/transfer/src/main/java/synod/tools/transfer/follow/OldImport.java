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
import synod.tools.transfer.values.HashPieces;
import synod.tools.transfer.values.KeyReader;

/**
 * An import that version 0.2.0 has begun. That version kept its position in a hash, and made all
 * times of expiry {@link #DELAY} too late. It kept no other client from writing. Such an import can
 * only be abandoned.
 *
 * @param database the one with the hash
 */
record OldImport(int database, Map<String, String> fields) {
  private static final String BOOKMARK = "synod:import:follow";
  private static final String INDEX = "synod:import:expiring";

  /** The note of an import that versions up to 0.7.0 have made of such a one. */
  private static final String CONTINUED = ImportState.ABOUT + "shared";

  /** Some 1,100 years. */
  private static final long DELAY = 1L << 45;

  /** Later times were not delayed. So a delayed time is known by its size. */
  private static final long LATEST = 1L << 42;

  private static final int CALLS_AT_ONCE = 200;

  /** ARGV: fields of KEYS[1]. Without fields, all KEYS. */
  private static final String RELEASE =
      "local first, beyond = "
          + DELAY
          + ", "
          + (DELAY + LATEST)
          + "\n"
          + """
          local function release(time, command, key, ...)
            if time >= first and time < beyond then
              redis.call(command, key, string.format('%.0f', math.max(1, time - first)), ...)
            end
          end
          for i = 1, #ARGV do
            local times = redis.pcall('HPEXPIRETIME', KEYS[1], 'FIELDS', 1, ARGV[i])
            release(times[1] or 0, 'HPEXPIREAT', KEYS[1], 'FIELDS', 1, ARGV[i])
          end
          for _, key in ipairs(#ARGV == 0 and KEYS or {}) do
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

  boolean isWhole() {
    return DatabaseMapping.ALL.equals(fields.get("scope"));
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

  /** Ends a run of version 0.2.0, and returns the import as that has left it. */
  OldImport takeOver(CommandSender store) throws ConsoleCommand.Failed {
    store.select(database);
    store.callOne("HSET", BOOKMARK, "owner", UUID.randomUUID().toString());
    return in(store, database)
        .orElseThrow(() -> new ConsoleCommand.Failed("another import has finished"));
  }

  /** Fails if the import into these databases is such a one: programs may have written there. */
  static void requireNone(CommandSender store, DatabaseMapping scope) throws ConsoleCommand.Failed {
    boolean wasContinued =
        ImportState.all(store, CONTINUED).stream()
            .anyMatch(it -> it.name().equals(scope.importName()) && !it.note(CONTINUED).isEmpty());
    if (wasContinued || covering(store, scope.home()).isPresent()) {
      throw new ConsoleCommand.Failed(
          "version 0.2.0 has begun an import here, which this version cannot continue. Nothing was"
              + " changed: 'import --follow --abandon' ends it, and keeps the keys. If your programs"
              + " still use the source, then import again with '--follow --delete'");
    }
  }

  /** Gives all keys and fields their true times, and deletes the keys of the import. */
  void release(CommandSender store, ImportReport report) throws ConsoleCommand.Failed {
    long[] keys = {0};
    for (int each : isWhole() ? store.databases() : List.of(database)) {
      store.select(each);
      store.scan(
          "",
          names -> {
            Interruption.check();
            release(store, names);
            keys[0] += names.size();
            report.progress("correcting times of expiry: " + KeyText.counted(keys[0]));
          });
      store.callSure("DEL", INDEX);
    }
    store.select(database);
    store.callSure("DEL", BOOKMARK);
  }

  private static void release(CommandSender store, List<String> names)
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
                calls.add(call(List.of(key.name()), piece.subList(5, piece.size())));
              }
              if (calls.size() == CALLS_AT_ONCE) {
                send(store, calls);
              }
            });
      }
    }
    calls.add(call(names, List.of()));
    send(store, calls);
  }

  private static List<String> call(List<String> keys, List<String> hashFields) {
    List<String> call = new ArrayList<>(List.of("EVAL", RELEASE, String.valueOf(keys.size())));
    call.addAll(keys);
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
