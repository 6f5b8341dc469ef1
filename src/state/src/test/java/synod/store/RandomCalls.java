package synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.store.log.Command;

/** Random commands as arguments, for few keys: all types, lifetimes, locks and scripts meet. */
final class RandomCalls {
  /** A capital letter stands for a random argument: see {@link #argument}. */
  private static final List<String> PLAIN =
      List.of(
          "set K N",
          "set K N px T",
          "set K N get",
          "setrange K 5 N",
          "append K N",
          "incr K",
          "incrbyfloat K R",
          "getdel K",
          "getex K px T",
          "del K K",
          "rename K K",
          "renamenx K K",
          "pexpire K T",
          "pexpire K -1",
          "persist K",
          "hset K F N",
          "hdel K F",
          "hsetex K px T fields 2 F N F N",
          "hsetex K fxx keepttl fields 1 F N",
          "hpexpire K T lt fields 2 F F",
          "hpersist K fields 1 F",
          "hgetex K px 0 fields 1 F",
          "hgetdel K fields 2 F F",
          "hpttl K fields 1 F",
          "hincrbyfloat K F R",
          "sadd K F N",
          "srem K F",
          "spop K 2",
          "smove K K F",
          "sunionstore K K K",
          "sdiffstore K K K",
          "zadd K R F",
          "zincrby K R F",
          "zpopmin K",
          "zremrangebyscore K 0 5",
          "zunionstore K 2 K K weights R N",
          "zinterstore K 2 K K aggregate max",
          "zdiffstore K 2 K K",
          "zrangestore K K 0 2 rev",
          "zrandmember K -3 withscores",
          "hrandfield K 2 withvalues",
          "sort K alpha get # store K",
          "sort K by k* limit 0 3 store K",
          "lcs K K",
          "msetex 2 K N K N px T",
          "setbit K T 1",
          "bitfield K incrby i5 T N get u8 T",
          "bitop xor K K K",
          "bitcount K",
          "pfadd K F N",
          "pfmerge K K",
          "pfcount K",
          "geoadd K N R F",
          "geosearchstore K K fromlonlat N 0 byradius 9000 km storedist",
          "synod lock K F px T",
          "synod unlock K F",
          "rpush K N N N",
          "lpush K N",
          "lpop K",
          "rpop K 2",
          "lrem K 0 N",
          "linsert K before N N",
          "ltrim K 1 3",
          "lset K 1 N",
          "lmove K K left right",
          "xadd K * F N",
          "xadd K maxlen 2 * F N",
          "xgroup create K g 0 mkstream",
          "xgroup destroy K g",
          "xgroup delconsumer K g F",
          "xreadgroup group g F count 2 streams K >",
          "xautoclaim K g F T 0",
          "copy K K replace",
          "publish K N",
          "spublish K N",
          "pubsub numsub K K",
          "flushall");

  private static final List<String> OF_DATABASES =
      List.of("select D", "move K D", "copy K K db D replace", "swapdb D D", "flushdb", "dbsize");

  private static final List<String> SCRIPTS =
      List.of(
          "local~t={}for~i=1,20~do~t[math.random(100)..'']=i~end~"
              + "local~s=''for~k,v~in~pairs(t)do~s=s..k..v~end~redis.call('set',KEYS[1],s)",
          "redis.call('hset',KEYS[1],'f',ARGV[1]/3)error('x')",
          "for~i=1,30~do~redis.call('sadd',KEYS[1],i*ARGV[1])end~return~redis.call('spop',KEYS[1])",
          "redis.call('flushall')redis.call('set',KEYS[1],2^70)return~redis.call('dbsize')",
          "return~{tostring({}),tostring(print),redis.call('time')[1]}");

  private static final List<String> FUNCTIONS =
      List.of(
          library("n=n+1~return~redis.call('rpush',k[1],n..os.clock())"),
          library("t[#t+1]=a[1]~return~redis.call('set',k[1],#t..tostring(t))"),
          "fcall f 1 K N",
          "fcall f 1 K N",
          "fcall f 1 K N",
          "function delete lib");

  private final SplittableRandom random;

  RandomCalls(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Its function changes the variables {@code n} and {@code t} of the library. */
  private static String library(String body) {
    return "function load replace #!lua~name=lib\nlocal~n,t=0,{}"
        + "redis.register_function('f',function(k,a)"
        + body
        + "end)";
  }

  SplittableRandom random() {
    return random;
  }

  /** Up to three calls in one transaction. */
  Command.Transaction transaction() {
    List<List<Bytes>> calls =
        IntStream.range(0, 1 + random.nextInt(3)).mapToObj(any -> any()).toList();
    return new Command.Transaction(List.of(), calls, StateMachineFixture.LIMITS);
  }

  /** The same in one of three databases, with a command that names one. */
  Command.Transaction transactionInDatabases() {
    List<List<Bytes>> calls = new ArrayList<>(transaction().calls());
    calls.add(
        random.nextInt(calls.size() + 1),
        StateMachineFixture.argumentsOf(arguments(one(OF_DATABASES))));
    return new Command.Transaction(
        List.of(), calls, StateMachineFixture.LIMITS.in(random.nextInt(3)));
  }

  private List<Bytes> any() {
    if (random.nextInt(12) == 0) {
      return StateMachineFixture.argumentsOf(arguments(one(FUNCTIONS)));
    }
    return StateMachineFixture.argumentsOf(
        random.nextInt(6) > 0
            ? arguments(one(PLAIN))
            : "eval " + one(SCRIPTS) + arguments(" 1 K N"));
  }

  /** A part of a script that calls some commands, whether they fail or not. */
  String script() {
    return IntStream.range(0, 1 + random.nextInt(20))
        .mapToObj(any -> "redis.pcall('" + arguments(one(PLAIN)).replace(" ", "','") + "')")
        .collect(Collectors.joining());
  }

  private String arguments(String template) {
    return List.of(template.split(" ", -1)).stream()
        .map(this::argument)
        .collect(Collectors.joining(" "));
  }

  private String argument(String argument) {
    return switch (argument) {
      case "K" -> "k" + random.nextInt(6);
      case "D" -> String.valueOf(random.nextInt(3));
      case "F" -> "f" + random.nextInt(5);
      case "N" -> String.valueOf(random.nextInt(-50, 150));
      case "R" -> one(List.of("0.1", "-7.25", "1e17", "3", "1e-7"));
      case "T" -> String.valueOf(1 + random.nextInt(300));
      default -> argument;
    };
  }

  private String one(List<String> arguments) {
    return arguments.get(random.nextInt(arguments.size()));
  }
}
