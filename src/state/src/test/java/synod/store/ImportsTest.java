package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.NOW;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.commands.Imports;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.tables.Table;

/** Databases that an import holds. */
class ImportsTest {
  private static final long TODAY = 1_800_000_000_000L;

  private final StateMachineFixture state = new StateMachineFixture();
  private int steps;

  @AfterEach
  void theSummaryAgreesWithTheRecords() {
    assertTrue(state.machine().audit().isConsistent(), () -> state.machine().audit().toString());
  }

  private static Command call(int database, String request) {
    return new Command.Call(argumentsOf(request), LIMITS.in(database));
  }

  /** {@code requests}: separated by semicolons. A word that is one underscore is empty. */
  private static Command multi(String requests) {
    return new Command.Transaction(
        List.of(),
        Stream.of(requests.split("; "))
            .map(request -> Stream.of(request.split(" ")).map(word -> word.equals("_") ? "" : word))
            .map(words -> words.map(StateMachineFixture::bytes).toList())
            .toList(),
        LIMITS);
  }

  private String run(Command command) {
    return shown(state.applyAt(Level.NEWEST, TODAY, command));
  }

  private String in(int database, String request) {
    return run(call(database, request));
  }

  private Command step(String requests) {
    return multi(
        "synod import step i " + (steps == 0 ? "_" : steps) + " " + ++steps + "; " + requests);
  }

  private void imports(int database, String requests) {
    String replies = run(step("select " + database + "; synod import hold 0; " + requests));
    assertTrue(replies.startsWith("[OK"), replies);
  }

  private String readAt(long time, int database, String request) {
    return shown(state.machine().read(argumentsOf(request), LIMITS.in(database), time));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void nothingExpiresUntilOneCommandEndsTheImport(int database) {
    imports(
        database,
        "set soon 1 px 10; set past 1 pxat 5; set late 1 px 9000; hsetex h px 10 fields 1 f 1;"
            + " hset g a 1 b 1; hpexpireat g 5 fields 1 a");
    in(7, "set other 1 px 10");
    assertEquals("[1 1]", readAt(NOW + 50, database, "mget soon past"));
    assertEquals("1", readAt(NOW + 50, database, "hlen h"));

    state.advance(100).reopen();
    imports(database, "incr soon; hincrby h f 1; rename past renamed");

    assertEquals("0", in(7, "dbsize"));
    assertEquals("[2 1]", in(database, "mget soon renamed"));
    assertEquals("1", in(database, "strlen soon"));
    assertEquals("0", in(database, "pttl soon"));
    assertEquals("5", in(database, "pexpiretime renamed"));
    assertEquals("[0 -1]", in(database, "hpttl g fields 2 a b"));
    assertEquals("2", in(database, "hget h f"));
    assertFalse(state.machine().hasBacklog());
    assertEquals(NOW + 9000, state.machine().nextExpiry());

    assertEquals(
        "[1 OK [g late] [b] 8900]",
        run(multi("synod import end i; select " + database + "; keys *; hkeys g; pttl late")));
    assertTrue(state.machine().hasBacklog());
    state.noOp();
    assertEquals("2", in(database, "dbsize"));
    assertEquals(0, state.store.tables().size(Table.IMPORTS));
  }

  @Test
  void aLongStringThatIsOverdueEndsInTheSlotThatHasChangedIt() {
    imports(0, "setrange s 999 x; pexpireat s 5");

    assertEquals(
        "[OK 1001 1 1002 1 1 z]",
        run(step("append s y; pexpireat s 6; append s y; synod import end i; append s z; get s")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3 set k 2",
        "3 del missing",
        "3 blpop missing 0",
        "3 synod lock l me px 10",
        "3 xreadgroup group g c streams s >",
        "3 eval return~redis.call('incr','k') 0",
        "3 move k 0",
        "3 flushdb",
        "0 flushall",
        "0 move own 3",
        "0 copy own new db 3",
        "0 swapdb 3 5"
      })
  void noOtherClientWritesToItsDatabases(String request) {
    in(0, "set own 1");
    imports(3, "set k 1");

    String reply = in(request.charAt(0) - '0', request.substring(2));

    assertTrue(reply.startsWith("IMPORTING database 3") && reply.contains("--abandon"), reply);
    assertEquals("1", in(3, "copy k copied db 0"));
    assertEquals("[copied own]", in(0, "keys *"));
    assertEquals("[k]", in(3, "keys *"));
    assertEquals("1", in(3, "eval return~redis.call('get','k') 0"));
  }

  @Test
  void theNextCommandOfTheSlotIsNotOfTheImport() {
    List<Answer> answers = state.apply(step("synod import hold 0; set k 1"), call(0, "set k 2"));

    assertTrue(answers.get(1) instanceof Answer.Refused, answers::toString);
    assertEquals("1", in(0, "get k"));
  }

  @Test
  void anImportTakesNoKeysThatNobodyHasAgreedTo() {
    in(1, "mset a 1 b 2");
    run(multi("synod import step other _ 1; select 2; synod import hold 0"));
    imports(0, "set k 1");

    for (String requests :
        List.of(
            "select 1; del a",
            "flushall",
            "swapdb 0 1",
            "select 1; synod import hold 1",
            "select 2; synod import hold 0",
            "select 2; set k 1")) {
      String reply = run(multi("synod import step i 1 2; " + requests));
      assertTrue(reply.startsWith("ERR") || reply.startsWith("IMPORTING"), requests + reply);
    }
    assertEquals("[[i 1 [0] []] [other 1 [2] []]]", in(0, "synod imports"));
    assertEquals("2", in(1, "dbsize"));
  }

  @Test
  void aStepTakesEffectOnceAndWholeOrNotAtAll() {
    imports(0, "set text x");
    Command second = step("incr n; synod import note =at 7 ?doubt 1");

    assertEquals("[OK 1 OK]", run(second));
    assertEquals("-", run(second));
    assertEquals(
        "ERR value is not an integer or out of range",
        run(step("incr n; synod import note =at 8; incr text")));

    assertEquals("1", in(0, "get n"));
    assertEquals("[[i 2 [0] [=at 7]]]", in(0, "synod imports ="));
    assertEquals("OK", in(0, "synod import step i * taken"));
    assertEquals("-", run(multi("synod import step i 2 3; incr n")));
  }

  @Test
  void theNotesAreBoundedAndEndWithTheImport() {
    StringBuilder notes = new StringBuilder("synod import note");
    for (int i = 0; i < Imports.MAX_NOTES; i++) {
      notes.append(' ').append(i).append(" x");
    }
    imports(0, notes.toString());

    assertTrue(run(multi("synod import step i 1 2; synod import note more x")).contains("at most"));
    assertEquals("[OK OK]", run(step("synod import note 0 _ more x 1 y")));
    assertEquals("1", in(0, "synod import end i"));
    assertEquals(0, state.store.tables().size(Table.IMPORTS));
  }

  /** Such a replica has forgotten which overdue keys the earlier slots have passed. */
  @Test
  void aReplicaThatRestartsBeforeEachSlotHasTheSameStates() {
    StateMachineFixture restarting = new StateMachineFixture();
    SplittableRandom random = new SplittableRandom(1);
    for (int slot = 0; slot < 600; slot++) {
      List<Command> commands = new ArrayList<>();
      int database = random.nextInt(3);
      String write =
          random.nextBoolean()
              ? "set k" + random.nextInt(9) + " 1 px 5"
              : "hsetex h" + random.nextInt(9) + " px 5 fields 1 f 1";
      int choice = random.nextInt(20);
      if (choice == 0) {
        commands.add(call(0, "synod import end i"));
        steps = 0;
      } else {
        String change = choice == 1 ? "flushdb" : write;
        commands.add(step("select " + database + "; synod import hold 99; " + change));
      }
      commands.add(call(random.nextInt(5), write));
      restarting.advance(2).reopen();
      restarting.apply(commands.toArray(Command[]::new));
      state.advance(2).apply(commands.toArray(Command[]::new));

      assertEquals(state.machine().summary(), restarting.machine().summary());
      assertEquals(state.store.tables().footprint(), restarting.store.tables().footprint());
    }
  }

  @Test
  void theLevelBeforeKnowsNoImport() {
    String replies =
        shown(state.applyAt(Level.IMPORTS - 1, TODAY, step("synod import hold 0; set k 1")));

    assertEquals("[ERR unknown command 'synod' ERR unknown command 'synod' OK]", replies);
  }
}
