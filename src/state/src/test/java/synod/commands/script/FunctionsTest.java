package synod.commands.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.arguments;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.bytes;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandLimits;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.commands.usage.RedisCommand;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.tables.Table;

/** Libraries in the state machine. The expected errors are those of Redis 8. */
class FunctionsTest {
  private static final String COUNTER =
      """
      local calls, seen = 0, {}
      redis.register_function('count', function(keys, args)
        calls = calls + 1
        seen[#seen + 1] = args[1]
        redis.call('rpush', keys[1], calls .. #seen .. tostring({}) .. os.clock())
        return calls
      end)
      """;

  private final StateMachineFixture state = new StateMachineFixture();

  private String call(String request) {
    return shown(state.call(request));
  }

  private static List<Bytes> loading(String name, String code) {
    return Stream.of("function", "load", "replace", "#!lua name=" + name + "\n" + code)
        .map(Bytes::utf8)
        .toList();
  }

  private String load(String name, String code) {
    return shown(state.call(loading(name, code)));
  }

  private static String returning(String function, String value) {
    return "redis.register_function('%s', function(keys, args) return %s end) "
        .formatted(function, value);
  }

  private static String flagged(String function, String flag, String body) {
    return "server.register_function{function_name='%s', flags={%s}, callback=function() %s end} "
        .formatted(function, flag, body);
  }

  private void announceMaxCode(long bytes) {
    var limits = new CommandLimits(25_000_000, 64 << 20, 256 << 20, bytes, 16 << 10);
    var capacity = new Command.Capacity(1L << 30, 4L << 30, 64 << 20, limits);
    state.apply(new Command.Announce(new ReplicaId(1), capacity));
  }

  /** Its compiled form takes more than 11 MiB. */
  private static String longFunction() {
    return "local function unused(a, b) " + "a=a+b*2 ".repeat(14_000) + " end ";
  }

  @Test
  void allLibrariesStayCompiledWhateverTheLimitIsOrWas() {
    announceMaxCode(128 << 20);
    Stream.of("f", "g", "h").forEach(name -> load(name, longFunction() + returning(name, "1")));
    announceMaxCode(1 << 20);

    Stream.of("f", "g", "h").forEach(name -> assertEquals("1", call("fcall " + name + " 0")));

    assertTrue(state.machine().memory() > 33 << 20);
  }

  @Test
  void aLongScriptStaysCompiledIfTheLimitHasRoomForIt() {
    announceMaxCode(128 << 20);

    assertEquals("1", call("eval " + (longFunction() + "return 1").replace(' ', '~') + " 0"));

    assertTrue(state.machine().memory() > 11 << 20);
  }

  @Test
  void aFunctionGetsKeysAndArgumentsAndOutlivesTheKeys() {
    assertEquals("lib", load("lib", returning("one", "1") + returning("Echo", "{keys, args}")));
    call("flushall");
    call("script flush");
    state.reopen();

    assertEquals("[[a] [b c]]", call("fcall ECHO 1 a b c"));
    assertEquals("1", call("fcall one 0"));
    assertTrue(state.machine().audit().isConsistent());
  }

  @Test
  void aReplicaThatRestartsHasTheStateOfOneThatDoesNot() {
    StateMachineFixture restarting = new StateMachineFixture();
    for (StateMachineFixture each : List.of(state, restarting)) {
      each.call(loading("lib", COUNTER));
    }

    for (int i = 0; i < 3; i++) {
      restarting.reopen();
      assertEquals("1", call("fcall count 1 log x"));
      assertEquals("1", shown(restarting.call("fcall count 1 log x")));
    }

    assertEquals(state.machine().summary(), restarting.machine().summary());
  }

  @Test
  void aCallPaysNothingForTheCompilerWithOrWithoutTheCache() {
    String unused = "local function unused(a) " + "a = a + 1 ".repeat(5000) + "end ";
    load("lib", unused + flagged("f", "'no-writes'", "return 1"));

    long cold = workOf("fcall_ro f 0");

    assertEquals(cold, workOf("fcall_ro f 0"));
    assertTrue(cold < 1000, () -> cold + " steps");
  }

  private long workOf(String request) {
    return state
        .machine()
        .inspect(
            0,
            database -> {
              Arguments arguments = new Arguments(argumentsOf(request));
              RedisCommand command = RedisCommands.find(arguments).orElseThrow();
              assertEquals("1", shown(command.function().run(arguments, database)));
              return database.work();
            });
  }

  @Test
  void aReplacedLibraryLosesItsOldFunctions() {
    load("lib", returning("f", "1") + returning("g", "1"));
    call("fcall f 0");

    load("lib", returning("f", "2"));

    assertEquals("2", call("fcall f 0"));
    assertEquals("ERR Function not found", call("fcall g 0"));
  }

  @Test
  void aTransactionThatIsTakenBackLeavesNoCompiledFormBehind() {
    load("lib", returning("f", "1"));
    List<List<Bytes>> calls = new ArrayList<>();
    calls.add(loading("lib", returning("f", "2")));
    calls.add(argumentsOf("fcall f 0"));
    calls.addAll(Collections.nCopies(3, argumentsOf("eval while~true~do~end 0")));

    Answer answer =
        state.applyOne(new Command.Transaction(List.of(), calls, StateMachineFixture.LIMITS));

    assertTrue(answer instanceof Answer.Refused, answer::toString);
    assertEquals("1", call("fcall f 0"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          return 1                                 | No functions registered
          return +                                 | user_function:2: unexpected symbol near '+'
          x = 1                                    | Attempt to modify a readonly table
          local x = math                           | nonexistent global variable 'math'
          redis.call('ping')                       | nonexistent global variable 'call'
          while true do end                        | too many steps (commands.max-steps)
          redis.register_function('a')             | (representing named arguments).
          redis.register_function('a', 1)          | must be a function
          redis.register_function{x = 1}           | given to redis.register_function
          redis.register_function{flags = {'x'}}   | unknown flag given
          redis.register_function{function_name=1} | must get a callback argument
          redis.register_function('a-', function() end)    | at least one character long
          redis.register_function('OTHER', function() end) | Function OTHER already exists
          """)
  void aWrongLibraryLeavesTheOldOne(String code, String error) {
    load("lib", returning("f", "1"));
    load("second", returning("other", "1"));

    String reply = load("lib", code);

    assertTrue(reply.startsWith("ERR ") && reply.endsWith(error), reply);
    assertEquals("1", call("fcall f 0"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          lua                  | ERR Missing library metadata
          "#!lua"              | ERR Library name was not given
          "#!js name=m"        | ERR Engine 'js' not found
          "#!lua name=m foo=n" | ERR Invalid metadata value given: foo=n
          "#!lua name=lib"     | ERR Library 'lib' already exists
          "#!LUA  NAME='m' "   | m
          """)
  void theFirstLineNamesTheLibrary(String line, String reply) {
    load("lib", returning("f", "1"));
    Bytes text = bytes(line + "\n" + returning("g", "1"));

    assertEquals(reply, shown(state.call(List.of(bytes("function"), bytes("load"), text))));
  }

  @Test
  void onlyAFunctionWithoutWritesIsARead() {
    load("lib", returning("f", "1") + flagged("g", "'no-writes'", "redis.call('set', 'k', 1)"));

    assertEquals(
        "ERR Can not execute a script with write flag using *_ro command.", call("fcall_ro f 0"));
    assertEquals(
        "ERR Write commands are not allowed from read-only scripts. script: g, on"
            + " @user_function:2.",
        call("fcall g 0"));
  }

  @Test
  void aFullStoreRunsOnlyFunctionsThatAllowIt() {
    String delete = "return redis.call('del', 'k')";
    load("lib", flagged("plain", "", delete) + flagged("frees", "'allow-oom'", delete));
    call("set k 1");
    CallLimits full = new CallLimits(1000, 1000, false);

    Answer plain = state.applyOne(new Command.Call(argumentsOf("fcall plain 0"), full));
    Answer frees = state.applyOne(new Command.Call(argumentsOf("fcall frees 0"), full));

    assertTrue(((Answer.Refused) plain).reason().startsWith("OOM"));
    assertEquals(new Answer.Replied(new Reply.Int(1)), frees);
  }

  @Test
  void restoreHasThreePolicies() {
    load("a", returning("f", "1"));
    load("b", returning("g", "1"));
    Bytes payload = ((Reply.Bulk) state.call("function dump")).bytes();
    call("function delete a");
    load("b", returning("f", "2"));
    load("c", returning("h", "2"));

    assertEquals("ERR Function f already exists", restore(payload, "append"));
    assertEquals("2", call("fcall f 0"));
    assertEquals("OK", restore(payload, "replace"));
    assertEquals("1 2", call("fcall f 0") + " " + call("fcall h 0"));
    assertEquals("OK", restore(payload, "flush"));
    assertEquals("ERR Function not found", call("fcall h 0"));
  }

  private String restore(Bytes payload, String policy) {
    return shown(state.call(List.of(bytes("function"), bytes("restore"), payload, bytes(policy))));
  }

  @Test
  void allLibrariesFitIntoTheCacheAndAFlushFreesEverything() {
    call("function flush");
    String code = "local function unused(a) " + "a=a+a+a+a ".repeat(9000) + "end ";
    int loaded = 0;
    while (load("l" + loaded, code + returning("f" + loaded, "1")).equals("l" + loaded)) {
      assertEquals("1", call("fcall f" + loaded++ + " 0"));
      assertTrue(loaded < 10);
    }

    assertTrue(load("more", code + returning("f", "1")).contains("32 MiB"));
    call("function flush");
    assertTrue(state.machine().memory() < 100_000);
    assertEquals(0, state.store.tables().size(Table.LIBRARIES));
  }

  @Test
  void anOldLogKnowsNoFunctions() {
    assertEquals(
        List.of(new Answer.Refused("ERR unknown command 'function'")),
        state.applyAt(Level.FUNCTIONS - 1, command("function flush")));
  }
}
