package synod.tools.transfer.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import synod.client.ErrorCode;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.Sink;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/** Turns fields of a hash into the commands that write them with their times of expiry. */
public final class HashPieces {
  /** The command that gives fields their time. Redis has it since 7.4, and Valkey since 9. */
  public static final String EXPIRE = "HPEXPIREAT";

  private static final long NEVER = -1;
  private static final int MAX_FIELDS = 512;

  private final String to;
  private final Sink<List<String>> commands;

  /** The commands write to the key {@code to}. */
  public HashPieces(String to, Sink<List<String>> commands) {
    this.to = to;
    this.commands = commands;
  }

  /** Whether fields can expire at this server. */
  private static boolean hasTimes(CommandSender server, String key) throws ConsoleCommand.Failed {
    RespReply reply = server.callOne("HPTTL", key, "FIELDS", "1", "");
    return !reply.is(ErrorCode.ERR);
  }

  /**
   * Asks a server for the times of fields that a scan has found, and writes those that still exist.
   *
   * @param pairs fields and values in turn
   */
  void copy(CommandSender server, String key, List<String> pairs, KeyReader.Times clock)
      throws ConsoleCommand.Failed {
    List<String> kept = new ArrayList<>();
    Map<String, Long> expiries = new LinkedHashMap<>();
    for (int from = 0; from < pairs.size(); from += 2 * MAX_FIELDS) {
      List<String> part = pairs.subList(from, Math.min(pairs.size(), from + 2 * MAX_FIELDS));
      List<Long> times = times(server, key, part);
      for (int i = 0; i < times.size(); i++) {
        long time = Math.max(1, times.get(i) + clock.shift());
        boolean expires = times.get(i) >= 0 && time >= clock.goneBefore();
        if (expires || times.get(i) == NEVER) {
          kept.addAll(part.subList(2 * i, 2 * i + 2));
        }
        if (expires) {
          expiries.put(part.get(2 * i), time);
        }
      }
    }
    write(kept, expiries);
  }

  /** An error must not pass for "no time": such a field would then stay for ever. */
  private static List<Long> times(CommandSender server, String key, List<String> pairs)
      throws ConsoleCommand.Failed {
    int count = pairs.size() / 2;
    List<String> question =
        new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", String.valueOf(count)));
    IntStream.range(0, count).forEach(i -> question.add(pairs.get(2 * i)));
    RespReply reply = server.call(List.of(question)).get(0);
    if (!(reply instanceof RespReply.Failure failure)) {
      return reply.array().stream().map(RespReply::number).toList();
    }
    if (hasTimes(server, key)) {
      throw new ConsoleCommand.Failed("HPEXPIRETIME: " + failure.message(), failure.code());
    }
    return Collections.nCopies(count, NEVER);
  }

  /** {@code expiries}: of the fields that expire, in ms since 1970. */
  public void write(List<String> pairs, Map<String, Long> expiries) throws ConsoleCommand.Failed {
    KeyReader.write("HSET", to, pairs, commands);
    Map<Long, List<String>> byTime = new TreeMap<>();
    expiries.forEach(
        (field, time) -> byTime.computeIfAbsent(time, none -> new ArrayList<>()).add(field));
    for (Map.Entry<Long, List<String>> same : byTime.entrySet()) {
      KeyReader.write(EXPIRE, to, same.getValue(), piece -> expire(same.getKey(), piece));
    }
  }

  /** {@code piece} has the name of the command, the key, and the fields. */
  private void expire(long time, List<String> piece) throws ConsoleCommand.Failed {
    List<String> command = new ArrayList<>(piece);
    command.addAll(2, List.of(String.valueOf(time), "FIELDS", String.valueOf(piece.size() - 2)));
    commands.accept(command);
  }
}
