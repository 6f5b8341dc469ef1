package synod.store;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import synod.commands.Reply;
import synod.store.log.Answer;
import synod.store.log.Answers;

/** A second, simple implementation of the commands on strings, to compare with the real one. */
final class ReferenceModel {
  private static final long ENDLESS = Long.MAX_VALUE;
  private static final Answer NO_INTEGER =
      new Answer.Refused("ERR value is not an integer or out of range");
  private static final Answer OVERFLOW =
      new Answer.Refused("ERR increment or decrement would overflow");

  private final TreeMap<String, Value> keys = new TreeMap<>();
  private long now;
  private long today;
  private long version;

  private record Value(String text, long end, long version) {}

  /** Applies a slot and returns the answer to each command. Only its time of day can fall. */
  List<Answer> apply(long time, List<List<String>> commands) {
    now = Math.max(now, time);
    today = time;
    List<Answer> answers = new ArrayList<>();
    if (keys.values().removeIf(value -> value.end() < now)) {
      version++;
    }
    for (int i = 0; i < commands.size(); i++) {
      keys.values().removeIf(value -> value.end() < now);
      version++;
      answers.add(apply(commands.get(i)));
    }
    keys.values().removeIf(value -> value.end() < now);
    return answers;
  }

  long size() {
    return keys.size();
  }

  long version(String key) {
    return find(key).map(Value::version).orElse(0L);
  }

  Reply versioned(String key) {
    return new Reply.Array(List.of(new Reply.Int(version(key)), value(key)));
  }

  long timeToLive(String key) {
    return find(key).map(v -> v.end() == ENDLESS ? -1 : v.end() - now).orElse(-2L);
  }

  private Answer apply(List<String> arguments) {
    String key = arguments.get(1);
    return switch (arguments.get(0)) {
      case "msetnx" -> {
        boolean isFree = !keys.containsKey(key) && !keys.containsKey(arguments.get(3));
        if (isFree) {
          put(key, arguments.get(2), ENDLESS);
          put(arguments.get(3), arguments.get(4), ENDLESS);
        }
        yield flag(isFree);
      }
      case "del" ->
          Answers.integer(
              arguments.stream().skip(1).filter(each -> keys.remove(each) != null).count());
      case "getdel" -> {
        Answer answer = Answers.of(value(key));
        keys.remove(key);
        yield answer;
      }
      case "incrby" -> add(key, Long.parseLong(arguments.get(2)));
      case "append" -> {
        String text = find(key).map(Value::text).orElse("") + arguments.get(2);
        put(key, text, end(key));
        yield Answers.integer(text.length());
      }
      case "synod" -> {
        String named = arguments.get(2);
        Reply before = versioned(named);
        boolean holds = arguments.get(3).equals(Long.toString(version(named)));
        if (holds) {
          put(named, arguments.get(4), end(arguments, 5, named));
        }
        yield holds ? Answers.integer(version) : Answers.of(before);
      }
      case "set" -> set(arguments);
      default -> expire(arguments);
    };
  }

  private void put(String key, String text, long end) {
    keys.put(key, new Value(text, end, version));
  }

  private Answer add(String key, long amount) {
    String text = find(key).map(Value::text).orElse("0");
    boolean isInteger =
        text.matches("0|-?[1-9][0-9]*") && new BigInteger(text).bitLength() < Long.SIZE;
    if (!isInteger) {
      return NO_INTEGER;
    }
    try {
      long sum = Math.addExact(Long.parseLong(text), amount);
      put(key, Long.toString(sum), end(key));
      return Answers.integer(sum);
    } catch (ArithmeticException tooLarge) {
      return OVERFLOW;
    }
  }

  /** {@code set key value condition answer lifetime}, with {@code -} for none of them. */
  private Answer set(List<String> arguments) {
    String key = arguments.get(1);
    Reply before = value(key);
    boolean holds =
        switch (arguments.get(3)) {
          case "nx" -> !keys.containsKey(key);
          case "xx" -> keys.containsKey(key);
          default -> true;
        };
    if (holds) {
      put(key, arguments.get(2), end(arguments, 5, key));
    }
    if (arguments.get(4).equals("get")) {
      return Answers.of(before);
    }
    return holds ? Answers.OK : Answers.NIL;
  }

  /** {@code pexpire key ms condition}. */
  private Answer expire(List<String> arguments) {
    String key = arguments.get(1);
    if (!keys.containsKey(key)) {
      return flag(false);
    }
    long before = end(key);
    long ms = Long.parseLong(arguments.get(2));
    long after = ms <= 0 ? now - 1 : now + ms;
    boolean holds =
        switch (arguments.get(3)) {
          case "nx" -> before == ENDLESS;
          case "xx" -> before != ENDLESS;
          case "gt" -> before != ENDLESS && after > before;
          case "lt" -> after < before;
          default -> true;
        };
    if (holds) {
      put(key, keys.get(key).text(), after);
    }
    return flag(holds);
  }

  private static Answer flag(boolean value) {
    return Answers.integer(value ? 1 : 0);
  }

  /** Reads a lifetime from this argument on. */
  private long end(List<String> arguments, int at, String key) {
    long time = arguments.size() > at + 1 ? Long.parseLong(arguments.get(at + 1)) : 0;
    return switch (arguments.get(at)) {
      case "px" -> now + time;
      case "pxat" -> time <= today ? now - 1 : now + time - today;
      case "keepttl" -> end(key);
      default -> ENDLESS;
    };
  }

  private long end(String key) {
    return find(key).map(Value::end).orElse(ENDLESS);
  }

  private Reply value(String key) {
    return find(key).map(found -> Reply.text(found.text())).orElse(Reply.NIL);
  }

  private Optional<Value> find(String key) {
    return Optional.ofNullable(keys.get(key));
  }
}
