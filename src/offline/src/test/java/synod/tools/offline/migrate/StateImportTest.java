package synod.tools.offline.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.sessions.SessionFixture;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/** The state and the rules of commit d908e0a. */
class StateImportTest {
  private static final long TIME_TO_LIVE = 10;
  private static final Bytes KEY = Bytes.utf8("a");

  private final SessionFixture log = new SessionFixture();
  private long number;

  StateImportTest() {
    log.stampWith(Level.FIRST);
  }

  /** The tables as that version had them: its summary had one time. */
  private static void scan(Tables tables, String name, Bytes from, Tables.Visitor visitor) {
    Table table = Table.valueOf(name.toUpperCase(Locale.ROOT));
    if (table == Table.STATE) {
      StateSummary summary = StateSummary.read(tables);
      ByteWriter record = new ByteWriter(1 + 6 * Long.BYTES).putByte(2);
      record.putLong(summary.applied()).putLong(summary.chain()).putLong(summary.keys());
      record.putLong(summary.digest()).putLong(summary.time()).putLong(summary.sessions());
      visitor.visit(StateSummary.KEY, record.done());
    } else {
      tables.scan(table, from, visitor);
    }
  }

  private StateImport read() {
    return StateImport.read((table, from, visitor) -> scan(log.tables(), table, from, visitor));
  }

  private Batch batch(long time, Command command) {
    number++;
    CommandId id = new CommandId(new SessionId(new ReplicaId(8), 1).value(), number, number);
    return new Batch(Level.FIRST, time, time, CommandCodec.encode(id, command));
  }

  private static KvStateMachine open(Tables tables) {
    return KvStateMachine.open(new MemoryState(tables));
  }

  private static Reply value(KvStateMachine machine) {
    return machine.read(List.of(Bytes.utf8("get"), KEY), CallLimits.NONE);
  }

  @Test
  void keysAndSessionsAreTakenOver() {
    log.execute(log.open(), 1, SessionFixture.increment("a"));

    StateImport state = read();

    assertEquals(log.machine().summary().applied(), state.applied());
    assertEquals(log.machine().summary(), open(state.finish(0)).summary());
  }

  @Test
  void aStateWithAMissingRecordIsRefused() {
    log.apply(SessionFixture.increment("a"));

    assertThrows(
        MalformedException.class,
        () ->
            StateImport.read((table, from, visitor) -> {
              if (!table.equals("data")) {
                scan(log.tables(), table, from, visitor);
              }
            }));
  }

  /** Today it exists until the ms is over, so the increment would give 2. */
  @Test
  void aKeyIsGoneInTheMsOfItsExpiry() {
    log.apply(Command.Call.of("set", KEY.utf8(), "1", "px", Long.toString(TIME_TO_LIVE)));
    StateImport state = read();

    state.apply(batch(log.machine().time() + TIME_TO_LIVE, Command.Call.of("incr", KEY.utf8())));

    KvStateMachine machine = open(state.finish(0));
    assertEquals(Reply.text("1"), value(machine));
    assertEquals(1, machine.audit().counted().keys());
    assertEquals(machine.summary(), machine.audit().counted());
  }

  @Test
  void aNewExpiryIsANewFencingToken() {
    log.apply(Command.Call.of("set", KEY.utf8(), "1"));
    StateImport state = read();

    state.apply(
        batch(
            log.machine().time(),
            Command.Call.of("pexpire", KEY.utf8(), Long.toString(TIME_TO_LIVE))));

    Tables tables = state.finish(0);
    Bytes record = tables.get(Table.DATA, KEY).orElseThrow();
    assertEquals(StoredValue.version(state.applied(), 0), StoredValue.token(record));
    assertEquals(open(tables).summary(), open(tables).audit().counted());
  }

  @Test
  void openSessionsGetTheirWholeTimeAgainAndOthersStayEnded() {
    long ended = log.open();
    log.advance(SessionFixture.LIMITS.timeoutMs() + 1);
    long open = log.open();
    long later = log.machine().time() + 10 * SessionFixture.LIMITS.timeoutMs();

    StateImport state = read();
    Tables tables = state.finish(later);

    KvStateMachine machine = open(tables);
    assertEquals(SessionFixture.refusal(Reason.EXPIRED), resume(machine, later, ended));
    assertEquals(open, SessionFixture.alive(resume(machine, later, open)).session());
  }

  private Answer resume(KvStateMachine machine, long time, long session) {
    Batch batch = batch(time, new Command.SessionRequest.Resume(session));
    return AnswerCodec.decode(machine.apply(machine.applied() + 1, batch).get(0).answer());
  }
}
