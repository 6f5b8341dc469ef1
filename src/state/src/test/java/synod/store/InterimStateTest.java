package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.argumentsOf;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.store.keys.Query;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;

/** Reads between the commands of a slot. */
class InterimStateTest {
  private static final List<String> READS =
      List.of(
          "get K",
          "getrange K 1 3",
          "strlen K",
          "bitcount K",
          "pfcount K",
          "type K",
          "pttl K",
          "hgetall K",
          "hpttl K fields 1 f1",
          "smembers K",
          "zrange K 0 -1 withscores",
          "zrank K f2",
          "lrange K 0 -1",
          "xrange K - +",
          "sort_ro K alpha get #",
          "keys *",
          "scan 0 count 100",
          "dbsize",
          "function list",
          "eval_ro return~redis.call('exists',KEYS[1]) 1 K");

  /** Their replies differ from read to read. */
  private static final List<String> RANDOM_READS = List.of("randomkey", "srandmember K 3", "time");

  private final StateMachineFixture state = new StateMachineFixture();

  @ParameterizedTest
  @CsvSource({"1, 8", "2, 8", "3, 9", "4, 7"})
  @Tag("slow")
  void aReadSeesTheEarlierCommandsAndChangesNothingOfTheSlot(long seed, int level) {
    RandomCalls calls = new RandomCalls(seed);
    StateMachineFixture undisturbed = new StateMachineFixture();
    for (int slot = 1; slot <= 60; slot++) {
      Command[] commands =
          Stream.generate(level >= 8 ? calls::transactionInDatabases : calls::transaction)
              .limit(2 + calls.random().nextInt(12))
              .toArray(Command[]::new);
      String key = "k" + calls.random().nextInt(6);
      var limits = LIMITS.in(level >= 8 ? calls.random().nextInt(3) : 0);
      int ms = calls.random().nextInt(60);
      List<List<Reply>> seen = new ArrayList<>();
      List<FrozenState> frozen = new ArrayList<>();
      observe(interim -> {
        frozen.add(interim.freeze(null).orElseThrow().state());
        RANDOM_READS.forEach(read -> interim.read(Query.of(request(read, key)), limits));
        seen.add(
            READS.stream()
                .map(read -> interim.read(Query.of(request(read, key)), limits).orElseThrow())
                .toList());
      });
      StateMachineFixture shorter = new StateMachineFixture();
      shorter.store.become(state.store.tables().copy());
      shorter.reopen();
      int place = 1 + calls.random().nextInt(commands.length - 1);
      Batch batch = at(level, state.advance(ms).batch(commands));

      assertEquals(undisturbed.apply(batch), state.apply(batch), "slot " + slot);
      assertEquals(undisturbed.machine().summary(), state.machine().summary(), "slot " + slot);

      shorter.apply(firstCommands(batch, place));
      for (int i = 0; i < READS.size(); i++) {
        Reply expected = shorter.machine().read(request(READS.get(i), key), limits);
        assertEquals(expected, seen.get(place).get(i), READS.get(i) + " in slot " + slot);
        Reply later = frozen.get(place).read(Query.of(request(READS.get(i), key)), limits);
        assertEquals(expected, later instanceof Reply.Slow slow ? slow.read().get() : later);
      }
    }
  }

  @Test
  void aReadThatTriesToWriteChangesNothingOfTheSlot() {
    observe(interim -> interim.read(Query.of(argumentsOf("hset h f other g other")), LIMITS));

    state.apply(call("hset h f 1"), call("hset h e 2"));

    assertEquals("[1 2 -]", StateMachineFixture.shown(state.call("hmget h f e g")));
  }

  @Test
  void theReadsOfASlotEndAfterTheirSteps() {
    List<Optional<Reply>> reads = new ArrayList<>();
    var script = argumentsOf("eval_ro for~i=1,1000000~do~end 0");
    observe(interim ->
        Stream.generate(() -> interim.read(Query.of(script), LIMITS))
            .limit(20)
            .forEach(reads::add));

    state.apply(call("set a 1"));

    assertTrue(reads.get(0).isPresent());
    assertTrue(reads.get(10).isEmpty());
  }

  private void observe(Consumer<InterimState> reads) {
    state
        .machine()
        .observeWith(
            new InterimState.Observer() {
              @Override
              public void before(CommandId command, InterimState interim) {
                reads.accept(interim);
              }
            });
  }

  private static Command call(String request) {
    return new Command.Call(argumentsOf(request), LIMITS);
  }

  private static List<Bytes> request(String read, String key) {
    return argumentsOf(read.replace(" K", " " + key));
  }

  private static Batch at(int level, Batch batch) {
    return new Batch(level, batch.time(), batch.timeOfDay(), batch.commands());
  }

  private static Batch firstCommands(Batch batch, int count) {
    var first = CommandCodec.decode(batch.commands()).subList(0, count);
    ByteArrayOutputStream payload = new ByteArrayOutputStream();
    first.forEach(
        each -> payload.writeBytes(CommandCodec.encode(each.id(), each.command()).array()));
    return new Batch(
        batch.level(), batch.time(), batch.timeOfDay(), Bytes.of(payload.toByteArray()));
  }
}
