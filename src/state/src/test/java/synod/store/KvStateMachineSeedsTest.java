package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.store.log.Answer;
import synod.store.log.Command;

/** Applies random slots twice and compares answers and state with the reference model. */
class KvStateMachineSeedsTest {
  private static final List<String> KEYS = List.of("a", "b", "c", "d");

  private static final List<String> ANSWERS = List.of("-", "get");

  private Random random = new Random(0);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void agreesWithTheReferenceModel(long seed) {
    random = new Random(seed);
    StateMachineFixture feed = new StateMachineFixture();
    ReferenceModel model = new ReferenceModel();

    for (int i = 0; i < 400; i++) {
      List<List<String>> commands = new ArrayList<>();
      for (int count = random.nextInt(6); count > 0; count--) {
        commands.add(any(model));
      }
      Batch batch =
          feed.advance(random.nextInt(60) - 10)
              .batch(commands.stream().map(KvStateMachineSeedsTest::sent).toArray(Command[]::new));
      long slot = feed.machine().applied() + 1;

      List<Answer> expected = model.apply(batch.time(), commands);

      assertEquals(expected, feed.apply(batch), "seed " + seed + " slot " + slot + " " + commands);
      assertEquals(expected, feed.apply(batch), "again");
      compare(model, feed);
    }
  }

  private static void compare(ReferenceModel model, StateMachineFixture feed) {
    assertEquals(model.size(), feed.machine().summary().keys());
    assertEquals(feed.machine().audit().counted(), feed.machine().summary());
    for (String key : KEYS) {
      assertEquals(model.versioned(key), feed.read("synod", "version", key));
      assertEquals(new Reply.Int(model.timeToLive(key)), feed.read("pttl", key));
    }
  }

  /** The model has an argument for each option, {@code -} if it is not there. */
  private static Command sent(List<String> arguments) {
    return StateMachineFixture.arguments(
        arguments.stream().filter(argument -> !argument.equals("-")).toArray(String[]::new));
  }

  private List<String> any(ReferenceModel model) {
    String key = one(KEYS);
    return switch (random.nextInt(8)) {
      case 0 -> List.of("set", key, value(), "-", "-", "-");
      case 1 -> List.of("msetnx", key, value(), one(KEYS), value());
      case 2 -> List.of("del", key, one(KEYS));
      case 3 -> List.of("incrby", key, one(List.of("1", "-5", "9223372036854775807")));
      case 4 -> List.of("append", key, one(List.of("0", "x", "")));
      case 5 -> List.of("getdel", key);
      case 6 -> {
        List<String> arguments =
            random.nextBoolean()
                ? List.of("set", key, value(), one(List.of("-", "nx", "xx")), one(ANSWERS))
                : List.of("synod", "cas", key, Long.toString(model.version(one(KEYS))), value());
        yield Stream.concat(arguments.stream(), lifetime().stream()).toList();
      }
      default ->
          List.of(
              "pexpire",
              key,
              Long.toString(random.nextInt(300) - 20),
              one(List.of("-", "nx", "xx", "gt", "lt")));
    };
  }

  private String value() {
    return one(List.of("1", "-42", "0", "9223372036854775807", "x", "007", ""));
  }

  private List<String> lifetime() {
    return one(
        List.of(
            List.of("-"),
            List.of("keepttl"),
            List.of("px", Long.toString(1 + random.nextInt(300))),
            List.of("pxat", Long.toString(StateMachineFixture.NOW + random.nextInt(10_000)))));
  }

  private <T> T one(List<? extends T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
