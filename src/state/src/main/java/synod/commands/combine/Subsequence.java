package synod.commands.combine;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.DataType;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.WorkLimit;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/**
 * {@code LCS}: the longest common subsequence of two strings, by dynamic programming (Cormen et
 * al., Introduction to Algorithms, 15.4). It keeps two rows of lengths, and one bit for each pair
 * of bytes that tells the way back.
 */
public final class Subsequence {
  public static final List<RedisCommand> ALL =
      Category.STRING.since(
          Level.DATA_COMMANDS,
          reads(
              "lcs",
              -3,
              Keys.FIRST_TWO,
              O_M,
              "[LEN|IDX] [MINMATCHLEN n] [WITHMATCHLEN]: the longest common subsequence",
              Subsequence::run));

  private final byte[] first;
  private final byte[] second;

  /** The pairs for which the subsequence is longer without the byte of the first string. */
  private final long[] skipsFirst;

  private final int length;

  /** Bytes of the subsequence that are neighbors in both strings, by their first positions. */
  private record Match(int inFirst, int inSecond, int length) {
    Reply reply(boolean withLength) {
      return withLength
          ? Reply.array(range(inFirst), range(inSecond), new Reply.Int(length))
          : Reply.array(range(inFirst), range(inSecond));
    }

    private Reply range(long start) {
      return Reply.array(new Reply.Int(start), new Reply.Int(start + length - 1));
    }
  }

  private static Reply run(Arguments arguments, Database database) {
    byte[] first = string(database.key(arguments.get(1)));
    byte[] second = string(database.key(arguments.get(2)));
    boolean onlyLength = false;
    boolean positions = false;
    boolean withLengths = false;
    long shortest = 0;
    for (int at = 3; at < arguments.size(); at++) {
      if (arguments.is(at, "LEN")) {
        onlyLength = true;
      } else if (arguments.is(at, "IDX")) {
        positions = true;
      } else if (arguments.is(at, "WITHMATCHLEN")) {
        withLengths = true;
      } else if (arguments.isOption(at, "MINMATCHLEN")) {
        shortest = arguments.integer(++at);
      } else {
        throw CommandError.syntax();
      }
    }
    if (onlyLength && positions) {
      throw CommandError.of("If you want both the length and indexes, please just use IDX.");
    }
    long pairs = (first.length + 1L) * (second.length + 1L);
    // A script gets no more: the replica is silent while it compares, and Valkey refuses as soon.
    new WorkLimit(database, database.limits().maxSteps())
        .spend(pairs / database.prices().steps().pairsPerStep());
    if (pairs > Integer.MAX_VALUE) {
      throw CommandError.of("String too long for LCS");
    }
    MemoryLimit.ofWork(database).add((int) pairs / Byte.SIZE);
    Subsequence common = new Subsequence(first, second);
    if (positions) {
      return common.positions(shortest, withLengths);
    }
    return onlyLength ? new Reply.Int(common.length) : new Reply.Bulk(common.bytes());
  }

  private static byte[] string(Database.Key key) {
    if (key.type().orElse(DataType.STRING) != DataType.STRING) {
      throw CommandError.of("The specified keys must contain string values");
    }
    return key.string().orElse(Bytes.EMPTY).array();
  }

  private Subsequence(byte[] first, byte[] second) {
    this.first = first;
    this.second = second;
    this.skipsFirst = new long[first.length * second.length / Long.SIZE + 1];
    this.length = compare();
  }

  /** A row is as long as the shorter string, so the limit of work keeps it small. */
  private int compare() {
    boolean isFirstLonger = first.length >= second.length;
    byte[] shorter = isFirstLonger ? second : first;
    int sign = isFirstLonger ? 1 : -1;
    int[] above = new int[shorter.length + 1];
    int[] row = new int[shorter.length + 1];
    int pair = 0;
    for (byte each : isFirstLonger ? first : second) {
      for (int j = 0; j < shorter.length; j++, pair++) {
        int up = above[j + 1];
        int left = row[j];
        row[j + 1] = Math.max(Math.max(up, left), above[j] + (each == shorter[j] ? 1 : 0));
        skipsFirst[pair / Long.SIZE] |= (sign * (up - left) > 0 ? 1L : 0L) << pair;
      }
      int[] done = row;
      row = above;
      above = done;
    }
    return above[shorter.length];
  }

  /** The last match comes first. Of equally long subsequences it finds the one of Redis. */
  private List<Match> matches() {
    List<Match> matches = new ArrayList<>();
    int i = first.length;
    int j = second.length;
    while (i > 0 && j > 0) {
      int run = 0;
      for (; i > 0 && j > 0 && first[i - 1] == second[j - 1]; i--, j--) {
        run++;
      }
      if (run > 0) {
        matches.add(new Match(i, j, run));
      } else if (skipsFirst(i - 1, j - 1)) {
        i--;
      } else {
        j--;
      }
    }
    return matches;
  }

  private boolean skipsFirst(int i, int j) {
    int pair = first.length >= second.length ? i * second.length + j : j * first.length + i;
    return (skipsFirst[pair / Long.SIZE] >>> pair & 1) != 0;
  }

  private Bytes bytes() {
    byte[] common = new byte[length];
    int end = length;
    for (Match match : matches()) {
      end -= match.length();
      System.arraycopy(first, match.inFirst(), common, end, match.length());
    }
    return Bytes.of(common);
  }

  private Reply positions(long shortest, boolean withLengths) {
    List<Reply> matches =
        matches().stream()
            .filter(match -> match.length() >= shortest)
            .map(match -> match.reply(withLengths))
            .toList();
    return new Reply.Pairs(
        List.of(
            Reply.text("matches"),
            new Reply.Array(matches),
            Reply.text("len"),
            new Reply.Int(length)));
  }
}
