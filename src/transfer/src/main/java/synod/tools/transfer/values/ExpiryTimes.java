package synod.tools.transfer.values;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import synod.client.ErrorCode;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.ErrorSentences;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * When keys of a server expire, by the clock of the store. The clocks of the two may differ, and a
 * copy may take long: neither changes the time that a key has left.
 */
public final class ExpiryTimes {
  private static final int ATTEMPTS = 9;
  private static final double MS_PER_NS = 1e-6;

  /** The answer of a server that does not have the key; -1: it does not expire. */
  private static final long GONE = -2;

  private final String command;

  /** What to add to the answers of the server, in ms. */
  private final double difference;

  private final long clockShift;

  private ExpiryTimes(String command, double difference, long clockShift) {
    this.command = command;
    this.difference = difference;
    this.clockShift = clockShift;
  }

  /**
   * The time of a server, less that of this process, in ms.
   *
   * @param error the difference may be so much greater or smaller
   */
  private record Clock(double difference, double error) {
    /** The fastest of some answers tells it best. */
    static Clock of(CommandSender server) throws ConsoleCommand.Failed {
      Clock best = new Clock(0, Double.MAX_VALUE);
      for (int i = 0; i < ATTEMPTS; i++) {
        double before = System.nanoTime() * MS_PER_NS;
        double ms = timeOfDay(server);
        double after = System.nanoTime() * MS_PER_NS;
        if ((after - before) / 2 < best.error()) {
          best = new Clock(ms - (before + after) / 2, (after - before) / 2);
        }
      }
      return best;
    }
  }

  /** For the keys of a source that are copied into the store. */
  public static ExpiryTimes between(CommandSender source, CommandSender store)
      throws ConsoleCommand.Failed {
    Clock here = Clock.of(store);
    Clock there = Clock.of(source);
    double difference = here.difference() - there.difference();
    boolean isNone = Math.abs(difference) <= here.error() + there.error() + 1;
    double shift = isNone ? 0 : difference;
    if (!hasPexpiretime(source)) {
      return new ExpiryTimes("PTTL", here.difference(), Math.round(shift)); // before Redis 7
    }
    return new ExpiryTimes("PEXPIRETIME", shift, Math.round(shift));
  }

  /** A node of a cluster may send the question to another one, and a user may lack the key. */
  public static boolean hasPexpiretime(CommandSender server) throws ConsoleCommand.Failed {
    RespReply reply = server.callOne("PEXPIRETIME", "synod");
    return !reply.is(ErrorCode.ERR) && !ErrorSentences.deniesCommand(reply);
  }

  /** For the keys of the store itself. */
  public static ExpiryTimes ofStore() {
    return new ExpiryTimes("PEXPIRETIME", 0, 0);
  }

  /** The clock of a server, in ms since 1970. */
  public static double timeOfDay(CommandSender server) throws ConsoleCommand.Failed {
    List<RespReply> time = server.callSure("TIME").array();
    return Long.parseLong(time.get(0).text()) * 1000.0 + Long.parseLong(time.get(1).text()) / 1e3;
  }

  /** How many ms the clock of the store is ahead of that of the server. */
  public long clockShift() {
    return clockShift;
  }

  /** The command whose answer {@link #read} takes at once. */
  public String command() {
    return command;
  }

  /** Two commands for each key: {@link #command}, and {@code DUMP}. */
  public List<List<String>> withDumps(List<KeyReader.Entry> keys) {
    List<List<String>> commands = new ArrayList<>(2 * keys.size());
    for (KeyReader.Entry key : keys) {
      commands.add(List.of(command, key.name()));
      commands.add(List.of("DUMP", key.name()));
    }
    return commands;
  }

  /** The time in ms since 1970; 0 if the key does not expire. Empty if there is no such key. */
  public OptionalLong read(RespReply reply) throws ConsoleCommand.Failed {
    if (reply instanceof RespReply.Failure failure) {
      throw new ConsoleCommand.Failed(command + ": " + failure.display(), failure.code());
    }
    if (!(reply instanceof RespReply.Whole whole)) {
      throw new ConsoleCommand.Failed(command + ": " + reply.display());
    }
    if (whole.number() < 0) {
      return whole.number() == GONE ? OptionalLong.empty() : OptionalLong.of(0);
    }
    double since = command.equals("PTTL") ? System.nanoTime() * MS_PER_NS : 0;
    return OptionalLong.of(Math.max(1, Math.round(whole.number() + since + difference)));
  }
}
