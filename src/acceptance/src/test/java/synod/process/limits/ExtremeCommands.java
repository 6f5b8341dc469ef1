package synod.process.limits;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Usage;
import synod.store.StateMachineFixture;

/**
 * Draws pipelines with extreme arguments for any command of the table.
 *
 * <p>It knows nothing about single commands. It first tries harmless arguments on a state in memory
 * until the command accepts some. It then replaces numbers and values by extreme ones, and repeats
 * the command in a pipeline, a transaction or a script.
 */
final class ExtremeCommands {
  private static final int MIB = 1 << 20;
  private static final int TRIES = 400;

  /** In a key, each repeat has its number in this place. */
  private static final String EACH = "#";

  private static final String NEW_KEY = "new" + EACH;
  private static final String VALUE = "v";

  private static final Map<Category, String> KEY_OF_TYPE =
      new TreeMap<>(
          Map.of(
              Category.HASH, "hash",
              Category.SET, "set",
              Category.SORTEDSET, "zset",
              Category.LIST, "list",
              Category.STREAM, "stream"));

  private static final List<String> KEYWORDS =
      arguments("COUNT NX PX GET LEFT MIN MAXLEN WITHSCORES BYSCORE REV BEFORE MATCH * - + $ g");

  private static final List<String> NUMBERS =
      arguments(
          "0 1 -1 1048575 1048575 100000 -100000 536870911 2147483647 -2147483648 4294967296"
              + " 9223372036854775807 -9223372036854775808 1e308 -inf 1e-320");

  /** Arguments that chance does not find. */
  private static final List<List<String>> EXAMPLES =
      Stream.of(
              "xreadgroup GROUP g c# COUNT 1 STREAMS stream >",
              "xreadgroup GROUP g c# COUNT 1 CLAIM 0 STREAMS stream >",
              "xread COUNT 1 STREAMS stream 0",
              "xclaim stream g c# 0 1-1",
              "xautoclaim stream g c# 0 0 COUNT 1",
              "xadd new# * v v",
              "setrange new# 1048575 x",
              "getex string",
              "eval return~redis.call('restore',KEYS[1],0,redis.call('dump','string')) 1 new#",
              "eval return~string.rep('x',ARGV[1]*8) 0 1",
              "eval local~t={}~for~i=1,60~do~t[i]=string.rep('x',1e6)..i~end 0",
              "eval for~i=1,50~do~redis.call('publish','c',string.rep('x',1e6))~end 0",
              "eval_ro local~t={}~for~i=1,ARGV[1]+0~do~t[i]={i}~end 0 1")
          .map(ExtremeCommands::arguments)
          .toList();

  /**
   * Its trial could take 500 million steps. After 8 million it asks for too much memory, and is
   * undone.
   */
  private static final String LOOP =
      "local n, last = table.remove(ARGV) for i = 1, n + 0 do local words = {}"
          + " for j, word in ipairs(ARGV) do words[j] = word:sub(-1) == '#' and word .. i or word end"
          + " last = redis.pcall(unpack(words)) if os.clock() > 0.16 then ('x'):rep(2e9) end"
          + " end return last";

  private final SplittableRandom random;
  private int round;

  ExtremeCommands(long seed) {
    this.random = new SplittableRandom(seed);
  }

  private static List<String> arguments(String line) {
    return Stream.of(line.split(" ", -1)).map(argument -> argument.replace('~', ' ')).toList();
  }

  /** Makes a key of each type, with so many elements of so many bytes. */
  static List<List<String>> setUp(int elements, int bytes) {
    String script =
        "for i = 1, ARGV[1] + 0 do local v = string.rep('e', ARGV[2] + 0) .. i redis.call(%s) end";
    List<List<String>> all = new ArrayList<>();
    all.add(arguments("del string hash set zset list stream"));
    all.add(arguments("setrange string " + (elements * bytes - 1) + " x"));
    for (String call :
        List.of(
            "'hset', 'hash', v, i",
            "'sadd', 'set', v",
            "'zadd', 'zset', i, v",
            "'rpush', 'list', v",
            "'xadd', 'stream', i .. '-1', 'f', v")) {
      all.add(List.of("eval", script.replace("%s", call), "0", "" + elements, "" + bytes));
    }
    all.add(arguments("xgroup create stream g 0"));
    return all;
  }

  // ---------------------------------------------------------------- harmless arguments

  /** Requests that the command accepts; if none was found, one with the right number of words. */
  List<List<String>> forms(RedisCommand command) {
    Usage usage = command.usage();
    List<List<String>> forms = new ArrayList<>();
    EXAMPLES.stream()
        .filter(arguments -> arguments.get(0).equals(usage.name()))
        .forEach(forms::add);
    StateMachineFixture state = new StateMachineFixture();
    setUp(3, 1).forEach(arguments -> state.call(bytes(arguments)));
    for (int i = 0; i < TRIES && forms.size() < 6; i++) {
      List<String> guess = guess(usage);
      if (!(state.call(bytes(guess)) instanceof Reply.Failure) && !forms.contains(guess)) {
        forms.add(guess);
      }
    }
    return forms.isEmpty() ? List.of(guess(usage)) : forms;
  }

  private static List<Bytes> bytes(List<String> arguments) {
    return arguments.stream().map(Bytes::utf8).toList();
  }

  private List<String> guess(Usage usage) {
    String key =
        KEY_OF_TYPE.entrySet().stream()
            .filter(type -> usage.isIn(type.getKey()))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse("string");
    List<String> arguments = new ArrayList<>(arguments(usage.name()));
    int size = Math.abs(usage.arity()) + (usage.arity() < 0 ? random.nextInt(3) : 0);
    while (arguments.size() < size) {
      Keys keys = usage.keys();
      boolean isFirstKey = arguments.size() == keys.first();
      if (isFirstKey) {
        arguments.add(random.nextInt(3) == 0 ? NEW_KEY : key);
      } else {
        arguments.add(pick(List.of("0", "1", "1", "-1", VALUE, key, key, pick(KEYWORDS), NEW_KEY)));
      }
    }
    return arguments;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  // ---------------------------------------------------------------- extreme ones

  /** The requests of one connection. They take a few MiB at most, and none of them waits. */
  List<List<String>> pipeline(Usage usage, List<String> form) {
    List<String> arguments = extreme(form, usage);
    int bytes = arguments.stream().mapToInt(argument -> argument.length() + 16).sum();
    boolean isScript = usage.isIn(Category.SCRIPTING);
    int times = Math.max(1, Math.min(isScript ? 12 : pick(List.of(3, 40, 250)), 3 * MIB / bytes));
    String mark = ++round + ".";
    int way = random.nextInt(4);
    if (way == 0 && !isScript && arguments.size() < 5_000) {
      List<String> script = new ArrayList<>(List.of("eval", LOOP, "0"));
      script.addAll(replaced(arguments, mark + EACH));
      script.add("" + pick(List.of(10, 300, 100_000)));
      return List.of(script);
    }
    List<List<String>> all = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      all.add(replaced(arguments, mark + i));
    }
    if (way == 1 || usage.isIn(Category.BLOCKING)) {
      all.add(0, List.of("multi"));
      all.add(List.of("exec"));
    }
    return all;
  }

  private static List<String> replaced(List<String> arguments, String mark) {
    return arguments.stream()
        .map(argument -> argument.endsWith(EACH) ? argument + mark : argument)
        .toList();
  }

  private List<String> extreme(List<String> form, Usage usage) {
    List<String> arguments = new ArrayList<>(form);
    for (int i = 1; i < arguments.size(); i++) {
      boolean isNumberOfKeys = usage.keys() == Keys.COUNTED && i == 2;
      if (arguments.get(i).matches("-?[01]") && !isNumberOfKeys && random.nextInt(3) > 0) {
        arguments.set(i, pick(NUMBERS));
      } else if (arguments.get(i).equals(VALUE)) {
        arguments.set(i, "x".repeat(pick(List.of(0, 2_100, 60_000, MIB - 64))) + EACH);
      } else if (arguments.get(i).equals(NEW_KEY) && random.nextInt(4) == 0) {
        arguments.set(i, "k".repeat(4_000) + EACH);
      }
    }
    if (usage.arity() < 0 && arguments.size() > 2 && random.nextInt(4) == 0) {
      List<String> tail = List.copyOf(arguments.subList(arguments.size() - 2, arguments.size()));
      int bytes = tail.get(0).length() + tail.get(1).length() + 64;
      Collections.nCopies(Math.min(2_000, 2 * MIB / bytes), tail).forEach(arguments::addAll);
    }
    return arguments;
  }
}
