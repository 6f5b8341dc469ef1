package synod.server.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pipelines that several clients send one after the other. A pipeline mixes subscriptions,
 * messages, keys, scripts, transactions and changes of its connection's state.
 */
public record Conversation(List<Turn> turns) {
  /** A client whose connection has ended opens a new one. */
  record Client(int number, int place, Cache cache) {}

  /** The client sets up its cache when it connects. */
  enum Cache {
    NONE,
    READ_KEYS,
    BROADCAST
  }

  /** What holds the pipeline at its start, until another client ends the wait. */
  enum Wait {
    NONE,
    PAUSE,
    EMPTY_LIST
  }

  /** A client that waits leaves during its wait, unless it stays or quits. */
  enum End {
    STAYS,
    QUITS,
    CLOSES_ITS_SIDE,
    RESETS
  }

  /** One pipeline. The requests of a step belong together. */
  record Turn(Client client, Wait start, List<List<String>> steps, End end) {
    Turn with(List<List<String>> other) {
      return new Turn(client, start, other, end);
    }
  }

  public static Conversation ofOnePipeline(Random random) {
    Chance chance = new Chance(random);
    End end = random.nextInt(4) == 0 ? End.QUITS : End.STAYS;
    return new Conversation(List.of(chance.turn(chance.client(0), Wait.NONE, end)));
  }

  public static Conversation ofSeveralClients(Random random) {
    Chance chance = new Chance(random);
    List<Client> clients = List.of(chance.client(0), chance.client(1), chance.client(2));
    return new Conversation(
        Stream.generate(() -> chance.turn(chance.pick(clients)))
            .limit(random.nextInt(3, 9))
            .toList());
  }

  /** Each of these lacks one turn, or one step. */
  Stream<Conversation> shorter() {
    Stream.Builder<List<Turn>> all = Stream.builder();
    for (int turn = 0; turn < turns.size(); turn++) {
      all.add(without(turns, turn));
    }
    for (int turn = 0; turn < turns.size(); turn++) {
      Turn whole = turns.get(turn);
      for (int step = 0; step < whole.steps().size(); step++) {
        List<Turn> changed = new ArrayList<>(turns);
        changed.set(turn, whole.with(without(whole.steps(), step)));
        all.add(changed);
      }
    }
    return all.build().map(Conversation::new);
  }

  private static <T> List<T> without(List<T> all, int index) {
    List<T> fewer = new ArrayList<>(all);
    fewer.remove(index);
    return fewer;
  }

  @Override
  public String toString() {
    return turns.stream().map(Turn::toString).collect(Collectors.joining("\n"));
  }

  private record Chance(Random random) {
    <T> T pick(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    Client client(int number) {
      Cache cache = random.nextBoolean() ? Cache.NONE : pick(List.of(Cache.values()));
      return new Client(number, random.nextInt(1_000), cache);
    }

    Turn turn(Client client) {
      Wait wait = random.nextInt(4) > 0 ? Wait.NONE : pick(List.of(Wait.values()));
      return turn(client, wait, random.nextBoolean() ? End.STAYS : pick(List.of(End.values())));
    }

    Turn turn(Client client, Wait wait, End end) {
      List<List<String>> steps = new ArrayList<>();
      if (random.nextInt(100) < 80) {
        steps.add(List.of("HELLO 3"));
      }
      Stream.generate(this::step)
          .limit(random.nextInt(3, 15))
          // Whether such a pop has timed out before the client has left depends on timing.
          .filter(step -> end != End.CLOSES_ITS_SIDE || !step.get(0).startsWith("BLPOP"))
          .forEach(steps::add);
      return new Turn(client, wait, steps, end);
    }

    private List<String> step() {
      int draw = random.nextInt(100);
      if (draw < 6) {
        return List.of("MULTI", simple(), simple(), "EXEC");
      } else if (draw < 8) {
        return List.of("MULTI", "INFO keyspace", simple(), "INFO keyspace", "EXEC");
      } else if (draw < 9) {
        return List.of("MULTI", simple(), pick(List.of("RESET", "DISCARD")));
      } else if (draw < 12) {
        return List.of("CLIENT REPLY SKIP", simple());
      }
      return List.of(draw < 45 ? simple() : other());
    }

    private String channel() {
      return pick(List.of("a", "a", "b"));
    }

    private String key() {
      return pick(List.of("k", "l"));
    }

    private int text() {
      return random.nextInt(1_000_000);
    }

    /** The value of a cached key names the key. */
    private String simple() {
      String cached = pick(List.of("cached1", "cached2"));
      return pick(
          List.of(
              "PUBLISH " + channel() + " " + text(),
              "PUBLISH " + channel() + " " + text(),
              "INCR " + key(),
              "GET " + key(),
              "SET " + cached + " " + cached + "=" + text(),
              "GET " + cached,
              "PUBSUB NUMSUB " + channel(),
              "DEL " + key()));
    }

    private String other() {
      String channel = channel();
      return pick(
          List.of(
              "SUBSCRIBE " + channel,
              "SUBSCRIBE " + channel,
              "SUBSCRIBE " + channel,
              "UNSUBSCRIBE " + channel,
              "UNSUBSCRIBE " + channel,
              "PSUBSCRIBE a*",
              "PUNSUBSCRIBE a*",
              "SSUBSCRIBE s",
              "SUNSUBSCRIBE s",
              "SPUBLISH s " + text(),
              "SUBSCRIBE __keyspace@0__:" + key(),
              "UNSUBSCRIBE __keyspace@0__:" + key(),
              "PUBSUB CHANNELS a*",
              "EVAL \"return redis.call('publish', ARGV[1], ARGV[2])\" 0 " + channel + " " + text(),
              "EVAL \"return redis.call('incr', KEYS[1])\" 1 " + key(),
              "EVAL_RO \"return redis.call('get', KEYS[1])\" 1 cached1",
              "INFO keyspace",
              "WAIT 0 0",
              "PING",
              "PING",
              "ECHO " + text(),
              "RESET",
              "HELLO 2",
              "HELLO 3",
              "SELECT " + random.nextInt(2),
              "RPUSH q " + text(),
              "BLPOP q 0.001",
              "WATCH " + key(),
              "UNWATCH"));
    }
  }
}
