package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.commands.Listing;
import synod.commands.Reply;
import synod.store.log.Command;

/** A read that takes long sees a frozen state, and has one page of its reply in memory. */
final class SlowReadsTest {
  /** Whole pages, so that the last one is empty. */
  private static final int SIZE = 14 * 2048;

  private final StateMachineFixture state = new StateMachineFixture();

  /** {@code #} in the repeated part stands for each number. */
  private static List<Bytes> request(String first, String repeated) {
    Stream<String> rest =
        IntStream.rangeClosed(1, SIZE).mapToObj(i -> repeated.replace("#", "" + i));
    return Stream.concat(Stream.of(first), repeated.isEmpty() ? Stream.of() : rest)
        .flatMap(part -> Stream.of(part.split(" ")))
        .map(Bytes::utf8)
        .toList();
  }

  private void write(String first, String repeated) {
    state.applyOne(new Command.Call(request(first, repeated), StateMachineFixture.LIMITS));
  }

  private Reply readBriefly(List<Bytes> request) {
    return state.machine().read(request, StateMachineFixture.LIMITS, 0);
  }

  private static List<Reply> items(Reply reply) {
    if (reply instanceof Reply.Pairs pairs) {
      return pairs.flat();
    } else if (reply instanceof Reply.Tuples tuples) {
      return tuples.flat();
    }
    return reply instanceof Reply.Members set ? set.items() : ((Reply.Array) reply).items();
  }

  @Test
  @Tag("slow")
  void eachReadOfAWholeKeyShowsTheStateAtItsBeginning() {
    write("mset", "k# v#");
    write("hset h", "f# v#");
    write("sadd s", "m#");
    write("rpush l", "i#");
    write("zadd z", "# m#");
    for (int part = 0; part < 4; part++) {
      state.call(
          Stream.of("eval", "for i = 1, 7168 do redis.call('xadd', 'x', '1-*', 'f', i) end", "0")
              .map(Bytes::utf8)
              .toList());
    }
    List<List<Bytes>> requests = new ArrayList<>();
    Stream.of(
            "keys *",
            "keys k*77",
            "hgetall h",
            "hvals h",
            "smembers s",
            "lrange l 0 -1",
            "lrange l 7 -9",
            "zrange z 0 -1 withscores",
            "zrevrangebyscore z +inf 3 limit 5 26624",
            "xrange x - +",
            "xrevrange x + - count 26624")
        .forEach(line -> requests.add(request(line, "")));
    requests.add(request("mget", "k# none"));
    requests.add(request("hmget h", "f#"));
    List<Reply> expected =
        requests.stream()
            .map(each -> state.machine().inspect(0, keys -> keys.call(each, true)))
            .toList();
    List<Reply> begun = requests.stream().map(this::readBriefly).toList();

    write("mset", "k# other n# new");
    write("hdel h", "f#7");
    write("sadd s", "m#x");
    write("ltrim l 100 20000", "");
    write("zremrangebyscore z 50 20000", "");
    write("xtrim x maxlen 5000", "");
    assertTrue(state.machine().audit().isConsistent());
    write("flushall", "");

    for (int i = 0; i < requests.size(); i++) {
      String what = requests.get(i).subList(0, 2).toString();
      Reply reply = assertInstanceOf(Reply.Slow.class, begun.get(i), what).read().get();
      Listing listing = assertInstanceOf(Listing.class, items(reply), what);
      assertTrue(items(expected.get(i)).equals(listing), what);
      assertTrue(listing.memory() < 256 << 10, what);
    }
  }

  @Test
  void aSmallReadOfALargeKeyIsAnsweredAtOnce() {
    write("rpush l", "i#");

    assertEquals("[i1 i2]", StateMachineFixture.shown(readBriefly(request("lrange l 0 1", ""))));
  }
}
