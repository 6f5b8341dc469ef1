package synod.store.keys;

import java.util.Optional;
import java.util.function.Function;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.events.SlotEvents;
import synod.store.log.ClientsCodec;
import synod.store.log.Command.OfClients;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * What {@code CLIENT PAUSE} and {@code CLIENT KILL} have ordered for the clients of all replicas.
 * It is kept among the settings, so a replica that restarts or loads a snapshot learns of it.
 *
 * <p>The replicas hold their clients during a pause. A replica may learn of it late, so the log
 * runs none of the writes that reach it nevertheless: see {@link LateWrites}.
 */
public final class ClientOrders {
  /** The state keeps this many of the last kills, for a replica that skips to a snapshot. */
  public static final int KEPT_KILLS = 64;

  private static final Bytes PAUSE = Bytes.utf8("client-pause");
  private static final Bytes KILLS = Bytes.utf8("client-kills");

  private final Function<Bytes, Optional<Bytes>> settings;

  /**
   * A pause.
   *
   * @param until by the time of the log
   */
  public record Pause(long until, boolean isOfWrites, boolean isEnforced) {
    private static final int BYTES = Long.BYTES + 2;

    private Bytes encode() {
      ByteWriter to = new ByteWriter(BYTES).putLong(until);
      return to.putByte(isOfWrites ? 1 : 0).putByte(isEnforced ? 1 : 0).done();
    }

    private static Pause decode(Bytes record) {
      ByteReader from = ByteReader.of(record);
      return new Pause(from.readLong(), from.readByte() != 0, from.readByte() != 0);
    }

    /** As in Redis, a later pause neither shortens nor loosens an earlier one. */
    private Pause and(Pause other) {
      return new Pause(
          Math.max(until, other.until),
          isOfWrites && other.isOfWrites,
          isEnforced || other.isEnforced);
    }
  }

  /** {@code settings} finds the value of a setting in a state. */
  public ClientOrders(Function<Bytes, Optional<Bytes>> settings) {
    this.settings = settings;
  }

  /** The pause that lasts at this time of the log. */
  public Optional<Pause> pauseAt(long time) {
    return settings.apply(PAUSE).map(Pause::decode).filter(pause -> time < pause.until());
  }

  /** The number of the last kill. The first one is 1. */
  public long kills() {
    return settings.apply(KILLS).map(count -> ByteReader.of(count).readLong()).orElse(0L);
  }

  /**
   * One of the last {@link #KEPT_KILLS} kills.
   *
   * @param time that of the state. It stands for the time of a kill whose record has none
   */
  public SlotEvents.Kill kill(long number, long time) {
    ByteReader record = ByteReader.of(settings.apply(nameOfKill(number)).orElseThrow());
    var kill = (OfClients.Kill) ClientsCodec.decode(record);
    long sentAt = record.atEnd() ? time : record.readLong();
    return new SlotEvents.Kill(number, sentAt, kill.replica(), kill.request());
  }

  private static Bytes nameOfKill(long number) {
    return Bytes.utf8("client-kill:" + number % KEPT_KILLS);
  }

  /** A backup may be made during a pause. Returns by how much the digest changes. */
  public static long forgetPause(Tables tables) {
    LoggedTable table = new LoggedTable(tables, Table.SETTINGS, new Undo());
    unpause(table);
    return table.digestChange();
  }

  private static void unpause(LoggedTable table) {
    if (table.get(PAUSE).isPresent()) {
      table.delete(PAUSE);
    }
  }

  // ---------------------------------------------------------------- in a slot

  static void apply(long session, OfClients command, Keyspace keys) {
    LoggedTable table = keys.settings();
    ClientOrders before = new ClientOrders(table::get);
    switch (command) {
      case OfClients.Pause asked -> {
        Pause pause = new Pause(keys.now() + asked.ms(), asked.isOfWrites(), asked.isEnforced());
        table.put(PAUSE, before.pauseAt(keys.now()).map(pause::and).orElse(pause).encode());
        keys.events().userChanged();
      }
      case OfClients.Unpause _ -> {
        unpause(table);
        keys.events().userChanged();
      }
      case OfClients.Resume _ -> LateWrites.resume(session, keys);
      case OfClients.Kill kill -> keep(kill, before.kills() + 1, keys);
    }
  }

  private static void keep(OfClients.Kill kill, long number, Keyspace keys) {
    long sentAt = keys.now() - kill.waitedMs();
    Bytes record = ClientsCodec.encode(kill);
    if (keys.rules().datesKills()) {
      record = new ByteWriter(record.size() + Long.BYTES).raw(record).putLong(sentAt).done();
    }
    keys.settings().put(KILLS, new ByteWriter(Long.BYTES).putLong(number).done());
    keys.settings().put(nameOfKill(number), record);
    keys.events().killed(new SlotEvents.Kill(number, sentAt, kill.replica(), kill.request()));
  }

  /** {@code WATCH} and {@code SCRIPT} pass through the log, but change no data. */
  static boolean isPaused(Usage write) {
    return !write.has(Trait.PASSES_PAUSE)
        && !write.isIn(Category.TRANSACTION)
        && !write.name().startsWith("script ");
  }

  /** Whether the log runs no writes of clients. It charges no work, as at earlier levels. */
  static boolean isEnforced(Keyspace keys) {
    return keys.tables().size(Table.SETTINGS) > 0
        && new ClientOrders(name -> keys.tables().get(Table.SETTINGS, name))
            .pauseAt(keys.now())
            .filter(Pause::isEnforced)
            .isPresent();
  }

  /** Undoes the write of a client during a pause. {@link LateWrites} may replace the error. */
  static void checkWrite(Keyspace keys) {
    if (isEnforced(keys)) {
      throw new CommandError("TRYAGAIN CLIENT PAUSE has begun, so this write has changed nothing");
    }
  }

  /** A trial only measures a script, so its copy of the state is not paused. */
  static void unpauseCopy(Keyspace copy) {
    if (isEnforced(copy)) {
      unpause(copy.settings());
    }
  }
}
